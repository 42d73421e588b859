package dev.hearsay.gossipsub.trial;

import dev.hearsay.core.Prng;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.MessageIds;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.PeerTopic;
import dev.hearsay.gossipsub.Scoring;
import dev.hearsay.gossipsub.Verdict;
import dev.hearsay.gossipsub.sim.Attack;
import dev.hearsay.gossipsub.sim.AttackRun;
import dev.hearsay.gossipsub.sim.PeerNetwork;
import dev.hearsay.gossipsub.testing.SimulatedPeers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The result of an attack on peers with default settings that know only a seed. Numbers and traffic are those of
 * {@link AttackRun}, but the Sybils subscribe at the seed too, so they make up four in five of its offers.
 *
 * @param lostPercent of the deliveries to honest peers that were due during the attack
 * @param p99Millis the delay within which 99 % of the others were made
 * @param sybilShare the share of the places in honest meshes that Sybils held over the last half of the attack
 */
public record OpenAttackRun(double lostPercent, int p99Millis, double sybilShare) {
    /** Its name in a table. */
    public static final String LABEL = "defaults, through a seed";

    private static final String SEED = "/ip4/10.255.0.1/tcp/4001";
    private static final String ANY = "/ip4/0.0.0.0/tcp/4001";
    private static final int PER_SECOND = 5;
    private static final int BYTES = 2048;
    private static final int EVERYBODY = 1_000_000;

    /** As {@code hearsay peer seed} has. */
    private static final int SEED_CONNECTIONS = 1000;

    /** Signatures would take most of the time, and Sybils forge nothing. A message begins with the time of its birth. */
    private static final MessageIds IDS = message -> MessageId.of(Arrays.copyOf(message.data(), Long.BYTES));

    /** Runs an attack that lasts so many seconds, at least 1. */
    public static OpenAttackRun of(Attack attack, int honestPeers, int seconds, long seed) {
        return new Trial(attack, honestPeers, seed).run(seconds);
    }

    private static final class Trial {
        final Attack attack;
        final int honestPeers;
        final SimulatedPeers network;
        final Prng random;
        final List<Peer> honest = new ArrayList<>();
        final List<PeerTopic> topics = new ArrayList<>();
        final Set<PeerId> sybils = new LinkedHashSet<>();
        final List<Integer> delays = new ArrayList<>();
        final long attackMillis;

        Trial(Attack attack, int honestPeers, long seed) {
            this.attack = attack;
            this.honestPeers = honestPeers;
            network = SimulatedPeers.withSeed(seed);
            random = new Prng(seed);
            attackMillis = 1000L * (1 + attack.attackSecond);
        }

        OpenAttackRun run(int seconds) {
            network.peer()
                    .listen(SEED)
                    .actAsSeed()
                    .maxConnections(SEED_CONNECTIONS)
                    .start();
            for (int i = 0; i < honestPeers; i++) {
                addHonestPeer();
            }
            for (int i = 0; i < AttackRun.SYBILS_PER_HONEST_PEER * honestPeers; i++) {
                network.after(Duration.ofSeconds(attack.connectSecond), this::addSybil);
            }
            network.run(Duration.ofSeconds(1));
            publishFor(attack.attackSecond + seconds / 2);
            int samples = seconds - seconds / 2;
            double shares = 0;
            for (int i = 0; i < samples; i++) {
                publishFor(1);
                shares += sybilShare();
            }
            network.run(Duration.ofSeconds(15));
            double due = (honestPeers - 1.0) * seconds * PER_SECOND;
            Collections.sort(delays);
            int p99 = delays.isEmpty() ? 0 : delays.get((int) (0.99 * delays.size()));
            return new OpenAttackRun(100 * (due - delays.size()) / due, p99, shares / samples);
        }

        private void addHonestPeer() {
            Peer peer = network.peer().listen(ANY).seed(SEED).start();
            PeerTopic topic = peer.topic(PeerNetwork.TOPIC).unsigned(IDS).join();
            topic.subscribe(message -> {
                long born = ByteBuffer.wrap(message.data()).getLong();
                if (born >= attackMillis && !message.forwarder().equals(peer.id())) {
                    delays.add((int) (network.now().toMillis() - born));
                }
            });
            honest.add(peer);
            topics.add(topic);
        }

        /** A Sybil grafts every neighbor. Once its validator ignores everything, it neither forwards nor announces. */
        private void addSybil() {
            Peer sybil = network.peer()
                    .listen(ANY)
                    .seed(SEED)
                    .allow()
                    .mesh(EVERYBODY, EVERYBODY, EVERYBODY)
                    .scoring(Scoring.off())
                    .start();
            boolean covert = attack.attackSecond > attack.connectSecond;
            sybil.topic(PeerNetwork.TOPIC)
                    .unsigned(IDS)
                    .validate(message ->
                            covert && network.now().toMillis() < attackMillis ? Verdict.ACCEPT : Verdict.IGNORE)
                    .join()
                    .subscribe(message -> {});
            sybils.add(sybil.id());
            List<Peer> victims = new ArrayList<>(honest);
            for (int i = 0; i < attack.linksPerSybil && !victims.isEmpty(); i++) {
                var _ = sybil.connect(
                        victims.remove(random.below(victims.size())).addresses().get(0));
            }
        }

        private void publishFor(int seconds) {
            for (int i = 0; i < seconds * PER_SECOND; i++) {
                byte[] data = ByteBuffer.allocate(BYTES)
                        .putLong(network.now().toMillis())
                        .array();
                var _ = topics.get(random.below(honestPeers)).publish(data);
                network.run(Duration.ofMillis(1000 / PER_SECOND));
            }
        }

        private double sybilShare() {
            return honest.stream()
                    .flatMap(peer -> peer.peers().stream())
                    .filter(neighbor -> !neighbor.meshes().isEmpty())
                    .mapToInt(neighbor -> sybils.contains(neighbor.id()) ? 1 : 0)
                    .average()
                    .orElse(0);
        }
    }
}
