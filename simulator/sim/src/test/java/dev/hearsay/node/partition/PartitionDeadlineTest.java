package dev.hearsay.node.partition;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.ShutdownReport;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Shutdowns of n0 whose partition callbacks come close to the deadline, or miss it. */
class PartitionDeadlineTest implements OneSeed {
    private static final RequestType<byte[], byte[]> WORK = RequestType.of("work");

    private final SimulatedClusters clusters =
            SimulatedClusters.of(3).seed(seed()).callbackThreads().together().start();
    private List<Partitions> maps;
    private IntFunction<Duration> releaseTime = partition -> ofMillis(1);
    private Duration handlerTime = ofMillis(200);
    private boolean interrupted;
    private boolean stopped;
    private int begunEmpty;

    @AfterEach
    void close() {
        clusters.close();
    }

    @Test
    void busyCallersDoNotDelayTheReleases() {
        begin(settings -> settings);
        spreadReleasesOver(ofSeconds(17));
        IntStream.range(0, 60).forEach(caller -> callUntilStopped("key-" + caller));
        clusters.run(ofSeconds(1));
        assertShutdownLosesNothing();
    }

    @Test
    void longerShutdownTimeoutGivesTheReleasesMoreTime() {
        begin(settings -> settings);
        spreadReleasesOver(ofSeconds(30));
        clusters.cluster(0).gracefulLeave().timeout(ofMinutes(1));
        assertShutdownLosesNothing();
    }

    @Test
    void handlerWhoseCallerHasGivenUpIsInterrupted() {
        begin(settings -> settings);
        handlerTime = ofMinutes(5);
        var _ = callLeaver(WORK);
        assertShutdownLosesNothing();
    }

    @Test
    void handlerWhoseCallerStillWaitsIsNotInterrupted() {
        begin(settings -> settings);
        handlerTime = ofSeconds(17);
        CompletableFuture<byte[]> reply = callLeaver(WORK.withTimeout(ofMinutes(1)));
        assertShutdownLosesNothing();
        clusters.await(reply, ofSeconds(1));
        assertFalse(interrupted);
    }

    @Test
    void statesThatArriveJustAfterTheDeadlineAreNotLost() {
        begin(settings -> settings);
        spreadReleasesOver(ofMillis(20_500));
        assertShutdownLosesNothing();
    }

    @Test
    void onlyStatesThatHaveNotArrivedCountAsDiscarded() {
        begin(settings -> settings);
        spreadReleasesOver(ofSeconds(24));
        assertTrue(shutDown().lostData());
        assertEquals(String.valueOf(begunEmpty), clusters.cluster(0).stats().get("hearsay.partition_states_discarded"));
    }

    @Test
    void reportCountsOnlyTheStatesThatHaveNotArrived() {
        begin(settings -> settings);
        spreadReleasesOver(ofSeconds(30));
        int reported = shutDown().lostPartitionStates();
        assertEquals(begunEmpty, reported);
    }

    @Test
    void stuckReleaseIsReportedAfterAShortLeaveTimeout() {
        begin(settings -> settings.concurrency(2).leaveTimeout(ofSeconds(5)));
        int stuck = maps.get(0).mine().get(0);
        releaseTime = partition -> partition == stuck ? ofMinutes(5) : ofMillis(1);
        ShutdownReport report = shutDown();
        assertEquals(List.of(true, 1, 1), List.of(report.lostData(), report.lostPartitionStates(), begunEmpty));
    }

    @Test
    void closeGivesTheReleasesAsMuchTimeAsAShutdown() {
        begin(settings -> settings);
        spreadReleasesOver(ofSeconds(19));
        assertCloseLosesNothing(ofSeconds(20));
    }

    @Test
    void closeFollowsALongerShutdownTimeout() {
        begin(settings -> settings);
        spreadReleasesOver(ofSeconds(40));
        clusters.cluster(0).gracefulLeave().timeout(ofMinutes(1));
        assertCloseLosesNothing(ofSeconds(41));
    }

    @Test
    void closeDuringAShutdownLetsTheReleasesFinish() {
        begin(settings -> settings);
        spreadReleasesOver(ofSeconds(17));
        var _ = clusters.cluster(0).shutdown();
        clusters.run(ofSeconds(3));
        assertCloseLosesNothing(ofSeconds(18));
    }

    @Test
    void closeKeepsAShorterShutdownTimeout() {
        begin(settings -> settings);
        spreadReleasesOver(ofSeconds(19));
        clusters.cluster(0).gracefulLeave().timeout(ofSeconds(10));
        assertTrue(close(ofSeconds(10)).lostData());
    }

    @Test
    void closeEndsInTimeAndReportsTheSlowerReleases() {
        begin(settings -> settings);
        spreadReleasesOver(ofSeconds(30));
        // The default timeout, and the wait for the last onRelease.
        ShutdownReport report = close(ofSeconds(25 + 5));
        assertTrue(report.lostData());
        assertTrue(report.lostPartitionStates() >= begunEmpty, report + ", but " + begunEmpty + " began empty");
    }

    private void assertCloseLosesNothing(Duration within) {
        assertFalse(close(within).lostData());
        assertEquals(0, begunEmpty, "partitions that began without their state");
    }

    private ShutdownReport close(Duration within) {
        clusters.cluster(0).close();
        clusters.await(clusters.cluster(0).closed(), within);
        clusters.run(ofMinutes(1));
        return clusters.cluster(0).gracefulLeave().report().orElseThrow();
    }

    private void begin(UnaryOperator<Partitions.Builder> settings) {
        maps = clusters.clusters().stream()
                .map(cluster -> settings.apply(cluster.partitions().amongAll().onConflictKeepOlder())
                        .count(96)
                        .onAcquire((partition, state) -> begunEmpty += state.length == 0 ? 1 : 0)
                        .onRelease(partition -> {
                            clusters.sleep(releaseTime.apply(partition));
                            return new byte[1];
                        })
                        .onRequest(WORK, request -> {
                            clusters.sleep(handlerTime);
                            interrupted |= Thread.currentThread().isInterrupted();
                            return request.payload();
                        })
                        .build())
                .toList();
        clusters.run(ofSeconds(5));
        begunEmpty = 0;
    }

    private void spreadReleasesOver(Duration total) {
        Duration each = total.dividedBy(maps.get(0).mine().size());
        releaseTime = partition -> each;
    }

    private void callUntilStopped(String key) {
        if (!stopped) {
            var _ = maps.get(1).request(key, WORK, new byte[0]).whenComplete((reply, failure) -> callUntilStopped(key));
        }
    }

    private CompletableFuture<byte[]> callLeaver(RequestType<byte[], byte[]> type) {
        String key = IntStream.range(0, 100)
                .mapToObj(number -> "key-" + number)
                .filter(maps.get(0)::isMine)
                .findFirst()
                .orElseThrow();
        CompletableFuture<byte[]> reply = maps.get(1).request(key, type, new byte[0]);
        clusters.run(ofMillis(100));
        return reply;
    }

    private ShutdownReport shutDown() {
        ShutdownReport report = clusters.await(clusters.cluster(0).shutdown(), ofMinutes(1));
        stopped = true;
        clusters.run(ofSeconds(15));
        return report;
    }

    private void assertShutdownLosesNothing() {
        ShutdownReport report = shutDown();
        assertEquals(0, begunEmpty, "partitions that began without their state");
        assertFalse(report.lostData(), report::toString);
    }
}
