package dev.hearsay.gossipsub.sim;

import dev.hearsay.gossipsub.Explanation.Action;
import dev.hearsay.gossipsub.router.RouterConfig;
import dev.hearsay.sim.Latency;
import java.time.Duration;
import java.util.List;

/**
 * What scoring does when nobody attacks. Thirty honest peers dial 5 others each, over links of 5 to 150 ms, and expect
 * 10 messages a second. One connection is replaced every second.
 *
 * @param deliveries of all messages
 * @param graylisted how often a peer was graylisted
 * @param lowestScore the lowest score that any peer gave a neighbor at a heartbeat
 */
public record CalmRun(Deliveries deliveries, int graylisted, double lowestScore) {
    private static final int PEERS = 30;
    private static final int DIALS = 5;
    private static final int EXPECTED_PER_SECOND = 10;

    /**
     * Runs the network under the {@link Checkers}.
     *
     * @param shareOfRate the real rate divided by the expected one
     * @param publishers how many of the thirty publish
     */
    public static CalmRun of(double shareOfRate, int publishers, int seconds, long seed) {
        PeerNetwork network = new PeerNetwork(seed)
                .expectPerSecond(EXPECTED_PER_SECOND)
                .latency(Latency.uniform(Duration.ofMillis(5), Duration.ofMillis(150)));
        network.observe(new Checkers(network));
        Grades grades = network.observe(new Grades());
        List<SimPeer> peers = network.add(PEERS, RouterConfig.builder().build());
        network.dial(peers, peers, DIALS);
        network.run(Duration.ofSeconds(1));
        Deliveries deliveries = network.observe(new Deliveries(peers));
        double perSecond = shareOfRate * EXPECTED_PER_SECOND;
        network.publishSteadily(peers.subList(0, publishers), (int) (perSecond * seconds), perSecond, 2048);
        for (int second = 0; second < seconds; second++) {
            network.run(Duration.ofSeconds(1));
            SimPeer peer = peers.get(network.random.below(PEERS));
            List<SimPeer> neighbors = peer.neighbors();
            if (!neighbors.isEmpty()) {
                SimPeer other = neighbors.get(network.random.below(neighbors.size()));
                network.disconnect(peer, other);
                network.dial(List.of(neighbors.size() < other.neighbors().size() ? peer : other), peers, 1);
            }
        }
        network.run(Duration.ofSeconds(10));
        return new CalmRun(deliveries, grades.graylisted, grades.lowest);
    }

    private static final class Grades implements Observer {
        int graylisted;
        double lowest;

        @Override
        public void decided(SimPeer peer, SimPeer about, Action action, String reason) {
            graylisted += action == Action.GRAYLISTED ? 1 : 0;
        }

        @Override
        public void heartbeat(SimPeer peer) {
            for (SimPeer neighbor : peer.neighbors()) {
                lowest = Math.min(lowest, peer.router().score(neighbor.id()));
            }
        }
    }
}
