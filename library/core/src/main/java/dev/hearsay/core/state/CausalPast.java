package dev.hearsay.core.state;

import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which versions this node had seen when it wrote. If the write is restamped, its {@link Correction} covers
 * those, and none that other members wrote later.
 */
final class CausalPast {
    /** A busy node copies its version vector at most this often, so a snapshot may include as much of the future. */
    private static final long COPY_NANOS = 50_000_000;

    private final Origins seen = new Origins();
    private @Nullable Snapshot open;
    private @Nullable Long copiedAt;

    /** The version vector at one moment. It is copied only when it is about to change. */
    final class Snapshot {
        /** The latest origins, each followed by its last stamp. Every unreplicated write may keep a copy. */
        private long @Nullable [] copy;

        Origins origins() {
            if (copy == null) {
                return seen;
            }
            Origins origins = new Origins();
            for (int i = 0; i < copy.length; i += 2) {
                origins.note(copy[i], copy[i + 1]);
            }
            return origins;
        }
    }

    Snapshot snapshot() {
        if (open == null) {
            open = new Snapshot();
        }
        return open;
    }

    /** Notes a version that this node wrote or has stored. */
    void note(Entry version) {
        seen.note(version);
    }

    /** Notes a stamp that an earlier process of this node has seen. */
    void note(long origin, long stamp) {
        seen.note(origin, stamp);
    }

    /** Notes a version from another member. */
    void onArrival(Entry version, long now) {
        if (open != null && (copiedAt == null || now - copiedAt >= COPY_NANOS)) {
            open.copy = copy();
            open = null;
            copiedAt = now;
        }
        seen.note(version);
    }

    private long[] copy() {
        return seen.latest().entrySet().stream()
                .flatMapToLong(each -> LongStream.of(each.getKey(), each.getValue()))
                .toArray();
    }
}
