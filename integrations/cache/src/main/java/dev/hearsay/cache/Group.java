package dev.hearsay.cache;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.hearsay.api.Cluster;

/** The instances that invalidate each other's caches, and the times that this one goes by. */
record Group(Cluster cluster, String name, long stalenessNanos, long giveUpNanos, Ticker ticker) {
    private static final int HEARTBEATS_PER_BOUND = 5;

    /** Returns the key of the fact that holds an instance's {@link Heartbeat}. */
    String factKey() {
        return "hearsay.cache/" + name;
    }

    long heartbeatNanos() {
        return stalenessNanos / HEARTBEATS_PER_BOUND;
    }
}
