package dev.hearsay.core.membership;

import dev.hearsay.core.Outbox;
import dev.hearsay.core.Timer;
import java.util.ArrayList;
import java.util.List;

/**
 * One suspicion: who raised it, who confirmed it, and until when the member may refute (Lifeguard, section IV-B).
 *
 * <p>It starts with a long timeout. Each independent confirmation shortens it towards the minimum, on a logarithmic
 * scale, so that the first confirmations count most:
 *
 * <pre>
 *   min     = suspicionMult × max(1, log10 n) × period
 *   max     = suspicionMaxMult × min
 *   k       = confirmations wanted, at most n - 2: neither the accused nor its accuser can confirm
 *   timeout = max - (max - min) × ln(c + 1) / ln(k + 1)   after c confirmations, at least min;   min if k = 0
 * </pre>
 *
 * <p>That applies to a silent member. A process counts as gone if its machine refuses this node's connections for
 * {@code goneTimeout}: at the start, halfway and at the end. It is given up then, or as soon as somebody else accuses
 * it, too ({@link #refused}).
 */
final class Suspicion {
    private static final long MILLI = 1_000_000;
    private static final long NEVER = Long.MIN_VALUE;

    private final String member;
    private final long incarnation;
    private final long since;
    private final long min;
    private final long max;
    private int wanted;
    private boolean waived;

    /** The first is the accuser, who cannot confirm itself. */
    private final List<String> accusers = new ArrayList<>(1);

    /** The member keeps at least this much time, whatever the confirmations say. */
    private long least;

    /**
     * When evidence last came. The deadline never moves before it, or the timer would look late, as if this node had
     * paused.
     */
    private long evidenceAt;

    private long firstRefusal = NEVER;
    private long lastRefusal = NEVER;

    /** Whether the member has answered this node since the last {@link #lastLook}. */
    private boolean answered;

    private boolean lookedAgain;

    /** Whether a planned probe was left out, because this node was away. */
    private boolean probeSkipped;

    /** Whether this node has told the member once more that it is accused. */
    private boolean reminded;

    /** When this node will probe the member itself. */
    private long probeAt = NEVER;

    Suspicion(String member, long incarnation, String accuser, long since, long min, long max, int wanted) {
        this.member = member;
        this.incarnation = incarnation;
        this.since = since;
        this.evidenceAt = since;
        this.min = min;
        this.max = max;
        this.wanted = wanted;
        accusers.add(accuser);
    }

    /**
     * Returns the shortest timeout among n members, in nanoseconds. The scale is cut to thousandths, as in memberlist.
     */
    static long minTimeout(int suspicionMult, int n, long periodNanos) {
        double scale = Math.max(1.0, StrictMath.log10(Math.max(1, n)));
        long thousandths = (long) StrictMath.floor(scale * 1000);
        return suspicionMult * thousandths * (periodNanos / 1000);
    }

    /**
     * Returns how many confirmations a suspicion waits for: the configured number, or as many as n members can give.
     */
    static int confirmationsWanted(int confirmations, int n) {
        return Math.max(0, Math.min(confirmations, n - 2));
    }

    /**
     * Returns the timeout after that many confirmations, in nanoseconds. It is cut to milliseconds, as in memberlist.
     */
    static long timeout(int confirmations, int wanted, long min, long max) {
        if (wanted < 1) {
            return min;
        }
        double share = StrictMath.log(confirmations + 1.0) / StrictMath.log(wanted + 1.0);
        long millis = (long) StrictMath.floor((max - share * (max - min)) / MILLI);
        return Math.max(min, millis * MILLI);
    }

    String member() {
        return member;
    }

    /** Returns the timer for the deadline, for a planned probe and for the reminder alike. */
    Timer timer() {
        return new Timer.SuspicionTimeout(member, incarnation);
    }

    long incarnation() {
        return incarnation;
    }

    /** Returns when it was raised, on the node's clock. */
    long since() {
        return since;
    }

    /** Returns the accusers. The first one raised the suspicion. */
    List<String> accusers() {
        return accusers;
    }

    /** Returns when the member is given up if it only stays silent, on the node's clock. */
    long deadline() {
        return Math.max(evidenceAt, since + Math.max(least, timeout(accusers.size() - 1, wanted, min, max)));
    }

    /**
     * Returns when the member is given up, on the node's clock.
     *
     * @param goneTimeout how long a process may be gone, in nanoseconds; 0: refusals count as silence
     * @param self the name of this node
     * @param alone whether there is no other member that could confirm
     */
    long deadline(long goneTimeout, String self, boolean alone) {
        return gone(goneTimeout) && (alone || waived || accusedByAnother(self)) ? evidenceAt : deadline();
    }

