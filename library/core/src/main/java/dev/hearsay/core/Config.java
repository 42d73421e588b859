package dev.hearsay.core;

import java.time.Duration;

/**
 * How a member behaves. Immutable; made from a preset, changed through {@link #toBuilder()}.
 *
 * <p>The presets have memberlist's numbers, except for the failure detector. {@link #lan()} is the base; {@link #wan()}
 * and {@link #local()} say only what is different. What each field means, what raising it costs and what zero does is
 * documented on the {@link ConfigBuilder} method that sets it.
 */
public final class Config {
    /** The default of {@link #packetBytes}: memberlist's {@code UDPBufferSize}. */
    static final int PACKET_BYTES = 1400;

    /** UDP payload that every path of IPv6 must carry: 1,280 bytes less the headers (RFC 8200, section 5). */
    static final int ANY_PATH_BYTES = 1232;

    private final ConfigBuilder values;

    Config(ConfigBuilder values) {
        this.values = values;
    }

    /**
     * Returns the preset for one network, with round trips of a few milliseconds (memberlist's
     * {@code DefaultLANConfig}).
     */
    public static Config lan() {
        return new ConfigBuilder().build();
    }

    /**
     * Returns the preset for several regions, with round trips up to a second (memberlist's {@code DefaultWANConfig}).
     */
    public static Config wan() {
        return new ConfigBuilder()
                .protocolPeriod(Duration.ofSeconds(5))
                .probeTimeout(Duration.ofSeconds(3))
                .probeTimeoutFloor(Duration.ofMillis(500))
                .suspicionMult(6)
                .goneTimeout(Duration.ofSeconds(3))
                .pushPullInterval(Duration.ofSeconds(60))
                .gossipInterval(Duration.ofMillis(500))
                .forwardDelay(Duration.ofMillis(5))
                .gossipFanout(4)
                .gossipToTheDead(Duration.ofSeconds(60))
                .streamTimeout(Duration.ofSeconds(30))
                .build();
    }

    /** Returns the preset for members on one machine (memberlist's {@code DefaultLocalConfig}). */
    public static Config local() {
        return new ConfigBuilder()
                .probeTimeout(Duration.ofMillis(200))
                .indirectProbes(1)
                .retransmitMult(2)
                .pushPullInterval(Duration.ofSeconds(15))
                .gossipInterval(Duration.ofMillis(100))
                .gossipToTheDead(Duration.ofSeconds(15))
                .streamTimeout(Duration.ofSeconds(1))
                .build();
    }

    /**
     * Returns {@link #lan()} with memberlist's default failure detector, for comparisons. It has Lifeguard, fixed
     * timeouts and memberlist's suspicion times, but no second opinions and no measured health, and it treats a refused
     * connection as no response. With {@code healthMax} 1, {@code suspicionMaxMult} 1, {@code confirmations} 0 and no
     * {@code buddySystem} it is plain SWIM.
     *
     * <p>Two things have no setting and stay: a probe ends early when nothing more can come, and a member is probed
     * once more before it is given up. Guard streams, the suppression of flapping members and forwarding are those of
     * {@link #lan()}.
     */
    public static Config memberlist() {
        return new ConfigBuilder()
                .measuredHealth(false)
                .probeTimeoutFloor(Duration.ZERO)
                .suspicionMult(4)
                .confirmations(2)
                .secondOpinions(0)
                .goneTimeout(Duration.ZERO)
                .build();
    }

    /** Returns a builder that starts with the values of this configuration. */
    public ConfigBuilder toBuilder() {
        return values.copy();
    }

    /** Nanoseconds; see {@link ConfigBuilder#protocolPeriod}. */
    public long protocolPeriodNanos() {
        return values.protocolPeriod;
    }

    /** Nanoseconds; see {@link ConfigBuilder#probeTimeout}. */
    public long probeTimeoutNanos() {
        return values.probeTimeout;
    }

    /** Nanoseconds; see {@link ConfigBuilder#probeTimeoutFloor}. */
    public long probeTimeoutFloorNanos() {
        return values.probeTimeoutFloor;
    }

    /** See {@link ConfigBuilder#indirectProbes}. */
    public int indirectProbes() {
        return values.indirectProbes;
    }

    /** See {@link ConfigBuilder#streamProbes}. */
    public boolean streamProbes() {
        return values.streamProbes;
    }

    /** See {@link ConfigBuilder#guards}. */
    public int guards() {
        return values.guards;
    }

