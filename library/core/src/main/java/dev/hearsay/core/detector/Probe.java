package dev.hearsay.core.detector;

import dev.hearsay.core.membership.Member;

/** A probe in flight: one dialogue with one member, from the ping to an answer or to the end of its time. */
final class Probe {
    /** Why a member is probed. */
    enum Reason {
        /** It is its turn: ping first, the rest only if it stays silent. */
        ROUND,
        /** There is reason to doubt that it is alive: ping and stream at once. */
        DOUBT,
        /** It is about to be given up on other members' word, and one ping reminds it. Silence is no evidence. */
        REMINDER,
        /** Many members are suspect ({@link RollCall}). Silence is evidence only together with a helper's nack. */
        ROLL_CALL
    }

    /** The member probed, as it was known when the probe began. */
    final Member target;

    /** The sequence number of its ping and of all answers. */
    final int number;

    final Reason reason;
    long begun;
    long due;
    long pingTime;

    /** Whether the direct ping has timed out, after which an ack may come from a helper. */
    boolean helpersAsked;

    boolean streamOpened;
    boolean refused;
    long refusedAt;

    private int helpers;
    private int nacksExpected;
    private int nacksReceived;
    private boolean ripe;
    private boolean brokenBefore;

    /** Creates a probe whose ping is still to be sent. */
    Probe(Member target, int number, Reason reason, long now) {
        this.target = target;
        this.number = number;
        this.reason = reason;
        this.begun = now;
        this.due = now;
    }

    /**
     * Starts the clock when the ping is sent.
     *
     * @param time nanoseconds after which the probe has failed
     * @param forPing how much of that the direct ping may take
     */
    void begin(long now, long time, long forPing) {
        begun = now;
        due = now + time;
        pingTime = forPing;
    }

    /** Counts a helper, and whether it will send a nack. */
    void expectHelper(boolean nack) {
        helpers++;
        nacksExpected += nack ? 1 : 0;
    }

    void nack() {
        nacksReceived++;
    }

    /** Returns whether the lack of an answer counts against the target. */
    boolean silenceCounts() {
        return switch (reason) {
            case ROUND, DOUBT -> true;
            case REMINDER -> false;
            case ROLL_CALL -> nacksReceived > 0;
        };
    }

    /** Notes that the stream was closed without an answer. Returns whether that has happened before. */
    boolean broken() {
        boolean before = brokenBefore;
        brokenBefore = true;
        return before;
    }

    /** Notes that the target's machine has refused the stream. */
    void refuse(long now) {
        refused = true;
        refusedAt = now;
    }

    /** Notes that the stream has had time to bring an answer. */
    void ripen() {
        ripe = true;
    }

    /**
     * Returns whether nothing more can come: all helpers have sent nacks, and the stream has had its time. Without
     * helpers, or with one that knows no nacks, the probe runs to its end.
     */
    boolean exhausted() {
        return ripe && helpers > 0 && nacksReceived >= helpers;
    }

    /**
     * Returns how much this failed probe counts against this node's health: one for each missing nack, or one if none
     * was expected (Lifeguard, section IV-A).
     */
    int evidenceAgainstSelf() {
        return nacksExpected > 0 ? Math.max(0, nacksExpected - nacksReceived) : 1;
    }
}
