package dev.hearsay.node.shutdown;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.api.State;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each way to stop waits for silent members equally long, with or without a state file. */
@ParameterizedClass
@MethodSource("variants")
class SilentSuccessorTest implements OneSeed {
    private static final Duration MINUTE = ofMinutes(1);

    enum Way {
        SHUTDOWN,
        LEAVE,
        RESTART,
        CLOSE
    }

    private final Way way;
    private final boolean files;
    private final SimulatedClusters pool;
    private final Map<Integer, String> acquired = new HashMap<>();

    SilentSuccessorTest(Way way, boolean files) {
        this.way = way;
        this.files = files;
        this.pool = SimulatedClusters.of(3)
                .seed(seed())
                .durable(node -> files)
                .start()
                .joinAll(MINUTE);
    }

    static Stream<Arguments> variants() {
        return Stream.of(Way.values()).flatMap(way -> Stream.of(Arguments.of(way, false), Arguments.of(way, true)));
    }

    @Test
    void writesArriveIfACutEndsDuringTheStop() {
        pool.isolate(2).after(ofSeconds(18), pool::heal);
        write(2);

        assertFalse(stop(2, ofSeconds(25)).lostData());
        pool.run(MINUTE);
        assertEquals("paid", orders(0).get("k"));
    }

    /** Its pauses keep the member from suspecting the others. */
    @Test
    void writesArriveIfACutEndsWhileTheMemberKeepsPausing() {
        pool.isolate(2).after(ofSeconds(18), pool::heal);
        for (int second = 0; second < 18; second++) {
            pool.after(ofSeconds(second), () -> pool.pause(2));
            pool.after(ofSeconds(second).plusMillis(500), () -> pool.resume(2));
        }
        write(2);

        assertFalse(stop(2, ofSeconds(25)).lostData());
        pool.run(MINUTE);
        assertEquals("paid", orders(0).get("k"));
    }

    /** The partitions' deadline is at 20 s, and the shared state's at 24 s. A cut keeps the step open until the pause. */
    @ParameterizedTest(name = "partitions: {0}, paused from {1} to {2} ms, cut off until {3} ms")
    @CsvSource({
        "false,  5000, 26000,  5100",
        "false,  5000, 26000, 25990",
        "false, 21000, 60000, 59990",
        "true,    100, 23950,   200",
        "true,    100, 60000,   200",
        "true,   1000, 23950, 23940",
        "true,  15000, 26000, 25990"
    })
    void dataOutlastsAPauseThatTakesTheLastSecondsOfItsStep(boolean partitions, int from, int until, int cutUntil) {
        if (partitions) {
            holdPartitions(2);
            holdPartitions(0);
        }
        pool.isolate(2).after(ofMillis(cutUntil), pool::heal);
        write(2);
        pool.after(ofMillis(from), () -> pool.pause(2)).after(ofMillis(until), () -> pool.resume(2));

        ShutdownReport report = stop(2, ofMillis(until).plusSeconds(3));
        pool.run(MINUTE);
        assertEquals("paid", orders(0).get("k"));
        assertEquals(Collections.nCopies(partitions ? 8 : 0, "n2"), List.copyOf(acquired.values()));
        assertFalse(report.lostData());
    }

    @ParameterizedTest(name = "timeout: {0} s")
    @CsvSource({"0, 30", "25, 27"})
    void pausesPostponeOnlyTheDefaultDeadlinesAndOnlyByAFewSeconds(int timeout, int endsWithin) {
        pool.cluster(2).gracefulLeave().timeout(ofSeconds(timeout));
        pool.isolate(2);
        for (int second = 0; second < endsWithin - 2; second += 2) {
            pool.after(ofSeconds(second).plusMillis(300), () -> pool.pause(2));
            pool.after(ofSeconds(second + 2), () -> pool.resume(2));
        }
        write(2);

        assertTrue(stop(2, ofSeconds(endsWithin)).lostData());
    }

    @Test
    void writesThatStayBehindAreReportedAndReturnWithTheFile() {
        pool.isolate(2);
        write(2);

        ShutdownReport report = stop(2, ofSeconds(25));
        assertEquals(1, report.unconfirmedWrites());
        assertTrue(report.lostData());
        pool.heal().restart(2);
        pool.joinAll(MINUTE).run(MINUTE);
        assertEquals(files ? "paid" : null, orders(0).get("k"));
    }

    @Test
    void stopEndsByItsDeadlineBesideHostsThatDiedLongAgo() {
        pool.powerOff(0).run(MINUTE).powerOff(1).run(ofMinutes(6));
        write(2);

        ShutdownReport report = stop(2, ofSeconds(25));
        assertEquals(1, report.unconfirmedWrites());
        assertTrue(report.lostData());
    }

    @Test
    void partitionsAreLostAtTheDeadlineBesideHostsThatDiedLongAgo() {
        for (Cluster each : pool.clusters()) {
            each.partitions()
                    .amongAll()
                    .onConflictKeepOlder()
                    .count(8)
                    .onRelease(partition -> new byte[1])
                    .build();
        }
        pool.run(ofSeconds(5)).powerOff(0).run(MINUTE).powerOff(1).run(ofMinutes(6));

        assertEquals(8, stop(2, ofSeconds(25)).lostPartitionStates());
    }

    @Test
    void memberThatLostSeveralAtOnceWaitsForTheEndOfALongCut() {
        pool.isolate(2).run(ofMinutes(60)).after(ofSeconds(10), pool::heal);
        write(2);

        assertFalse(stop(2, ofSeconds(25)).lostData());
        pool.run(MINUTE);
        assertEquals("paid", orders(0).get("k"));
    }

