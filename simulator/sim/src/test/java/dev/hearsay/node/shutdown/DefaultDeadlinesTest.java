package dev.hearsay.node.shutdown;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.Codec;
import dev.hearsay.api.GracefulLeave.WhenLate;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Neither a pause nor one map's own timeout keeps a member from handing over its state before SIGKILL. */
class DefaultDeadlinesTest implements OneSeed {
    private static final Duration KILL = ofSeconds(30);
    private static final Duration HANG = ofHours(1);

    private final SimulatedClusters pool =
            SimulatedClusters.of(2).seed(seed()).callbackThreads().start().joinAll(ofMinutes(1));
    private final Cluster leaver = pool.cluster(1);

    @AfterEach
    void close() {
        pool.close();
    }

    /** Work and {@code onRelease} hang, and the framework never asks for the next step. */
    @ParameterizedTest(name = "drain of {0} s, paused from {1} to {2} s")
    @CsvSource({"2, 1, 11", "2, 1, 20", "0, 5, 15", "0, 9, 12", "0, 9, 17", "0, 19, 23", "0, 21, 24"})
    void pauseDoesNotPushTheLaterStepsBeyondTheKill(int drain, int from, int until) {
        var _ = partitions("stuck", HANG, UnaryOperator.identity());
        leaver.gracefulLeave().drainPeriod(ofSeconds(drain));
        assertTrue(leaver.gracefulLeave().admit(new CompletableFuture<>()));
        pause(ofSeconds(from), ofSeconds(until));

        assertLeavesWithItsLastWrite();
    }

    @Test
    void nearlyConstantPausesDoNotEither() {
        var _ = partitions("stuck", HANG, UnaryOperator.identity());
        assertTrue(leaver.gracefulLeave().admit(new CompletableFuture<>()));
        for (int second = 0; second < 28; second += 2) {
            pause(ofSeconds(second).plusMillis(300), ofSeconds(second + 2));
        }

        assertLeavesWithItsLastWrite();
    }

    @Test
    void shortTimeoutOfOneMapDoesNotLiftTheDeadlineOfAnother() {
        var _ = partitions("stuck", HANG, UnaryOperator.identity());
        var _ = partitions("quick", Duration.ZERO, builder -> builder.leaveTimeout(ofSeconds(2)));

        assertLeavesWithItsLastWrite();
    }

    /** The move needs less than a pause gets back before the kill is due, or more. */
    @ParameterizedTest(name = "{0} ms for each release, paused until {1} s")
    @CsvSource({"700, 26", "2500, 90"})
    void partitionsOutlastAPauseBesideAMapWithItsOwnTimeout(int releaseMillis, int until) {
        var _ = partitions("slow", ofMillis(releaseMillis), builder -> builder.concurrency(1));
        var _ = partitions("quick", Duration.ZERO, builder -> builder.leaveTimeout(ofSeconds(2)));
        pause(ofMillis(400), ofSeconds(until));

        assertFalse(pool.await(leaver.shutdown(), ofSeconds(until + 15)).lostData());
    }

    /** Work hangs, so the move has only its own share of 10 s, and needs most of that. */
    @ParameterizedTest(name = "paused from {0} to {1} s")
    @CsvSource({"3, 5", "8, 11", "9, 13", "3, 14"})
    void pauseDuringTheWorkLeavesThePartitionsTheirTime(int from, int until) {
        Partitions map = partitions("slow", ofMillis(1700), builder -> builder.concurrency(1));
        assertEquals(5, map.mine().size());
        assertTrue(leaver.gracefulLeave().admit(new CompletableFuture<>()));
        pause(ofSeconds(from), ofSeconds(until));

        assertEquals(0, pool.await(leaver.shutdown(), KILL).lostPartitionStates());
    }

    @Test
    void memberThatResumesJustBeforeTheKillStopsWaitingForItsApplication() {
        assertTrue(leaver.gracefulLeave().admit(new CompletableFuture<>()));
        pause(ofSeconds(12), ofSeconds(28));

        assertLeavesWithItsLastWrite();
    }

    /** The move comes after 5 s, and the map's own timeout ends before or during that step. */
    @ParameterizedTest
    @ValueSource(ints = {2, 8})
    void mapThatClosesDuringTheShutdownReportsWhatItDiscards(int leaveTimeout) {
        Partitions map = partitions("closed", Duration.ZERO, builder -> builder.leaveTimeout(ofSeconds(leaveTimeout)));
        long held = map.mine().size();
        leaver.gracefulLeave().drainPeriod(ofSeconds(5));
        pool.isolate(1);

        CompletableFuture<ShutdownReport> stopped = leaver.shutdown();
        pool.run(ofSeconds(1));
        map.close();

        ShutdownReport report = pool.await(stopped, KILL);
        assertTrue(report.lostData());
        assertEquals(held, report.lostPartitionStates());
    }

    private void assertLeavesWithItsLastWrite() {
        var _ = leaver.beforeLeave(() -> {
            var _ = leaver.state().map("orders", Codec.TEXT).put("last", "paid");
        });
        var _ = leaver.gracefulLeave().begin(WhenLate.LEAVE);
        pool.run(KILL);

        assertEquals(Status.LEFT, pool.cluster(0).member("n1").orElseThrow().status());
        assertEquals("paid", pool.cluster(0).state().map("orders", Codec.TEXT).get("last"));
    }

    private void pause(Duration from, Duration until) {
        pool.after(from, () -> pool.pause(1)).after(until, () -> pool.resume(1));
    }

    /** Builds a map on both members, and returns the leaver's, whose {@code onRelease} takes that long. */
    private Partitions partitions(String name, Duration release, UnaryOperator<Partitions.Builder> settings) {
        var _ = settings.apply(builder(0, name).onRelease(partition -> new byte[1]))
                .build();
        Partitions own = settings.apply(builder(1, name).onRelease(partition -> {
                    pool.sleep(release);
                    return new byte[1];
                }))
                .build();
        pool.run(ofSeconds(5));
        return own;
    }

    private Partitions.Builder builder(int node, String name) {
        return pool.cluster(node)
                .partitions()
                .name(name)
                .amongAll()
                .onConflictKeepOlder()
                .count(8);
    }
}