    /** See {@link ConfigBuilder#healthMax}. */
    public int healthMax() {
        return values.healthMax;
    }

    /** See {@link ConfigBuilder#measuredHealth}. */
    public boolean measuredHealth() {
        return values.measuredHealth;
    }

    /** See {@link ConfigBuilder#buddySystem}. */
    public boolean buddySystem() {
        return values.buddySystem;
    }

    /** See {@link ConfigBuilder#suspicionMult}. */
    public int suspicionMult() {
        return values.suspicionMult;
    }

    /** See {@link ConfigBuilder#suspicionMaxMult}. */
    public int suspicionMaxMult() {
        return values.suspicionMaxMult;
    }

    /** See {@link ConfigBuilder#confirmations}. */
    public int confirmations() {
        return values.confirmations;
    }

    /** See {@link ConfigBuilder#secondOpinions}. */
    public int secondOpinions() {
        return values.secondOpinions;
    }

    /** Nanoseconds; see {@link ConfigBuilder#goneTimeout}. */
    public long goneTimeoutNanos() {
        return values.goneTimeout;
    }

    /** Nanoseconds; see {@link ConfigBuilder#gossipInterval}. */
    public long gossipIntervalNanos() {
        return values.gossipInterval;
    }

    /** Nanoseconds; see {@link ConfigBuilder#forwardDelay}. */
    public long forwardDelayNanos() {
        return values.forwardDelay;
    }

    /** See {@link ConfigBuilder#gossipFanout}. */
    public int gossipFanout() {
        return values.gossipFanout;
    }

    /** Nanoseconds; see {@link ConfigBuilder#gossipToTheDead}. */
    public long gossipToTheDeadNanos() {
        return values.gossipToTheDead;
    }

    /** See {@link ConfigBuilder#retransmitMult}. */
    public int retransmitMult() {
        return values.retransmitMult;
    }

    /** Bytes; see {@link ConfigBuilder#packetBytes}. */
    public int packetBytes() {
        return values.packetBytes;
    }

    /**
     * Returns the size to which packets of several messages are filled, at most {@link #packetBytes()}. That is what
     * every IPv6 path carries, unless the operator has raised {@code packetBytes} above its default.
     */
    public int filledBytes() {
        boolean raised = values.packetBytes > PACKET_BYTES;
        return raised ? values.packetBytes : Math.min(values.packetBytes, ANY_PATH_BYTES);
    }

    /** Nanoseconds; see {@link ConfigBuilder#pushPullInterval}. */
    public long pushPullIntervalNanos() {
        return values.pushPullInterval;
    }

    /** Nanoseconds; see {@link ConfigBuilder#streamTimeout}. */
    public long streamTimeoutNanos() {
        return values.streamTimeout;
    }

    /** Nanoseconds; see {@link ConfigBuilder#reconnectInterval}. */
    public long reconnectIntervalNanos() {
        return values.reconnectInterval;
    }

    /** Nanoseconds; see {@link ConfigBuilder#reapFailedAfter}. */
    public long reapFailedAfterNanos() {
        return values.reapFailedAfter;
    }

    /** Nanoseconds; see {@link ConfigBuilder#reapLeftAfter}. */
    public long reapLeftAfterNanos() {
        return values.reapLeftAfter;
    }

    /** Nanoseconds; see {@link ConfigBuilder#leaveTimeout}. */
    public long leaveTimeoutNanos() {
        return values.leaveTimeout;
    }

    /** Thousandths of a flap; see {@link ConfigBuilder#flapThreshold}. */
    public int flapThreshold() {
        return values.flapThreshold;
    }

    /** Thousandths of a flap; see {@link ConfigBuilder#flapReuse}. */
    public int flapReuse() {
        return values.flapReuse;
    }

    /** Nanoseconds; see {@link ConfigBuilder#flapHalfLife}. */
    public long flapHalfLifeNanos() {
        return values.flapHalfLife;
    }

    /** Nanoseconds; see {@link ConfigBuilder#flapMaxHold}. */
    public long flapMaxHoldNanos() {
        return values.flapMaxHold;
    }

    /** See {@link ConfigBuilder#heartbeats}. */
    public HeartbeatConfig heartbeats() {
        return values.heartbeats;
    }

    /** See {@link ConfigBuilder#maxMembers}. */
    public int maxMembers() {
        return values.maxMembers;
    }
}
