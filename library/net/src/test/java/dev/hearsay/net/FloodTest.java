package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.lease.Claim;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.node.callback.Promises;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Threads that never wait for their futures, with default limits in a heap of 128 MB, beside a member that is paused. */
@Tag("slow")
class FloodTest {
    private static final String SURVIVED = "all calls have ended, and the next one works: ";
    private static final RequestType<byte[], byte[]> TYPE = RequestType.of("update");

    enum Call {
        REQUEST,
        CANCELLED_REQUEST,
        MESSAGE,
        KEY_REQUEST,
        ENTITY_REQUEST,
        HOLDER_REQUEST,
        PUBLISH,
        EVENT,
        WRITE,
        BULK_WRITE,
        CONFIRMED_WRITE,
        CLAIM,
        CATCH_UP,
        REGISTER_UPDATE,
        QUESTION
    }

    @ParameterizedTest
    @EnumSource
    void floodOfOneCallEndsInRefusals(Call call) throws Exception {
        assertSurvives(Stream.of(call));
    }

    @Test
    void floodOfAllCallsEndsInRefusals() throws Exception {
        assertSurvives(Stream.of(Call.values()));
    }

    @Test
    void burstOfCallsThatNeedOnlyTheLoopIsNotRefused() throws Exception {
        String output = Child.run("export JAVA_TOOL_OPTIONS=-XX:+ExitOnOutOfMemoryError", Burst.class);
        assertTrue(output.contains("failed: {}, last tag: " + (Burst.CALLS - 1)), output);
    }

    @ParameterizedTest
    @ValueSource(strings = {"counter", "map", "register", "putAll", "large", "largePutAll", "longKey"})
    void burstOfConfirmedWritesCompletes(String kind) throws Exception {
        String output = Child.run("export JAVA_TOOL_OPTIONS=-XX:+ExitOnOutOfMemoryError", ConfirmedBurst.class, kind);
        assertTrue(output.contains("failed: []"), output);
    }

    @ParameterizedTest
    @ValueSource(strings = {"event", "tag", "write", "key", "publish"})
    void shutdownDuringABurstLosesNothing(String kind) throws Exception {
        String output = Child.run("export JAVA_TOOL_OPTIONS=-XX:+ExitOnOutOfMemoryError", BusyShutdown.class, kind);
        assertTrue(output.contains("lost data: false"), output);
    }

    private static void assertSurvives(Stream<Call> calls) throws Exception {
        String output = Child.run(
                "export JAVA_TOOL_OPTIONS=-XX:+ExitOnOutOfMemoryError",
                Flood.class,
                calls.map(Call::name).toArray(String[]::new));
        assertTrue(output.contains(SURVIVED), output);
    }

    /** Makes several times as many calls as the call limiter holds. */
    static final class Burst {
        static final int CALLS = 150_000;

        private Burst() {}

        public static void main(String[] none) {
            Cluster member = Hearsay.builder().name("a").bind("127.0.0.1", 0).start();
            Map<String, IntFunction<CompletableFuture<?>>> calls = Map.of(
                    "event", i -> member.event("tick", new byte[8], false),
                    "tag", i -> member.tag("load", String.valueOf(i)),
                    "question", i -> member.coordinates());
            Map<String, Integer> failed = new ConcurrentHashMap<>();
            AtomicInteger open = new AtomicInteger(calls.size() * CALLS);
            calls.forEach((name, call) -> {
                for (int i = 0; i < CALLS; i++) {
                    var _ = call.apply(i).whenComplete((value, failure) -> {
                        if (failure != null) {
                            failed.merge(name, 1, Integer::sum);
                        }
                        open.decrementAndGet();
                    });
                }
            });
            Await.until("all calls have ended", Duration.ofMinutes(1), () -> open.get() == 0);
            System.out.println(
                    "failed: " + failed + ", last tag: " + member.self().tags().get("load"));
            Runtime.getRuntime().halt(0);
        }
    }

    /** Makes more confirmed writes than fit the heap at once, beside a healthy member. */
    static final class ConfirmedBurst {
        private static final int CALLS = 150_000;

