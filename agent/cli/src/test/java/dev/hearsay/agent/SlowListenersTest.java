package dev.hearsay.agent;

import static java.time.Duration.ofMinutes;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.hearsay.Hearsay;
import dev.hearsay.agent.access.Tokens;
import dev.hearsay.agent.http.FakeHost;
import dev.hearsay.agent.http.HttpServer;
import dev.hearsay.agent.http.Site;
import dev.hearsay.agent.http.Sse;
import dev.hearsay.agent.http.server.HttpLimits;
import dev.hearsay.agent.log.LogLevel;
import dev.hearsay.agent.log.LogLine;
import dev.hearsay.agent.log.LogRing;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcServer;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.State;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.api.StateType;
import dev.hearsay.api.lease.Holder;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.net.Await;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;

/** Every way to listen stands still during one flood. Each must then end with the truth, or tell of its gap. */
@Tag("slow")
class SlowListenersTest {
    private static final int FLOOD = Cluster.Listener.MAX_PENDING + 500;
    private static final int KEYS = 50_000;
    private static final int ROUNDS = 20;

    private final ExecutorService executor = Executors.newSingleThreadExecutor();
    private final Cluster node = Hearsay.builder()
            .name("a")
            .bind("127.0.0.1", 0)
            .voters("a")
            .executor(executor)
            .start();
    private final LogRing log = new LogRing();
    private final Deque<AutoCloseable> opened = new ArrayDeque<>(List.<AutoCloseable>of(executor::shutdownNow, node));
    private final List<DynamicTest> checks = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    @TestFactory
    List<DynamicTest> eachListenerEndsWithTheTruthOrHearsOfItsGap() throws Exception {
        watchState();
        watchMembersAndTopics();
        watchServicesAndLeases();
        watchOverHttp();
        watchOverRpc();
        Semaphore resume = new Semaphore(0);
        executor.execute(resume::acquireUninterruptibly);
        try {
            assertTimeoutPreemptively(ofMinutes(2), this::flood);
        } finally {
            resume.release();
        }
        return checks;
    }

    private void flood() {
        map("flags").put("early", "on").join();
        map("large")
                .putAll(IntStream.range(0, KEYS).boxed().collect(Collectors.toMap(i -> "k" + i, i -> "v")))
                .join();
        for (int i = 0; i < ROUNDS; i++) {
            map("large").remove("k" + i).join();
            map("flags").put("late", "v" + i).join();
            node.services().register(Service.of("web", 1 + i)).join();
            node.leases().tryClaim("claim" + i).join();
        }
        for (int i = 0; i < FLOOD; i++) {
            node.event("e" + i, new byte[0]).join();
            node.topic("t").publish(new byte[1]).join();
            log.add(new LogLine(LogLevel.INFO, "x".repeat(4_000)));
        }
        node.leases().hold("job").join();
    }

    private State.SharedMap<String> map(String name) {
        return node.state().map(name, Codec.TEXT);
    }

    private void watchState() {
        Map<String, String> mirror = new ConcurrentHashMap<>();
        map("large").watch((key, value) -> mirror.compute(key, (same, old) -> value.orElse(null)));
        eventually(
                "a map's watcher has its contents",
                () -> mirror.size() == KEYS - ROUNDS
                        && mirror.equals(map("large").all()));
        AtomicInteger flags = new AtomicInteger();
        map("flags").watch((key, value) -> flags.incrementAndGet());
        eventually("another map's watcher has every change", () -> flags.get() == 1 + ROUNDS);
        AtomicLong changes = new AtomicLong();
        node.state().watch(new StateListener() {
            @Override
            public void onChange(StateChange change) {
                changes.addAndGet(change.type() == StateType.MAP ? 1 : 0);
            }

            @Override
            public void onGap(long dropped) {
                changes.addAndGet(dropped);
            }
        });
        eventually("the state's watcher hears or counts each change", () -> changes.get() == 1 + KEYS + 2 * ROUNDS);
    }

    private void watchMembersAndTopics() {
        AtomicLong missed = new AtomicLong();
        node.listen(new Cluster.Listener() {
            @Override
            public void onEvent(MemberEvent event) {}

            @Override
            public void onMissed(long events) {
                missed.addAndGet(events);
            }
        });
        eventually("a cluster's listener hears of its gap", () -> missed.get() >= FLOOD - Cluster.Listener.MAX_PENDING);
        AtomicLong messages = new AtomicLong();
        node.topic("t").subscribe(new TopicListener<>() {
            @Override
            public void onMessage(TopicMessage<byte[]> message) {
                messages.incrementAndGet();
            }

            @Override
            public void onGap(Gap gap) {
                messages.addAndGet(gap.count());
            }
        });
        eventually("a topic's listener hears or counts each message", () -> messages.get() == FLOOD);
    }

    private void watchServicesAndLeases() {
        Map<String, Object> last = new ConcurrentHashMap<>();
        node.services().watch("web", instances -> last.put("web", instances));
        eventually(
                "a service's watcher has its instances",
                () -> node.services().instances("web").equals(last.get("web")));
        Leases leases = node.leases();
        leases.onClaimsChanged(() -> last.put("claims", leases.claims()));
        eventually("the claims' listener has all claims", () -> leases.claims().equals(last.get("claims")));
        leases.onHolderChanged("job", holder -> last.put("holder", holder.map(Holder::member)));
        eventually("a lease's listener has its holder", () -> Optional.of("a").equals(last.get("holder")));
    }

    private void watchOverHttp() throws Exception {
        HttpServer server = open(Site.start(node, new FakeHost(node), HttpLimits.DEFAULTS));
        HttpClient client = HttpClient.newHttpClient();
        for (String kind : List.of("member", "state", "service")) {
            Sse stream = open(Sse.open(client, Site.request(server, "/v1/stream?kind=" + kind)));
            String wanted = kind.equals("service") ? "\"port\":" + ROUNDS : "\"reason\":";
            reads(
                    "the HTTP stream of kind " + kind,
                    () -> requireNonNull(stream.next()).data().toString().contains(wanted));
        }
    }

    private void watchOverRpc() throws Exception {
        RpcServer server = open(RpcServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), node, log, Tokens.NONE, () -> {}));
        RpcClient events = open(RpcClient.connect(server.address(), ""));
        events.stream("member-join,gap");
        reads("the RPC stream", () -> events.next().has("Gap"));
        RpcClient state = open(RpcClient.connect(server.address(), ""));
        state.state().watch(null, "flags");
        reads("the RPC watch of state", () -> state.next().has("Gap"));
        RpcClient services = open(RpcClient.connect(server.address(), ""));
        services.services().watch("web");
        reads("the RPC watch of services", () -> services.next().number("Port") == ROUNDS);
        RpcClient monitor = open(RpcClient.connect(server.address(), ""));
        monitor.monitor("info");
        reads("the RPC monitor", () -> monitor.next().text("Log").contains("too slow"));
    }

    private <T extends AutoCloseable> T open(T resource) {
        opened.push(resource);
        return resource;
    }

    private void eventually(String name, Callable<Boolean> condition) {
        checks.add(DynamicTest.dynamicTest(name, () -> Await.until(name, ofMinutes(1), condition)));
    }

    /** Expects a stream to bring a matching item. */
    private void reads(String name, Callable<Boolean> nextMatches) {
        Executable read = () -> {
            boolean found = false;
            while (!found) {
                found = nextMatches.call();
            }
        };
        checks.add(DynamicTest.dynamicTest(name, () -> assertTimeoutPreemptively(ofMinutes(1), read)));
    }
}
