package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.Service;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

@Timeout(60)
class RejectedCallbacksTest {
    private final ExecutorService pool = Executors.newSingleThreadExecutor();
    private final AtomicBoolean full = new AtomicBoolean();
    private final AtomicInteger rejections = new AtomicInteger();

    @AfterEach
    void endPool() {
        pool.shutdownNow();
    }

    @Test
    void everyKindOfListenerIsCalledOnceTheExecutorHasRoomAgain() throws Exception {
        Set<String> heard = ConcurrentHashMap.newKeySet();
        try (Cluster node = node().executor(this::executeUnlessFull).start()) {
            full.set(true);
            node.listen(event -> heard.add("member"));
            node.onUserEvent(event -> heard.add("event"));
            node.state().watch(change -> heard.add("state"));
            node.services().watchAll(names -> heard.add("service"));
            node.topic("news").subscribe(message -> heard.add("topic"));
            node.partitions()
                    .amongAll()
                    .onAcquire((partition, state) -> heard.add("acquire"))
                    .build();
            Partitions tagged = node.partitions().among("role", "a").build();
            tagged.listen(change -> heard.add("map"));

            node.tags(Map.of("role", "a")).get();
            node.event("deploy", new byte[0]).get();
            node.services().register(Service.of("web", 80)).get();
            node.topic("news").publish(new byte[1]).get();
            Await.until("the map has changed", () -> tagged.isMine("key"));
            Await.until("the executor has rejected calls", () -> rejections.get() >= 7);
            full.set(false);

            Set<String> all = Set.of("member", "event", "state", "service", "topic", "acquire", "map");
            Await.until(() -> "all listeners were called, not only " + heard, () -> heard.equals(all));
        }
    }

    @Test
    void theLogCountsWhatAnExecutorThatIsShutDownHasMissed() throws Exception {
        List<String> lines = new CopyOnWriteArrayList<>();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                lines.add(event.getFormattedMessage().replaceAll(".*(dropped: [0-9]+).*", "$1"));
            }
        };
        Logger logger = (Logger) LoggerFactory.getLogger("dev.hearsay.node.callback.RejectedCalls");
        appender.start();
        logger.addAppender(appender);
        try {
            Cluster node = node().executor(pool).start();
            try (node) {
                node.coordinates().get();
                node.onUserEvent(event -> {});
                pool.shutdown();
                for (int i = 1; i <= 4; i++) {
                    node.event("deploy", new byte[0]).get();
                    String dropped = String.valueOf(i);
                    Await.until(
                            "the event is counted",
                            () -> dropped.equals(node.stats().get("hearsay.listener_events_dropped")));
                }
                // A leave would add its own events.
                Crash.now(node);
            }
            assertEquals(List.of("dropped: 1", "dropped: 3"), lines);
        } finally {
            logger.detachAppender(appender);
        }
    }

    private void executeUnlessFull(Runnable task) {
        if (full.get()) {
            rejections.incrementAndGet();
            throw new RejectedExecutionException("full");
        }
        pool.execute(task);
    }

    private static Hearsay.Builder node() {
        return Hearsay.builder().name("a").bind("127.0.0.1", 0);
    }
}
