package dev.hearsay.libp2p;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.gossipsub.Multiaddr;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** A Kubo daemon, which has go-libp2p-pubsub inside. It is steered through its HTTP API. */
final class Kubo implements Other {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Beyond the profiles, which already take away bootstrap peers and mDNS. */
    private static final String SETTINGS = """
            {"Pubsub": {"Enabled": true}, "Routing": {"Type": "none"}, "AutoTLS": {"Enabled": false},
             "AutoNAT": {"ServiceMode": "disabled"}, "HTTPRetrieval": {"Enabled": false},
             "Swarm": {"RelayClient": {"Enabled": false}, "RelayService": {"Enabled": false}, "EnableHolePunching": false},
             "Plugins": {"Plugins": {"telemetry": {"Disabled": true}}}}
            """;

    private final Process daemon;
    private final int apiPort;
    private final Multiaddr address;
    private final List<String> received = new CopyOnWriteArrayList<>();

    private Kubo(Process daemon) throws IOException {
        this.daemon = daemon;
        int port = 0;
        for (String line = "";
                !line.equals("Daemon is ready");
                line = daemon.inputReader().readLine()) {
            if (line.startsWith("RPC API server listening on ")) {
                port = Multiaddr.parse(line.substring(line.indexOf('/'))).port();
            }
        }
        apiPort = port;
        address = Multiaddr.parse(call("id").path("Addresses").path(0).asString());
    }

    /** Starts a daemon with that key. */
    static Kubo start(Path folder, Key key) throws IOException, InterruptedException {
        Process init = ipfs(folder, "ipfs", "init", "--empty-repo", "--profile=test,autoconf-off,announce-off");
        assertEquals(0, init.waitFor(), "see target/kubo.log");
        ObjectNode config = (ObjectNode) JSON.readTree(folder.resolve("config").toFile());
        JSON.readerForUpdating(config).readValue(SETTINGS);
        config.putObject("Identity")
                .put("PeerID", key.id().toString())
                .put("PrivKey", key.privateKey().toArray());
        JSON.writeValue(folder.resolve("config").toFile(), config);
        Process daemon = ipfs(folder, "ipfs", "daemon");
        try {
            return new Kubo(daemon);
        } catch (IOException | RuntimeException e) {
            daemon.destroyForcibly();
            throw new IOException("Kubo did not start: see target/kubo.log", e);
        }
    }

    private static Process ipfs(Path folder, String... command) throws IOException {
        ProcessBuilder builder = Programs.command("kubo", command);
        builder.environment().putAll(Map.of("IPFS_PATH", folder.toString(), "IPFS_TELEMETRY", "off"));
        return builder.start();
    }

    @Override
    public Multiaddr address() {
        return address;
    }

    @Override
    public void dial(Multiaddr other) {
        call("swarm/connect?arg=" + other);
    }

    @Override
    public void ping(Multiaddr other) {
        try (BufferedReader lines = open("ping?count=1&arg=" + other, null)) {
            List<String> answer = lines.lines().toList();
            assertTrue(answer.stream().anyMatch(line -> line.contains("Average latency")), answer::toString);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void subscribe(String topic) {
        Thread reader = new Thread(() -> {
            try (BufferedReader lines = open("pubsub/sub?arg=" + multibase(topic), null)) {
                for (String line; (line = lines.readLine()) != null; ) {
                    JsonNode message = JSON.readTree(line);
                    byte[] data = Base64.getUrlDecoder()
                            .decode(message.path("data").asString("u").substring(1));
                    received.add(Ours.line(message.get("from").asString(), data));
                }
            } catch (IOException ignored) {
                // The daemon has ended.
            }
        });
        reader.setDaemon(true);
        reader.start();
    }

    @Override
    public List<String> subscribers(String topic) {
        return call("pubsub/peers?arg=" + multibase(topic))
                .path("Strings")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    @Override
    public void publish(String topic, byte[] data) {
        try (BufferedReader answer = open("pubsub/pub?arg=" + multibase(topic), data)) {
            assertEquals(-1, answer.read());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<String> received() {
        return received;
    }

    @Override
    public void close() {
        daemon.destroyForcibly().onExit().join();
    }

    private JsonNode call(String command) {
        try (BufferedReader answer = open(command, null)) {
            return JSON.readTree(answer);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private BufferedReader open(String command, byte[] file) throws IOException {
        HttpURLConnection http = (HttpURLConnection) URI.create("http://127.0.0.1:" + apiPort + "/api/v0/" + command)
                .toURL()
                .openConnection();
        http.setRequestMethod("POST");
        if (file != null) {
            http.setDoOutput(true);
            http.setRequestProperty("Content-Type", "multipart/form-data; boundary=end-of-the-data");
            try (OutputStream out = http.getOutputStream()) {
                out.write("--end-of-the-data\r\nContent-Disposition: form-data; name=\"file\"\r\n\r\n".getBytes(UTF_8));
                out.write(file);
                out.write("\r\n--end-of-the-data--\r\n".getBytes(UTF_8));
            }
        }
        if (http.getResponseCode() != 200) {
            throw new IOException(
                    command + ": " + new String(http.getErrorStream().readAllBytes(), UTF_8));
        }
        return new BufferedReader(new InputStreamReader(http.getInputStream(), UTF_8));
    }

    private static String multibase(String text) {
        return "u" + Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(UTF_8));
    }
}
