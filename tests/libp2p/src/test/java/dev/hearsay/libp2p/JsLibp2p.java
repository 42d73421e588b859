package dev.hearsay.libp2p;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.Multiaddr;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** One Node.js process, which runs any number of js-libp2p nodes. {@code commands.mjs} has its side. */
final class JsLibp2p implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Process process;

    private JsLibp2p(Process process) {
        this.process = process;
    }

    static JsLibp2p launch() throws IOException {
        ProcessBuilder node = Programs.command("js-libp2p", "node", "target/node/commands.mjs");
        assumeTrue(Files.isDirectory(Path.of("target/node/node_modules")), "npm has not installed js-libp2p");
        return new JsLibp2p(node.start());
    }

    /** Starts a node, with options of {@code start} in {@code libp2p.mjs}. */
    Node start(Map<String, ?> options) {
        return new Node(Multiaddr.parse(call("start", options).asString()));
    }

    /** Returns a new key of that kind. */
    Key key(String kind) throws IOException {
        JsonNode pair = call("key", Map.of("key", kind));
        return new Key(
                Bytes.of(pair.get("privateKey").binaryValue()),
                Bytes.of(pair.get("publicKey").binaryValue()));
    }

    private synchronized JsonNode call(String name, Map<String, ?> arguments) {
        Map<String, Object> command = new HashMap<>(arguments);
        command.put("name", name);
        try {
            process.outputWriter(UTF_8)
                    .append(JSON.writeValueAsString(command) + "\n")
                    .flush();
            String line = process.inputReader(UTF_8).readLine();
            assertNotNull(line, "js-libp2p has ended: see target/js-libp2p.log");
            JsonNode answer = JSON.readTree(line);
            assertFalse(
                    answer.has("error"), () -> name + ": " + answer.get("error").asString());
            return answer.path("result");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    final class Node implements Other {
        private final Multiaddr address;

        private Node(Multiaddr address) {
            this.address = address;
        }

        JsonNode call(String name, Map<String, ?> arguments) {
            Map<String, Object> command = new HashMap<>(arguments);
            command.put("node", address.toString());
            return JsLibp2p.this.call(name, command);
        }

        List<String> list(String name, Map<String, ?> arguments) {
            return call(name, arguments).valueStream().map(JsonNode::asString).toList();
        }

        @Override
        public Multiaddr address() {
            return address;
        }

        @Override
        public void dial(Multiaddr other) {
            call("dial", Map.of("address", other.toString()));
        }

        @Override
        public void ping(Multiaddr other) {
            call("ping", Map.of("address", other.toString()));
        }

        @Override
        public void subscribe(String topic) {
            call("subscribe", Map.of("topic", topic));
        }

        @Override
        public List<String> subscribers(String topic) {
            return list("subscribers", Map.of("topic", topic));
        }

        @Override
        public void publish(String topic, byte[] data) {
            call("publish", Map.of("topic", topic, "data", data));
        }

        @Override
        public List<String> received() {
            return list("received", Map.of());
        }

        @Override
        public void close() {
            call("stop", Map.of());
        }
    }
}
