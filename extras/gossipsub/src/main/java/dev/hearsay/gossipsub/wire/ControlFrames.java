package dev.hearsay.gossipsub.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.router.Rpc;
import java.util.ArrayList;
import java.util.List;

/** Writes subscriptions and control in their order, in frames within the {@link Bounds} that Go, Rust and JavaScript accept. */
final class ControlFrames {
    /** More than the tags and lengths around one entry, and a PRUNE's backoff. */
    private static final int ENTRY_BYTES = 20;

    private static final int ID_OVERHEAD_BYTES = 3;
    private static final int ROOM = Bounds.MAX_CONTROL_BYTES - ENTRY_BYTES;

    private final Buffer out;
    private Rpc frame = emptyFrame();
    private int used;

    private ControlFrames(Buffer out) {
        this.out = out;
    }

    static void write(Rpc rpc, Buffer out) {
        ControlFrames frames = new ControlFrames(out);
        rpc.subscriptions().forEach(frames::add);
        rpc.graft().forEach(topic -> frames.reserve(size(topic)).graft().add(topic));
        rpc.prune().forEach(frames::add);
        rpc.ihave().forEach(frames::add);
        rpc.iwant().forEach(id -> frames.reserve(size(id)).iwant().add(id));
        rpc.idontwant().forEach(frames::decline);
        frames.flush();
        rpc.messages().forEach(message -> RpcCodec.write(message, out));
    }

    private void add(Rpc.Subscription subscription) {
        if (frame.subscriptions().size() == Bounds.MAX_RPC_SUBSCRIPTIONS) {
            flush();
        }
        reserve(size(subscription.topic())).subscriptions().add(subscription);
    }

    private void decline(MessageId id) {
        if (frame.idontwant().size() == Bounds.MAX_RPC_IDONTWANT_IDS) {
            flush();
        }
        reserve(size(id)).idontwant().add(id);
    }

    /** Leaves out the suggestions that do not fit into one frame. */
    private void add(Rpc.Prune prune) {
        int bytes = size(prune.topic());
        List<Rpc.PeerInfo> peers = new ArrayList<>();
        for (Rpc.PeerInfo peer : prune.peers()) {
            Bytes record = peer.record();
            int more = ENTRY_BYTES + peer.id().bytes().length() + (record == null ? 0 : record.length());
            if (bytes + more <= ROOM) {
                bytes += more;
                peers.add(peer);
            }
        }
        reserve(bytes).prune().add(new Rpc.Prune(prune.topic(), peers, prune.backoffSeconds()));
    }

    private void add(Rpc.IHave announcement) {
        List<MessageId> part = null;
        for (MessageId id : announcement.ids()) {
            if (part == null || used + size(id) > ROOM) {
                part = new ArrayList<>();
                reserve(size(announcement.topic()) + size(id)).ihave().add(new Rpc.IHave(announcement.topic(), part));
            } else {
                used += size(id);
            }
            part.add(id);
        }
    }

    /** Returns the frame that takes this many bytes. */
    private Rpc reserve(int bytes) {
        if (used + bytes > ROOM) {
            flush();
        }
        used += bytes;
        return frame;
    }

    private void flush() {
        if (used > 0) {
            RpcCodec.write(frame, out);
            frame = emptyFrame();
            used = 0;
        }
    }

    private static int size(String topic) {
        return ENTRY_BYTES + topic.getBytes(UTF_8).length;
    }

    private static int size(MessageId id) {
        return ID_OVERHEAD_BYTES + id.bytes().length();
    }

    private static Rpc emptyFrame() {
        return new Rpc(
                new ArrayList<>(),
                List.of(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>());
    }
}