        private ConfirmedBurst() {}

        public static void main(String[] kind) throws Exception {
            Cluster member = Hearsay.builder().name("a").bind("127.0.0.1", 0).start();
            Nodes.join(member, Hearsay.builder().name("b").bind("127.0.0.1", 0).start());
            State state = member.state().confirmedBy(1);
            Set<String> failed = ConcurrentHashMap.newKeySet();
            AtomicInteger open = new AtomicInteger(CALLS);
            for (int i = 0; i < CALLS; i++) {
                var _ = write(state, kind[0], "k" + i % 100).whenComplete((value, failure) -> {
                    if (failure != null) {
                        failed.add(Promises.cause(failure).getClass().getSimpleName());
                    }
                    open.decrementAndGet();
                });
            }
            Await.until("all writes have ended", Duration.ofMinutes(1), () -> open.get() == 0);
            System.out.println("failed: " + failed);
            Runtime.getRuntime().halt(0);
        }

        private static CompletableFuture<?> write(State state, String kind, String key) {
            return switch (kind) {
                case "counter" -> state.counter("rows").add(1);
                case "map" -> state.map("rows", Codec.TEXT).put(key, "v");
                case "register" -> state.register("row", Codec.TEXT).set("v");
                case "large" -> state.map("rows", Codec.TEXT).put(key, "v".repeat(1_000));
                case "largePutAll" -> state.map("rows", Codec.TEXT).putAll(Map.of(key, "v".repeat(1_000)));
                case "longKey" -> state.map("rows", Codec.TEXT).put("k".repeat(500) + key, "v");
                default -> state.map("rows", Codec.TEXT).putAll(Map.of(key, "v"));
            };
        }
    }

    /** Fills the call limiter, and keeps calling until the member has handed its partitions to a healthy one. */
    static final class BusyShutdown {
        private static final int EARLIER_CALLS = 100_000;

        private BusyShutdown() {}

        public static void main(String[] kind) throws Exception {
            Cluster member = Hearsay.builder().name("a").bind("127.0.0.1", 0).start();
            Cluster other = Hearsay.builder().name("b").bind("127.0.0.1", 0).start();
            Nodes.join(member, other);
            Partitions partitions = partitions(member);
            var _ = partitions(other);
            other.topic("news").subscribe(message -> {});
            for (int i = 0; i < 100; i++) {
                var _ = partitions.request("k" + i, TYPE, new byte[1]).join();
            }
            for (int i = 0; i < EARLIER_CALLS; i++) {
                var _ = call(member, partitions, kind[0], i);
            }
            var shutdown = member.shutdown();
            for (int i = 0; !shutdown.isDone(); i++) {
                var _ = call(member, partitions, kind[0], i);
            }
            System.out.println("lost data: " + shutdown.join().lostData());
            Runtime.getRuntime().halt(0);
        }

        private static Partitions partitions(Cluster member) {
            return member.partitions()
                    .onConflictKeepOlder()
                    .amongHolders()
                    .onAcquire(Codec.TEXT, (partition, state) -> {})
                    .onRelease(Codec.TEXT, partition -> "state")
                    .onRequest(TYPE, request -> request.payload())
                    .build();
        }

        private static CompletableFuture<?> call(Cluster member, Partitions partitions, String kind, int i) {
            return switch (kind) {
                case "event" -> member.event("tick", new byte[100]);
                case "tag" -> member.tag("load", String.valueOf(i));
                case "key" -> partitions.request("k" + i % 100, TYPE, new byte[100]);
                case "publish" -> member.topic("news").publish(new byte[100]);
                default -> member.state().map("rows", Codec.TEXT).put("k" + i % 100, "v" + i);
            };
        }
    }

    /** Makes each named call from a thread of its own, first with small payloads and then with large ones. */
    static final class Flood {
        private static final int SMALL_CALLS = 150_000;
        private static final int LARGE_CALLS = 5_000;

        private final Cluster member;
        private final Partitions partitions;
        private final Entities<String> entities;
        private final AtomicInteger open = new AtomicInteger();
        private final Map<String, Integer> outcomes = new ConcurrentHashMap<>();

