package dev.hearsay.gossipsub.router;

import static java.util.Objects.requireNonNull;

import dev.hearsay.gossipsub.Scoring;
import java.time.Duration;

/** A router's settings. The defaults are those of go-libp2p-pubsub, with scoring, flood publishing and exchange on. */
public final class RouterConfig {
    final int meshLow;
    final int meshTarget;
    final int meshHigh;
    final int outboundQuota;
    final boolean prefersOutbound;
    final int gossipPeers;
    final double gossipShare;
    final int gossipHeartbeats;
    final int cacheHeartbeats;
    final long heartbeatNanos;
    final long seenNanos;
    final boolean seed;
    final boolean floodPublish;
    final Scoring scoring;
    final Footprint bounds;

    private RouterConfig(Builder builder) {
        seed = builder.seed;
        meshLow = seed ? 0 : builder.meshLow;
        meshTarget = seed ? 0 : builder.meshTarget;
        meshHigh = seed ? 0 : builder.meshHigh;
        // The specification wants the quota below the low mark, and at most half of the target.
        outboundQuota = Math.max(0, Math.min(builder.outboundQuota, Math.min(meshLow - 1, meshTarget / 2)));
        prefersOutbound = builder.outboundQuota > 0;
        gossipPeers = builder.gossipPeers;
        gossipShare = builder.gossipShare;
        gossipHeartbeats = builder.gossipHeartbeats;
        heartbeatNanos = builder.heartbeatNanos;
        seenNanos = builder.seenNanos;
        // However short the heartbeat, a message stays available for two seconds after its last announcement.
        cacheHeartbeats = gossipHeartbeats + (int) Math.max(2, 2 * Context.SECOND / heartbeatNanos);
        floodPublish = builder.floodPublish;
        scoring = builder.scoring;
        bounds = builder.bounds;
    }

    /** Returns a builder with the defaults. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns how often the driver must call {@link Router#heartbeat}. */
    public long heartbeatNanos() {
        return heartbeatNanos;
    }

    /** Returns the size below which a heartbeat grafts every candidate. */
    public int meshLow() {
        return meshLow;
    }

    /** Returns the size that no mesh exceeds after a heartbeat. */
    public int meshHigh() {
        return meshHigh;
    }

    /** Returns how long the id of a message is remembered. */
    public long seenNanos() {
        return seenNanos;
    }

    /** Returns the bounds on the router's shared tables. */
    public Footprint bounds() {
        return bounds;
    }

    /** Collects settings. Each method throws {@link IllegalArgumentException} for a value outside its range. */
    public static final class Builder {
        private int meshLow = 5;
        private int meshTarget = 6;
        private int meshHigh = 12;
        private int outboundQuota = 2;
        private int gossipPeers = 6;
        private double gossipShare = 0.25;
        private int gossipHeartbeats = 3;
        private long heartbeatNanos = Context.SECOND;
        private long seenNanos = 120 * Context.SECOND;
        private boolean seed;
        private boolean floodPublish = true;
        private Scoring scoring = Scoring.defaults();
        private Footprint bounds = Footprint.DEFAULT_BOUNDS;

        private Builder() {}

        /** Sets D_lo, D and D_hi: a mesh below {@code low} or above {@code high} is brought to {@code target}. */
        public Builder mesh(int low, int target, int high) {
            require(
                    0 <= low && low <= target && target <= high,
                    "the mesh must satisfy 0 <= low <= target <= high, but is " + low + ", " + target + ", " + high);
            meshLow = low;
            meshTarget = target;
            meshHigh = high;
            return this;
        }

        /**
         * Sets D_out, the number of dialed neighbors that each mesh keeps. A small mesh lowers it. With 0, a full mesh
         * also admits everybody until the next heartbeat, as in version 1.0.
         */
        public Builder outboundQuota(int peers) {
            require(peers >= 0, "the outbound quota must be 0 or more, but is " + peers);
            outboundQuota = peers;
            return this;
        }

        /**
         * Sets who hears of a message: in each of so many heartbeats, that share of the subscribers outside the mesh,
         * but at least that many peers (D_lazy). With a share above 0, each of them hears of it at least once.
         */
        public Builder gossip(int peers, double share, int heartbeats) {
            require(peers >= 0, "gossip needs 0 or more peers, not " + peers);
            require(share >= 0 && share <= 1, "gossip needs a share from 0 to 1, not " + share);
            require(heartbeats >= 1 && heartbeats <= 100, "gossip needs 1 to 100 heartbeats, not " + heartbeats);
            gossipPeers = peers;
            gossipShare = share;
            gossipHeartbeats = heartbeats;
            return this;
        }

        /** Sets the time between heartbeats, from 10 ms to 5 s. */
        public Builder heartbeat(Duration interval) {
            require(
                    interval.compareTo(Duration.ofMillis(10)) >= 0 && interval.compareTo(Duration.ofSeconds(5)) <= 0,
                    "the heartbeat must be from 10 ms to 5 s, but is " + interval);
            heartbeatNanos = interval.toNanos();
            return this;
        }

        /** Sets how long the id of a message is remembered, from two minutes to an hour. */
        public Builder rememberIds(Duration time) {
            require(
                    time.compareTo(Duration.ofMinutes(2)) >= 0 && time.compareTo(Duration.ofHours(1)) <= 0,
                    "ids must be remembered for 2 minutes to an hour, not " + time);
            seenNanos = time.toNanos();
            return this;
        }

        /** Makes the router a seed, which keeps no mesh and introduces the subscribers of any topic to each other. */
        public Builder seed(boolean on) {
            seed = on;
            return this;
        }

        /** Sets whether our own messages go to all subscribers, and not only to the mesh. */
        public Builder floodPublish(boolean on) {
            floodPublish = on;
            return this;
        }

        /** Sets how neighbors are scored. */
        public Builder scoring(Scoring settings) {
            scoring = requireNonNull(settings, "scoring is null");
            return this;
        }

        /** Sets the bounds on the shared tables, each at least 1. */
        public Builder bounds(Footprint most) {
            require(new Footprint(1, 1, 1, 1).isWithin(most), "each bound must be at least 1, but they are " + most);
            bounds = most;
            return this;
        }

        /** Returns the settings. */
        public RouterConfig build() {
            return new RouterConfig(this);
        }

        private static void require(boolean condition, String problem) {
            if (!condition) {
                throw new IllegalArgumentException(problem);
            }
        }
    }
}
