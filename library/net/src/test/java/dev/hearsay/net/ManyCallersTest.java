package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.node.callback.Promises;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many small calls at once, with default limits in a heap of 128 MB. */
@Tag("slow")
class ManyCallersTest {
    private static final String NO_OOM = "export JAVA_TOOL_OPTIONS=-XX:+ExitOnOutOfMemoryError";
    private static final RequestType<String, String> HELD =
            RequestType.of("held", Codec.TEXT, Codec.TEXT).withTimeout(Duration.ofMinutes(5));

    @Test
    void tenThousandVirtualThreadsThatEachWaitForTheirCallAreNotRefused() throws Exception {
        String output = Child.run(NO_OOM, Callers.class);
        assertTrue(output.contains("failed: {}"), output);
    }

    @Test
    void fullWindowsOfTinyRequestsFromManyMembersEndInRefusals() throws Exception {
        String output = Child.run(NO_OOM, Crowd.class);
        assertTrue(output.contains("some are refused: true"), output);
    }

    private static Cluster start(String name) {
        return Hearsay.builder().name(name).bind("127.0.0.1", 0).start();
    }

    /** No handler answers, and no first update of a register ends, before all threads have made their calls. */
    static final class Callers {
        private static final int THREADS = 10_000;
        private static final Map<String, Integer> FAILED = new ConcurrentSkipListMap<>();
        private static volatile CompletableFuture<String> allHaveCalled = new CompletableFuture<>();

        private Callers() {}

        public static void main(String[] none) throws Exception {
            Cluster a = start("a");
            Cluster b = start("b");
            Nodes.join(a, b);
            b.onRequestAsync(HELD, _ -> allHaveCalled);
            b.entities("lot", key -> key)
                    .onRequestAsync(HELD, (_, _) -> allHaveCalled)
                    .build();
            var lots = a.entities("lot");
            var shared = a.state().register("shared", Codec.TEXT);
            String payload = "x".repeat(100);

            burst("request", _ -> a.request("b", HELD, payload));
            burst("entity", i -> lots.request("k" + i, HELD, payload));
            burst("own register", i -> a.state().register("r" + i, Codec.TEXT).update(_ -> payload));
            burst("one register", _ -> shared.update(_ -> allHaveCalled.join()));
            System.out.println("failed: " + FAILED);
            Runtime.getRuntime().halt(0);
        }

        private static void burst(String kind, IntFunction<CompletableFuture<?>> call) throws InterruptedException {
            allHaveCalled = new CompletableFuture<>();
            // The first update of a register runs within its call.
            CountDownLatch calls = new CountDownLatch(THREADS - 1);
            try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                for (int thread = 0; thread < THREADS; thread++) {
                    int i = thread;
                    threads.execute(() -> {
                        CompletableFuture<?> result = call.apply(i);
                        calls.countDown();
                        Throwable failure = result.handle((_, thrown) -> thrown).join();
                        if (failure != null) {
                            String cause = Promises.cause(failure).toString().replaceAll("\\d+", "N");
                            FAILED.merge(kind + ": " + cause, 1, Integer::sum);
                        }
                    });
                }
                calls.await();
                allHaveCalled.complete("done");
            }
        }
    }

    /** Each member fills its window at one whose handler keeps all requests, and then gives them up, so that only the receiver grows. */
    static final class Crowd {
        private static final int MEMBERS = 24;

        private Crowd() {}

        public static void main(String[] none) throws Exception {
            Cluster receiver = start("receiver");
            List<CompletableFuture<String>> kept = new ArrayList<>();
            AtomicInteger ended = new AtomicInteger();
            AtomicInteger refused = new AtomicInteger();
            receiver.onRequestAsync(HELD, _ -> {
                synchronized (kept) {
                    kept.add(new CompletableFuture<>());
                    ended.incrementAndGet();
                    return kept.getLast();
                }
            });
            int window = MessageConfig.DEFAULTS.maxRequestsInFlight();
            for (int member = 0; member < MEMBERS && refused.get() < window; member++) {
                Cluster sender = start("sender-" + member);
                Nodes.join(sender, receiver);
                ended.set(0);
                List<CompletableFuture<String>> calls = new ArrayList<>();
                for (int i = 0; i < window; i++) {
                    calls.add(sender.request("receiver", HELD, ""));
                    var _ = calls.getLast().whenComplete((_, failure) -> {
                        if (failure instanceof OverloadedException) {
                            refused.incrementAndGet();
                            ended.incrementAndGet();
                        }
                    });
                }
                Await.until("all have arrived", Duration.ofMinutes(1), () -> ended.get() >= window);
                calls.forEach(call -> call.cancel(false));
            }
            System.out.println("some are refused: " + (refused.get() > 0) + ", kept: " + kept.size());
            Runtime.getRuntime().halt(0);
        }
    }
}
