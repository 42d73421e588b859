package dev.hearsay.core.detector;

import dev.hearsay.core.HeartbeatConfig;
import dev.hearsay.core.Message;

/**
 * Measures how often heartbeats come in this cluster, and so how much a silence means. A live member can be silent for
 * two reasons: it is slow, as it was before ({@link PhiAccrual}), or by chance nobody has sent this node its counter.
 * With m other members, and p packets arriving in an interval, each with the counters of k others:
 *
 * <pre>
 *   P(none of them has the member's counter) = (1 - p/m) × (1 - p/m × min(1, k / (m - 1)))^(m - 1) = e^-rate
 *   phi of chance = rate × (silence - mean) / (interval × ln 10)
 * </pre>
 *
 * <p>The mean is the usual time between heartbeats, which a newer counter needs to get here. Where chance decides,
 * these times are not normally distributed: their tail falls by the same factor in each interval. A member is
 * suspicious only as far as neither reason explains its silence, so phi is the smaller of the two values. Both p and k
 * are measured, which accounts for lost packets and for members with other settings.
 */
final class HeartbeatRate {
    private static final double LN_10 = StrictMath.log(10);

    /** Measurements are averaged over about this many intervals. A guess. */
    private static final int MEMORY = 64;

    /**
     * The share of arriving counters that are newer than the known ones, where not all come each interval. Only a first
     * estimate uses it.
     */
    private static final double NEW = 0.4;

    private final HeartbeatConfig settings;
    private final long interval;
    private final long acceptablePause;
    private final long leastDeviation;
    private final long timeout;
    private final int subset;
    private final double deviations;

    private int intervals;
    private int packetsNow;
    private int countersNow;

    /** Intervals without any packet since the last one. They are averaged in when the silence ends. */
    private int silent;

    private boolean outage;

    /** Mean packets in an interval. */
    private double packets;

    /** Mean counters of other members in all packets of an interval. */
    private double counters;

    /** Per interval; infinite if chance plays no part. */
    private double rate = Double.POSITIVE_INFINITY;

    /** The least silence that chance does not explain, beyond the mean. */
    private long chance;

    HeartbeatRate(HeartbeatConfig settings) {
        this.settings = settings;
        this.interval = settings.interval().toNanos();
        this.acceptablePause = settings.acceptablePause().toNanos();
        this.leastDeviation = settings.leastDeviation().toNanos();
        this.timeout = settings.timeout().toNanos();
        this.subset = settings.subsetBytes() / Message.Beat.BYTES;
        this.deviations = PhiAccrual.deviations(settings.threshold());
    }

    /** Returns the interval in nanoseconds. */
    long interval() {
        return interval;
    }

    /** Returns how many counters of other members go into a packet. */
    int subset() {
        return subset;
    }

    /** Counts a packet with that many counters of other members. */
    void packet(int ofOthers) {
        packetsNow++;
        countersNow += ofOthers;
    }

    /**
     * Keeps the present total silence out of the averages, because it has led to a suspicion. A node that took it for
     * the normal rate would grow more patient the longer it lasted, and never suspect anybody.
     */
    void outage() {
        outage = true;
    }

    /**
     * Ends an interval.
     *
     * @param others how many other members take part
     * @param counts whether to measure it; false if this node was away
     * @return whether any packet has arrived
     */
    boolean next(int others, boolean counts) {
        boolean any = packetsNow > 0;
        if (any) {
            for (int i = 0; i < silent && !outage; i++) {
                measure(0, 0);
            }
            silent = 0;
            outage = false;
        }
        if (counts && any) {
            measure(packetsNow, countersNow);
        } else if (counts) {
            silent = Math.min(MEMORY, silent + 1);
        }
        packetsNow = 0;
        countersNow = 0;
        rate = packets == 0 ? Double.POSITIVE_INFINITY : rate(others, packets, counters / packets);
        chance = (long) Math.ceil(settings.threshold() * LN_10 / rate * interval);
        return any;
    }

    private void measure(int packetsThen, int countersThen) {
        intervals = Math.min(MEMORY, intervals + 1);
        packets += (packetsThen - packets) / intervals;
        counters += (countersThen - counters) / intervals;
    }

    /** Computes the rate of the formula above; infinite if everybody sends to everybody, or there is nobody. */
    static double rate(int others, double packets, double subset) {
        if (others <= packets) {
            return Double.POSITIVE_INFINITY;
        }
        double chosen = packets / others;
        double told = others == 1 ? 0 : chosen * Math.min(1, subset / (others - 1));
        return -StrictMath.log(1 - chosen) - (others - 1) * StrictMath.log(1 - told);
    }

    /** Returns the arrival history for a new member, from the cluster's rate. */
    PhiAccrual arrivals() {
        return new PhiAccrual(settings.window(), (long) (interval / Math.min(1, NEW * rate)));
    }

    /** Returns after how many nanoseconds of silence a member with that history is suspected. */
    long limit(PhiAccrual arrivals) {
        return timeout != 0
                ? timeout
                : Math.max(
                        chance + (long) arrivals.mean(), arrivals.limit(deviations, acceptablePause, leastDeviation));
    }

    /** Returns how suspicious that much silence is. */
    double phi(PhiAccrual arrivals, long silence) {
        double unusual = arrivals.phi(silence, acceptablePause, leastDeviation);
        double since = Math.max(0, (double) silence - arrivals.mean());
        return Double.isInfinite(rate) ? unusual : Math.min(unusual, rate / LN_10 * since / interval);
    }
}
