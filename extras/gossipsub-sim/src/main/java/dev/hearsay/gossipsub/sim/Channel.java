package dev.hearsay.gossipsub.sim;

import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.router.Rpc;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One direction of a connection. Control frames overtake queued messages, but not the frame that is being sent. A
 * message can be cancelled until its first byte has left.
 */
final class Channel {
    private static final int MAX_QUEUED_BYTES = 16 << 20;

    /** A yamux header, and Noise's length and tag. */
    private static final int FRAME_OVERHEAD = 12 + 2 + 16;

    /** Protobuf's tag and length, and their share of the enclosing element's. */
    private static final int FIELD_OVERHEAD = 3;

    final SimPeer from;
    final SimPeer to;

    private final long latencyNanos;
    private final List<Frame> queue = new ArrayList<>();
    private int queuedBytes;
    private @Nullable Frame current;
    private int bytesLeft;
    private boolean waitingForUplink;
    private boolean closed;

    /** A frame, with the id of its message if it has one. */
    private record Frame(Rpc rpc, @Nullable MessageId id, int bytes) {}

    Channel(SimPeer from, SimPeer to, long latencyNanos) {
        this.from = from;
        this.to = to;
        this.latencyNanos = latencyNanos;
    }

    /** Queues a frame, and returns false if there is no room for its message. */
    boolean send(Rpc rpc, @Nullable MessageId id) {
        Frame frame = new Frame(rpc, id, size(rpc));
        if (id != null && queuedBytes + frame.bytes > MAX_QUEUED_BYTES) {
            return false;
        }
        from.network.observers.forEach(observer -> observer.queued(from, to, rpc));
        if (!from.access.isLimited()) {
            transmit(frame.bytes, frame);
            return true;
        }
        int position = queue.size();
        while (id == null && position > 0 && queue.get(position - 1).id != null) {
            position--;
        }
        queue.add(position, frame);
        queuedBytes += frame.bytes;
        if (!waitingForUplink) {
            // The head of an idle connection goes to the socket at once, where nobody can cancel it.
            begin();
            waitingForUplink = true;
            from.access.enqueue(this);
        }
        return true;
    }

    void cancel(MessageId id) {
        for (int i = queue.size() - 1; i >= 0; i--) {
            Frame frame = queue.get(i);
            if (frame.id != null && frame.id.equals(id)) {
                queuedBytes -= queue.remove(i).bytes;
            }
        }
    }

    void close() {
        closed = true;
        queue.clear();
    }

    /** Returns how many bytes it would send in a turn of at most that many. */
    int nextChunk(int most) {
        return closed ? 0 : Math.min(most, bytesLeft);
    }

    /** Notes that a chunk has left, and returns whether there is more to send. */
    boolean sent(int bytes) {
        if (closed) {
            return false;
        }
        bytesLeft -= bytes;
        transmit(bytes, bytesLeft == 0 ? current : null);
        if (bytesLeft == 0) {
            current = null;
            begin();
        }
        waitingForUplink = current != null;
        return waitingForUplink;
    }

    private void begin() {
        if (!queue.isEmpty()) {
            current = queue.remove(0);
            bytesLeft = current.bytes;
            queuedBytes -= bytesLeft;
        }
    }

    private void transmit(int bytes, @Nullable Frame completed) {
        PeerNetwork network = from.network;
        if (completed != null) {
            network.departed(from, to, completed.rpc, completed.bytes, latencyNanos);
            if (to.ignores(completed.rpc)) {
                return;
            }
        }
        network.after(latencyNanos, () -> {
            if (to.access.isLimited()) {
                network.after(to.access.receive(bytes), () -> arrive(completed));
            } else {
                arrive(completed);
            }
        });
    }

    private void arrive(@Nullable Frame completed) {
        if (completed != null && !closed) {
            to.receive(from, completed.rpc);
        }
    }

    /** Estimates a frame's size on the wire. */
    private static int size(Rpc rpc) {
        int topics = rpc.subscriptions().size()
                + rpc.graft().size()
                + rpc.prune().size()
                + rpc.ihave().size();
        int bytes = FRAME_OVERHEAD + topics * (PeerNetwork.TOPIC.length() + 2 * FIELD_OVERHEAD);
        for (Rpc.Message message : rpc.messages()) {
            bytes += message.size() + 5 * FIELD_OVERHEAD;
        }
        for (Rpc.IHave announcement : rpc.ihave()) {
            bytes += size(announcement.ids());
        }
        return bytes + size(rpc.iwant()) + size(rpc.idontwant());
    }

    /** All simulated ids have the same length. */
    private static int size(List<MessageId> ids) {
        return ids.isEmpty() ? 0 : ids.size() * (ids.get(0).bytes().length() + FIELD_OVERHEAD);
    }
}
