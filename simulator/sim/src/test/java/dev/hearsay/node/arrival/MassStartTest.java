package dev.hearsay.node.arrival;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.Seeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class MassStartTest {
    private static final int MEMBERS = 50;

    @Seeded(4)
    void membersThatStartTogetherReportNoForeignCluster(long seed) {
        try (SimulatedClusters pool = SimulatedClusters.of(30)
                .seed(seed)
                .seeds(0, 1, 2)
                .bootstrapWaits()
                .start()) {
            pool.run(ofSeconds(20));

            for (Cluster member : pool.clusters()) {
                assertEquals(30, member.liveMembers().size());
                assertEquals(List.of(), member.conditions().current());
            }
        }
    }

    /** 50 ms for an input is a member's share of two cores among 1,000. */
    @Seeded(
            value = 8,
            always = {102, 109})
    void membersThatAreShortOfProcessorTimeAllBecomeReady(long seed) {
        try (SimulatedClusters pool = SimulatedClusters.of(MEMBERS)
                .seed(seed)
                .blockingLimit(Duration.ZERO)
                .start()) {
            List<Future<?>> ready = new ArrayList<>();
            Set<String> failed = new TreeSet<>();
            IntStream.range(0, MEMBERS).forEach(pool::crash);
            IntStream.range(0, MEMBERS)
                    .forEach(node -> pool.after(ofMillis(200L * node), () -> {
                        Cluster member = pool.restart(node);
                        pool.simulation().slow(node, ofMillis(50));
                        member.listen(event -> {
                            if (event.kind() == MemberEvent.Kind.FAILED) {
                                failed.add(event.member().name());
                            }
                        });
                        member.seeds(Seeds.of("n0", "n1", "n2"));
                        ready.add(member.ready());
                    }));
            pool.run(ofSeconds(10));

            pool.await(() -> ready.stream().allMatch(Future::isDone), Duration.ofMinutes(3));

            assertEquals(Set.of(), failed);
            pool.clusters()
                    .forEach(
                            member -> assertEquals(MEMBERS, member.liveMembers().size()));
        }
    }
}
