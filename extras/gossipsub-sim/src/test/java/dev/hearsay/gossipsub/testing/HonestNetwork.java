package dev.hearsay.gossipsub.testing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.gossipsub.Explanation;
import dev.hearsay.gossipsub.Identity;
import dev.hearsay.gossipsub.MessageIds;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.PeerInfo;
import dev.hearsay.gossipsub.PeerTopic;
import dev.hearsay.gossipsub.node.Host;
import dev.hearsay.gossipsub.node.HostSettings;
import dev.hearsay.gossipsub.node.NodeBuilder;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Honest peers in virtual time, and the checkers of what the manual promises them. */
final class HonestNetwork {
    static final String SEED = "/ip4/10.9.9.9/tcp/4001";

    final SimulatedPeers network;
    final List<Member> members = new ArrayList<>();

    /** How many deliveries have been checked. */
    long checked;

    private final long seed;
    private final List<Sent> unchecked = new ArrayList<>();
    private int messages;

    private record Sent(String key, CompletableFuture<?> future, List<Member> audience) {}

    /** One process. Its topics are signed, unless their names begin with "hash". */
    final class Member {
        final Identity key;
        final @Nullable String ip;
        final boolean javaScript;
        final Peer peer;
        final Map<String, PeerTopic> topics = new LinkedHashMap<>();
        final Map<String, Integer> heard = new HashMap<>();
        VirtualHost host;

        private Member(Identity key, @Nullable String ip, boolean javaScript, String seedAddress) {
            this.key = key;
            this.ip = ip;
            this.javaScript = javaScript;
            peer = new NodeBuilder(this::open, () -> key)
                    .listen("/ip4/0.0.0.0/tcp/0")
                    .seed(seedAddress)
                    .start();
        }

        private Host open(HostSettings given) {
            HostSettings settings = new HostSettings(
                    key,
                    given.listen(),
                    given.announce(),
                    false,
                    given.maxMessageBytes(),
                    given.maxConnections(),
                    given.perAddress(),
                    javaScript ? "js-libp2p/3.5.2" : given.agent());
            host = new VirtualHost(network.network, settings, ip);
            return host;
        }

        void join(String name) {
            join(name, peer.topic(name));
        }

        void join(String name, PeerTopic.Builder rules) {
            if (name.startsWith("hash")) {
                rules.unsigned(MessageIds.SHA_256);
            } else if (javaScript) {
                rules.ids(untranslated(MessageIds.JAVASCRIPT));
            }
            PeerTopic topic = rules.join();
            topic.subscribe(message ->
                    heard.merge(name + " " + ByteBuffer.wrap(message.data()).getInt(), 1, Integer::sum));
            topics.put(name, topic);
        }

        void leave(String name) {
            topics.remove(name).close();
        }

        /** Publishes one new payload to each of the topics. Their present subscribers must get it. */
        void publish(int bytes, String... names) {
            byte[] data = ByteBuffer.allocate(bytes).putInt(++messages).array();
            for (String name : names) {
                unchecked.add(new Sent(name + " " + messages, topics.get(name).publish(data), subscribers(name)));
            }
        }

        void stop() {
            peer.close();
            members.remove(this);
        }
    }

    HonestNetwork(long seed) {
        this.seed = seed;
        network = SimulatedPeers.withSeed(seed);
    }

    /** Disguises a preset as the application's own function, so that a peer knows only these ids. */
    @SuppressWarnings("UnnecessaryMethodReference") // The reference is the disguise.
    static MessageIds untranslated(MessageIds preset) {
        return preset::of;
    }

    Member start(String seedAddress) {
        return start(network.network.newIdentity(), null, false, seedAddress);
    }

    Member start(Identity key, @Nullable String ip, boolean javaScript, String seedAddress) {
        Member member = new Member(key, ip, javaScript, seedAddress);
        members.add(member);
        return member;
    }

    /** Lets time pass, and checks every five seconds that no score is negative, which rules out graylisting too. */
    void run(int seconds) {
        for (int left = seconds; left > 0; left -= 5) {
            network.run(Duration.ofSeconds(Math.min(5, left)));
            for (Member judge : members) {
                for (Member other : members) {
                    Explanation verdict = judge.peer.explain(other.peer.id());
                    check(verdict.score() >= 0, () -> "an honest peer is " + verdict);
                }
            }
        }
    }

    /** Checks that the subscribers of each topic are connected through each other. */
    void checkConnected() {
        Map<PeerId, List<PeerInfo>> neighbors = new HashMap<>();
        members.forEach(member -> neighbors.put(member.peer.id(), member.peer.peers()));
        members.stream()
                .flatMap(member -> member.topics.keySet().stream())
                .distinct()
                .forEach(topic -> {
                    List<PeerId> apart = new ArrayList<>(subscribers(topic).stream()
                            .map(member -> member.peer.id())
                            .toList());
                    List<PeerId> reached = new ArrayList<>(List.of(apart.remove(0)));
                    for (int i = 0; i < reached.size(); i++) {
                        for (PeerInfo neighbor : neighbors.get(reached.get(i))) {
                            if (apart.remove(neighbor.id())) {
                                reached.add(neighbor.id());
                            }
                        }
                    }
                    check(
                            apart.isEmpty(),
                            () -> topic + " is split: " + reached.size() + " and " + apart.size() + " peers");
                });
    }

    /** Checks that each message since the last call has succeeded, and has arrived once at all who still run. */
    void checkDelivered() {
        for (Sent sent : unchecked) {
            check(
                    sent.future.isDone() && !sent.future.isCompletedExceptionally(),
                    () -> sent.key + ": " + (sent.future.isDone() ? sent.future.exceptionNow() : "is not sent"));
            for (Member member : sent.audience) {
                if (members.contains(member)) {
                    int times = member.heard.getOrDefault(sent.key, 0);
                    check(times == 1, () -> "message " + sent.key + " arrived " + times + " times");
                    checked++;
                }
            }
        }
        unchecked.clear();
        members.forEach(member -> member.heard.clear());
    }

    private List<Member> subscribers(String topic) {
        return members.stream()
                .filter(member -> member.topics.containsKey(topic))
                .toList();
    }

    private void check(boolean holds, Supplier<String> problem) {
        assertTrue(holds, () -> problem.get() + " (at " + network.now() + ", seed " + seed + ")");
    }
}
