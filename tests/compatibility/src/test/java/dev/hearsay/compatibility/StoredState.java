package dev.hearsay.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.StateType;
import dev.hearsay.api.StateView;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/** What is in the file of a {@code stateStore}, as text that people can compare. */
final class StoredState {
    private static final int LONG = 100;
    /** A power cut has torn the last commit of the first two stores, and the third has a flipped bit. */
    private static final List<String> DAMAGED = List.of("0.5.0/torn.db", "0.7.0/torn.db", "0.7.0/damaged.db");

    private StoredState() {}

    /** Starts a node with the file, alone on a loopback address, and lists what its application finds. */
    static List<String> read(Path store) throws Exception {
        try (Cluster cluster = open("reader", store)) {
            assertEquals(
                    DAMAGED.stream().anyMatch(store::endsWith) ? "1" : "0",
                    cluster.state().stats().get("store_damaged"),
                    "damaged records");
            return lines(cluster.state().snapshot());
        }
    }

    static Cluster open(String name, Path store) throws Exception {
        return Hearsay.builder()
                .name(name)
                .bind("127.0.0.1", 0)
                .stateStore(store)
                .start();
    }

    static List<String> lines(StateView state) {
        List<String> lines = new ArrayList<>();
        for (String name : state.names(StateType.MAP)) {
            state.map(name)
                    .forEach((key, value) -> lines.add(
                            "map " + name + " " + text(key.getBytes(StandardCharsets.UTF_8)) + " = " + text(value)));
        }
        for (String name : state.names(StateType.SET)) {
            state.set(name).forEach(element -> lines.add("set " + name + " has " + text(element)));
        }
        for (String name : state.names(StateType.COUNTER)) {
            lines.add("counter " + name + " = " + state.counter(name));
        }
        for (String name : state.names(StateType.REGISTER)) {
            lines.add("register " + name + " = "
                    + state.register(name).stream()
                            .map(StoredState::text)
                            .sorted()
                            .collect(Collectors.joining(", ")));
        }
        return lines;
    }

    /** Text as it is; what is long or no text as its length and hash. */
    private static String text(byte[] bytes) {
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            if (bytes.length <= LONG && text.chars().noneMatch(Character::isISOControl)) {
                return "'" + text + "'";
            }
        } catch (CharacterCodingException notText) {
            // Shown as its hash.
        }
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(bytes);
            return bytes.length + " bytes, " + HexFormat.of().formatHex(hash);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
