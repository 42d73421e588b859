package dev.hearsay.core.membership;

import java.util.ArrayList;
import java.util.List;

/**
 * One suspicion: who accuses the member, and until when it may refute (Lifeguard, section IV-B). Times are nanoseconds on
 * the node's clock.
 *
 * <p>A silent member starts with a long timeout. Each independent confirmation shortens it towards the minimum, on a
 * logarithmic scale, so that the first confirmations count most:
 *
 * <pre>
 *   min     = suspicionMult × max(1, log10 n) × period
 *   max     = suspicionMaxMult × min
 *   k       = confirmations wanted, at most n - 2: neither the accused nor its accuser can confirm
 *   timeout = max - (max - min) × ln(c + 1) / ln(k + 1)   after c confirmations, at least min;   min if k = 0
 * </pre>
 *
 * <p>The deadline is the latest of three times: the end of that timeout, the last {@linkplain #notBefore postponement}, and the
 * last evidence. An answer postpones it by {@code min}.
 *
 * <p>A process is <em>gone</em> if its machine refuses this node's connections for {@code goneTimeout}: at the start,
 * halfway and at the end. Its time is then over as soon as another member accuses it too, or none has to.
 */
final class Suspicion {
    private static final long MILLI = 1_000_000;
    private static final long NEVER = Long.MIN_VALUE;

    private final String member;
    private final long incarnation;
    private final long since;
    private final long min;
    private final long max;

    /** The first has raised the suspicion, and the others have confirmed it. */
    private final List<String> accusers = new ArrayList<>(1);

    /** The formula's k. */
    private int wanted;

    private boolean waived;

    /** The deadline is not earlier, whatever the confirmations say. */
    private long postponedTo;

    /**
     * When the last confirmation, waiver or refusal came. Such evidence brings the deadline forward to that moment at most.
     * A deadline in the past would make its timer look late, as if this node had paused.
     */
    private long evidenceAt;

    private long firstRefusal = NEVER;
    private long lastRefusal = NEVER;

    private long probeAt = NEVER;
    private boolean probeSkipped;
    private boolean reminded;

    /** Whether the member has answered this node since the last call of {@link #takeLastLook}. */
    private boolean answered;

    private boolean lastLookUsed;

    Suspicion(String member, long incarnation, String accuser, long since, long min, long max, int wanted) {
        this.member = member;
        this.incarnation = incarnation;
        this.since = since;
        this.postponedTo = since;
        this.evidenceAt = since;
        this.min = min;
        this.max = max;
        this.wanted = wanted;
        accusers.add(accuser);
    }

    String member() {
        return member;
    }

    long incarnation() {
        return incarnation;
    }

    /** Returns when the suspicion was raised. */
    long since() {
        return since;
    }

    // ---- the deadline

    /** Returns the formula's min among n members. The scale is cut to thousandths, as in memberlist. */
    static long minTimeout(int suspicionMult, int n, long periodNanos) {
        double scale = Math.max(1.0, StrictMath.log10(Math.max(1, n)));
        long thousandths = (long) StrictMath.floor(scale * 1000);
        return suspicionMult * thousandths * (periodNanos / 1000);
    }

    /** Returns the formula's k: the configured number, or as many as n members can give. */
    static int confirmationsWanted(int confirmations, int n) {
        return Math.max(0, Math.min(confirmations, n - 2));
    }

    /** Returns the formula's timeout. It is cut to milliseconds, as in memberlist. */
    static long timeout(int confirmations, int wanted, long min, long max) {
        if (wanted < 1) {
            return min;
        }
        double share = StrictMath.log(confirmations + 1.0) / StrictMath.log(wanted + 1.0);
        long millis = (long) StrictMath.floor((max - share * (max - min)) / MILLI);
        return Math.max(min, millis * MILLI);
    }

    /** Returns the deadline of a member that is only silent. Refusals do not count here. */
    long deadlineOfSilence() {
        long byFormula = since + timeout(confirmations(), wanted, min, max);
        return Math.max(evidenceAt, Math.max(postponedTo, byFormula));
    }

    /**
     * Returns the deadline that applies: the moment of the last evidence if the process is gone, otherwise {@link #deadlineOfSilence()}.
     *
     * @param self the name of this node
     * @param alone whether there is no other member that could confirm
     */
    long deadline(long goneTimeout, String self, boolean alone) {
        return gone(goneTimeout) && (accusedByAnother(self) || alone || waived) ? evidenceAt : deadlineOfSilence();
    }

