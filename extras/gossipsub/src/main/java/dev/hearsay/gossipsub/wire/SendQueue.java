package dev.hearsay.gossipsub.wire;

import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.node.Reply;
import dev.hearsay.gossipsub.router.Rpc;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What waits for our GossipSub stream to one peer. Control goes before messages. A message is encoded only when the
 * stream has room, so all peers' queues share one copy, and it can be cancelled until then.
 */
final class SendQueue {
    /** Small RPCs go out together, up to about this size. */
    private static final int BATCH_BYTES = 16 * 1_024;

    /** What an entry costs beside its content, so that tiny ones are bounded too. */
    private static final int ENTRY_BYTES = 128;

    /** Ids are unique only within a topic: a hash of the payload is the same on all. */
    private record Key(String topic, MessageId id) {}

    private record Entry(
            Rpc.Message message, int bytes, @Nullable Reply<Void> written) {}

    private final long maxBytes;
    private final ArrayDeque<Buffer> control = new ArrayDeque<>();
    private final Map<Key, Entry> messages = new LinkedHashMap<>();
    private long controlBytes;
    private long messageBytes;

    /** Replies whose messages are in the stream's buffer. */
    private final List<Reply<Void>> leaving = new ArrayList<>();
    /** Replies whose messages the connection has put out, or the peer has declined. */
    private List<Reply<Void>> sent = new ArrayList<>();

    SendQueue(int maxMessageBytes) {
        maxBytes = Math.max(Bounds.SEND_QUEUE_BYTES, 4L * (maxMessageBytes + ENTRY_BYTES));
    }

    /** Returns false if the queue is full. */
    boolean offer(Rpc rpc) {
        Buffer frame = new Buffer();
        ControlFrames.write(rpc, frame);
        int room = rpc.changesState() ? Bounds.CONTROL_QUEUE_BYTES : Bounds.CONTROL_QUEUE_BYTES / 2;
        if (controlBytes + frame.size() + ENTRY_BYTES > room) {
            return false;
        }
        controlBytes += frame.size() + ENTRY_BYTES;
        return control.add(frame);
    }

    /** Returns false if the queue is full. A message that is queued already is not queued again. */
    boolean offer(MessageId id, Rpc.Message message, @Nullable Reply<Void> written) {
        Key key = new Key(message.topic(), id);
        if (written == null && messages.containsKey(key)) {
            return true;
        }
        int bytes = RpcCodec.size(message) + ENTRY_BYTES;
        if (messageBytes + bytes > maxBytes) {
            return false;
        }
        remove(key, sent);
        messageBytes += bytes;
        messages.put(key, new Entry(message, bytes, written));
        return true;
    }

    /** Removes a message that has not begun to go out. Returns whether it did. */
    boolean cancel(String topic, MessageId id) {
        return remove(new Key(topic, id), sent);
    }

    /** Moves the next RPCs to the stream's empty buffer. */
    void fill(Buffer out) {
        while (out.size() < BATCH_BYTES && !control.isEmpty()) {
            Buffer frame = control.remove();
            controlBytes -= frame.size() + ENTRY_BYTES;
            frame.moveTo(out, frame.size());
        }
        while (out.size() < BATCH_BYTES && !messages.isEmpty()) {
            Map.Entry<Key, Entry> oldest = messages.entrySet().iterator().next();
            RpcCodec.write(oldest.getValue().message, out);
            remove(oldest.getKey(), leaving);
        }
    }

    /** Notes that the stream's buffer has been put out. */
    void drained() {
        sent.addAll(leaving);
        leaving.clear();
    }

    List<Reply<Void>> takeSent() {
        if (sent.isEmpty()) {
            return List.of();
        }
        List<Reply<Void>> taken = sent;
        sent = new ArrayList<>();
        return taken;
    }

    boolean isEmpty() {
        return control.isEmpty() && messages.isEmpty();
    }

    /** Empties the queue, and fails every reply that has not been taken. */
    void fail(String cause) {
        messages.values().forEach(entry -> leave(entry, leaving));
        messages.clear();
        control.clear();
        drained();
        takeSent().forEach(reply -> reply.failed(cause));
    }

    /** Fails the replies of the messages that were in the buffer of a stream that has ended. The others stay queued. */
    void failLeaving(String cause) {
        List<Reply<Void>> lost = List.copyOf(leaving);
        leaving.clear();
        lost.forEach(reply -> reply.failed(cause));
    }

    private boolean remove(Key key, List<Reply<Void>> replies) {
        Entry entry = messages.remove(key);
        if (entry != null) {
            leave(entry, replies);
        }
        return entry != null;
    }

    private void leave(Entry entry, List<Reply<Void>> replies) {
        messageBytes -= entry.bytes;
        if (entry.written != null) {
            replies.add(entry.written);
        }
    }
}
