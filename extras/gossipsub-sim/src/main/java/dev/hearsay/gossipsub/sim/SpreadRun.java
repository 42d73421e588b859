package dev.hearsay.gossipsub.sim;

import dev.hearsay.gossipsub.router.RouterConfig;
import dev.hearsay.gossipsub.router.Version;
import dev.hearsay.sim.Latency;
import java.time.Duration;
import java.util.List;

/**
 * What it cost to spread messages among honest peers. Each dials 10 others, and has 50 to 150 Mbit/s each way. The
 * latency is 40 to 130 ms. These are the links of Vac's study of IDONTWANT (2024).
 *
 * @param deliveries of all messages
 * @param copies all bytes sent, control frames included, divided by the bytes of payload that were due
 */
public record SpreadRun(Deliveries deliveries, double copies) {
    private static final int DIALS = 10;
    private static final int MESSAGES = 10;
    private static final int SECONDS_APART = 4;

    /** Spreads ten messages of that size with a strategy. Only the mesh uses IDONTWANT. */
    public static SpreadRun of(Strategy strategy, int peers, int bytes, long seed) {
        return of(strategy.config(), strategy == Strategy.MESH ? Version.V1_2 : Version.V1_1, peers, bytes, seed);
    }

    /** Spreads ten messages of 500 KB over a mesh of 8, as in Vac's study, with or without IDONTWANT. */
    public static SpreadRun ofLargeMessages(boolean idontwant, int peers, long seed) {
        RouterConfig config = RouterConfig.builder().mesh(6, 8, 12).build();
        return of(config, idontwant ? Version.V1_2 : Version.V1_1, peers, 500_000, seed);
    }

    private static SpreadRun of(RouterConfig config, Version version, int count, int bytes, long seed) {
        PeerNetwork network = new PeerNetwork(seed)
                .version(version)
                .latency(Latency.uniform(Duration.ofMillis(40), Duration.ofMillis(130)));
        network.observe(new Checkers(network));
        List<SimPeer> peers = network.add(count, config);
        for (SimPeer peer : peers) {
            double bitsPerSecond = 1e6 * (50 + network.random.below(101));
            peer.limit(bitsPerSecond, bitsPerSecond);
        }
        network.dial(peers, peers, DIALS);
        network.run(Duration.ofSeconds(3));
        long before = network.bytesSent();
        Deliveries deliveries = network.observe(new Deliveries(peers));
        network.publishSteadily(peers, MESSAGES, 1.0 / SECONDS_APART, bytes);
        network.run(Duration.ofSeconds(MESSAGES * SECONDS_APART + 10));
        return new SpreadRun(deliveries, (double) (network.bytesSent() - before) / bytes / deliveries.due());
    }
}
