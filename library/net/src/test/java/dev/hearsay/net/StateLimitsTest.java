package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.StateType;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Config;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateOverrun;
import java.io.OutputStream;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Shared state at the limits of heap, link and room: nothing is lost without a word. */
@Tag("slow")
class StateLimitsTest {
    @TempDir
    private Path directory;

    private final Nodes nodes = new Nodes();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final Logger logger = (Logger) LoggerFactory.getLogger("dev.hearsay.node");

    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            warnings.add(event.getFormattedMessage());
        }
    };

    @BeforeEach
    void listen() {
        appender.start();
        logger.addAppender(appender);
    }

    @AfterEach
    void stop() {
        logger.detachAppender(appender);
        nodes.close();
    }

    private void awaitWarning(String part) {
        Await.until(() -> part + " in " + warnings, () -> warnings.stream().anyMatch(line -> line.contains(part)));
    }

    private static State.SharedMap<byte[]> map(Cluster node) {
        return node.state().map("m", Codec.BYTES);
    }

    private static void fill(Cluster node, int keys, int valueBytes) {
        for (int key = 0; key < keys; ) {
            try {
                map(node).put("k" + key, new byte[valueBytes]).join();
                key++;
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof StateOverrun)) {
                    throw e;
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"65536, 0", "1, 3600"})
    void a_small_heap_gets_a_refusal(int valueBytes, int secondsToLive) throws Exception {
        String said = Child.run(
                "true", Filler.class, directory.resolve("state").toString(), "" + valueBytes, "" + secondsToLive);

        assertTrue(said.contains("HearsayStateException: the shared state is full"), said);
        assertTrue(said.contains("facts: the shared state is full"), said);
        assertTrue(said.contains("all are read again"), said);
    }

    /** Writes until a write fails, in a heap of 128 MB, and starts again from the store. */
    public static final class Filler {
        private Filler() {}

        public static void main(String[] arguments) {
            Hearsay.Builder builder = Nodes.builder("a").stateStore(Path.of(arguments[0]));
            int written =
                    fill(builder, Integer.parseInt(arguments[1]), Duration.ofSeconds(Long.parseLong(arguments[2])));
            try (Cluster again = builder.start()) {
                System.out.println(map(again).size() == written ? "all are read again" : "some are missing");
            }
        }

        private static int fill(Hearsay.Builder builder, int valueBytes, Duration timeToLive) {
            try (Cluster node = builder.start()) {
                for (int key = 0; ; ) {
                    List<CompletableFuture<Void>> writes = new ArrayList<>();
                    for (int i = 0; i < Math.min(1000, (1 << 20) / valueBytes); i++) {
                        writes.add(map(node).put("k" + key++, new byte[valueBytes], timeToLive));
                    }
                    try {
                        writes.forEach(CompletableFuture::join);
                    } catch (CompletionException e) {
                        if (!(e.getCause() instanceof StateOverrun)) {
                            System.out.println(e.getCause());
                            fillReserve(node, valueBytes);
                            return map(node).size();
                        }
                    }
                }
            }
        }

        /** Facts can take more room above the limits than other members' writes. */
        private static void fillReserve(Cluster node, int valueBytes) {
            try {
                for (int key = 0; ; key++) {
                    node.state().fact("f" + key, new byte[valueBytes]).join();
                }
            } catch (CompletionException e) {
                System.out.println("facts: " + e.getCause().getMessage());
            }
        }
    }

    @Test
    void only_the_default_limits_follow_the_heap() {
        StateConfig chosen = StateConfig.DEFAULTS.with(changes -> {
            changes.maxBytes = 100 << 20;
            changes.maxEntries = 500_000;
        });

        assertEquals(40 << 20, HeapShare.fit(StateConfig.DEFAULTS, 120 << 20).maxBytes());
        assertEquals(120 << 10, HeapShare.fit(StateConfig.DEFAULTS, 120 << 20).maxEntries());
        assertEquals(StateConfig.DEFAULTS, HeapShare.fit(StateConfig.DEFAULTS, Long.MAX_VALUE));
        assertEquals(chosen, HeapShare.fit(chosen, 120 << 20));
    }

    @Test
    void a_store_opens_whole_under_a_lower_limit_and_a_member_without_room_says_so() throws Exception {
        Path file = directory.resolve("state");
        try (Cluster first = Nodes.builder("a").stateStore(file).start()) {
            fill(first, 20, 1);
        }
        StateConfig small = StateConfig.DEFAULTS.with(changes -> changes.maxEntries = 10);

        Cluster again = nodes.start(Nodes.builder("a").stateStore(file).state(small));
        Nodes.join(nodes.start(Nodes.builder("b").state(small)), again);

        assertEquals(20, map(again).size());
        awaitWarning("member 'b': has no room for 'k");
    }

    @Test
    void exportWarnsOnlyAtAMemberThatHasRefusedValues() throws Exception {
        Cluster large = nodes.start("a");
        Cluster small = nodes.start(Nodes.builder("b").state(StateConfig.DEFAULTS.with(each -> each.maxEntries = 10)));
        Nodes.join(small, large);
        fill(large, 20, 1);
        awaitWarning("member 'b': has no room for 'k");

        assertEquals(20, export(large));
        assertFalse(warnings.stream().anyMatch(line -> line.contains("may be incomplete")));
        awaitWarning("member 'b' has exported " + export(small) + " entries, but the backup may be incomplete");
    }

    private static long export(Cluster node) {
        AtomicLong entries = new AtomicLong();
        Await.until("a pause between fetches", Duration.ofSeconds(20), () -> {
            entries.set(node.state().backup().exportTo(OutputStream.nullOutputStream()));
            return true;
        });
        return entries.get();
    }

    @Test
    void an_entry_that_is_damaged_in_memory_is_saved_before_it_is_dropped() throws Exception {
        Cluster node = nodes.start(Nodes.builder("a").stateStore(directory.resolve("state")));
        map(node).put("k", new byte[] {1}).get(20, TimeUnit.SECONDS);
        Bytes value = node.state()
                .snapshot()
                .page(StateType.MAP, "m", Bytes.EMPTY, null, 1)
                .get(0)
                .value();
        Field content = Bytes.class.getDeclaredField("content");
        content.setAccessible(true);
        ((byte[]) content.get(value))[0] = 2;

        Nodes.join(nodes.start("b"), node);

        awaitWarning("member 'a': drops 1 entries of shared state (damaged in memory): 'k' in map 'm'");
        awaitWarning("[entries_set_aside]");
        try (Stream<Path> files = Files.list(directory)) {
            Path saved = files.filter(file -> file.getFileName().toString().startsWith("state.set-aside-"))
                    .findAny()
                    .orElseThrow();
            awaitWarning("hearsay state import " + saved);
            assertEquals(1, node.state().backup().importFrom(saved).join().written());
        }
        assertEquals(2, map(node).get("k")[0]);
    }

    @Test
    void a_leave_that_reaches_nobody_says_how_many_writes_are_lost() {
        try (Cluster job =
                Nodes.builder("job").shutdownTimeout(Duration.ofSeconds(5)).start()) {
            fill(job, 7, 1);
        }

        awaitWarning("The state is lost, unless another member has stored it (entries: 7)");
    }

    @Test
    void a_chunk_may_take_longer_than_the_stream_timeout_in_either_direction() throws Exception {
        String said = Child.runOnSlowLoopback("1200kbit", SlowPair.class);

        assertTrue(said.contains("fetched 10, handed over 10"), said);
    }

    /** A full chunk takes three seconds at 1.2 Mbit/s, and streams may be silent for two. */
    public static final class SlowPair {
        private SlowPair() {}

        public static void main(String[] arguments) throws Exception {
            Config config = Config.lan().toBuilder()
                    .streamTimeout(Duration.ofSeconds(2))
                    .build();
            try (Nodes nodes = new Nodes()) {
                Cluster first = nodes.start(Nodes.builder("a").config(config));
                Cluster second = nodes.start(Nodes.builder("b").config(config));
                fill(first, 10, 60_000);
                Nodes.join(second, first);
                second.state().caughtUp().get(40, TimeUnit.SECONDS);
                int fetched = map(second).size();

                Cluster third = nodes.start(Nodes.builder("c").config(config));
                first.leave().get(40, TimeUnit.SECONDS);
                Nodes.join(second, third);
                second.leave().get(40, TimeUnit.SECONDS);
                System.out.println(
                        "fetched " + fetched + ", handed over " + map(third).size());
            }
        }
    }
}
