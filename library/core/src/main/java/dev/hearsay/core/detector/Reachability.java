package dev.hearsay.core.detector;

import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Reach;

/**
 * Notices that others do not reach this node. It reaches them, so that to itself all looks well, while they take it for failed.
 *
 * <p>Each member pings another one each protocol period, so that in a cluster of any size about one ping a period arrives
 * here. That there are others who should ping, only their answers prove: so time is counted in probes of this node that were
 * answered. Neither a lonely node has any, nor one that was away, nor one that is cut off both ways. Of pings that are due with
 * a chance of 1 - 1/e each, {@value #SILENCE} in a row stay away once in 10^13.
 *
 * <p>Where some of the pings arrive, the others' {@linkplain RecurringSuspicion accusations} tell.
 *
 * <p>It reads what is counted anyway, once a period.
 */
final class Reachability {
    /** So many probes were answered and nobody has pinged, in a packet: something else must {@linkplain #CONFIRMATIONS confirm} it. */
    static final int SILENCE = 30;

    /** So many probes were answered, and no packet came, not even an ack: streams brought the answers. That is enough. */
    static final int DEAFNESS = 10;

    /** Accusations, or pings over streams, that confirm a silence. */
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

    /** Judges by what is counted there from now on. */
    Reachability(Counters counters) {
        this.counters = counters;
    }

    /**
     * A protocol period is over. Returns whether the {@link #verdict} is another than before.
     *
     * @param company whether there is anybody who could ping
     */
    boolean advance(boolean company, long now) {
        long answered = more(Counter.PROBES_ANSWERED);
        boolean pinged = more(Counter.PINGS_RECEIVED) + more(Counter.HEARTBEATS) > 0;
        boolean heard = more(Counter.ACKS_RECEIVED) > 0;
        long overStreams = more(Counter.STREAM_PINGS_RECEIVED);
        long accused = more(Counter.REFUTATIONS);
        boolean suspected = recurring.advance(accused, pinged, more(Counter.LOCAL_PAUSES) > 0, now);
        boolean anew = pinged || !company;
        unasked = anew ? 0 : unasked + answered;
        accusations = anew ? 0 : accusations + accused;
        streamPings = anew ? 0 : streamPings + overStreams;
        deaf = anew || heard ? 0 : deaf + answered;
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

    /** Who is reached by nobody and by somebody in turn is reached by some. */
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

    /** Whether others reach this node, as of the last {@link #advance}. */
    Reach verdict() {
        return verdict;
    }
}