    @Test
    void partitionsWaitForTheEndOfSuchACutToo() {
        for (Cluster each : pool.clusters()) {
            each.partitions()
                    .amongAll()
                    .onConflictKeepOlder()
                    .count(8)
                    .onRelease(partition -> new byte[1])
                    .build();
        }
        pool.run(ofSeconds(5)).isolate(2).run(ofMinutes(6)).after(ofSeconds(10), pool::heal);

        assertFalse(stop(2, ofSeconds(25)).lostData());
    }

    @Test
    void stopEndsByItsDeadlineAnHourAfterTheOnlyOtherHostHasDied() {
        shrinkToTwo();
        pool.powerOff(0).run(ofMinutes(60));
        write(2);

        assertEquals(1, stop(2, ofSeconds(25)).unconfirmedWrites());
    }

    /** The cut ends early in the shutdown, or after the move has given up at its deadline. */
    @ParameterizedTest
    @CsvSource({"360, 3", "0, 21"})
    void partitionsFollowTheStateToASuccessorThatReturnsLate(int silentSeconds, int healSeconds) {
        shrinkToTwo();
        pool.cluster(2).seeds(Seeds.of("n0"));
        holdPartitions(2);
        pool.isolate(2).run(ofSeconds(silentSeconds));
        write(2);
        holdPartitions(0);
        pool.after(ofSeconds(healSeconds), pool::heal);

        ShutdownReport report = stop(2, ofSeconds(25));
        pool.run(MINUTE);
        assertEquals("paid", orders(0).get("k"));
        assertEquals(Collections.nCopies(8, "n2"), List.copyOf(acquired.values()));
        assertFalse(report.lostData());
    }

    private void shrinkToTwo() {
        pool.await(pool.cluster(1).shutdown(), MINUTE);
        pool.cluster(1).close();
        pool.await(pool.cluster(1).closed(), MINUTE);
        pool.exit(1).run(MINUTE);
    }

    /** Each partition's state is the name of its first holder. */
    private void holdPartitions(int node) {
        Map<Integer, String> held = new HashMap<>();
        pool.cluster(node)
                .partitions()
                .onConflictKeepOlder()
                .count(8)
                .amongHolders()
                .onAcquire(Codec.TEXT, (partition, state) -> {
                    held.put(partition, state.orElse("n" + node));
                    acquired.put(partition, held.get(partition));
                })
                .onRelease(Codec.TEXT, held::remove)
                .build();
        pool.run(ofSeconds(5));
    }

    @ParameterizedTest(name = "writes: {0}")
    @CsvSource({"false", "true"})
    void processThatNeverFindsItsClusterReportsOnlyItsOwnWrites(boolean writes) {
        write(2);
        assertFalse(stop(2, ofSeconds(5)).lostData());
        pool.isolate(2);
        restartUnready(2);
        pool.run(ofSeconds(45));
        if (writes) {
            var _ = orders(2).put("late", "paid");
            pool.run(ofSeconds(1));
        }
        assertEquals(writes, stop(2, ofSeconds(25)).lostData());
    }

    /** A file does not show whether its last writes were handed off. */
    @Test
    void unconfirmedWritesOfAnEarlierProcessAreCountedButNotLostAgain() {
        pool.isolate(2);
        write(2);
        assertTrue(stop(2, ofSeconds(25)).lostData());
        restartUnready(2);
        pool.run(ofSeconds(45));

        ShutdownReport report = stop(2, ofSeconds(25));
        assertEquals(files ? 1 : 0, report.unconfirmedWrites());
        assertFalse(report.lostData());
    }

    /** n0 may take the new process of n2 for the old one. */
    @Test
    void writeThatIsHandedToAProcessWithoutAClusterIsReportedByOneOfThem() {
        write(2);
        pool.run(ofSeconds(5));
        stop(1, ofSeconds(5));
        pool.crash(2);
        restartUnready(2);
        write(0);
        boolean reported = stop(0, ofSeconds(25)).lostData();
        pool.run(ofSeconds(45));
        assertTrue(reported || stop(2, ofSeconds(25)).lostData());
    }

    private void restartUnready(int node) {
        pool.restart(node).lifecycle().bootstrap(Bootstrap.NEVER);
        pool.cluster(node).seeds(Seeds.of(pool.address(1)));
    }

    @Test
    void healthyClusterStopsQuicklyWithoutALoss() {
        write(0);
        for (int node = 0; node < 3; node++) {
            assertFalse(stop(node, ofSeconds(3)).lostData());
            pool.run(ofSeconds(10));
        }
    }

    private void write(int node) {
        pool.await(orders(node).put("k", "paid"), MINUTE);
    }

    private State.SharedMap<String> orders(int node) {
        return pool.cluster(node).state().confirmedBy(0).map("orders", Codec.TEXT);
    }

    private ShutdownReport stop(int node, Duration within) {
        Cluster member = pool.cluster(node);
        CompletableFuture<?> stopped = switch (way) {
            case SHUTDOWN -> member.shutdown();
            case LEAVE -> member.leave();
            case RESTART -> member.announceRestart(MINUTE);
            case CLOSE -> {
                member.close();
                yield member.closed();
            }
        };
        pool.await(stopped, within);
        member.close();
        pool.await(member.closed(), ofSeconds(1));
        pool.exit(node);
        return member.gracefulLeave().report().orElseThrow();
    }
}
