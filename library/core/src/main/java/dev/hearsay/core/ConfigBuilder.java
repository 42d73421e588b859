package dev.hearsay.core;

import static dev.hearsay.core.Bounds.nanos;
import static dev.hearsay.core.Bounds.range;

import java.time.Duration;

/** Collects the values of a {@link Config}; {@link #build()} checks them together. Not thread-safe. */
public final class ConfigBuilder implements Cloneable {
    /** As many guard streams as a member accepts from others. */
    static final int MAX_GUARDS = 64;

    long protocolPeriod = Duration.ofSeconds(1).toNanos();
    long probeTimeout = Duration.ofMillis(500).toNanos();
    long probeTimeoutFloor = Duration.ofMillis(100).toNanos();
    int indirectProbes = 3;
    boolean streamProbes = true;
    int guards = 3;
    int healthMax = 8;
    boolean measuredHealth = true;
    boolean buddySystem = true;
    int suspicionMult = 3;
    int suspicionMaxMult = 6;
    int confirmations = 3;
    int secondOpinions = 3;
    long goneTimeout = Duration.ofMillis(300).toNanos();
    long gossipInterval = Duration.ofMillis(200).toNanos();
    long forwardDelay = Duration.ofMillis(1).toNanos();
    int gossipFanout = 3;
    long gossipToTheDead = Duration.ofSeconds(30).toNanos();
    int retransmitMult = 4;
    int packetBytes = Config.PACKET_BYTES;
    long pushPullInterval = Duration.ofSeconds(30).toNanos();
    long streamTimeout = Duration.ofSeconds(10).toNanos();
    long reconnectInterval = Duration.ofSeconds(30).toNanos();
    long reapFailedAfter = Duration.ofHours(24).toNanos();
    long reapLeftAfter = Duration.ofHours(24).toNanos();
    long leaveTimeout = Duration.ofSeconds(5).toNanos();
    int flapThreshold = 2000;
    int flapReuse = 750;
    long flapHalfLife = Duration.ofMinutes(2).toNanos();
    long flapMaxHold = Duration.ofSeconds(45).toNanos();
    HeartbeatConfig heartbeats = HeartbeatConfig.DEFAULTS;
    int maxMembers = 1 << 20;

    ConfigBuilder() {}

