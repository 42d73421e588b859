package dev.hearsay.node.partition;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.Condition;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.InvariantViolation;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The obvious program with a database: it loads in {@code onAcquire}, writes through, and reads from memory. */
class PartitionDatabaseTest implements OneSeed {
    private static final RequestType<String, String> READ = RequestType.of("read", Codec.TEXT, Codec.TEXT);
    private static final RequestType<String, String> WRITE = RequestType.of("write", Codec.TEXT, Codec.TEXT);
    private static final List<String> KEYS =
            IntStream.range(0, 40).mapToObj(key -> "key-" + key).toList();

    private final Map<Integer, Map<String, String>> database = new HashMap<>();
    private final Map<Integer, Partitions> maps = new HashMap<>();
    private final Map<Integer, Integer> loads = new HashMap<>();
    private SimulatedClusters clusters;
    private boolean refuses;

    @Seeded(2)
    void failedLoadIsReportedAndRepeatedSoon(long seed) {
        begin(SimulatedClusters.of(3).seed(seed), 3);
        refuses = true;
        clusters.crash(2);
        runPastRefusals(ofSeconds(3));
        assertTrue(conditions(0).contains("acquire_failing"));

        refuses = false;
        clusters.run(ofSeconds(4));
        assertFalse(conditions(0).contains("acquire_failing"));
        assertAllRead("old", 0);
    }

    @Seeded
    void requestFailsWithTheLoadsExceptionAndSucceedsOnceTheDatabaseIsBack(long seed) {
        clusters = SimulatedClusters.of(1).seed(seed).start();
        refuses = true;
        start(0);
        runPastRefusals(ofSeconds(14));
        CompletableFuture<String> refused = maps.get(0).request("key", READ, "");
        runPastRefusals(ofMillis(200));
        assertTrue(failureOf(refused).contains("connection refused"), failureOf(refused));

        refuses = false;
        assertEquals("none", clusters.await(maps.get(0).request("key", READ, ""), ofMillis(100)));
    }

    @Seeded
    void loadedOutlastsAShortOutage(long seed) {
        clusters = SimulatedClusters.of(1).seed(seed).start();
        refuses = true;
        CompletableFuture<Void> loaded = start(0).loaded();
        runPastRefusals(ofSeconds(5));
        assertFalse(loaded.isDone());
        refuses = false;
        clusters.await(loaded, ofSeconds(2));
    }

    @Seeded
    void loadedFailsIfOnAcquireKeepsThrowing(long seed) {
        clusters = SimulatedClusters.of(1).seed(seed).start();
        refuses = true;
        CompletableFuture<Void> loaded = start(0).loaded();
        runPastRefusals(ofSeconds(15));
        assertTrue(failureOf(loaded).contains("onAcquire has thrown"), failureOf(loaded));
    }

    @Seeded(3)
    void holderReadsWhatItsSuccessorWroteDuringAPause(long seed) {
        begin(SimulatedClusters.of(3).seed(seed), 3);
        clusters.pause(2).run(ofSeconds(35));
        writeAll("new", 0);
        clusters.resume(2).run(ofSeconds(10));
        assertAllRead("new", 2);
    }

    @Seeded(3)
    void bothSidesOfASplitReadWhatTheOtherWrote(long seed) {
        begin(SimulatedClusters.of(3).seed(seed), 3);
        for (int writer : List.of(0, 2)) {
            clusters.isolate(2).run(ofSeconds(70));
            writeAll("by " + writer, writer);
            clusters.heal().run(ofSeconds(45));
            assertAllRead("by " + writer, 1);
        }
    }

    @Seeded(3)
    void pausedHolderReadsWhatASuccessorWroteThatHasCrashedSince(long seed) {
        begin(SimulatedClusters.of(2).seed(seed), 2);
        clusters.pause(1).run(ofSeconds(35));
        writeAll("new", 0);
        clusters.crash(0).resume(1).run(ofSeconds(40));
        assertAllRead("new", 1);
    }

    @Seeded(3)
    void isolatedHolderReadsWhatASuccessorWroteThatHasBeenReplacedSince(long seed) {
        begin(SimulatedClusters.of(3).seed(seed), 2);
        clusters.isolate(1).run(ofSeconds(70));
        writeAll("new", 0);
        clusters.crash(0).heal().await(clusters.cluster(2).join("n1"), ofSeconds(5));
        start(2);
        clusters.run(ofSeconds(20));
        assertAllRead("new", 1);
    }

