package dev.hearsay.learning;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Serves the pulls of one model. Thread-safe.
 *
 * <p>A trainer may post again while a peer is halfway through the previous version. The peer must not get a mixture, and should not have to
 * start over, or a slow link would never finish. So a replaced version stays until all pieces of its transfers have been sent. Readers
 * may vanish without a word, so at most {@link #MAX_REPLACED} versions stay, each until nobody has read it for {@link #MAX_IDLE_POSTS}.
 */
final class HeldVersions {
    /** Each costs the model's size in memory. */
    static final int MAX_REPLACED = 2;

    /** A guess. */
    static final int MAX_IDLE_POSTS = 64;

    private final List<Held> replaced = new ArrayList<>();
    private @Nullable Held current;
    private long posts;

    /**
     * What a member has posted.
     *
     * @param id differs between posts, also across restarts unless the file is the same
     * @param age the samples that it has been trained on
     */
    record Version(long id, long age, Tensors tensors, Layout layout) {}

    private static final class Held {
        final Version version;
        long unsentPieces;

        /** The number of posts at the latest read. */
        long lastRead;

        Held(Version version) {
            this.version = version;
        }
    }

    synchronized void post(Version version) {
        if (current != null && current.unsentPieces > 0) {
            // At the front, so that among equally busy versions the one whose transfers have just begun is dropped.
            replaced.add(0, current);
        }
        current = new Held(version);
        posts++;
        replaced.removeIf(held -> posts - held.lastRead > MAX_IDLE_POSTS);
        if (replaced.size() > MAX_REPLACED) {
            replaced.stream()
                    .min(Comparator.comparingLong(held -> held.lastRead))
                    .ifPresent(replaced::remove);
        }
    }

    synchronized @Nullable Version current() {
        return current == null ? null : current.version;
    }

    synchronized int replacedCount() {
        return replaced.size();
    }

    /** Returns the bytes of a {@link Piece}. */
    byte[] answer(Pull pull) {
        Version newest = current();
        WirePrecision precision = pull.precision();
        if (newest == null) {
            return new byte[] {Piece.NO_MODEL};
        }
        if (precision != null && pull.layout() != newest.layout.hash()) {
            return Piece.otherLayout(newest.tensors);
        }
        Version version = take(pull);
        if (version == null) {
            return new byte[] {Piece.REPLACED};
        }
        byte[] file = version.tensors.file;
        int length = precision == null
                ? Piece.partBytes(file.length, pull.index())
                : version.layout.encodedBytes(pull.index(), precision);
        byte[] reply = Piece.allocate(version.id, version.age, file.length, length);
        if (precision == null) {
            System.arraycopy(file, pull.index() * Piece.FILE_BYTES, reply, Piece.START, length);
        } else {
            version.layout.encode(file, pull.index(), precision, reply, Piece.START);
        }
        return reply;
    }

    /** Finds the version of a pull, and counts its piece as sent. */
    private synchronized @Nullable Version take(Pull pull) {
        Held held = current == null || pull.version() == Pull.ANY || pull.version() == current.version.id
                ? current
                : replaced.stream()
                        .filter(old -> old.version.id == pull.version())
                        .findFirst()
                        .orElse(null);
        if (held == null) {
            return null;
        }
        int pieces =
                pull.precision() == null ? Piece.partsOf(held.version.tensors.size()) : held.version.layout.blocks();
        if (pull.index() < 0 || pull.index() >= pieces) {
            throw new IllegalArgumentException("there is no piece " + pull.index() + " among " + pieces);
        }
        held.lastRead = posts;
        held.unsentPieces += (pull.version() == Pull.ANY ? pieces : 0) - 1;
        if (held.unsentPieces <= 0) {
            replaced.remove(held);
        }
        return held.version;
    }
}
