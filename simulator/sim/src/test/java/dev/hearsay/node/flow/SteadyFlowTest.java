package dev.hearsay.node.flow;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.node.flow.SteadyFlow.From;
import dev.hearsay.node.flow.SteadyFlow.Kind;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.LinkAccess;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.LongSummaryStatistics;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A steady flow of events or writes reaches all members, about as fast as a single one. */
@Tag("slow")
class SteadyFlowTest implements OneSeed {
    private static final String OVER_BUDGET = "hearsay.user_events_over_budget";

    /** Returns the time for about 400 items, within 1 to 20 s. */
    private static Duration timeFor(int perSecond) {
        return ofSeconds(Math.clamp(400 / perSecond, 1, 20));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            EVENTS,  20,   10, ONE, 1.5
            EVENTS,  20,   50, ALL, 1.5
            EVENTS,  20, 1000, ONE, 1.5
            EVENTS,  20, 1000, ALL, 1.5
            WRITES,  20,   10, ALL, 1.5
            WRITES,  20,   50, ONE, 1.5
            WRITES,  20,   50, ALL, 1.5
            WRITES,  20, 1000, ONE, 1.5
            WRITES,  20, 1000, ALL, 1.5
            EVENTS, 100,  200, ONE, 6
            EVENTS, 100,  200, ALL, 6
            WRITES, 100, 1000, ONE, 6
            WRITES, 100,   50, ALL, 6
            """)
    void flowArrivesAtOnceInFewPackets(Kind kind, int members, int perSecond, From from, double p99Millis) {
        try (SteadyFlow flow = new SteadyFlow(kind, SimulatedClusters.of(members), seed())) {
            flow.run(perSecond, from, timeFor(perSecond));
            assertEquals(0, flow.missed());
            assertTrue(flow.p99Millis() <= p99Millis, flow.p99Millis() + " ms");
            assertTrue(perSecond < 50 || flow.packetsEach() <= 3, flow.packetsEach() + " packets");
        }
    }

    @Seeded
    void fastFlowOfEventsReachesAllOf128(long seed) {
        try (SteadyFlow flow = new SteadyFlow(Kind.EVENTS, SimulatedClusters.of(128), seed)) {
            flow.run(700, From.ONE, ofSeconds(1));
            assertEquals(0, flow.missed(), "events have missed a member");
            assertEquals("0", flow.clusters.cluster(0).stats().get(OVER_BUDGET));
        }
    }

    @Seeded
    void eventsBeyondTheBudgetAreCountedAndNotRefused(long seed) {
        try (SimulatedClusters clusters =
                SimulatedClusters.of(40).seed(seed).together().start()) {
            AtomicInteger heard = new AtomicInteger();
            clusters.cluster(39).onUserEvent("burst", Codec.BYTES, _ -> heard.incrementAndGet());
            Cluster sender = clusters.run(ofSeconds(6)).cluster(0);
            for (int i = 0; i < 600; i++) {
                clusters.await(sender.event("burst", new byte[400]), ofSeconds(1));
            }
            clusters.run(ofSeconds(2));

            // 8 MiB are about 480 such events to 39 members.
            int over = Integer.parseInt(sender.stats().get(OVER_BUDGET));
            assertTrue(over > 50 && over < 150, over + " events");
            assertTrue(heard.get() >= 600 - over, heard + " events");
        }
    }

    @ParameterizedTest
    @CsvSource({"EVENTS, 50, 50, ALL", "WRITES, 20, 1000, ALL", "WRITES, 50, 200, ONE"})
    void flowSurvivesPacketLossAndAKill(Kind kind, int members, int perSecond, From from) {
        long missed = missedUnderLossAndAKill(kind, members, perSecond, from, seed());
        // Events are best effort: in 14 runs, 0.10.0 missed one of these 200 on average.
        assertTrue(missed <= (kind == Kind.EVENTS ? 1 : 0), missed + " missed");
    }

    /**
     * One run says little: in 20 runs of these 4,000 events, 0.10.0 missed 0 to 25. So the mean is judged. It may
     * exceed that of 0.10.0 only by two standard errors, which is what chance explains.
     */
    @Seeded(10)
    void fastEventsUnderLossMissNoMoreThanInTheLastRelease(RandomSeeds seeds) {
        double lastMean = 7.1;
        double lastDeviation = 6.1;
        LongSummaryStatistics missed = new LongSummaryStatistics();
        for (long seed : seeds) {
            missed.accept(missedUnderLossAndAKill(Kind.EVENTS, 20, 1000, From.ONE, seed));
        }
        double bound = lastMean + 2 * lastDeviation / Math.sqrt((double) missed.getCount());
        assertTrue(missed.getAverage() <= bound, missed.toString());
    }

    private static long missedUnderLossAndAKill(Kind kind, int members, int perSecond, From from, long seed) {
        try (SteadyFlow flow = new SteadyFlow(kind, SimulatedClusters.of(members), seed)) {
            int victim = flow.excuseLast();
            flow.clusters.loss(0.05).after(SteadyFlow.LEAD.plus(ofMillis(500)), () -> flow.clusters.crash(victim));
            flow.run(perSecond, from, ofSeconds(2));
            assertEquals(0, flow.failedCalls());
            return flow.missed();
        }
    }

    @ParameterizedTest
    @CsvSource({"EVENTS, 20, 200, ALL", "EVENTS, 60, 500, ONE", "WRITES, 20, 200, ALL", "WRITES, 60, 200, ONE"})
    void flowReachesMembersThatSendNoBusyNotices(Kind kind, int members, int perSecond, From from) {
        var builder = LinkAccess.withoutBusyNotices(SimulatedClusters.of(members), member -> member % 2 == 1);
        try (SteadyFlow flow = new SteadyFlow(kind, builder, seed())) {
            assertEquals(0, flow.run(perSecond, from, ofSeconds(1)).missed());
        }
    }
}
