package dev.hearsay.agent.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.gossipsub.MessageIds;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.PeerMessage;
import dev.hearsay.gossipsub.PeerTopic;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code hearsay peer}, beside peers of the library on loopback. */
@Tag("slow")
class PeerCommandTest {
    private static final String LOOPBACK = "/ip4/127.0.0.1/tcp/0";

    @TempDir
    Path folder;

    private record Result(int code, String out, String err) {}

    @Test
    void subAndPubMeetThroughASeedAndAMessageStaysOneLine() throws Exception {
        try (Peer seed = Peer.builder().listen(LOOPBACK).actAsSeed().start()) {
            String flag = "-seed=" + seed.addresses().get(0);
            CompletableFuture<Result> sub = inBackground("sub", "news", flag, "-count=1", "-explain");

            Result pub = run("pub", "news", "one\ntwo\u001b[2J", flag, "-timeout=60s");

            assertEquals(List.of(0, "Published to 'news'\n"), List.of(pub.code(), pub.out()), pub.err());
            Result heard = sub.get(60, TimeUnit.SECONDS);
            assertEquals(List.of(0, "one\\ntwo\\u001b[2J\n"), List.of(heard.code(), heard.out()));
            assertTrue(heard.err().contains("Listening on /ip4/127.0.0.1/tcp/"), heard.err());
            assertTrue(heard.err().contains(seed.id() + " is in good standing (score 0.0)"), heard.err());
        }
    }

    @Test
    void jsonHasTheAuthorAndBytesInBase64() throws Exception {
        try (Peer peer = Peer.builder().listen(LOOPBACK).start()) {
            CompletableFuture<Result> sub =
                    inBackground("sub", "t", "-seed=" + peer.addresses().get(0), "-count=1", "-format=json");
            PeerTopic topic =
                    peer.topic("t").publishTimeout(Duration.ofMinutes(1)).join();

            Object id = topic.publish(new byte[] {-1}).get();

            assertEquals(
                    "{'topic': 't', 'id': '%s', 'author': '%s', 'sequence': 'N', 'forwarder': '%2$s', 'payload_base64': '/w=='}\n"
                            .formatted(id, peer.id()),
                    sub.get(60, TimeUnit.SECONDS).out().replace('"', '\'').replaceAll("'\\d{19}'", "'N'"));
        }
    }

    @Test
    void pubSendsAFileUnsigned() throws Exception {
        try (Peer peer = Peer.builder().listen(LOOPBACK).start()) {
            CompletableFuture<PeerMessage> heard = new CompletableFuture<>();
            peer.topic("t").unsigned(MessageIds.SHA_256).join().subscribe(heard::complete);
            Path file = Files.write(folder.resolve("data"), new byte[1_000_000]);

            Result pub = run(
                    "pub",
                    "t",
                    "-file=" + file,
                    "-unsigned",
                    "-seed=" + peer.addresses().get(0),
                    "-timeout=60s");

            assertEquals(0, pub.code(), pub.err());
            assertEquals(1_000_000, heard.get(60, TimeUnit.SECONDS).data().length);
        }
    }

    @Test
    void inspectShowsAStrangerAsText() {
        try (Peer peer = Peer.builder().listen(LOOPBACK).start()) {
            peer.topic("a\nid  forged").join().subscribe(message -> {});
            String address = peer.addresses().get(0).withoutPeerId().toString();

            String shown = run("inspect", address, "-timeout=60s").out();

            assertTrue(shown.startsWith("id          " + peer.id() + "\nagent       hearsay"), shown);
            assertTrue(shown.contains(" ms\naddresses   " + address) && shown.contains("/meshsub/1.2.0"), shown);
            assertTrue(shown.endsWith("topics      a\\nid  forged\n"), shown);
        }
    }

    @Test
    void idMakesAKeyOnceAndRefusesADamagedOne() throws IOException {
        Path key = folder.resolve("peer.key");
        Result first = run("id", "-key=" + key);
        assertTrue(first.out().matches("12D3KooW\\w{44}\n"), first.out());
        assertEquals(first, run("id", "-key=" + key));

        Files.writeString(key, "oops");
        Result damaged = run("id", "-key=" + key);

        assertTrue(damaged.code() == 1 && damaged.err().contains(key.toString()), damaged.err());
        assertEquals("oops", Files.readString(key));
    }

    @Test
    void aClosedPortIsNamed() {
        String address;
        try (Peer peer = Peer.builder().listen(LOOPBACK).start()) {
            address = peer.addresses().get(0).toString();
        }
        Result inspect = run("inspect", address);
        assertEquals(1, inspect.code());
        assertTrue(
                inspect.err().contains("Error: cannot connect to " + address + ": connection refused"), inspect.err());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "listen|there is no 'peer listen': sub, pub, seed, inspect, id",
                "id|-key must be given",
                "sub news|-seed or -listen must be given",
                "sub news -listen=none|-seed or -listen must be given",
                "pub news a b -listen=/ip4/127.0.0.1/tcp/0|takes TOPIC TEXT, not 3 words; quote one",
                "sub news -seed=127.0.0.1:4001|/ip4/127.0.0.1/tcp/4001",
                "sub news -seed=/ip4/0.0.0.0/tcp/1|cannot be dialed",
                "sub news -listen=/ip4/127.0.0.1/tcp/0 -allow=10.0.0.1|for -allow",
                "sub news -listen=/ip4/127.0.0.1/tcp/0 -count=0|for -count",
                "seed -exempt=10.0.0.1|for -exempt",
                "seed -peers-per-address=0|for -peers-per-address",
                "seed -max-connections-per-address=x|for -max-connections-per-address",
                "seed -max-connections=9|for -max-connections",
                "sub news -seed=/dnsaddr/example.org/tcp/1|without a port",
                "seed -count=1|-count belongs to 'peer sub'",
                "seed -listen=none|a seed must listen",
                "inspect nonsense|nonsense"
            })
    void wrongArgumentsAreNamed(String args, String message) {
        Result result = run(args.split(" "));
        assertEquals(1, result.code());
        assertTrue(result.err().startsWith("Error: ") && result.err().contains(message), result.err());
        assertFalse(result.err().contains("Exception"), result.err());
    }

    private static CompletableFuture<Result> inBackground(String... args) {
        return CompletableFuture.supplyAsync(() -> run(args), task -> {
            Thread thread = new Thread(task);
            thread.setDaemon(true);
            thread.start();
        });
    }

    private static Result run(String... args) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        String[] all = new String[args.length + 1];
        all[0] = "peer";
        System.arraycopy(args, 0, all, 1, args.length);
        int code = new Cli(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8)).run(all);
        return new Result(code, out.toString(UTF_8), err.toString(UTF_8));
    }
}
