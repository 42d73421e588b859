package dev.hearsay.gossipsub;

/**
 * How a peer scores its neighbors (GossipSub 1.1). The defaults need no tuning. Instances are immutable.
 *
 * <table>
 * <caption>The terms of a score, with default weights</caption>
 * <tr><th>term</th><th>points</th></tr>
 * <tr><td>P1, time in the mesh</td><td>up to 5 a topic, reached after five minutes</td></tr>
 * <tr><td>P2, first deliveries</td><td>up to 20 a topic, reached at twice a mesh peer's fair share</td></tr>
 * <tr><td>P3, silence in the mesh</td><td>down to -40 a topic, and only on topics with an expected rate</td></tr>
 * <tr><td>P4, invalid messages</td><td>-30 times the square of their number</td></tr>
 * <tr><td>P5, reports by the application</td><td>-160 each</td></tr>
 * <tr><td>P6, peers at one IP address</td><td>-10 times the square of their number above 10, down to -60,
 *     for all but the first 10; not in {@linkplain Peer.Builder#exempt exempt networks}</td></tr>
 * <tr><td>P7, broken rules of the protocol</td><td>-10 times the square of their number above 6</td></tr>
 * </table>
 *
 * <p>Over all topics, rewards are limited to 50 points and silence to -80. So four invalid messages in a row graylist
 * any peer, and silence alone never does. A peer with a negative score is pruned from all meshes.
 */
public final class Scoring {
    private static final Scoring DEFAULTS = new Scoring(true, new Thresholds(-100, -200, -400), 30, 160, 10);

    private final boolean enabled;
    private final Thresholds thresholds;
    private final double invalidPenalty;
    private final double reportPenalty;
    private final int peersPerAddress;

    private record Thresholds(double gossip, double publish, double graylist) {}

    private Scoring(
            boolean enabled, Thresholds thresholds, double invalidPenalty, double reportPenalty, int peersPerAddress) {
        this.enabled = enabled;
        this.thresholds = thresholds;
        this.invalidPenalty = invalidPenalty;
        this.reportPenalty = reportPenalty;
        this.peersPerAddress = peersPerAddress;
    }

    /** Returns the settings described above. */
    public static Scoring defaults() {
        return DEFAULTS;
    }

    /** Returns settings under which every score is 0, whatever a peer does. */
    public static Scoring off() {
        return new Scoring(
                false, DEFAULTS.thresholds, DEFAULTS.invalidPenalty, DEFAULTS.reportPenalty, DEFAULTS.peersPerAddress);
    }

    /**
     * Returns a copy with other thresholds.
     *
     * @param gossip below this score no gossip is exchanged with a peer; -100 by default
     * @param publish below this score a peer is not sent our own messages; -200 by default
     * @param graylist below this score a peer is ignored; -400 by default
     * @throws IllegalArgumentException unless {@code graylist <= publish <= gossip <= 0}
     */
    public Scoring withThresholds(double gossip, double publish, double graylist) {
        if (!(graylist <= publish && publish <= gossip && gossip <= 0)) {
            throw new IllegalArgumentException(
                    "the thresholds must satisfy graylist <= publish <= gossip <= 0, but are " + graylist + ", "
                            + publish + " and " + gossip);
        }
        return new Scoring(
                enabled, new Thresholds(gossip, publish, graylist), invalidPenalty, reportPenalty, peersPerAddress);
    }

    /**
     * Returns a copy in which n invalid messages on a topic cost n² times these points (P4).
     *
     * @throws IllegalArgumentException if the points are negative or not finite
     */
    public Scoring withInvalidPenalty(double points) {
        return new Scoring(enabled, thresholds, penalty("invalid", points), reportPenalty, peersPerAddress);
    }

    /**
     * Returns a copy in which each report by the application costs these points (P5).
     *
     * @throws IllegalArgumentException if the points are negative or not finite
     */
    public Scoring withReportPenalty(double points) {
        return new Scoring(enabled, thresholds, invalidPenalty, penalty("report", points), peersPerAddress);
    }

    /**
     * Returns a copy in which this many neighbors may share an IP address without a penalty (P6).
     *
     * @throws IllegalArgumentException if the number is below 1
     */
    public Scoring withPeersPerAddress(int peers) {
        if (peers < 1) {
            throw new IllegalArgumentException("peers per address must be at least 1, but is " + peers);
        }
        return new Scoring(enabled, thresholds, invalidPenalty, reportPenalty, peers);
    }

    private static double penalty(String name, double points) {
        if (!(points >= 0) || Double.isInfinite(points)) {
            throw new IllegalArgumentException(
                    "the " + name + " penalty must be finite and 0 or more (it is subtracted), but is " + points);
        }
        return points;
    }

    /** Returns whether peers are scored at all. */
    public boolean enabled() {
        return enabled;
    }

    /** Returns the score below which no gossip is exchanged with a peer. */
    public double gossipThreshold() {
        return thresholds.gossip();
    }

    /** Returns the score below which a peer is not sent our own messages. */
    public double publishThreshold() {
        return thresholds.publish();
    }

    /** Returns the score below which a peer is ignored. */
    public double graylistThreshold() {
        return thresholds.graylist();
    }

    /** Returns the points that the first invalid message costs. */
    public double invalidPenalty() {
        return invalidPenalty;
    }

    /** Returns the points that a report costs. */
    public double reportPenalty() {
        return reportPenalty;
    }

    /** Returns how many neighbors may share an IP address without a penalty. */
    public int peersPerAddress() {
        return peersPerAddress;
    }
}
