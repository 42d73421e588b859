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
        Mode mode) {
    static final int MAX_FAILED = 16;

    private static final byte VERSION = 1;
    private static final int FIXED_BYTES = 6 + 4 * Long.BYTES;
    private static final int ITEM_BYTES = Integer.BYTES + Long.BYTES;

    /** Returns invalidations that cover all after this number, which must be at least {@link #forgotten}. */
    List<Invalidation> after(long applied) {
        List<Invalidation> missed = new ArrayList<>();
        truncated.forEach((cache, last) -> {
            if (last > applied) {
                missed.add(new Invalidation(cache, Invalidation.ALL_KEYS));
            }
        });
        int count = (int) Math.max(0, Math.min(recent.size(), sequence - applied));
        missed.addAll(recent.subList(recent.size() - count, recent.size()));
        return missed;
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
        return out.put((byte) mode.ordinal()).array();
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
                    in.hasRemaining() ? Mode.of(in.get()) : Mode.LEGACY);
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
