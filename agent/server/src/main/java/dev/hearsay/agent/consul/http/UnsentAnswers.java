package dev.hearsay.agent.consul.http;

import java.util.IdentityHashMap;

/** Bounds the memory that clients hold by not reading. An answer that many connections share counts once. */
final class UnsentAnswers {
    /** From this many bytes on, a read that would add to them gets 429. A guess. */
    static final int MAX_BYTES = 64 << 20;
    /** Answers up to this size always go out, so the result of a write is never replaced. A guess. */
    private static final int SMALL_BYTES = 4096;

    /** What a streamed answer holds: a part, and the buffer for the next. */
    private static final int STREAM_BYTES = 4 * JsonParts.PART_BYTES;

    private final IdentityHashMap<byte[], Integer> senders = new IdentityHashMap<>();
    private long bytes;

    /** Returns what to send: the reply, or a refusal. Pass the result to {@link #remove} afterwards. */
    Reply add(Reply reply) {
        byte[] body = reply.body();
        boolean adds = reply.parts() != null || (body.length > SMALL_BYTES && !senders.containsKey(body));
        if (adds && bytes >= MAX_BYTES) {
            return add(Reply.text(429, "Too many answers wait for slow clients: try again"));
        }
        if (senders.merge(body, 1, Integer::sum) == 1) {
            bytes += body.length;
        }
        bytes += reply.parts() == null ? 0 : STREAM_BYTES;
        return reply;
    }

    void remove(Reply reply) {
        bytes -= reply.parts() == null ? 0 : STREAM_BYTES;
        if (senders.merge(reply.body(), -1, Integer::sum) == 0) {
            senders.remove(reply.body());
            bytes -= reply.body().length;
        }
    }
}