    /** Postpones the deadline to at least that time, and discards the refusals, which would cut it short again. */
    void notBefore(long time) {
        firstRefusal = NEVER;
        lastRefusal = NEVER;
        postponedTo = Math.max(postponedTo, time);
    }

    /** A deadline that has already passed stays where it is. */
    private void noteEvidence(long now) {
        evidenceAt = Math.min(now, deadlineOfSilence());
    }

    // ---- accusers

    List<String> accusers() {
        return accusers;
    }

    private int confirmations() {
        return accusers.size() - 1;
    }

    boolean accusedBy(String accuser) {
        return accusers.contains(accuser);
    }

    private boolean accusedByAnother(String self) {
        return accusers.size() > 1 || !accusers.get(0).equals(self);
    }

    /** Returns whether only this node accuses the member, and still waits for confirmations. */
    boolean isUnconfirmed(String self) {
        return wanted > 0 && !accusedByAnother(self);
    }

    /** Adds an accuser. Returns false if it is known already, or enough have confirmed. */
    boolean confirm(String accuser, long now) {
        // One confirmation is kept even if none is wanted, because refusals need a second accuser.
        if (confirmations() >= Math.max(1, wanted) || accusers.contains(accuser)) {
            return false;
        }
        noteEvidence(now);
        accusers.add(accuser);
        return true;
    }

    /** Stops waiting for further confirmations. Returns whether any were missing. */
    boolean waiveConfirmations(long now) {
        if (confirmations() >= wanted) {
            return false;
        }
        noteEvidence(now);
        wanted = confirmations();
        waived = true;
        return true;
    }

    // ---- refusals

    /** Records that the member's machine refused a connection at that time. */
    void refused(long at, long now) {
        noteEvidence(now);
        firstRefusal = firstRefusal == NEVER ? at : firstRefusal;
        lastRefusal = Math.max(lastRefusal, at);
    }

    /** Returns whether there has been a refusal, and no answer or other {@linkplain #notBefore postponement} since. */
    boolean wasRefused() {
        return firstRefusal != NEVER;
    }

    /** Returns whether the refusals span that time. A timeout of 0 switches this rule off. */
    boolean gone(long goneTimeout) {
        return goneTimeout > 0 && wasRefused() && lastRefusal - firstRefusal >= goneTimeout;
    }

    /** Returns when to connect again after a refusal: halfway through the timeout, then at its end. */
    long nextConnection(long goneTimeout) {
        return firstRefusal + (lastRefusal == firstRefusal ? goneTimeout / 2 : goneTimeout);
    }

    /** Returns whether there have been two refusals, and the time for the third has come. */
    boolean awaitsLastRefusal(long goneTimeout, long now) {
        return lastRefusal != firstRefusal && now - firstRefusal >= goneTimeout;
    }

    // ---- this node's own contacts with the suspect

    /** Plans a probe for that time. Of two plans, only the earlier one is kept. */
    void planProbe(long at) {
        probeAt = probeAt == NEVER ? at : Math.min(probeAt, at);
    }

    /** Returns whether the planned probe is due, and drops the plan if so. */
    boolean takePlannedProbe(long now) {
        boolean due = probeAt != NEVER && now >= probeAt;
        if (due) {
            probeAt = NEVER;
        }
        return due;
    }

    /** Records that this node has left out a planned probe. */
    void skipProbe() {
        probeSkipped = true;
    }

    /** Returns true on the first call only, so that the member gets one reminder. */
    boolean takeReminder() {
        boolean due = !reminded;
        reminded = true;
        return due;
    }

    /** Gives the member the shortest timeout again, because the ping that it has answered has told it of the accusation. */
    void answered(long now) {
        answered = true;
        lastLookUsed = false;
        notBefore(now + min);
    }

    boolean hasAnswered() {
        return answered;
    }

    /**
     * Returns whether to probe the member once more at the deadline, and uses that chance up until the member answers or
     * this node pauses. Without that probe, one pause of 2 s in a hundred ends with a live member declared dead.
     */
    boolean takeLastLook() {
        boolean mayHaveMissedRefutation = answered;
        boolean lacksConfirmations = confirmations() < wanted || (probeSkipped && confirmations() == 0);
        boolean look = !lastLookUsed && (mayHaveMissedRefutation || lacksConfirmations);
        lastLookUsed = true;
        answered = false;
        return look;
    }

    /** Allows another {@link #takeLastLook}, because this node has paused and may have missed the answer. */
    void repeatLastLook() {
        lastLookUsed = false;
    }
}
