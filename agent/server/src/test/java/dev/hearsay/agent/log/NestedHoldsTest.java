package dev.hearsay.agent.log;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.lease.Grant;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NestedHoldsTest {
    @RegisterExtension
    final CapturedWarnings lines = new CapturedWarnings("dev.hearsay.node.lease");

    private final SimulatedClusters clusters =
            SimulatedClusters.of(2).seed(1).voters(0).together().start().run(ofSeconds(10));
    private final Leases leases = clusters.cluster(0).leases();

    private CompletableFuture<? extends Grant> take(String kind) {
        return kind.equals("lease") ? leases.hold("job") : leases.claim("job");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lease", "claim"})
    void longWaitForAnOwnLockIsLoggedOnceWithoutACondition(String kind) {
        Grant outer = clusters.await(take(kind), ofSeconds(5));
        var cancelled = take(kind);
        clusters.run(ofSeconds(5));
        cancelled.cancel(false);
        var second = take(kind);
        var third = take(kind);

        clusters.run(ofSeconds(9));
        assertEquals(List.of(), lines.list);
        clusters.run(ofMinutes(2));

        assertEquals(1, lines.list.size());
        String line = lines.list.get(0).getFormattedMessage();
        assertTrue(line.contains(outer.toString()) && line.contains("not reentrant"), line);
        assertEquals(List.of(), clusters.cluster(0).conditions().current());
        outer.close();
        clusters.await(CompletableFuture.anyOf(second, third), ofSeconds(5));
    }

    @Test
    void otherWaitsAreNotLogged() {
        Grant brief = clusters.await(leases.hold("job"), ofSeconds(5));
        var next = leases.hold("job");
        clusters.run(ofSeconds(8));
        brief.close();
        clusters.await(next, ofSeconds(5));
        var _ = leases.tryHold("job", ofMinutes(1));
        clusters.await(clusters.cluster(1).leases().claim("job"), ofSeconds(5));
        var _ = leases.claim("job");

        clusters.run(ofMinutes(2));

        assertEquals(List.of(), lines.list);
    }
}
