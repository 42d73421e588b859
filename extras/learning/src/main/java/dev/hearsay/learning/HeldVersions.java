package dev.hearsay.learning;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves the pulls of one model. Thread-safe.
 *
 * <p>A trainer may post again while a peer is halfway through the previous version. The peer must not get a mixture, and should not have to
 * start over, or a slow link would never finish. So a replaced version stays until all pieces of its transfers have been sent. Readers
 * may vanish without a word, so at most {@link #MAX_REPLACED} versions stay, each until nobody has read it for {@link #MAX_IDLE}.
 */
final class HeldVersions {
    /** Each costs the model's size in memory. */
    static final int MAX_REPLACED = 2;

    /** A guess: a reader asks for a piece this often at 50 kbit/s. */
    static final Duration MAX_IDLE = Duration.ofMinutes(5);

    /** A guess: a reader asks for a piece this often at 500 kbit/s. */
    private static final Duration PROBABLY_ABANDONED = Duration.ofSeconds(30);

    private final List<Held> replaced = new ArrayList<>();
    private @Nullable Held current;
    private final LongSupplier nanoTime;

    HeldVersions(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * What a member has posted.
     *
     * @param id differs between posts, also across restarts unless the file is the same
     * @param age the samples that it has been trained on
     * @param samples those of them that this member has contributed
     * @param placeholder whether it only shows that the member takes part: see {@link Starting}
     */
    record Version(long id, long age, long samples, Stage stage, Tensors tensors, Layout layout, boolean placeholder) {
        int checksum() {
            return (int) id;
        }

        Offer offerOf(String member) {
            return new Offer(member, layout.hash(), id, age, tensors.size(), samples, stage, placeholder);
        }
    }

    private static final class Held {
        final Version version;
        long unsentPieces;

        /** The time of the latest read. */
        long lastRead;

        Held(Version version) {
            this.version = version;
        }
    }

    synchronized void post(Version version) {
        if (current != null && current.unsentPieces > 0) {
            replaced.add(current);
        }
        current = new Held(version);
        long now = nanoTime.getAsLong();
        replaced.removeIf(held -> now - held.lastRead > MAX_IDLE.toNanos());
        if (replaced.size() > MAX_REPLACED) {
            // A slow reader has the most to lose, so the version whose transfers have just begun goes, unless another
            // looks abandoned.
            replaced.remove(replaced.stream()
                    .filter(held -> now - held.lastRead > PROBABLY_ABANDONED.toNanos())
                    .findFirst()
                    .orElse(replaced.get(MAX_REPLACED)));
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
        held.lastRead = nanoTime.getAsLong();
        held.unsentPieces += (pull.version() == Pull.ANY ? pieces : 0) - 1;
        if (held.unsentPieces <= 0) {
            replaced.remove(held);
        }
        return held.version;
    }
}
