package dev.hearsay.agent.consul.http;

import java.util.IdentityHashMap;

/** Bounds the memory that clients hold by not reading. An answer that many connections share counts once. */
final class UnsentAnswers {
    /** From this many bytes on, a read that would add to them gets 429. A guess. */
    static final int MAX_BYTES = 64 << 20;
    /** Answers up to this size always go out, so the result of a write is never replaced. A guess. */
    private static final int SMALL_BYTES = 4096;

    private final IdentityHashMap<byte[], Integer> senders = new IdentityHashMap<>();
    private long bytes;

    /** Returns what to send: the reply, or a refusal. Pass the result to {@link #remove} afterwards. */
    Reply add(Reply reply) {
        byte[] body = reply.body();
        if (body.length > SMALL_BYTES && bytes >= MAX_BYTES && !senders.containsKey(body)) {
            return add(Reply.text(429, "Too many answers wait for slow clients: try again"));
        }
        if (senders.merge(body, 1, Integer::sum) == 1) {
            bytes += body.length;
        }
        return reply;
    }

    void remove(Reply reply) {
        if (senders.merge(reply.body(), -1, Integer::sum) == 0) {
            senders.remove(reply.body());
            bytes -= reply.body().length;
        }
    }
}
