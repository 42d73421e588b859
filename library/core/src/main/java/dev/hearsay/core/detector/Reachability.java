package dev.hearsay.core.detector;

import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Reach;

/**
 * Notices when others do not reach this node. The node still reaches them, so all looks well to it, while they take it
 * for failed.
 *
 * <p>Each member pings one other each protocol period, so about one ping a period arrives here in a cluster of any
 * size. Only answers prove that there are members that should ping, so time is counted in this node's answered probes.
 * That count stands still at a node that is alone, paused or cut off both ways. A period brings a ping with a chance of
 * 1 - 1/e, so {@value #SILENCE} in a row bring none once in 10^13.
 *
 * <p>If only some pings arrive, {@linkplain RecurringSuspicion recurring accusations} show the problem.
 *
 * <p>It only reads the node's counters, once a period.
 */
final class Reachability {
    /**
     * This many answered probes without an incoming UDP ping are suspicious, but need {@linkplain #CONFIRMATIONS
     * confirmation}.
     */
    static final int SILENCE = 30;

    /**
     * This many probes that were answered only over streams, without any incoming packet, need no confirmation. A
     * guess.
     */
    static final int DEAFNESS = 10;

    /** Accusations, or pings over streams, that confirm a silence. A guess. */
    static final int CONFIRMATIONS = 3;

    private final Counters counters;
    private final RecurringSuspicion recurring = new RecurringSuspicion();
    private final long[] seen = new long[Counter.values().length];
    private Reach verdict = Reach.REACHED;

    /** Since the last ping in a packet: probes answered, accusations, and pings over streams. */
    private long unasked;

    private long accusations;
    private long streamPings;

    /** Probes answered since the last packet that answered this node. */
    private long deaf;

    /** Probes answered since the last ping over a stream. */
    private long withoutStream;

    Reachability(Counters counters) {
        this.counters = counters;
    }

    /**
     * Ends a protocol period, and returns whether the {@link #verdict} has changed.
     *
     * @param company whether there is any member that could ping
     */
    boolean advance(boolean company, long now) {
        long answered = more(Counter.PROBES_ANSWERED);
        boolean pinged = more(Counter.PINGS_RECEIVED) + more(Counter.HEARTBEATS) > 0;
        boolean heard = more(Counter.ACKS_RECEIVED) > 0;
        long overStreams = more(Counter.STREAM_PINGS_RECEIVED);
        long accused = more(Counter.REFUTATIONS);
        boolean suspected = recurring.advance(accused, pinged, more(Counter.LOCAL_PAUSES) > 0, now);
        boolean reset = pinged || !company;
        unasked = reset ? 0 : unasked + answered;
        accusations = reset ? 0 : accusations + accused;
        streamPings = reset ? 0 : streamPings + overStreams;
        deaf = reset || heard ? 0 : deaf + answered;
        withoutStream = overStreams > 0 ? 0 : withoutStream + answered;
        Reach before = verdict;
        verdict = !company ? Reach.REACHED : suspected ? Reach.SUSPECTED : soften(judge(), now);
        return verdict != before;
    }

    private long more(Counter counter) {
        long now = counters.get(counter);
        long more = now - seen[counter.ordinal()];
        seen[counter.ordinal()] = now;
        return more;
    }

    /** Reports a node that keeps changing between reached and unreached as {@link Reach#SUSPECTED}. */
    private Reach soften(Reach judged, long now) {
        if (judged == Reach.REACHED && verdict != Reach.REACHED) {
            recurring.interrupted(now);
        }
        return judged != Reach.REACHED && verdict == Reach.REACHED && recurring.resumed(now) ? Reach.SUSPECTED : judged;
    }

    private Reach judge() {
        boolean confirmed = accusations + streamPings >= CONFIRMATIONS;
        if (deaf < DEAFNESS && (unasked < SILENCE || !confirmed)) {
            return Reach.REACHED;
        }
        return streamPings > 0 && withoutStream < SILENCE ? Reach.NO_PACKETS : Reach.UNREACHED;
    }

    /** Returns whether others reach this node, as of the last {@link #advance}. */
    Reach verdict() {
        return verdict;
    }
}
