package dev.hearsay.node.presence;

import static java.util.Objects.requireNonNullElse;

import dev.hearsay.core.Address;
import org.jspecify.annotations.Nullable;

/**
 * One member's silence. {@link Absences} states the rule.
 *
 * <p>A replacement may have any name, so the rule counts members. The <i>former size</i> is that of the cluster when the
 * silence began, including the members that were missing then. Later signs of the same silence can only lower it, because whoever has joined in between is a
 * replacement.
 *
 * @param sign the latest sign of the silence
 * @param since when that sign came
 * @param regained whether the cluster has had its former size, without suspects, since the failure
 * @param fullSince since when the cluster has had that size without a break; null while it is smaller
 * @param loss null if the member has announced its stop, or answers
 */
record Absence(
        Address address,
        Sign sign,
        int formerSize,
        long since,
        boolean regained,
        @Nullable Long fullSince,
        @Nullable Loss loss) {
    /** How long the size must last, so that a short job does not pass for a replacement. A guess. */
    private static final long LASTING_NANOS = 30_000_000_000L;

    /** How long gossip may take to bring a suspicion that another member has reported. A guess. */
    private static final long REPORT_NANOS = 5_000_000_000L;

    enum Sign {
        /** Another member suspects it, and this one still lists it as alive. */
        REPORTED,
        SUSPECTED,
        FAILED,
        /** Another member counts it as replaced. */
        REPLACED
    }

    /**
     * What the members that fell silent together have in common.
     *
     * @param size how many members were live before. Unlike a former size, it leaves out those of earlier losses
     */
    record Loss(long began, int size) {}

    /** Returns the absence after a further sign, whose source takes {@code size} for the former size. */
    static Absence after(@Nullable Absence earlier, Sign sign, Address address, int size, long now) {
        if (earlier == null) {
            return new Absence(address, sign, size, now, false, null, null);
        } else if (sign == Sign.REPORTED && earlier.sign != Sign.REPORTED) {
            // This member's own evidence stays. Only a suspicion still learns from the report.
            return earlier.sign == Sign.SUSPECTED ? earlier.withSize(Math.min(size, earlier.formerSize)) : earlier;
        }
        boolean sameSilence = (sign == Sign.FAILED && earlier.sign == Sign.SUSPECTED)
                || (sign == Sign.SUSPECTED && earlier.isJustReported(now));
        return new Absence(
                address, sign, sameSilence ? Math.min(size, earlier.formerSize) : size, now, false, null, null);
    }

    /** Returns the absence once the cluster has that many live members. The suspects among them may be part of its loss. */
    Absence among(int live, int suspects, long now) {
        if (sign != Sign.FAILED) {
            return this;
        }
        boolean full = live >= formerSize || isReplaced(now);
        boolean enough = regained || live - suspects >= formerSize || isReplaced(now);
        Long from = full ? requireNonNullElse(fullSince, now) : null;
        return new Absence(address, sign, formerSize, since, enough, from, loss);
    }

    /** Returns the absence once another member is given up, which needs no replacement and is on neither side. */
    Absence without(Absence gone) {
        Absence rest = isMissing() && gone.isMissing() ? withSize(formerSize - 1) : this;
        return loss != null && loss.equals(gone.loss) ? rest.in(new Loss(loss.began, loss.size - 1)) : rest;
    }

    Absence in(@Nullable Loss other) {
        return new Absence(address, sign, formerSize, since, regained, fullSince, other);
    }

    boolean isJustReported(long now) {
        return sign == Sign.REPORTED && now - since < REPORT_NANOS;
    }

    boolean isSuspected() {
        return sign == Sign.SUSPECTED;
    }

    /** Returns whether the member counts towards its loss. */
    boolean isLost() {
        return loss != null && (isSuspected() || isMissing());
    }

    boolean isMissing() {
        return sign == Sign.FAILED && !regained;
    }

    boolean isReplaced(long now) {
        return sign == Sign.REPLACED || (fullSince != null && now - fullSince >= LASTING_NANOS);
    }

    private Absence withSize(int size) {
        return new Absence(address, sign, size, since, regained, fullSince, loss);
    }
}
