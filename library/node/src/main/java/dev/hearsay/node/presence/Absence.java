package dev.hearsay.node.presence;

import dev.hearsay.core.Address;
import org.jspecify.annotations.Nullable;

/**
 * One member's silence, and the pure rule by which that member counts as replaced.
 *
 * <p>A replacement may have any name, so the rule counts members. The <i>former size</i> is that of the cluster when the
 * silence began. Later signs of the same silence can only lower it, because whoever has joined in between is a
 * replacement. A failed member is <i>missing</i> until the cluster first has that size again, and <i>replaced</i> once
 * that size has lasted for 30 s.
 *
 * @param sign the latest sign of the silence
 * @param since when that sign came
 * @param regained whether the cluster has had its former size since the failure
 * @param fullSince since when the cluster has had that size without a break; null while it is smaller
 */
record Absence(
        Address address,
        Sign sign,
        int formerSize,
        long since,
        boolean regained,
        @Nullable Long fullSince) {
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

    /** Returns the absence after a further sign, whose source takes {@code size} for the former size. */
    static Absence after(@Nullable Absence earlier, Sign sign, Address address, int size, long now) {
        if (earlier == null) {
            return new Absence(address, sign, size, now, false, null);
        } else if (sign == Sign.REPORTED && earlier.sign != Sign.REPORTED) {
            // This member's own evidence stays. Only a suspicion still learns from the report.
            return earlier.sign == Sign.SUSPECTED ? earlier.withSize(Math.min(size, earlier.formerSize)) : earlier;
        }
        boolean sameSilence = (sign == Sign.FAILED && earlier.sign == Sign.SUSPECTED)
                || (sign == Sign.SUSPECTED && earlier.sign == Sign.REPORTED && now - earlier.since < REPORT_NANOS);
        return new Absence(address, sign, sameSilence ? Math.min(size, earlier.formerSize) : size, now, false, null);
    }

    /** Returns the absence once the cluster has that many live members. */
    Absence among(int live, long now) {
        boolean full = live >= formerSize;
        if (sign != Sign.FAILED || isReplaced(now) || full == (fullSince != null)) {
            return this;
        }
        return new Absence(address, sign, formerSize, since, true, full ? now : null);
    }

    /** Returns the absence once another missing member is given up, and so needs no replacement. */
    Absence withoutAnother() {
        return isMissing() ? withSize(formerSize - 1) : this;
    }

    boolean isMissing() {
        return sign == Sign.FAILED && !regained;
    }

    boolean isReplaced(long now) {
        return sign == Sign.REPLACED || (fullSince != null && now - fullSince >= LASTING_NANOS);
    }

    private Absence withSize(int size) {
        return new Absence(address, sign, size, since, regained, fullSince);
    }
}
