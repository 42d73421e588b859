package dev.hearsay.gossipsub.sim;

import dev.hearsay.gossipsub.Explanation.Action;
import dev.hearsay.gossipsub.router.Version;
import java.time.Duration;
import java.util.List;

/**
 * The result of an attack. Each honest peer dials 10 others, and there are four Sybils for each. Random honest peers
 * publish 5 messages of 2 KiB a second. Sybils graft every neighbor, and again after each backoff.
 *
 * @param deliveries of the messages that were published during the attack, to honest peers
 * @param sybilShare the share of the places in honest meshes that Sybils held over the last half of the attack
 * @param honestGraylisted how often one honest peer graylisted another
 * @param traceHash equal for equal runs
 */
public record AttackRun(Deliveries deliveries, double sybilShare, int honestGraylisted, long traceHash) {
    /** The number of honest peers, unless stated otherwise. The paper has 1,000. */
    public static final int HONEST_PEERS = 100;

    /** How long an attack lasts, unless stated otherwise. */
    public static final int SECONDS = 60;

    /** As in the paper. */
    public static final int SYBILS_PER_HONEST_PEER = 4;

    private static final int DIALS = 10;
    private static final int PER_SECOND = 5;
    private static final int BYTES = 2048;

    /** Meshes form within a second. */
    private static final Duration BOOT = Duration.ofSeconds(1);

    /** Long enough for a message that travels by gossip alone. */
    private static final Duration DRAIN = Duration.ofSeconds(15);

    /**
     * Runs an attack under the {@link Checkers}.
     *
     * @param seconds how long the attack lasts, at least 1
     * @throws AssertionError if a router breaks a promise
     */
    public static AttackRun of(Attack attack, Defense defense, int honestPeers, int seconds, long seed) {
        PeerNetwork network = new PeerNetwork(seed)
                .expectPerSecond(PER_SECOND)
                .version(defense == Defense.PLAIN ? Version.V1_0 : Version.V1_2);
        network.observe(new Checkers(network));
        Verdicts verdicts = network.observe(new Verdicts(honestPeers));
        List<SimPeer> honest = network.add(honestPeers, defense.config());
        List<SimPeer> sybils = network.add(SYBILS_PER_HONEST_PEER * honestPeers, Strategy.FLOOD.config());
        if (attack.attackSecond == attack.connectSecond) {
            sybils.forEach(sybil -> sybil.behave(Conduct.SYBIL));
        }
        network.dial(honest, honest, DIALS);
        network.after(
                Duration.ofSeconds(attack.connectSecond).toNanos(),
                () -> network.dial(sybils, honest, attack.linksPerSybil));
        network.run(BOOT);
        network.publishSteadily(honest, attack.attackSecond * PER_SECOND, PER_SECOND, BYTES);
        network.run(Duration.ofSeconds(attack.attackSecond));

        sybils.forEach(sybil -> sybil.behave(Conduct.SYBIL));
        Deliveries deliveries = network.observe(new Deliveries(honest));
        network.publishSteadily(honest, seconds * PER_SECOND, PER_SECOND, BYTES);
        network.run(Duration.ofSeconds(seconds / 2));
        int samples = seconds - seconds / 2;
        double shares = 0;
        for (int i = 0; i < samples; i++) {
            network.run(Duration.ofSeconds(1));
            shares += sybilShare(honest);
        }
        network.run(DRAIN);
        return new AttackRun(deliveries, shares / samples, verdicts.honestGraylisted, network.traceHash());
    }

    /** Returns the deliveries that are missing, in percent. */
    public double lostPercent() {
        return 100.0 * deliveries.lost() / deliveries.due();
    }

    private static double sybilShare(List<SimPeer> honest) {
        int places = 0;
        int taken = 0;
        for (SimPeer peer : honest) {
            for (SimPeer member : peer.mesh()) {
                places++;
                taken += member.conduct() == Conduct.SYBIL ? 1 : 0;
            }
        }
        return (double) taken / Math.max(1, places);
    }

    private static final class Verdicts implements Observer {
        final int honestPeers;
        int honestGraylisted;

        Verdicts(int honestPeers) {
            this.honestPeers = honestPeers;
        }

        @Override
        public void decided(SimPeer peer, SimPeer about, Action action, String reason) {
            if (action == Action.GRAYLISTED && about.index() < honestPeers) {
                honestGraylisted++;
            }
        }
    }
}
