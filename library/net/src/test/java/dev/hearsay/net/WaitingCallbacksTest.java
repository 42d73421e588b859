package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Admission;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.QueryListener;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.net.callback.CallbackThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Futures complete whatever an application does in its callbacks, and a callback may wait for them. */
@Tag("slow")
class WaitingCallbacksTest {
    private static final int SECONDS = 20;
    private static final byte[] NOTHING = new byte[0];

    /** Where the application is called. */
    enum Threads {
        /** Nothing was said. */
        DEFAULT,
        /** The application gave one thread for everything. */
        ONE_OF_THE_APPLICATION
    }

    /** How a callback waits for the node. */
    static Stream<Named<Consumer<Cluster>>> waits() {
        return Stream.of(
                Named.of("join", node -> node.state().counter("x").add(1).join()),
                Named.of("what follows", WaitingCallbacksTest::waitForWhatFollows),
                Named.of(
                        "composed",
                        node -> node.event("e", NOTHING)
                                .thenCompose(done -> node.state().counter("x").add(1))
                                .join()),
                Named.of(
                        "all of",
                        node -> CompletableFuture.allOf(
                                        node.state().counter("x").add(1),
                                        node.state().counter("y").add(1))
                                .join()),
                Named.of("query with a listener", WaitingCallbacksTest::waitForAcks),
                Named.of("latch", node -> {
                    CountDownLatch latch = new CountDownLatch(1);
                    var _ = node.state().counter("x").add(1).thenRun(latch::countDown);
                    assertTrue(await(latch));
                }));
    }

    private static void waitForWhatFollows(Cluster node) {
        node.state().counter("x").add(1).thenApply(done -> "done").join();
    }

    private static void waitForAcks(Cluster node) {
        CountDownLatch heard = new CountDownLatch(1);
        QueryListener listener = new QueryListener() {
            @Override
            public void onAck(String from) {
                heard.countDown();
            }
        };
        node.query(QueryRequest.named("nobody-answers").withAcks().withTimeout(Duration.ofMillis(100)), listener)
                .join();
        assertTrue(await(heard));
    }

    private final Nodes nodes = new Nodes();
    private final List<ExecutorService> executors = new ArrayList<>();
    /** Holds what a test blocks for good, until it is over. */
    private final CountDownLatch over = new CountDownLatch(1);

    @AfterEach
    void stop() {
        over.countDown();
        nodes.close();
        executors.forEach(ExecutorService::shutdownNow);
    }

    private Cluster start(String name, Threads threads) {
        Hearsay.Builder builder = Nodes.builder(name);
        if (threads == Threads.ONE_OF_THE_APPLICATION) {
            ExecutorService single = Executors.newSingleThreadExecutor();
            executors.add(single);
            builder.executor(single);
        }
        return nodes.start(builder);
    }

    private static boolean await(CountDownLatch latch) {
        try {
            return latch.await(SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            return false;
        }
    }

    private static void changeTags(Cluster node) throws Exception {
        node.tags(Map.of("changed", "yes")).get(SECONDS, TimeUnit.SECONDS);
    }

    @ParameterizedTest
    @MethodSource("waits")
    void listeners_of_all_kinds_may_wait_for_futures(Consumer<Cluster> wait) throws Exception {
        for (Threads threads : Threads.values()) {
            Cluster node = start("waits-" + threads, threads);
            CountDownLatch waited = new CountDownLatch(5);
            node.listen(event -> run(waited, () -> wait.accept(node)));
            node.listen(event -> run(waited, () -> wait.accept(node)));
            node.onUserEvent(event -> {
                if (event.name().equals("begin")) {
                    run(waited, () -> wait.accept(node));
                }
            });
            node.onQuery(
                    "ask",
                    query -> run(waited, () -> {
                        wait.accept(node);
                        query.respond(NOTHING).join();
                    }));
            node.state().watch(change -> {
                if (change.collection().equals("begin")) {
                    run(waited, () -> wait.accept(node));
                }
            });

            changeTags(node);
            node.event("begin", NOTHING).get(SECONDS, TimeUnit.SECONDS);
            node.state().counter("begin").add(1).get(SECONDS, TimeUnit.SECONDS);
            assertEquals(
                    1,
                    node.query(QueryRequest.named("ask").withTimeout(Duration.ofSeconds(SECONDS)))
                            .get(SECONDS, TimeUnit.SECONDS)
                            .answers()
                            .size());

            assertTrue(
                    waited.await(SECONDS, TimeUnit.SECONDS), () -> threads + ": " + waited.getCount() + " wait still");
        }
    }

    /** Counts down only if that did not throw. */
    private static void run(CountDownLatch latch, Runnable action) {
        action.run();
        latch.countDown();
    }

    @Test
    void what_a_future_leads_to_may_wait_for_futures() throws Exception {
        for (Threads threads : Threads.values()) {
            Cluster node = start("chained-" + threads, threads);
            List<CompletableFuture<String>> chains = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                chains.add(node.event("e" + i, NOTHING)
                        .thenApply(done -> node.state()
                                .counter("x")
                                .add(1)
                                .thenApply(added -> "added")
                                .join()));
            }
            for (CompletableFuture<String> chain : chains) {
                assertEquals("added", chain.get(SECONDS, TimeUnit.SECONDS));
            }
        }
    }

