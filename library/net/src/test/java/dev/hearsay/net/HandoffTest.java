package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.LeaveBudget;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.net.callback.CallbackThreads;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class HandoffTest {
    @Test
    void closingHandsOverTheLargestStateAndTheLastMemberReleasesIt() throws Exception {
        byte[] state = new byte[17 << 20];
        new Random(1).nextBytes(state);
        CompletableFuture<byte[]> first = new CompletableFuture<>();
        CompletableFuture<byte[]> second = new CompletableFuture<>();
        AtomicBoolean released = new AtomicBoolean();
        try (Cluster heir = node("heir").start()) {
            try (Cluster owner = node("owner")
                    .tag("weight", "1000000")
                    .shutdownTimeout(Duration.ofSeconds(150))
                    .start()) {
                owner.join("127.0.0.1:" + heir.self().address().getPort()).get().orThrow();
                Await.until("the heir knows the owner", () -> heir.members().size() == 2);
                partitions(owner, first).onRelease(partition -> state).build();
                partitions(heir, second)
                        .onRelease(partition -> {
                            released.set(true);
                            return state;
                        })
                        .build();
                assertEquals(0, first.get().length);
            }
            assertArrayEquals(state, second.get());
        }
        Await.until("the heir has released it", released::get);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 40})
    void closingTheLastMemberReleasesEveryPartitionFirst(int leaveSeconds) {
        AtomicInteger held = new AtomicInteger();
        try (Cluster last = node("last").start()) {
            last.gracefulLeave().timeout(Duration.ofSeconds(leaveSeconds));
            last.partitions()
                    .amongAll()
                    .onConflictKeepOlder()
                    .count(2)
                    .onAcquire((partition, state) -> held.incrementAndGet())
                    .onRelease(partition -> {
                        // Slow enough for the node to end first, if it did not wait.
                        LockSupport.parkNanos(100_000_000);
                        held.decrementAndGet();
                        return new byte[0];
                    })
                    .build();
            Await.until("it holds all partitions", () -> held.get() == 2);
        }
        assertEquals(0, held.get());
    }

    @Test
    void theOrderOfTryWithResourcesKeepsTheState() throws Exception {
        CompletableFuture<byte[]> first = new CompletableFuture<>();
        CompletableFuture<byte[]> second = new CompletableFuture<>();
        try (Cluster heir = node("heir").start()) {
            String seed = "127.0.0.1:" + heir.self().address().getPort();
            try (Cluster owner =
                            node("owner").tag("weight", "1000000").seeds(seed).start();
                    Partitions owned = partitions(owner, first)
                            .onRelease(partition -> new byte[7])
                            .build()) {
                first.get();
                Await.until("the heir knows the owner", () -> heir.members().size() == 2);
                partitions(heir, second).build();
                assertEquals(List.of(0), owned.mine());
            }
            assertEquals(7, second.get().length);
        }
    }

    @Test
    void anInterruptDoesNotEndTheWaitOfAClose() throws Exception {
        CompletableFuture<byte[]> acquired = new CompletableFuture<>();
        Thread closer = Thread.currentThread();
        Cluster owner = node("owner").start();
        try (owner) {
            partitions(owner, acquired)
                    .onRelease(partition -> {
                        Await.until("the close waits", () -> closer.getState() == Thread.State.TIMED_WAITING);
                        closer.interrupt();
                        Await.until(
                                "the close waits again",
                                () -> !closer.isInterrupted() && closer.getState() == Thread.State.TIMED_WAITING);
                        return new byte[0];
                    })
                    .build();
            acquired.get();
        }
        assertTrue(Thread.interrupted());
        assertTrue(owner.gracefulLeave().report().isPresent());
    }

    @Tag("slow")
    @Test
    void aCloseReturnsOnlyWhenASlowReleaseHasMoved() throws Exception {
        CompletableFuture<byte[]> first = new CompletableFuture<>();
        CompletableFuture<byte[]> second = new CompletableFuture<>();
        try (Cluster heir = node("heir").start()) {
            Cluster owner = node("owner").tag("weight", "1000000").start();
            try (owner) {
                owner.join("127.0.0.1:" + heir.self().address().getPort()).get().orThrow();
                Await.until("the heir knows the owner", () -> heir.members().size() == 2);
                partitions(owner, first)
                        .onRelease(partition -> {
                            // Longer than the close of a member without partitions may take.
                            new CompletableFuture<>()
                                    .completeOnTimeout("saved", 12, TimeUnit.SECONDS)
                                    .join();
                            return new byte[7];
                        })
                        .build();
                partitions(heir, second).build();
                first.get();
            }
            assertFalse(owner.gracefulLeave().report().orElseThrow().lostData());
            assertEquals(7, second.get().length);
        }
    }

    @Test
    void aStateMovesWhileRequestHandlersBlockAllTheirThreads() throws Exception {
        CompletableFuture<byte[]> first = new CompletableFuture<>();
        CompletableFuture<byte[]> second = new CompletableFuture<>();
        CompletableFuture<byte[]> database = new CompletableFuture<>();
        AtomicInteger blocked = new AtomicInteger();
        try (Cluster heir = node("heir").start();
                Cluster owner = node("owner").tag("weight", "1000000").start()) {
            owner.join("127.0.0.1:" + heir.self().address().getPort()).get().orThrow();
            Await.until("the heir knows the owner", () -> heir.members().size() == 2);
            Partitions owned =
                    partitions(owner, first).onRelease(partition -> new byte[7]).build();
            partitions(heir, second).build();
            first.get();
            owner.onRequest("query", request -> {
                blocked.incrementAndGet();
                return database.get();
            });
            for (int i = 0; i < 2 * CallbackThreads.MAX_THREADS; i++) {
                var _ = heir.request("owner", RequestType.of("query").withTimeout(Duration.ofMinutes(1)), new byte[0]);
            }
            Await.until("all threads are blocked", () -> blocked.get() == CallbackThreads.MAX_THREADS);
            owned.close();
            assertEquals(7, second.get().length);
        } finally {
            database.complete(new byte[0]);
        }
    }

    @Tag("slow")
    @ParameterizedTest(name = "a budget of {0} s, a leaveTimeout of {1} s, releases of {2} ms")
    @CsvSource({"0, 16, 0", "22, 150, 0", "0, 20, 110"})
    void aBacklogThatOutlastsTheLeaveCostsNoStateAndNoRequest(int budget, int leaveTimeout, int releaseMillis)
            throws Exception {
        int count = 128;
        RequestType<byte[], byte[]> work = RequestType.of("work").withTimeout(Duration.ofMinutes(1));
        AtomicInteger held = new AtomicInteger();
        AtomicInteger inherited = new AtomicInteger();
        AtomicInteger handled = new AtomicInteger();
        try (Cluster heir = node("heir").start();
                Cluster owner = node("owner").tag("weight", "1000000").start()) {
            owner.join("127.0.0.1:" + heir.self().address().getPort()).get().orThrow();
            Await.until("the heir knows the owner", () -> heir.members().size() == 2);
            owner.partitions()
                    .amongAll()
                    .onConflictKeepOlder()
                    .count(count)
                    .weightTag("weight")
                    .leaveTimeout(Duration.ofSeconds(leaveTimeout))
                    .onAcquire((partition, state) -> held.incrementAndGet())
                    .onRelease(partition -> {
                        LockSupport.parkNanos(releaseMillis * 1_000_000L);
                        return new byte[1];
                    })
                    .onRequest(work, request -> {
                        handled.incrementAndGet();
                        LockSupport.parkNanos(500_000_000);
                        return new byte[0];
                    })
                    .build();
            Partitions sender = heir.partitions()
                    .amongAll()
                    .count(count)
                    .weightTag("weight")
                    .onAcquire((partition, state) -> inherited.addAndGet(state.length))
                    .onRequest(work, request -> {
                        handled.incrementAndGet();
                        return new byte[0];
                    })
                    .build();
            Await.until("the owner holds all partitions", () -> held.get() == count);
            CompletableFuture<?>[] replies = IntStream.range(0, 100)
                    .mapToObj(key -> sender.request("key-" + key, work, new byte[0]))
                    .toArray(CompletableFuture<?>[]::new);
            Await.until("the backlog has arrived", () -> handled.get() > 1);

            owner.feature(LeaveBudget.class).budget(Duration.ofSeconds(budget));
            owner.leave().get();

            Await.until("the heir has every state", () -> inherited.get() == count);
            CompletableFuture.allOf(replies).get();
            assertEquals(replies.length, handled.get());
        }
    }

    private static Hearsay.Builder node(String name) {
        return Hearsay.builder().name(name).bind("127.0.0.1", 0);
    }

    private static Partitions.Builder partitions(Cluster cluster, CompletableFuture<byte[]> acquired) {
        return cluster.partitions()
                .amongAll()
                .onConflictKeepOlder()
                .count(1)
                .weightTag("weight")
                .leaveTimeout(Duration.ofSeconds(150))
                .onAcquire((partition, state) -> acquired.complete(state));
    }
}
