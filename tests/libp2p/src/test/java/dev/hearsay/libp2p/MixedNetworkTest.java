package dev.hearsay.libp2p;

import static dev.hearsay.libp2p.Ours.TOPIC;
import static dev.hearsay.libp2p.Ours.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.gossipsub.Identity;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * js-libp2p, Kubo and ours in one topic, with their default ids, latecomers and restarts. It lasts a minute, or
 * {@code -Dhearsay.minutes}. With {@code -Dhearsay.earlier=JAR}, a subscriber of that release takes part.
 *
 * <p>One of ours keeps no mesh, and is the only neighbor of one js-libp2p. All that it relays takes IHAVE and IWANT.
 */
@Tag("slow")
class MixedNetworkTest {
    private final List<Ours> ours = new ArrayList<>();
    private final List<Other> others = new ArrayList<>();
    private final Identity restartedKey = Identity.generate();
    private Process earlier;
    private int messages;
    private int deliveries;

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        ours.forEach(Ours::close);
        others.stream().filter(Kubo.class::isInstance).forEach(Other::close);
        if (earlier != null) {
            earlier.destroyForcibly();
        }
    }

    @Test
    void nothingIsLostAndNoScoreIsNegative() throws Exception {
        try (JsLibp2p js = JsLibp2p.launch()) {
            Ours hub = new Ours(Peer.builder());
            ours.add(hub);
            Ours meshless = add(Peer.builder().mesh(0, 0, 0));
            startEarlierRelease();
            add(js.start(Map.of("key", "secp256k1")), meshless);
            Key kuboKey = js.key("Ed25519");
            Other kubo = add(Kubo.start(Files.createTempDirectory(folder, "kubo"), kuboKey), hub);
            Other node = add(js.start(Map.of()), hub);
            Ours restarted = add(Peer.builder().identity(restartedKey));

            long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(Integer.getInteger("hearsay.minutes", 1));
            for (int round = 1; round <= 12 || System.nanoTime() - end < 0; round++) {
                exchange();
                if (round % 8 == 2) {
                    stop(node);
                    node = add(js.start(Map.of()), hub);
                    node.dial(restarted.address());
                } else if (round % 8 == 6) {
                    ours.remove(restarted);
                    restarted.topic.close();
                    restarted.close();
                    restarted = add(Peer.builder().identity(restartedKey));
                } else if (round % 32 == 8) {
                    stop(kubo);
                    kubo = add(Kubo.start(Files.createTempDirectory(folder, "kubo"), kuboKey), hub);
                    kubo.dial(meshless.address());
                }
            }
            System.out.println(messages + " messages, " + deliveries + " deliveries");
        }
    }

    private Ours add(Peer.Builder builder) {
        Ours hub = ours.get(0);
        Ours added = new Ours(builder.seed(hub.address().toString()));
        ours.add(added);
        until("the hub knows ours", () -> subscribes(added, hub.peer.id()) && subscribes(hub, added.peer.id()));
        return added;
    }

    private Other add(Other other, Ours neighbor) {
        others.add(other);
        other.subscribe(TOPIC);
        other.dial(neighbor.address());
        until(
                "both know of each other",
                () -> subscribes(neighbor, other.id())
                        && other.subscribers(TOPIC).contains(neighbor.peer.id().toString()));
        // js-libp2p sends to nobody until its own stream is open.
        other.ping(neighbor.address());
        return other;
    }

    private void stop(Other other) {
        others.remove(other);
        other.close();
    }

    private static boolean subscribes(Ours judge, PeerId peer) {
        return judge.neighbor(peer)
                .filter(info -> info.topics().contains(TOPIC))
                .isPresent();
    }

    private void startEarlierRelease() throws IOException {
        String jar = System.getProperty("hearsay.earlier");
        if (jar != null) {
            Ours hub = ours.get(0);
            earlier = Programs.command("earlier", "java", "-jar", jar, "peer", "sub", TOPIC, "-seed=" + hub.address())
                    .redirectOutput(folder.resolve("heard").toFile())
                    .start();
            until(
                    "the earlier release subscribes",
                    () -> hub.peer.peers().stream()
                                    .filter(info -> !info.topics().isEmpty())
                                    .count()
                            == 2);
        }
    }

    /** Everybody publishes a message, which must reach all the others. */
    private void exchange() throws Exception {
        List<String> lines = new ArrayList<>();
        for (Ours author : ours) {
            byte[] data = nextData();
            author.topic.publish(data).get();
            lines.add(Ours.line(author.peer.id(), data));
        }
        for (Other author : others) {
            byte[] data = nextData();
            author.publish(TOPIC, data);
            lines.add(Ours.line(author.id(), data));
        }
        for (Ours each : ours) {
            until(each.peer + " has " + lines, () -> each.received.containsAll(lines));
            each.peer
                    .peers()
                    .forEach(info ->
                            assertTrue(info.score() >= 0, () -> info.agent() + " is " + each.peer.explain(info.id())));
        }
        for (Other other : others) {
            List<String> due = lines.stream()
                    .filter(line -> !line.startsWith(other.id().toString()))
                    .toList();
            until(other + " has " + due, () -> other.received().containsAll(due));
            if (other instanceof JsLibp2p.Node node) {
                // The one that restarts cannot know of js-libp2p's backoffs.
                for (Ours each : ours.subList(0, 2)) {
                    assertEquals(
                            0,
                            node.call("score", Map.of("peer", each.peer.id().toString()))
                                    .asDouble());
                }
            }
        }
        if (earlier != null) {
            until(
                    "the earlier release has all",
                    () -> Files.readAllLines(folder.resolve("heard")).size() == messages);
        }
        deliveries += lines.size() * (lines.size() - 1);
    }

    /** Every fifth is large enough for IDONTWANT. */
    private byte[] nextData() {
        messages++;
        return (messages + "x".repeat(messages % 5 == 0 ? 2_000 : 10)).getBytes(UTF_8);
    }
}
