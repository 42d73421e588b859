package dev.hearsay.cache;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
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
 * @param mode absent in releases before 0.5
 * @param sender absent in releases before 0.6
 * @param expired the number of the last invalidation whose key is not in the sender's {@link Pages} either. Absent in
 *     releases before 0.6, which have no pages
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
    private static final int FIXED_BYTES = 7 + Integer.BYTES + 6 * Long.BYTES;
    private static final int ITEM_BYTES = Integer.BYTES + Long.BYTES;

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
        ByteBuffer out = ByteBuffer.allocate(
                FIXED_BYTES + ITEM_BYTES * (truncated.size() + recent.size()) + Integer.BYTES * failed.size());
        out.put(VERSION).putLong(session).putLong(sentNanos).put((byte) (retired ? 1 : 0));
        out.putLong(sequence).putLong(forgotten).put((byte) truncated.size());
        truncated.forEach((cache, last) -> out.putInt(cache).putLong(last));
        out.put((byte) recent.size());
        recent.forEach(each -> out.putInt(each.cache()).putLong(each.key()));
        out.put((byte) failed.size());
        failed.forEach(out::putInt);
        out.put((byte) mode.ordinal()).putInt(sender.process()).put((byte) (sender.reopened() ? 1 : 0));
        return out.putLong(expired).putLong(expiredAgeNanos).array();
    }

    /** Returns null if the bytes are cut short or have another version. */
    static @Nullable Heartbeat decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            if (in.get() != VERSION) {
                return null;
            }
            return new Heartbeat(
                    in.getLong(),
                    in.getLong(),
                    in.get() != 0,
                    in.getLong(),
                    in.getLong(),
                    readTruncated(in),
                    readList(in, () -> new Invalidation(in.getInt(), in.getLong())),
                    readList(in, in::getInt),
                    in.hasRemaining() ? Mode.of(in.get()) : Mode.LEGACY,
                    in.hasRemaining() ? new Sender(in.getInt(), in.get() != 0) : Sender.UNKNOWN,
                    in.hasRemaining() ? in.getLong() : Long.MAX_VALUE,
                    in.hasRemaining() ? in.getLong() : 0);
        } catch (BufferUnderflowException cutShort) {
            return null;
        }
    }

    private static Map<Integer, Long> readTruncated(ByteBuffer in) {
        Map<Integer, Long> truncated = new LinkedHashMap<>();
        for (int left = Byte.toUnsignedInt(in.get()); left > 0; left--) {
            truncated.put(in.getInt(), in.getLong());
        }
        return truncated;
    }

    static <T> List<T> readList(ByteBuffer in, Supplier<T> item) {
        List<T> items = new ArrayList<>();
        for (int left = Byte.toUnsignedInt(in.get()); left > 0; left--) {
            items.add(item.get());
        }
        return items;
    }

    /** Returns whether this was sent before another heartbeat of the same session. */
    boolean precedes(Heartbeat other) {
        return session == other.session && sentNanos - other.sentNanos < 0;
    }
}
