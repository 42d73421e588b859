package dev.hearsay.net;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.internal.LeaveBudget;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.node.callback.FallbackExecutor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** What virtual time cannot show of a leave: threads that block, and the log. */
@Tag("slow")
@Timeout(60)
class LeaveWithBlockingCallbacksTest {
    private final Nodes nodes = Nodes.onOneLoop();
    private final Cluster stays = nodes.start("stays");
    private final CompletableFuture<Void> mayReturn = new CompletableFuture<>();
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final Logger logger = (Logger) LoggerFactory.getLogger("dev.hearsay.node");

    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            lines.add(event.getFormattedMessage());
        }
    };

    @BeforeEach
    void listen() {
        appender.start();
        logger.addAppender(appender);
    }

    @AfterEach
    void stop() {
        mayReturn.complete(null);
        logger.detachAppender(appender);
        nodes.close();
    }

    private Cluster join(Hearsay.Builder builder) throws Exception {
        Cluster goes = nodes.start(builder.shutdownTimeout(Duration.ofMinutes(2)));
        Nodes.join(goes, stays);
        Nodes.awaitAlive(List.of(stays, goes), 2);
        return goes;
    }

    private List<String> logged(String part) {
        return lines.stream().filter(line -> line.contains(part)).toList();
    }

    @ParameterizedTest
    @CsvSource({"1, true", "1, false", "4, true", "4, false"})
    void handlerMayWaitForItsOwnLeaveOrClose(int threads, boolean closes) throws Exception {
        ExecutorService executor = Executors.newFixedThreadPool(threads);
        try {
            Cluster goes = join(Nodes.builder("goes").executor(executor));
            CompletableFuture<Void> returned = new CompletableFuture<>();
            // With one thread, this listener is queued behind the handler.
            goes.lifecycle().watch(phase -> {});
            goes.onRequest("stop", request -> {
                if (closes) {
                    goes.close();
                } else {
                    goes.leave().get();
                }
                returned.complete(null);
                return new byte[0];
            });
            stays.send("goes", "stop", new byte[0]).get();
            returned.get(25, SECONDS);
        } finally {
            executor.shutdown();
        }
    }

    @Test
    void periodicJobsThatFailOrAreCutShortAreReported() throws Exception {
        Cluster goes = nodes.start(Nodes.builder("goes").voters("goes").shutdownTimeout(Duration.ofSeconds(2)));
        Semaphore started = new Semaphore(0);
        goes.leases().every("mail", Duration.ofDays(1), lease -> {
            throw new IllegalStateException("the mail server is down");
        });
        goes.leases().every("invoices", Duration.ofDays(1), lease -> {
            started.release();
            mayReturn.get();
        });
        assertTrue(started.tryAcquire(30, SECONDS));
        Await.until("the failure is logged", () -> !logged("lease 'mail'").isEmpty());

        goes.close();

        Await.until(
                "the interrupt is logged", () -> !logged("interrupts the job").isEmpty());
        List<String> warnings = logged("interrupts the job");
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.get(0).matches(".*'invoices'.*shutting down.*"), warnings::toString);
        assertEquals("1", goes.stats().get("hearsay.jobs_failed"));
    }

    @Test
    void topicListenerWorksOffItsBacklogAndWritesDuringClose() throws Exception {
        Cluster goes = join(Nodes.builder("goes"));
        goes.topic("orders").subscribe(message -> {
            mayReturn.join();
            goes.state().counter("handled").add(1).join();
        });
        for (int i = 0; i < 500; i++) {
            goes.topic("orders").publish(new byte[1]).get();
        }
        CompletableFuture<Void> closed = CompletableFuture.runAsync(goes::close);
        Await.until("it drains", () -> goes.lifecycle().phase().departing());
        mayReturn.complete(null);
        closed.get();
        assertEquals(500, stays.state().counter("handled").value());
    }

    @Test
    void leaveDoesNotWaitForCallbacksThatTheExecutorHasDropped() throws Exception {
        ExecutorService executor = Executors.newSingleThreadExecutor();
        Cluster goes = join(Nodes.builder("goes").executor(executor));
        executor.execute(mayReturn::join);
        goes.lifecycle().watch(phase -> {});
        executor.shutdownNow();
        goes.leave().get(25, SECONDS);
    }

    @Test
    void oneWarningCountsWhatIsAbandoned() throws Exception {
        Cluster goes = join(Nodes.builder("goes"));
        for (String name : List.of("one", "two")) {
            goes.onRequestAsync(RequestType.of(name), request -> new CompletableFuture<>());
            stays.send("goes", name, new byte[0]).get();
        }
        goes.lifecycle().watch(phase -> mayReturn.join());
        goes.feature(LeaveBudget.class).budget(Duration.ofSeconds(2));
        goes.close();
        assertEquals(1, logged("abandons").size(), lines::toString);
        assertTrue(logged("abandons").get(0).contains("abandons 2 handlers, 1 listener"), lines::toString);
    }

    @Test
    void onlyTheLastMemberWarnsThatItHasTheOnlyCopy() throws Exception {
        Cluster goes = join(Nodes.builder("goes"));
        goes.state().counter("orders").add(1).get();
        goes.close();
        assertEquals(List.of(), logged("only copy"));
        stays.leave().get();
        assertFalse(logged("'stays' leaves with the only copy").isEmpty(), lines::toString);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void leaveWaitsForTheRunningCallOfAStateOrMemberListenerButNotForItsBacklog(boolean state) throws Exception {
        Cluster goes = join(Nodes.builder("goes"));
        Semaphore calls = new Semaphore(0);
        if (state) {
            goes.state().map("orders", Codec.TEXT).watch((key, value) -> calls.acquireUninterruptibly());
        } else {
            goes.listen(event -> calls.acquireUninterruptibly());
        }
        for (int i = 0; i < 100; i++) {
            goes.state().map("orders", Codec.TEXT).put("k" + i, "paid").get();
            var _ = goes.changeTags(Map.of("round", "r" + i), List.of());
        }
        Await.until("the listener runs", calls::hasQueuedThreads);
        goes.feature(LeaveBudget.class).budget(Duration.ofMinutes(10));
        try {
            CompletableFuture<Void> left = goes.leave();
            assertThrows(TimeoutException.class, () -> left.get(1, SECONDS));
            for (int i = 0; i < 20 && !left.isDone(); i++) {
                calls.release();
                left.copy().completeOnTimeout(null, 1, SECONDS).get();
            }
            assertTrue(left.isDone());
        } finally {
            calls.release(1000);
        }
    }

    @Test
    void chainedFunctionThatTheExecutorHasDroppedStillRuns() throws Exception {
        ExecutorService executor = Executors.newSingleThreadExecutor();
        executor.execute(mayReturn::join);
        CompletableFuture<Void> ran = new CompletableFuture<>();
        new FallbackExecutor("goes", executor, task -> new Thread(task).start()).execute(() -> ran.complete(null));

        executor.shutdownNow();
        mayReturn.complete(null);

        ran.get(25, SECONDS);
    }
}
