package dev.hearsay.cache;

import static dev.hearsay.wire.binary.Width.U8;

import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All that an instance has invalidated, with less detail for the past. The latest heartbeat replaces all earlier ones,
 * so a receiver may miss any number of them. Invalidations are numbered from 1.
 *
 * <p>The encoding is a version byte and the components in order, big-endian. Each collection has a one-byte length.
 * Readers ignore trailing bytes.
 *
 * @param session differs for each start of the sender
 * @param sentNanos the sender's monotonic time
 * @param retired whether the sender has left the group, so that its silence means nothing
 * @param sequence the number of the last invalidation
 * @param forgotten the number of the last invalidation of which nothing is told
 * @param truncated by cache, the number of the last invalidation whose key is not told
 * @param recent the last invalidations, oldest first
 * @param failed the hash codes of the names of instances that the sender lists as failed, and so does not gossip to
 * @param expired the number of the last invalidation whose key is not in the sender's {@link Pages} either
 * @param expiredAgeNanos how long before this heartbeat that invalidation was made
 */
record Heartbeat(
        long session,
        long sentNanos,
        boolean retired,
        long sequence,
        long forgotten,
        Map<Integer, Long> truncated,
        List<Invalidation> recent,
        List<Integer> failed,
        Mode mode,
        Sender sender,
        long expired,
        long expiredAgeNanos) {
    /**
     * The process that runs the session.
     *
     * @param process its id in the member list; 0 if unknown
     * @param reopened whether the process has had an earlier session in this group
     */
    record Sender(int process, boolean reopened) {
        static final Sender UNKNOWN = new Sender(0, false);

        boolean isKnown() {
            return process != 0;
        }
    }

    static final int MAX_FAILED = 16;

    private static final byte VERSION = 1;

    /** Returns the number of the last invalidation that is not listed in {@link #recent}. */
    long omitted() {
        return sequence - recent.size();
    }

    /** Returns the listed invalidations after this number. */
    List<Invalidation> listedAfter(long applied) {
        return new Batch(new Position(session, omitted()), recent).between(applied, sequence);
    }

    /** Returns whether an invalidation after this number is not listed, and may concern that cache. */
    boolean omitsKeysOf(int cache, long applied) {
        return applied < forgotten || applied < truncated.getOrDefault(cache, 0L);
    }

    /**
     * Returns whether the previous session, if any, was heard to its end, and this one is the first of a new process.
     * {@link Processes} notices a process in between.
     */
    boolean leavesNothingOutAfter(@Nullable Heartbeat previous) {
        return !sender.reopened()
                && (previous == null
                        || (previous.retired && sender.isKnown() && sender.process() != previous.sender.process()));
    }

    byte[] encode() {
        BinaryWriter out = new BinaryWriter().u8(VERSION).i64(session, sentNanos);
        out.flag(retired).i64(sequence, forgotten);
        out.map(U8, truncated, (cache, last) -> out.i32(cache).i64(last));
        out.list(U8, recent, each -> each.write(out)).list(U8, failed, out::i32);
        out.ordinal(mode).i32(sender.process()).flag(sender.reopened());
        return out.i64(expired, expiredAgeNanos).toArray();
    }

    /** Returns null if the bytes are malformed or have another version. */
    static @Nullable Heartbeat decode(byte[] bytes) {
        return BinaryReader.readOrNull(bytes, in -> in.u8() == VERSION ? read(in) : null);
    }

    /** An unknown mode counts as the most demanding one. */
    private static Heartbeat read(BinaryReader in) {
        return new Heartbeat(
                in.i64(),
                in.i64(),
                in.flag(),
                in.i64(),
                in.i64(),
                in.map(U8, in::i32, in::i64),
                in.list(U8, () -> Invalidation.read(in)),
                in.list(U8, in::i32),
                in.ordinal(Mode.values(), Mode.NO_COLLECTORS),
                new Sender(in.i32(), in.flag()),
                in.i64(),
                in.i64());
    }

    /** Returns whether this was sent before another heartbeat of the same session. */
    boolean precedes(Heartbeat other) {
        return session == other.session && sentNanos - other.sentNanos < 0;
    }
}
