package dev.hearsay.net;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.hearsay.core.Event;
import dev.hearsay.node.callback.FallbackExecutor;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class MisleadingWarningsTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger("dev.hearsay");
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    @BeforeEach
    void listen() {
        lines.start();
        logger.addAppender(lines);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(lines);
    }

    @Test
    void onlyAPauseOfASecondIsAWarning() {
        PauseLog pauses = new PauseLog();
        pauses.tell("quiet", new Event.LocalPause(MILLISECONDS.toNanos(999), 0), System.nanoTime());
        assertEquals(List.of(), warnings());
        pauses.tell("quiet", new Event.LocalPause(MILLISECONDS.toNanos(1000), 0), System.nanoTime());
        assertTrue(warnings().get(0).contains("was paused for 1000 ms"));
    }

    @Test
    void lateVirtualThreadIsNoLackOfThreads() throws Exception {
        runBesideWaitingCallback(Executors.newVirtualThreadPerTaskExecutor());
        assertEquals(List.of(), warnings());
    }

    @Test
    void executorWithoutAFreeThreadIsAWarning() throws Exception {
        runBesideWaitingCallback(task -> new Thread(task).start());
        assertTrue(warnings().get(0).contains("give the executor more threads"));
    }

    /** The callback waits for a chained function that the application's executor does not start. */
    private static void runBesideWaitingCallback(Executor callbacks) throws Exception {
        FallbackExecutor chained = new FallbackExecutor("quiet", task -> {}, task -> new Thread(task).start());
        CompletableFuture<Void> ran = new CompletableFuture<>();
        chained.listeners(callbacks).execute(ran::join);
        chained.execute(() -> ran.complete(null));
        ran.get(1, MINUTES);
    }

    private List<String> warnings() {
        synchronized (lines) {
            return lines.list.stream()
                    .filter(line -> line.getLevel().equals(Level.WARN))
                    .map(ILoggingEvent::getFormattedMessage)
                    .filter(text -> text.contains("'quiet'"))
                    .toList();
        }
    }
}