    /** Returns whether the member's machine has refused a connection, and no answer has come since. */
    boolean wasRefused() {
        return firstRefusal != NEVER;
    }

    /** Returns whether the member's machine has refused connections for that long. */
    boolean gone(long goneTimeout) {
        return goneTimeout > 0 && wasRefused() && lastRefusal - firstRefusal >= goneTimeout;
    }

    boolean accusedBy(String accuser) {
        return accusers.contains(accuser);
    }

    /** Returns whether only this node accuses the member, and still waits for confirmations. */
    boolean isUnconfirmed(String self) {
        return wanted > 0 && !accusedByAnother(self);
    }

    private boolean accusedByAnother(String self) {
        return accusers.size() > 1 || !accusers.get(0).equals(self);
    }

    /** Adds an accuser. Returns false if it is known already, or enough have confirmed. */
    boolean confirm(String accuser, long now) {
        // Always keep one confirmation: a refusal counts only if another member accuses too.
        if (accusers.size() - 1 >= Math.max(1, wanted) || accusers.contains(accuser)) {
            return false;
        }
        noteEvidence(now);
        accusers.add(accuser);
        return true;
    }

    /** Stops waiting for further confirmations. Returns whether any were missing. */
    boolean waiveConfirmations(long now) {
        if (accusers.size() - 1 >= wanted) {
            return false;
        }
        noteEvidence(now);
        wanted = accusers.size() - 1;
        waived = true;
        return true;
    }

    /** Records the time of new evidence, but leaves a deadline that has passed where it is. */
    private void noteEvidence(long now) {
        evidenceAt = Math.min(now, deadline());
    }

    boolean hasAnswered() {
        return answered;
    }

    /** Restarts the shortest timeout, because the member has shown that it is alive. */
    void answered(long now) {
        answered = true;
        lookedAgain = false;
        notBefore(now + min);
    }

    /**
     * Returns, once, whether to probe the member again before giving it up. That is so if confirmations are missing, or
     * if the member has answered, because this node has then probably missed the refutation. Without that probe, one
     * pause of 2 s in a hundred ends with a live member given up. A single accusation is also not enough if this node
     * has skipped its probe.
     */
    boolean lastLook() {
        int needed = probeSkipped ? Math.max(1, wanted) : wanted;
        boolean look = !lookedAgain && (answered || accusers.size() - 1 < needed);
        lookedAgain = true;
        answered = false;
        return look;
    }

    /** Allows another {@link #lastLook}, because this node has been away since. */
    void repeatLastLook() {
        lookedAgain = false;
    }

    /** Returns true on the first call only, so that the member gets one reminder. */
    boolean reminderDue() {
        boolean due = !reminded;
        reminded = true;
        return due;
    }

    /** Records that the member's machine refused a connection at that time, and that no answer has come since. */
    void refused(long at, long now) {
        noteEvidence(now);
        firstRefusal = firstRefusal == NEVER ? at : firstRefusal;
        lastRefusal = Math.max(lastRefusal, at);
    }

    /** Returns when to connect again after a refusal: halfway through the timeout, then at its end. */
    long nextConnection(long goneTimeout) {
        return firstRefusal + (lastRefusal == firstRefusal ? goneTimeout / 2 : goneTimeout);
    }

    /** Returns whether two probes were refused and unanswered, and the timeout is over. */
    boolean awaitsLastRefusal(long goneTimeout, long now) {
        return lastRefusal != firstRefusal && now - firstRefusal >= goneTimeout;
    }

    /** Plans a probe after that delay, unless an earlier one is planned. */
    void probeIn(long delay, long now, Outbox out) {
        probeAt = probeAt == NEVER ? now + delay : Math.min(probeAt, now + delay);
        out.schedule(delay, timer());
    }

    /** Returns, once, whether the planned probe is due. */
    boolean probeDue(long now) {
        boolean due = probeAt != NEVER && now >= probeAt;
        if (due) {
            probeAt = NEVER;
        }
        return due;
    }

    void skipProbe() {
        probeSkipped = true;
    }

    /** Postpones the deadline to at least that time, and discards earlier refusals. */
    void notBefore(long time) {
        firstRefusal = NEVER;
        lastRefusal = NEVER;
        if (time - since > least) {
            least = time - since;
        }
    }
}