    /** The isolated member doubts itself, so the isolation ends before its own verdicts, or soon after them. */
    @ParameterizedTest
    @CsvSource({"2, 0", "3, 0", "3, 8", "6, 0", "6, 15", "12, 0"})
    void isolatedHolderReadsWhatSuccessorsWroteThatHaveCrashedSince(int members, int laterSeconds) {
        begin(SimulatedClusters.of(members).seed(seed()), members);
        int holder = members - 1;
        String key = KEYS.stream().filter(maps.get(holder)::isMine).findFirst().orElseThrow();
        clusters.isolate(holder).run(ofSeconds(15));
        clusters.await(maps.get(0).request(key, WRITE.withTimeout(ofSeconds(30)), "new"), ofSeconds(30));
        int successor = IntStream.range(0, holder)
                .filter(node -> maps.get(node).isMine(key))
                .findFirst()
                .orElseThrow();
        clusters.run(ofSeconds(laterSeconds)).crash(successor).heal().run(ofSeconds(60));
        assertEquals("new", clusters.await(maps.get(holder).request(key, READ, ""), ofSeconds(1)));
    }

    @Seeded(2)
    void shortOutagesReloadNothing(long seed) {
        begin(SimulatedClusters.of(3).seed(seed), 3);
        loads.clear();
        clusters.pause(2).run(ofSeconds(12)).resume(2).run(ofSeconds(40));
        clusters.isolate(2).run(ofSeconds(12)).heal().run(ofSeconds(40));
        assertFalse(loads.containsKey(2));
    }

    @Seeded(2)
    void longPauseReloadsOnlyThePausedMembersPartitions(long seed) {
        begin(SimulatedClusters.of(3).seed(seed), 3);
        clusters.pause(2).run(ofSeconds(40));
        loads.clear();
        clusters.resume(2).run(ofSeconds(40));
        assertEquals(maps.get(2).mine().size(), loads.remove(2));
        assertTrue(loads.values().stream().allMatch(moved -> moved <= 1), loads::toString);
    }

    private void begin(SimulatedClustersBuilder builder, int members) {
        clusters = builder.start();
        for (int node = 0; node < members; node++) {
            if (node > 0) {
                clusters.await(clusters.cluster(node).join("n0"), ofSeconds(5));
            }
            clusters.await(start(node).loaded(), ofMinutes(1));
        }
        clusters.run(ofSeconds(20));
        writeAll("old", 0);
    }

    private Partitions start(int node) {
        Map<Integer, Map<String, String>> memory = new HashMap<>();
        Partitions partitions = clusters.cluster(node)
                .partitions()
                .amongAll()
                .onConflictKeepOlder()
                .count(16)
                .onAcquire((partition, none) -> {
                    if (refuses) {
                        throw new IllegalStateException("connection refused");
                    }
                    loads.merge(node, 1, Integer::sum);
                    memory.put(partition, new HashMap<>(database.getOrDefault(partition, Map.of())));
                })
                .onRelease(partition -> {
                    memory.remove(partition).clear();
                    return new byte[0];
                })
                .onRequest(
                        READ,
                        request -> memory.getOrDefault(request.partition(), Map.of())
                                .getOrDefault(request.key(), "none"))
                .onRequest(WRITE, request -> {
                    database.computeIfAbsent(request.partition(), first -> new HashMap<>())
                            .put(request.key(), request.payload());
                    memory.get(request.partition()).put(request.key(), request.payload());
                    return "written";
                })
                .build();
        maps.put(node, partitions);
        return partitions;
    }

    private void writeAll(String value, int node) {
        KEYS.forEach(key -> clusters.await(maps.get(node).request(key, WRITE, value), ofSeconds(10)));
    }

    private void assertAllRead(String value, int node) {
        for (String key : KEYS) {
            assertEquals(value, clusters.await(maps.get(node).request(key, READ, ""), ofSeconds(1)), key);
        }
    }

    private List<String> conditions(int node) {
        return clusters.cluster(node).conditions().current().stream()
                .map(Condition::name)
                .toList();
    }

    private static String failureOf(CompletableFuture<?> future) {
        return assertThrows(CompletionException.class, () -> future.getNow(null))
                .getMessage();
    }

    /** The fixture reports each failure of the application, and can then go on. */
    private void runPastRefusals(Duration time) {
        Duration end = clusters.now().plus(time);
        while (clusters.now().compareTo(end) < 0) {
            try {
                clusters.run(ofMillis(50));
            } catch (InvariantViolation reported) {
                assertTrue(reported.getMessage().contains("connection refused"), reported::getMessage);
            }
        }
    }
}