        private Flood(Cluster member) {
            this.member = member;
            this.partitions = member.partitions()
                    .amongAll()
                    .count(8)
                    .onRequest(TYPE, request -> new byte[1])
                    .build();
            this.entities = member.entities("product", key -> key)
                    .onRequest(TYPE, (product, row) -> new byte[1])
                    .build();
        }

        public static void main(String[] calls) throws Exception {
            Flood flood = new Flood(builder("a").start());
            Cluster other = builder("b")
                    .runtime(new HearsayRuntime(1))
                    .executor(Runnable::run)
                    .start();
            other.topic("news").subscribe(message -> {});
            Nodes.join(flood.member, other);
            flood.entities.request("first", TYPE, new byte[1]).join();
            pause(other);

            List<Thread> threads = Stream.of(calls)
                    .map(call -> new Thread(() -> flood.run(Call.valueOf(call), calls.length)))
                    .toList();
            threads.forEach(Thread::start);
            for (Thread thread : threads) {
                thread.join();
            }
            Await.until("all calls have ended", Duration.ofMinutes(1), () -> flood.open.get() == 0);
            flood.entities.request("last", TYPE, new byte[1]).join();
            System.out.println(SURVIVED + flood.outcomes);
            Runtime.getRuntime().halt(0);
        }

        private static Hearsay.Builder builder(String name) {
            return Hearsay.builder().name(name).bind("127.0.0.1", 0).voters("a", "b");
        }

        /** The member's executor runs the listener on its loop, which then stands still. */
        private static void pause(Cluster member) {
            CompletableFuture<Void> paused = new CompletableFuture<>();
            member.onUserEvent(event -> {
                paused.complete(null);
                new CompletableFuture<Void>().join();
            });
            var _ = member.event("pause", new byte[0], false);
            paused.join();
        }

        private void run(Call call, int threads) {
            int small = SMALL_CALLS / Math.min(threads, 3);
            for (int i = 0; i < small + LARGE_CALLS; i++) {
                boolean large = i >= small;
                open.incrementAndGet();
                var _ = make(call, "k" + i % 100, new byte[large ? 60_000 : 400])
                        .whenComplete((value, failure) -> onEnd(call, failure));
            }
        }

        private CompletableFuture<?> make(Call call, String key, byte[] payload) {
            return switch (call) {
                case REQUEST -> member.request("b", TYPE, payload);
                case CANCELLED_REQUEST -> {
                    var _ = member.request("a", TYPE, payload).cancel(false);
                    yield CompletableFuture.completedFuture(null);
                }
                case MESSAGE -> member.send("b", TYPE, payload);
                case KEY_REQUEST -> partitions.request(key, TYPE, payload);
                case ENTITY_REQUEST -> entities.request(key, TYPE, payload);
                case HOLDER_REQUEST -> member.leases().requestHolder("leader", TYPE, payload);
                case PUBLISH -> member.topic("news").publish(payload);
                case EVENT -> member.event(key, payload, false);
                case WRITE -> member.state().map("rows", Codec.BYTES).put(key, payload);
                case REGISTER_UPDATE ->
                    member.state().register("row", Codec.BYTES).update(values -> payload);
                case BULK_WRITE -> member.state().map("batches", Codec.BYTES).putAll(batchOf(payload));
                case CONFIRMED_WRITE ->
                    member.state().confirmedBy(1).counter("rows").add(1);
                case CLAIM -> member.leases().tryClaim(key).thenAccept(claim -> claim.ifPresent(Claim::close));
                case CATCH_UP -> member.state().caughtUp("b");
                case QUESTION -> member.coordinates();
            };
        }

        /** Large payloads make a batch of several slices. */
        private static Map<String, byte[]> batchOf(byte[] payload) {
            return Map.of("first", payload, "second", payload, "third", payload);
        }

        private void onEnd(Call call, Throwable failure) {
            String outcome = failure == null
                    ? "done"
                    : Promises.cause(failure).getClass().getSimpleName();
            outcomes.merge(call + " " + outcome, 1, Integer::sum);
            open.decrementAndGet();
        }
    }
}