    /** Returns an independent copy: every field is a number, a flag or immutable. */
    ConfigBuilder copy() {
        try {
            return (ConfigBuilder) clone();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * One member is probed each period (SWIM's T'; memberlist {@code ProbeInterval}). Raising it saves traffic and
     * delays detection in proportion: a crash is first noticed after 1.58 periods on average. A member in bad health
     * stretches its own period ({@link #healthMax}). Above zero. Default 1 s (LAN), 5 s (WAN).
     */
    public ConfigBuilder protocolPeriod(Duration value) {
        protocolPeriod = nanos("protocolPeriod", value, 1);
        return this;
    }

    /**
     * How long a direct ping may stay unanswered before others are asked (memberlist {@code ProbeTimeout}). Choose
     * about the 99th percentile of the round trip. Below {@link #protocolPeriod}: the rest of the period is for the
     * indirect pings. Default 500 ms (LAN), 3 s (WAN), 200 ms (local).
     */
    public ConfigBuilder probeTimeout(Duration value) {
        probeTimeout = nanos("probeTimeout", value, 1);
        return this;
    }

    /**
     * The lower limit of the probe timeout for a member whose round trip is known. The wait is the smoothed round trip
     * plus four times its variation, kept between this and {@link #probeTimeout} (Jacobson, as in TCP; memberlist has a
     * fixed timeout). Lowering it detects a missing response sooner, but asks others in vain whenever a member pauses
     * for garbage collection. 0: always the whole {@code probeTimeout}. Default 100 ms (WAN 500 ms).
     */
    public ConfigBuilder probeTimeoutFloor(Duration value) {
        probeTimeoutFloor = nanos("probeTimeoutFloor", value, 0);
        return this;
    }

    /**
     * How many members are asked to ping one that is not responding (SWIM's k; memberlist {@code IndirectChecks}). Each
     * costs four packets per failed direct ping and makes false suspicions under packet loss rarer. 0: nobody is asked.
     * Default 3 (local 1).
     */
    public ConfigBuilder indirectProbes(int value) {
        indirectProbes = range("indirectProbes", value, 0, 64);
        return this;
    }

    /**
     * Whether a member that is not responding is also pinged over TCP, beside the indirect pings (memberlist {@code
     * DisableTcpPings}, inverted). It keeps members behind a network that drops UDP, and a refused connection ends
     * the probe early: the process is gone. Default true.
     */
    public ConfigBuilder streamProbes(boolean value) {
        streamProbes = value;
        return this;
    }

    /**
     * How many others this member keeps an idle stream to, so that each end notices at once when the other process dies
     * (memberlist has nothing like it). On average others keep as many to this member, so each guard costs two TCP
     * connections and two file descriptors. They cause traffic only when they break. Only Hearsay members with Serf's
     * layer use them. 0: the member opens none, but accepts those of others. 0 to {@value #MAX_GUARDS}. Default 3.
     */
    public ConfigBuilder guards(int value) {
        guards = range("guards", value, 0, MAX_GUARDS);
        return this;
    }

    /**
     * Bound of the local health score, exclusive (Lifeguard; memberlist {@code AwarenessMaxMultiplier}). A member with
     * score s stretches its protocol period to (s + 1) times. 1: never stretched. Default 8.
     */
    public ConfigBuilder healthMax(int value) {
        healthMax = range("healthMax", value, 1, 64);
        return this;
    }

    /**
     * Whether the member uses the driver's measurements of its own machine ({@link Load}). After a pause it then accuses
     * nobody until it has read the waiting packets, and while it runs late it probes more slowly. If off, it infers its
     * health from missing answers alone, as memberlist does. Default true.
     */
    public ConfigBuilder measuredHealth(boolean value) {
        measuredHealth = value;
        return this;
    }

    /**
     * Whether the ping to a suspect carries the accusation (Lifeguard's buddy system; memberlist always does). It costs
     * nothing. Without it, a suspect may hear of it too late to refute. Default true.
     */
    public ConfigBuilder buddySystem(boolean value) {
        buddySystem = value;
        return this;
    }

    /**
     * How long a suspect has to refute: suspicionMult × max(1, log10 n) × {@link #protocolPeriod} with every
     * confirmation in, {@link #suspicionMaxMult} times that with none (memberlist {@code SuspicionMult}). Raising it
     * delays detection and saves members that were only slow: with 3 a member may pause for about 3 s among up to 10, 3.9 s
     * among 20 and 6.3 s among 128. At least 1. Default 3 (WAN 6); memberlist: 4 (WAN 6, local 3).
     */
    public ConfigBuilder suspicionMult(int value) {
        suspicionMult = range("suspicionMult", value, 1, 1000);
        return this;
    }

    /**
     * How many times the minimum a suspicion may last while nobody confirms it (Lifeguard's beta; memberlist {@code
     * SuspicionMaxTimeoutMult}). 1 switches Lifeguard's patience off. Default 6.
     */
    public ConfigBuilder suspicionMaxMult(int value) {
        suspicionMaxMult = range("suspicionMaxMult", value, 1, 1000);
        return this;
    }

    /**
     * How many others must confirm a suspicion before its time shrinks to the shortest, that of {@link #suspicionMult}.
     * A small cluster needs only as many as it has (Lifeguard's K; memberlist: suspicionMult - 2). Raising it means
     * that fast detection needs more witnesses. 0: the shortest time at once, as in SWIM. Default 3.
     */
    public ConfigBuilder confirmations(int value) {
        confirmations = range("confirmations", value, 0, 64);
        return this;
    }

    /**
     * About how many members probe a suspect as soon as they hear of the suspicion (memberlist: none, each waits for
     * the suspect's turn). Members that get no response from it confirm within about a second. Members that find it
     * alive tell it, so that it refutes at once. Each costs a ping and a stream. 0: nobody probes early, and suspects
     * get no reminder. It also switches off the roll call after many failures, and the shorter suspicion among the last
     * survivors. Default 3.
     */
    public ConfigBuilder secondOpinions(int value) {
        secondOpinions = range("secondOpinions", value, 0, 64);
        return this;
    }

    /**
     * How long a process may be gone. A suspect is given up if its machine refuses connections at the start, the middle
     * and the end of this time, and another member accuses it too (memberlist waits as long as for a member that is not
     * responding). A restart that takes longer is seen as a failure. 0: a refusal counts as no response. Default 300 ms
     * (WAN 3 s).
     */
    public ConfigBuilder goneTimeout(Duration value) {
        goneTimeout = nanos("goneTimeout", value, 0);
        return this;
    }

    /**
     * How often hot news is sent (memberlist {@code GossipInterval}). Lowering it spreads news sooner; while there is
     * no news, nothing is sent. Above zero. Default 200 ms (LAN), 500 ms (WAN), 100 ms (local).
     */
    public ConfigBuilder gossipInterval(Duration value) {
        gossipInterval = nanos("gossipInterval", value, 1);
        return this;
    }

    /**
     * How soon news is forwarded after it was heard, in rounds between those of the {@linkplain #gossipInterval gossip
     * interval} (memberlist has none). The total number of sends stays the same, and news that arrives within the delay
     * shares a packet. Raising it spreads news later. 0: only at the interval. Default 1 ms (WAN 5 ms). Among up to
     * 128 members, events, queries and metadata go straight to all, and are forwarded after a twentieth of the interval
     * if that is longer.
     */
    public ConfigBuilder forwardDelay(Duration value) {
        forwardDelay = nanos("forwardDelay", value, 0);
        return this;
    }

    /**
     * How many random members get each round of gossip (fan-out; memberlist {@code GossipNodes}). The number of
     * rounds falls with log(fan-out + 1), the packets rise with it. At least 1. Default 3 (WAN 4).
     */
    public ConfigBuilder gossipFanout(int value) {
        gossipFanout = range("gossipFanout", value, 1, 1000);
        return this;
    }

    /**
     * How long a failed member is still gossiped to, so that it can refute (memberlist {@code GossipToTheDeadTime}). 0:
     * not at all. Default 30 s (WAN 60 s, local 15 s).
     */
    public ConfigBuilder gossipToTheDead(Duration value) {
        gossipToTheDead = nanos("gossipToTheDead", value, 0);
        return this;
    }

    /**
     * Each update is sent retransmitMult × ceil(log10(n + 1)) times, at least gossipFanout, by every member that hears it
     * (SWIM's lambda; memberlist {@code RetransmitMult}). Raising it makes a miss rarer and costs packets. At least 1.
     * Default 4 (local 2).
     */
    public ConfigBuilder retransmitMult(int value) {
        retransmitMult = range("retransmitMult", value, 1, 1000);
        return this;
    }

    /**
     * The longest packet that this member sends, as UDP payload (memberlist {@code UDPBufferSize}). A packet above the
     * network's MTU is dropped, or is fragmented and lost with any one fragment. At the default or below, packets are
     * filled to at most 1,232 bytes, which every IPv6 path carries, and only a message that needs more makes a longer
     * one. Above the default, all packets are filled to this size. 512 to 65,507. Default 1400.
     */
    public ConfigBuilder packetBytes(int value) {
        packetBytes = range("packetBytes", value, 512, 65_507);
        return this;
    }

    /**
     * How often the member list is compared with a random member's (memberlist {@code PushPullInterval}). Hearsay
     * members exchange only the differences. With any other member the whole list is exchanged, and above 32 members
     * the interval is then multiplied by ceil(log2 n - 5) + 1. 0: only on join. Default 30 s (WAN 60 s, local 15 s).
     */
    public ConfigBuilder pushPullInterval(Duration value) {
        pushPullInterval = nanos("pushPullInterval", value, 0);
        return this;
    }

    /**
     * How long a stream may carry nothing while it connects, asks and is answered (memberlist {@code TCPTimeout}).
     * Above zero. Default 10 s (WAN 30 s, local 1 s).
     */
    public ConfigBuilder streamTimeout(Duration value) {
        streamTimeout = nanos("streamTimeout", value, 1);
        return this;
    }

    /**
     * How often a push/pull with a random failed member is tried, with the probability failed / live, so that a long
     * partition heals by itself (Serf {@code ReconnectInterval}). Failed members are also pinged every few
     * protocol periods, which is faster wherever packets get through. 0: neither. Default 30 s.
     */
    public ConfigBuilder reconnectInterval(Duration value) {
        reconnectInterval = nanos("reconnectInterval", value, 0);
        return this;
    }

    /** How long a failed member is remembered (Serf {@code ReconnectTimeout}), and how long a member can be away without bringing deleted keys of shared state back. Above zero. Default 24 h. */
    public ConfigBuilder reapFailedAfter(Duration value) {
        reapFailedAfter = nanos("reapFailedAfter", value, 1);
        return this;
    }

    /** How long a member that left is remembered (Serf {@code TombstoneTimeout}). Above zero. Default 24 h. */
    public ConfigBuilder reapLeftAfter(Duration value) {
        reapLeftAfter = nanos("reapLeftAfter", value, 1);
        return this;
    }

    /**
     * Longest wait for each of the two steps of leaving: until the intent, then the farewell, has been sent to its
     * transmit limit (Serf {@code BroadcastTimeout}). Above zero. Default 5 s.
     */
    public ConfigBuilder leaveTimeout(Duration value) {
        leaveTimeout = nanos("leaveTimeout", value, 1);
        return this;
    }

    /**
     * The penalty, in thousandths of a flap, at which a member is suppressed for flapping: treated as failed until it
     * is stable (RFC 2439, cutoff threshold). Coming back from failure without a restart costs 1000, and refuting a
     * suspicion that several members shared costs 250. Lowering it suppresses a flapping member sooner. 0: nobody is
     * suppressed, and no accuser loses its credibility. 0 to 1,000,000. Default 2000.
     */
    public ConfigBuilder flapThreshold(int value) {
        flapThreshold = range("flapThreshold", value, 0, 1_000_000);
        return this;
    }

    /**
     * The penalty, in thousandths of a flap, at which a suppressed member is shown again (RFC 2439, reuse threshold).
     * Lowering it makes the member wait longer: the time is flapHalfLife × log2(penalty / flapReuse). Below
     * {@link #flapThreshold}. 1 to 1,000,000. Default 750.
     */
    public ConfigBuilder flapReuse(int value) {
        flapReuse = range("flapReuse", value, 1, 1_000_000);
        return this;
    }

    /**
     * The time in which a penalty halves (RFC 2439, decay half life). Raising it adds up flaps that lie further apart,
     * and keeps a flapping member out for longer. Above zero. Default 2 min.
     */
    public ConfigBuilder flapHalfLife(Duration value) {
        flapHalfLife = nanos("flapHalfLife", value, 1);
        return this;
    }

    /**
     * Longest time that a suppressed member that answers is kept away after its last flap (RFC 2439, maximum hold-down
     * time). A member whose flaps lie further apart is shown between them. Above zero. Default 45 s.
     */
    public ConfigBuilder flapMaxHold(Duration value) {
        flapMaxHold = nanos("flapMaxHold", value, 1);
        return this;
    }

    /** Whether members are judged by their heartbeats instead of being probed, and how. Default: they are probed. */
    public ConfigBuilder heartbeats(HeartbeatConfig value) {
        heartbeats = value;
        return this;
    }

    /**
     * Most members that are remembered, those that have failed or left included. A further one replaces a member that
     * is gone. If all are live, it is counted and ignored. It bounds memory against a flood of invented names. At least
     * 2. Default 1,048,576.
     */
    public ConfigBuilder maxMembers(int value) {
        maxMembers = range("maxMembers", value, 2, 1 << 24);
        return this;
    }

    /**
     * Returns the configuration.
     *
     * @throws IllegalArgumentException if values contradict each other, naming them and the rule
     */
    public Config build() {
        if (probeTimeout >= protocolPeriod) {
            throw new IllegalArgumentException("probeTimeout " + Duration.ofNanos(probeTimeout)
                    + " must be below protocolPeriod " + Duration.ofNanos(protocolPeriod)
                    + ": the rest of the period is for the indirect pings");
        }
        if (flapThreshold != 0 && flapReuse >= flapThreshold) {
            throw new IllegalArgumentException("flapReuse " + flapReuse + " must be below flapThreshold "
                    + flapThreshold + ": a member is suppressed at flapThreshold and shown again at flapReuse");
        }
        return new Config(copy());
    }
}
