package dev.hearsay.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.api.StateType;
import dev.hearsay.net.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/** Real agents with state stores and default settings, and a model of the keys that they have acknowledged. */
final class StorePool implements AutoCloseable {
    /** The jar that the tests run with. */
    static final String THIS_BUILD = "";

    /** Takes this build's command line, and runs the jar in {@code $0} with the same JVM and the agent's arguments. */
    private static final String OTHER_JAR = """
            java=$1
            while [ "$1" != agent ]; do shift; done
            exec "$java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -jar "$0" "$@"
            """;

    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final String MAP = "keys";
    private static final String COUNTER = "visits";

    private final Path folder;
    private final String network;
    private final Path faketime = faketime();
    private final Map<Integer, AgentProcess> running = new ConcurrentSkipListMap<>();
    private final Set<String> keys = new TreeSet<>();

    /** Member 1 listens on {@code network + 1}, and so on. */
    StorePool(Path folder, String network) {
        this.folder = folder;
        this.network = network;
    }

    private static Path faketime() {
        try (Stream<Path> folders = Files.list(Path.of("/usr/lib"))) {
            return folders.map(each -> each.resolve("faketime/libfaketimeMT.so.1"))
                    .filter(Files::exists)
                    .findFirst()
                    .orElseGet(() -> abort("no libfaketime (Debian's package faketime)"));
        } catch (IOException e) {
            return abort("no /usr/lib");
        }
    }

    /** Starts a member whose clock is that many hours back. It joins those that are running. */
    void start(int member, String jar, int hoursAgo) throws IOException {
        List<String> under = new ArrayList<>();
        if (hoursAgo > 0) {
            setClock(member, hoursAgo);
            under.addAll(List.of(
                    "env",
                    "LD_PRELOAD=" + faketime,
                    "FAKETIME_TIMESTAMP_FILE=" + clock(member),
                    "FAKETIME_CACHE_DURATION=1",
                    "FAKETIME_DONT_FAKE_MONOTONIC=1",
                    "FAKETIME_FORCE_MONOTONIC_FIX=0"));
        }
        if (!jar.equals(THIS_BUILD)) {
            under.addAll(List.of("sh", "-c", OTHER_JAR, jar));
        }
        List<String> flags = new ArrayList<>(List.of("-state-file=" + store(member)));
        // The seeds stay the same, because a state file does not follow new seeds into a new cluster.
        List.of(1, 2, 3).forEach(seed -> flags.add("-retry-join=" + network + seed));
        if (running.isEmpty()) {
            flags.addAll(List.of("-bootstrap=always", "-join-wait=0s"));
        }
        running.put(
                member,
                AgentProcess.startHearsayUnder(under, "n" + member, network + member, flags.toArray(String[]::new)));
    }

    /** Sets the clock of a member that was started in the past. It takes effect within a few seconds. */
    void setClock(int member, int hoursAgo) throws IOException {
        Path next = Files.writeString(folder.resolve("next-clock"), "-" + hoursAgo + "h\n");
        Files.move(next, clock(member), StandardCopyOption.ATOMIC_MOVE);
    }

    private Path clock(int member) {
        return folder.resolve("n" + member + ".clock");
    }

    Path store(int member) {
        return folder.resolve("n" + member + ".db");
    }

    void emptyDisk(int member) throws IOException {
        Files.deleteIfExists(store(member));
    }

    private RpcClient connect(int member) throws Exception {
        return RpcClient.connect(running.get(member).rpcAddress(), "");
    }

    void put(int member, String key) throws Exception {
        try (RpcClient agent = connect(member)) {
            agent.state().put(MAP, key, key.getBytes(UTF_8), Duration.ZERO);
        }
        keys.add(key);
    }

    void delete(int member, String key) throws Exception {
        try (RpcClient agent = connect(member)) {
            agent.state().delete(MAP, key);
        }
        keys.remove(key);
    }

    void count(int member, long amount) {
        // An agent refuses writes while it joins.
        Await.until("n" + member + " takes an addition", BOUND, () -> {
            try (RpcClient agent = connect(member)) {
                agent.state().count(COUNTER, amount);
            }
            return true;
        });
    }

    void clearCounter(int member) throws Exception {
        try (RpcClient agent = connect(member)) {
            agent.state().clear(StateType.COUNTER, COUNTER);
        }
    }

    /** Waits until each running member has that count. */
    void awaitCount(long expected) {
        for (int member : running.keySet()) {
            Await.until("n" + member + " counts " + expected, BOUND, () -> {
                try (RpcClient agent = connect(member)) {
                    long found = agent.state().get(StateType.COUNTER, COUNTER).number();
                    if (found != expected) {
                        throw new IllegalStateException("it counts " + found);
                    }
                }
                return true;
            });
        }
    }

    List<String> keys() {
        return List.copyOf(keys);
    }

    /** Waits until each running member has found its state equal to another's, which makes it sure that it lacks nothing. */
    void awaitComparisons() {
        running.forEach((member, agent) -> Await.until(
                "n" + member + " has compared its state",
                BOUND,
                () -> Long.parseLong(agent.figure("serf", "hearsay.state_exchanges_equal")) > 1));
    }

    /** Waits until a member has compared its state several times, whatever the outcome. */
    void awaitExchanges(int member) {
        Await.until(
                "n" + member + " has compared its state",
                BOUND,
                () -> Long.parseLong(running.get(member).figure("serf", "hearsay.state_exchanges")) > 3);
    }

    /** Waits until each running member has exactly the model's keys. */
    void awaitAllKeys(String when) {
        for (int member : running.keySet()) {
            Await.until(when + ", n" + member + " has " + keys, BOUND, () -> {
                Set<String> found = new TreeSet<>();
                try (RpcClient agent = connect(member)) {
                    agent.state().list(StateType.MAP, MAP, item -> found.add(item.text("Value")));
                }
                if (!found.equals(keys)) {
                    throw new IllegalStateException("it has " + found);
                }
                return true;
            });
        }
    }

    AgentProcess agent(int member) {
        return running.get(member);
    }

    /** Shuts a member down gracefully. */
    void stop(int member) throws Exception {
        try (AgentProcess agent = running.remove(member)) {
            agent.leave();
            assertEquals(0, agent.exitCode());
        }
    }

    void kill(int member) {
        running.remove(member).close();
    }

    /** Kills all members once their stores have what they have heard. */
    void killAll() throws Exception {
        for (int member : running.keySet()) {
            try (RpcClient agent = connect(member)) {
                // A store saves changes in order, and a write completes when it is saved.
                agent.state().count("kills", 1);
            }
        }
        close();
    }

    @Override
    public void close() {
        running.values().forEach(AgentProcess::close);
        running.clear();
    }
}
