package dev.hearsay.gossipsub;

import static java.util.Objects.requireNonNull;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * A peer's {@linkplain Peer#stats() metrics} as Micrometer's meters, such as {@code hearsay.gossipsub.neighbors}. Drops
 * are {@code hearsay.gossipsub.dropped}, with the tag {@code reason}. The application brings Micrometer. Thread-safe.
 *
 * <pre>{@code
 * new PeerMetrics(peer).bindTo(registry);
 * }</pre>
 */
public final class PeerMetrics implements MeterBinder {
    private static final String PREFIX = "hearsay.gossipsub.";
    private static final String DROPPED = "dropped_";
    private static final List<String> GAUGES = List.of("known_peers", "mesh_links", "neighbors", "validating");

    private final Peer peer;

    /** Makes the metrics of this peer. A registry takes those of one peer only. */
    public PeerMetrics(Peer peer) {
        this.peer = requireNonNull(peer, "peer is null");
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        for (String name : peer.stats().keySet()) {
            ToDoubleFunction<Peer> value = from -> from.stats().getOrDefault(name, 0L);
            if (GAUGES.contains(name)) {
                Gauge.builder(PREFIX + name, peer, value).register(registry);
            } else if (name.startsWith(DROPPED)) {
                FunctionCounter.builder(PREFIX + "dropped", peer, value)
                        .tag("reason", name.substring(DROPPED.length()))
                        .register(registry);
            } else {
                FunctionCounter.builder(PREFIX + name, peer, value).register(registry);
            }
        }
    }
}
