package dev.hearsay.node.flow;

import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.node.flow.SteadyFlow.From;
import dev.hearsay.node.flow.SteadyFlow.Kind;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.LinkAccess;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Mail that leaves at once must not cost a slow member its place. Each load here is near the most that such a member bears
 * under the pace of 0.10.0, which gathered all mail.
 */
@Tag("slow")
class SlowMemberFlowTest implements OneSeed {
    @ParameterizedTest
    @CsvSource(textBlock = """
            # kind, members, a second, from, slow members, ms for each input
            EVENTS,   6, 1000, ONE,  1, 3.5
            EVENTS,  20,  200, ONE,  1, 5
            EVENTS,  20,  400, ALL,  1, 2
            EVENTS, 100,  200, ALL,  1, 3.5
            EVENTS,  20,  200, ALL, 20, 2
            WRITES,   6, 1000, ONE,  1, 4.5
            WRITES,  20,  200, ONE,  1, 5
            WRITES,  20,  200, ONE, 20, 2
            WRITES,  50,  200, ONE,  1, 5
            WRITES,  50,  200, ALL, 50, 5
            """)
    void loadGetsNobodySuspectedAndFailsNoCall(
            Kind kind, int members, int perSecond, From from, int slow, double millis) {
        try (SteadyFlow flow = new SteadyFlow(kind, SimulatedClusters.of(members), seed())) {
            if (slow == 1) {
                flow.excuseLast();
            }
            for (int member = members - slow; member < members; member++) {
                flow.clusters.simulation().slow(member, ofNanos((long) (millis * 1e6)));
            }
            flow.run(perSecond, from, ofSeconds(6));
            assertEquals(0, flow.suspicions());
            assertEquals(0, flow.failedCalls());
        }
    }

    /** The flow outlasts the time for which the member counts as busy. */
    @Seeded
    void slowMemberBearsALongFlow(long seed) {
        try (SteadyFlow flow = new SteadyFlow(Kind.EVENTS, SimulatedClusters.of(6), seed)) {
            flow.clusters.simulation().slow(flow.excuseLast(), Duration.ofMillis(4));
            assertEquals(0, flow.run(400, From.ONE, ofSeconds(70)).suspicions(), "a slow member is suspected");
        }
    }

    @Seeded
    void slowMemberThatSendsNoNoticesBearsAFlow(long seed) {
        var builder = LinkAccess.withoutBusyNotices(SimulatedClusters.of(6), member -> member == 5);
        try (SteadyFlow flow = new SteadyFlow(Kind.EVENTS, builder, seed)) {
            flow.clusters.simulation().slow(flow.excuseLast(), Duration.ofMillis(4));
            assertEquals(0, flow.run(400, From.ONE, ofSeconds(10)).suspicions());
        }
    }

    @Seeded
    void flowIsFastAgainAfterTheMemberHasRecovered(long seed) {
        try (SteadyFlow flow = new SteadyFlow(Kind.EVENTS, SimulatedClusters.of(6), seed)) {
            int slow = flow.excuseLast();
            flow.clusters.simulation().slow(slow, Duration.ofMillis(4));
            assertTrue(flow.run(400, From.ONE, ofSeconds(2)).p99Millis() > 20);
            flow.clusters.simulation().slow(slow, Duration.ZERO);
            flow.clusters.run(ofSeconds(30));
            assertTrue(flow.run(400, From.ONE, ofSeconds(2)).p99Millis() < 1.5);
        }
    }
}
