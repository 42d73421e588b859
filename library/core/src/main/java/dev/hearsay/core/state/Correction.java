package dev.hearsay.core.state;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Fnv;
import dev.hearsay.core.Prng;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * States that some versions of one entry were stamped too late. All of it is encoded in the key of an entry of kind
 * {@link StateKind#CORRECTION}, so it also applies as a tombstone.
 *
 * @param wrong the stamp of the last such version
 * @param right the stamp that it should have had
 * @param origins for each {@linkplain Entry#origin origin} concerned, its last wrong stamp
 */
record Correction(long wrong, long right, Map<Long, Long> origins) {
    private static final int HEAD_BYTES = 3 * Long.BYTES;
    private static final int ORIGIN_BYTES = 2 * Long.BYTES;

    /** As many origins as fit into a key. */
    static final int MAX_ORIGINS = (EntryId.MAX_KEY_BYTES - HEAD_BYTES) / ORIGIN_BYTES;

    /** Returns whether this applies to that version of its entry. */
    boolean covers(Entry version) {
        return version.stamp() > right
                && version.stamp() <= wrong
                && version.issued() <= origins.getOrDefault(version.origin(), 0L);
    }

    /** Returns whether an entry is a correction that covers nothing: it tells how far origins had got when a clock was set back. */
    static boolean isVersionVector(Entry entry) {
        Correction correction = entry.id().kind() == StateKind.CORRECTION ? of(entry.id()) : null;
        return correction != null && correction.right == correction.wrong;
    }

    /** Returns whether that origin issued the last version that this corrects. */
    boolean endsWith(long origin) {
        return origins.getOrDefault(origin, 0L) == wrong;
    }

    /** Returns whether a version vector includes the last version that this corrects. */
    boolean isWithin(Origins past) {
        return origins.keySet().stream().anyMatch(origin -> endsWith(origin) && past.last(origin) >= wrong);
    }

    /** Returns the id under which this is shared, as a correction of {@code subject}. */
    EntryId id(EntryId subject) {
        ByteBuffer key = ByteBuffer.allocate(HEAD_BYTES + origins.size() * ORIGIN_BYTES);
        long hash = Fnv.bytes(Fnv.octet(Fnv.START, subject.kind()), subject.key());
        key.putLong(Prng.mix(Fnv.number(hash, subject.owner(), Long.BYTES)));
        key.putLong(wrong).putLong(right);
        origins.forEach((origin, last) -> key.putLong(origin).putLong(last));
        return EntryId.first(StateKind.CORRECTION, subject.collection(), Bytes.adopt(key.array()));
    }

    /** Returns an id before those of all corrections of {@code subject}. */
    static EntryId first(EntryId subject) {
        return new Correction(0, 0, Collections.emptyMap()).id(subject);
    }

    /** Returns an id after those of all corrections of {@code subject}. */
    static EntryId behind(EntryId subject) {
        return new Correction(-1, 0, Collections.emptyMap()).id(subject);
    }

    /** Decodes an id of kind {@link StateKind#CORRECTION}; null if its key is malformed. */
    static @Nullable Correction of(EntryId id) {
        int rest = id.key().length() - HEAD_BYTES;
        if (rest <= 0 || rest % ORIGIN_BYTES != 0) {
            return null;
        }
        ByteBuffer key = ByteBuffer.wrap(id.key().toArray()).position(Long.BYTES);
        long wrong = key.getLong();
        long right = key.getLong();
        Map<Long, Long> origins = new LinkedHashMap<>();
        while (key.hasRemaining()) {
            origins.put(key.getLong(), Math.min(wrong, key.getLong()));
        }
        return new Correction(wrong, right, origins);
    }
}
