package dev.hearsay.net;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.JoinResult;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.MemberlistCluster;
import dev.hearsay.core.Config;
import dev.hearsay.node.feature.NodeLifecycle;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Starts nodes on loopback for a test, and takes them down with it. */
final class Nodes implements AutoCloseable {
    /** Detects in a second or two what the presets detect in five to thirty. Streams have time for a cold JVM. */
    static final Config FAST = Config.local().toBuilder()
            .protocolPeriod(Duration.ofMillis(200))
            .probeTimeout(Duration.ofMillis(100))
            .gossipInterval(Duration.ofMillis(20))
            .suspicionMaxMult(2)
            .streamTimeout(Duration.ofSeconds(20))
            .build();

    private final List<Cluster> started = new ArrayList<>();

    /** Null if the builders choose. */
    private final HearsayRuntime runtime;

    Nodes() {
        this(null);
    }

    private Nodes(HearsayRuntime runtime) {
        this.runtime = runtime;
    }

    /**
     * Nodes for tests in which no live member may be suspected. A busy machine holds them all up together, and a node that was held up
     * accuses nobody.
     */
    static Nodes onOneLoop() {
        return new Nodes(new HearsayRuntime(1));
    }

    /** The loop of {@link #onOneLoop}. */
    EventLoop loop() {
        return runtime.nextLane().loop();
    }

    /** A builder of a fast node on a free port of 127.0.0.1, without a drain period. */
    static Hearsay.Builder builder(String name) {
        return Hearsay.builder().name(name).bind("127.0.0.1", 0).config(FAST).drain(Duration.ZERO);
    }

    Cluster start(String name) {
        return start(builder(name));
    }

    Cluster start(Hearsay.Builder builder) {
        return start(builder, Hearsay.Builder::start);
    }

    /** Starts a node of another kind. */
    <C extends Cluster> C start(Hearsay.Builder builder, Function<Hearsay.Builder, C> how) {
        C cluster = how.apply(runtime == null ? builder : builder.runtime(runtime));
        started.add(cluster);
        return cluster;
    }

    /** Starts that many nodes, named {@code <prefix>0} and so on, and joins all to the first. */
    List<Cluster> cluster(String prefix, int size) throws Exception {
        return cluster(prefix, size, FAST);
    }

    List<Cluster> cluster(String prefix, int size, Config config) throws Exception {
        List<Cluster> nodes = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            nodes.add(start(builder(prefix + i).config(config)));
            if (i > 0) {
                join(nodes.get(i), nodes.get(0));
            }
        }
        awaitAlive(nodes, size);
        Await.until(
                "all know that all serve",
                () -> nodes.stream()
                        .flatMap(node -> node.liveMembers().stream())
                        .allMatch(ClusterMember::serving));
        return nodes;
    }

    static void join(Cluster node, Cluster seed) throws Exception {
        contact(node, seed);
        Await.until(() -> node + " has its cluster's data, or cannot get it", () -> !isFetching(node));
    }

    /** Joins without waiting for the cluster's data. Tries again, because a test's stream timeout may be too short for a busy machine. */
    static void contact(Cluster node, Cluster seed) throws Exception {
        JoinResult result = node.join(address(seed)).get(20, TimeUnit.SECONDS);
        for (int again = 0; again < 20 && result.contacted() == 0; again++) {
            result = node.join(address(seed)).get(20, TimeUnit.SECONDS);
        }
        result.orThrow();
    }

    private static boolean isFetching(Cluster node) {
        if (node instanceof MemberlistCluster) {
            return false;
        }
        NodeLifecycle lifecycle = node.feature(NodeLifecycle.class);
        return lifecycle.isSearching() && !lifecycle.isHeld() && lifecycle.obstacle() == null;
    }

    /** Where the node listens, as a seed. */
    static String address(Cluster node) {
        var address = node.self().address();
        String host = address.getAddress().getHostAddress();
        return host.contains(":") ? "[" + host + "]:" + address.getPort() : host + ":" + address.getPort();
    }

    /** A port of 127.0.0.1 that accepts connections and never says anything. */
    static ServerSocket silent() throws IOException {
        ServerSocket socket = new ServerSocket();
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
        return socket;
    }

    static int port(Cluster node) {
        return node.self().address().getPort();
    }

    static void awaitAlive(List<Cluster> nodes, int size) {
        for (Cluster node : nodes) {
            Await.until(
                    () -> node + " sees " + size + " alive, of " + node.members(),
                    () -> node.members().stream()
                                    .filter(m -> m.status() == Status.ALIVE)
                                    .count()
                            == size);
        }
    }

    static void awaitStatus(Cluster observer, String name, Status status) {
        Await.until(
                () -> observer + " sees " + name + " " + status + ", now " + observer.member(name),
                () -> status(observer, name).equals(Optional.of(status)));
    }

    static Optional<Status> status(Cluster observer, String name) {
        return observer.member(name).map(ClusterMember::status);
    }

    /** The events that the node tells from now on. */
    static List<MemberEvent> record(Cluster node) {
        // A change shows in the view before it is told. A call through the loop waits for that.
        node.suspicions().join();
        List<MemberEvent> events = new CopyOnWriteArrayList<>();
        node.listen(events::add);
        return events;
    }

    static boolean saw(List<MemberEvent> events, MemberEvent.Kind kind, String name) {
        return events.stream()
                .anyMatch(e -> e.kind() == kind && e.member().name().equals(name));
    }

    static long stat(Cluster node, String key) {
        return Long.parseLong(node.stats().getOrDefault(key, "0"));
    }

    @Override
    public void close() {
        if (runtime != null) {
            runtime.close();
        }
        Crash.now(started);
        started.forEach(node -> node.closed().exceptionally(failure -> null).join());
    }
}
