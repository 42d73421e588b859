package dev.hearsay.libp2p;

import static dev.hearsay.libp2p.Ours.TOPIC;
import static dev.hearsay.libp2p.Ours.line;
import static dev.hearsay.libp2p.Ours.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.gossipsub.Identity;
import dev.hearsay.gossipsub.MessageIds;
import dev.hearsay.gossipsub.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

@Tag("slow")
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class InteropTest {
    /** With an RSA key and its signature, the message then has almost 1 MiB. */
    private static final int LARGEST = (1 << 20) - 700;

    private static JsLibp2p js;

    private final Random random = new Random(1);

    @TempDir
    Path folder;

    @BeforeAll
    static void launch() throws IOException {
        js = JsLibp2p.launch();
    }

    @AfterAll
    static void end() {
        if (js != null) {
            js.close();
        }
    }

    /** Only our peers connect js-libp2p and Kubo. */
    @ParameterizedTest
    @CsvSource({"Ed25519", "secp256k1", "RSA"})
    void signedMessagesPassBetweenJsLibp2pAndKuboThroughOurs(String key) throws Exception {
        try (Other node = js.start(Map.of("key", key));
                Other kubo = Kubo.start(folder, js.key(key))) {
            dialAndBeDialled(List.of(node, kubo), List.of("js-libp2p", "kubo"));
        }
    }

    /** js-libp2p has no peer ids for ECDSA. */
    @Test
    void signedMessagesPassToAndFromKuboWithAnEcdsaKey() throws Exception {
        try (Other kubo = Kubo.start(folder, Key.ecdsa())) {
            dialAndBeDialled(List.of(kubo), List.of("kubo"));
        }
    }

    @ParameterizedTest
    @CsvSource({"mplex, 1.2.0, true", "mplex, 1.2.0, false", "yamux, 1.1.0, true", "yamux, 1.0.0, false"})
    void olderPeersAreUnderstood(String muxer, String version, boolean dialling) throws Exception {
        try (Ours ours = new Ours(Peer.builder().mplex());
                Other node = js.start(
                        Map.of("muxer", muxer, "gossip", Map.of("protocols", List.of("/meshsub/" + version))))) {
            node.subscribe(TOPIC);
            connect(ours, node, dialling);
            exchange(ours, List.of(node), 256, LARGEST);
        }
    }

    @Test
    void aPeerWithOnlyMplexIsNamedAsTheCause() {
        try (Peer peer = Peer.builder().start();
                Other node = js.start(Map.of("muxer", "mplex"))) {
            Exception failure = assertThrows(ExecutionException.class, peer.connect(node.address())::get);
            assertTrue(failure.getMessage().contains("enable mplex"), failure::getMessage);
        }
    }

    @Test
    void unsignedMessagesPassBothWays() throws Exception {
        try (Ours ours = new Ours(Peer.builder(), rules -> rules.unsigned(MessageIds.SHA_256));
                Other node = js.start(Map.of("gossip", Map.of("globalSignaturePolicy", "StrictNoSign")))) {
            node.subscribe(TOPIC);
            connect(ours, node, true);
            byte[] sent = data(2_000);
            byte[] answer = data(2_000);
            ours.topic.publish(sent).get();
            node.publish(TOPIC, answer);
            until("js-libp2p has ours", () -> node.received().contains(line("nobody", sent)));
            until("we have its", () -> ours.received.contains(line("nobody", answer)));
        }
    }

    @Test
    void aMessageArrivesThoughItsPublisherClosesAtOnce() throws Exception {
        try (Other node = js.start(Map.of())) {
            node.subscribe(TOPIC);
            byte[] data = data(LARGEST);
            String expected;
            try (Ours ours = new Ours(Peer.builder().seed(node.address().toString()))) {
                expected = line(ours.peer.id(), data);
                ours.topic.publish(data).get();
            }
            until("js-libp2p has it", () -> node.received().contains(expected));
        }
    }

    @Test
    void anOversizedMessageIsCountedAndTheNextOneArrives() throws Exception {
        try (Ours ours = new Ours(Peer.builder());
                Other node = js.start(Map.of())) {
            node.subscribe(TOPIC);
            connect(ours, node, true);
            node.publish(TOPIC, data(1 << 20));
            exchange(ours, List.of(node), 10);
            assertEquals(1, ours.peer.stats().get("dropped_oversized"));
            assertEquals(2, ours.received.size());
        }
    }

    /** A relay without a mesh only announces messages, and answers the request for eight in one frame of 1.6 MB. */
    @Test
    void burstsArriveByGossipInLargeFrames() throws Exception {
        Map<String, ?> meshless = Map.of("D", 0, "Dlo", 0, "Dhi", 0, "Dout", 0, "Dscore", 0);
        try (Ours ours = new Ours(Peer.builder());
                JsLibp2p.Node relay = js.start(Map.of("gossip", meshless));
                JsLibp2p.Node author = js.start(Map.of())) {
            relay.subscribe(TOPIC);
            author.dial(relay.address());
            ours.peer.connect(relay.address()).get();
            until("the author knows the relay", () -> !author.subscribers(TOPIC).isEmpty());
            until("the relay knows ours", () -> !relay.subscribers(TOPIC).isEmpty());
            for (int sent = 8; sent <= 32; sent += 8) {
                int expected = sent;
                relay.call("heartbeat", Map.of());
                author.call("burst", Map.of("topic", TOPIC, "count", 8, "bytes", 200_000));
                until("ours has " + expected, () -> ours.received.size() == expected);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void streamThatJsLibp2pEndsIsReopened(boolean reset) throws Exception {
        try (Ours ours = new Ours(Peer.builder());
                JsLibp2p.Node node = js.start(Map.of())) {
            node.subscribe(TOPIC);
            connect(ours, node, true);
            node.call("endStream", Map.of("reset", reset));
            ours.peer.ping(node.id()).get();

            exchange(ours, List.of(node), 256, 256);
        }
    }

    @Test
    void requestsPassBothWays() throws Exception {
        try (Ours ours = new Ours(Peer.builder());
                JsLibp2p.Node node = js.start(Map.of())) {
            ours.peer.serve(
                    "/twice/1",
                    (from, body) -> new String(body, UTF_8).repeat(2).getBytes(UTF_8));
            node.call("serveReversed", Map.of("protocol", "/reversed/1"));
            ours.peer.connect(node.address()).get();

            byte[] reversed = ours.peer
                    .request(node.id(), "/reversed/1", "block".getBytes(UTF_8))
                    .get();
            JsonNode twice = node.call(
                    "request", Map.of("address", ours.address().toString(), "protocol", "/twice/1", "text", "ab"));

            assertEquals("kcolb", new String(reversed, UTF_8));
            assertEquals("abab", twice.asString());
        }
    }

    /** js-libp2p checks the record of ours and dials it; ours checks js-libp2p's, which has another kind of key. */
    @ParameterizedTest
    @CsvSource({"true", "false"})
    void ourSeedIntroducesJsLibp2pAndOurs(boolean oursListens) throws Exception {
        Map<String, ?> trusting = Map.of("scoreThresholds", Map.of("acceptPXThreshold", 0));
        try (Peer seed = Peer.builder()
                        .actAsSeed()
                        .listen("/ip4/127.0.0.1/tcp/0")
                        .start();
                Other node = js.start(Map.of("key", "secp256k1", "gossip", trusting))) {
            Peer.Builder builder = Peer.builder().seed(seed.addresses().get(0).toString());
            // Either ours may dial nobody, or nobody can dial it.
            try (Ours ours = new Ours(oursListens ? builder.allow() : builder.announce("/ip4/127.0.0.1/tcp/1"))) {
                node.subscribe(TOPIC);
                node.dial(seed.addresses().get(0));
                ours.awaitMesh(node);
                assertEquals(
                        !oursListens, ours.neighbor(node.id()).orElseThrow().outbound());
                exchange(ours, List.of(node), 256);
            }
        }
    }

    @Test
    void jsLibp2pAsASeedIntroducesOursToItsOtherPeers() throws Exception {
        // The specification's bootstrapper: it keeps no mesh, and answers each graft with addresses.
        Map<String, ?> meshless = Map.of("doPX", true, "D", 0, "Dlo", 0, "Dhi", 0, "Dout", 0, "Dscore", 0);
        try (Other seed = js.start(Map.of("gossip", meshless));
                Other node = js.start(Map.of("key", "RSA"))) {
            seed.subscribe(TOPIC);
            node.subscribe(TOPIC);
            node.dial(seed.address());
            until(
                    "the seed knows the node",
                    () -> seed.subscribers(TOPIC).contains(node.id().toString()));
            try (Ours ours = new Ours(Peer.builder().seed(seed.address().toString()))) {
                ours.awaitMesh(node);
                exchange(ours, List.of(node), 256);
            }
        }
    }

    @Test
    void aKeyOfJsLibp2pIsOurKeyFile() throws IOException {
        Key key = js.key("Ed25519");
        Path file = Files.write(folder.resolve("peer.key"), key.privateKey().toArray());
        assertEquals(key.id(), Identity.load(file).peerId());
    }

    private static void connect(Ours ours, Other other, boolean dialling) throws Exception {
        if (dialling) {
            assertEquals(other.id(), ours.peer.connect(other.address()).get());
        } else {
            other.dial(ours.address());
        }
        ours.awaitMesh(other);
        ours.peer.ping(other.id()).get();
        other.ping(ours.address());
    }

    private void dialAndBeDialled(List<Other> others, List<String> agents) throws Exception {
        others.forEach(other -> other.subscribe(TOPIC));
        for (boolean dialling : List.of(true, false)) {
            try (Ours ours = new Ours(Peer.builder())) {
                for (Other other : others) {
                    connect(ours, other, dialling);
                }
                exchange(ours, others, 0, 256, LARGEST);
                assertEquals(
                        agents,
                        ours.peer.peers().stream()
                                .map(info -> info.agent().split("/")[0])
                                .toList());
            }
        }
    }

    /** Each side publishes a message of each size, which must reach all the others. */
    private void exchange(Ours ours, List<Other> others, int... sizes) throws Exception {
        for (int size : sizes) {
            byte[] data = data(size);
            ours.topic.publish(data).get();
            awaitEverywhere(line(ours.peer.id(), data), ours, others);
            for (Other author : others) {
                data = data(size);
                author.publish(TOPIC, data);
                awaitEverywhere(
                        line(author.id(), data),
                        ours,
                        others.stream().filter(other -> !other.equals(author)).toList());
            }
        }
    }

    private static void awaitEverywhere(String message, Ours ours, List<Other> others) {
        until("ours has " + message, () -> ours.received.contains(message));
        for (Other other : others) {
            until(other + " has " + message, () -> other.received().contains(message));
        }
    }

    private byte[] data(int size) {
        byte[] data = new byte[size];
        random.nextBytes(data);
        return data;
    }
}