    @Test
    void more_listeners_than_there_could_be_threads_may_wait_at_once() throws Exception {
        Cluster node = start("many", Threads.DEFAULT);
        int count = CallbackThreads.MAX_THREADS * 2;
        CountDownLatch waited = new CountDownLatch(count);
        for (int i = 0; i < count; i++) {
            node.listen(event -> run(waited, () -> waitForWhatFollows(node)));
        }

        changeTags(node);

        assertTrue(waited.await(SECONDS, TimeUnit.SECONDS), () -> waited.getCount() + " wait still");
    }

    @Test
    void callbacks_that_never_return_hold_up_no_future_and_no_other_node() throws Exception {
        Cluster stuck = start("stuck", Threads.DEFAULT);
        for (int i = 0; i < 10; i++) {
            stuck.listen(event -> await(over));
        }
        // On a future that is already done, the function runs on this thread, and does not count.
        Thread test = Thread.currentThread();
        for (int blocked = 0; blocked < 10; ) {
            CompletableFuture<Void> following = stuck.event("e", NOTHING).thenRun(() -> {
                if (!Thread.currentThread().equals(test)) {
                    await(over);
                }
            });
            blocked += following.isDone() ? 0 : 1;
        }
        changeTags(stuck);

        Cluster other = start("other", Threads.DEFAULT);
        CountDownLatch heard = new CountDownLatch(1);
        other.listen(event -> heard.countDown());
        changeTags(other);
        for (Cluster node : List.of(stuck, other)) {
            assertEquals(
                    "one",
                    node.state().counter("x").add(1).thenApply(done -> "one").get(SECONDS, TimeUnit.SECONDS));
        }
        assertTrue(heard.await(SECONDS, TimeUnit.SECONDS), "a slow listener delays itself only");
    }

    @Test
    void the_applications_only_thread_may_be_blocked_for_good() throws Exception {
        Cluster node = start("blocked", Threads.ONE_OF_THE_APPLICATION);
        node.listen(event -> await(over));
        changeTags(node);

        node.state().counter("x").add(1).get(SECONDS, TimeUnit.SECONDS);
        assertEquals(1, node.state().counter("x").value());
        assertTrue(node.query(QueryRequest.named("nobody-answers").withTimeout(Duration.ofMillis(10)))
                .get(SECONDS, TimeUnit.SECONDS)
                .answers()
                .isEmpty());
        node.close();
        node.closed().get(SECONDS, TimeUnit.SECONDS);
    }

    @Test
    void to_wait_where_the_node_itself_runs_is_refused_at_once() throws Exception {
        Cluster seed = nodes.start("refused-seed");
        CompletableFuture<Throwable> refused = new CompletableFuture<>();
        CompletableFuture<Cluster> self = new CompletableFuture<>();
        Cluster node = nodes.start(Nodes.builder("refused").admission(new Admission() {
            @Override
            public Optional<String> refuse(ClusterMember member) {
                Cluster asked = self.getNow(null);
                if (asked != null && !member.name().equals("refused")) {
                    try {
                        asked.event("e", NOTHING).join();
                    } catch (RuntimeException e) {
                        refused.complete(e);
                    }
                }
                return Optional.empty();
            }
        }));
        self.complete(node);

        var _ = node.join(Nodes.address(seed));

        Throwable said = refused.get(SECONDS, TimeUnit.SECONDS);
        assertInstanceOf(IllegalStateException.class, said);
        assertTrue(said.getMessage().contains("runs the member itself"), said::getMessage);
    }
}
