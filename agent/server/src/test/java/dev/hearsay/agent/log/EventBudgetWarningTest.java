package dev.hearsay.agent.log;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.hearsay.api.Cluster;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import dev.hearsay.sim.junit.SimulatedTest;
import java.util.List;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A member whose events exceed the budget for mail warns once a minute, and points to topics. */
class EventBudgetWarningTest {
    private static final String WARNING = "member 'n0' sends more than 8 MiB of user events a second, to all members"
            + " together. Members may miss the event '%s'%s. Publish such a flow on a topic";

    @RegisterExtension
    final CapturedWarnings lines = new CapturedWarnings("dev.hearsay.node.ClusterFacade");

    /** The budget covers about 950 of these events to 19 members. */
    @SimulatedTest(nodes = 20, seeds = 1)
    void eventsBeyondTheBudgetAreOneWarningEachMinute(SimulatedClustersBuilder builder) {
        SimulatedClusters clusters = builder.together().start().run(ofSeconds(6));
        send(clusters, "within", 800);
        assertEquals(List.of(), warnings());

        send(clusters, "first", 300);
        assertEquals(List.of(WARNING.formatted("first", "")), warnings());

        int unlogged =
                Integer.parseInt(clusters.run(ofSeconds(60)).cluster(0).stats().get("hearsay.user_events_over_budget"))
                        - 1;
        send(clusters, "second", 1_100);
        String heldBack = " (and " + unlogged + " more like it since the last such line)";
        assertEquals(List.of(WARNING.formatted("first", ""), WARNING.formatted("second", heldBack)), warnings());
    }

    private static void send(SimulatedClusters clusters, String name, int events) {
        Cluster sender = clusters.cluster(0);
        for (int i = 0; i < events; i++) {
            clusters.await(sender.event(name, new byte[400]), ofSeconds(1));
        }
    }

    private List<String> warnings() {
        return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }
}
