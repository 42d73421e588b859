package dev.hearsay.node.condition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.PoolReport;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.Prefer;
import dev.hearsay.api.service.Service;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoctorTest implements OneSeed {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final SimulatedClustersBuilder three =
            SimulatedClusters.of(3).seed(seed()).together();

    private static PoolReport examine(SimulatedClusters pool) {
        return pool.run(MINUTE).await(pool.cluster(1).conditions().examinePool(), MINUTE);
    }

    private static List<String> names(List<PoolReport.Finding> findings) {
        return findings.stream().map(PoolReport.Finding::name).distinct().toList();
    }

    private static void assertProblem(String name, SimulatedClusters pool) {
        PoolReport report = examine(pool);
        assertFalse(report.healthy());
        assertTrue(
                names(report.conditions()).contains(name)
                        || report.differences().containsKey(name),
                report::toString);
    }

    private static void assertOnlyNotes(SimulatedClusters pool, String... notes) {
        PoolReport report = examine(pool);
        assertTrue(report.healthy(), report::toString);
        assertEquals(List.of(notes), names(report.notes()));
    }

    private static Partitions.Builder handoff(Cluster node) {
        return node.partitions()
                .amongAll()
                .onConflictKeepOlder()
                .count(64)
                .onAcquire((partition, state) -> {})
                .onRelease(partition -> new byte[0]);
    }

    private static void useEverything(Cluster node) {
        node.services().prefer(Prefer.ZONE);
        var _ = node.services().register(Service.of("web", 80));
        handoff(node).build();
    }

    @Test
    void poolThatUsesEverythingIsHealthyBeforeAndAfterARollout() {
        SimulatedClusters pool = three.voters(0, 1, 2)
                .seeds(0, 1, 2)
                .durable(node -> node == 2)
                .tags(node -> Map.of("zone", "z" + node))
                .start();
        pool.clusters().forEach(DoctorTest::useEverything);
        assertOnlyNotes(pool);
        for (int node = 0; node < pool.size(); node++) {
            pool.await(pool.cluster(node).leave(), MINUTE);
            useEverything(pool.crash(node).run(Duration.ofSeconds(2)).restart(node));
            pool.run(Duration.ofSeconds(15));
        }
        assertOnlyNotes(pool);
    }

    @Test
    void failedMemberIsAProblemUntilItIsRemoved() {
        SimulatedClusters pool = SimulatedClusters.of(4).seed(seed()).start();
        pool.await(pool.cluster(1).join(pool.address(0), pool.address(2)), MINUTE);
        assertEquals(
                "n2", examine(pool.run(MINUTE).crash(2)).unanswered().get(0).member());
        assertEquals("1", pool.cluster(0).stats().get("hearsay.members_missing"));
        pool.await(pool.cluster(3).join(pool.address(0)), MINUTE);
        assertEquals("n2", examine(pool).unanswered().get(0).member());
        pool.await(pool.cluster(0).forceLeave("n2", false), MINUTE);
        assertOnlyNotes(pool, "no_store");
        for (int node : new int[] {0, 1, 3}) {
            assertEquals("0", pool.cluster(node).stats().get("hearsay.members_missing"));
        }
    }

    @Test
    void memberThatDoesNotReturnFromARestartIsAProblem() {
        SimulatedClusters pool = three.start();
        pool.cluster(2).gracefulLeave().drainPeriod(Duration.ofSeconds(2));
        pool.await(pool.cluster(2).announceRestart(Duration.ofSeconds(5)), MINUTE);

        assertFalse(examine(pool.powerOff(2)).healthy());
    }

    @Test
    void voterThatDoesNotExistIsNamed() {
        assertProblem(
                "voter_missing", three.voters(node -> List.of("n0", "n1", "n3")).start());
    }

    @ParameterizedTest
    @CsvSource({"split, does not answer", "crash, does not answer", "power, does not answer", "leave, has left"})
    void onlyAVoterThatHasLeftMayBeStartedWithoutACheck(String absence, String detail) {
        SimulatedClusters pool = three.voters(0, 1, 2).start().run(Duration.ofSeconds(20));
        switch (absence) {
            case "split" -> pool.isolate(2);
            case "crash" -> pool.crash(2);
            case "power" -> pool.powerOff(2);
            default -> pool.await(pool.terminate(2), MINUTE);
        }

        PoolReport.Finding finding = examine(pool.run(MINUTE)).conditions().stream()
                .filter(each -> each.name().equals("voter_missing"))
                .findFirst()
                .orElseThrow();
        assertEquals("the voter 'n2' " + detail, finding.detail());
        assertEquals(absence.equals("leave"), finding.remedy().startsWith("start it"), finding.remedy());
        assertEquals(!absence.equals("leave"), finding.remedy().contains("two holders"), finding.remedy());
    }

    @Test
    void voterOfAnotherGroupIsNamed() {
        assertProblem(
                "voter_outside_group",
                three.voters(0, 1, 2)
                        .leaseGroups(node -> node == 2 ? "orders" : "")
                        .start());
    }

    @Test
    void votersInOneZoneAreAProblemAndInTwoANote() {
        SimulatedClusters pool =
                three.voters(0, 1, 2).tags(node -> Map.of("zone", "a")).start();
        assertProblem("voters_in_one_zone", pool);
        pool.await(pool.cluster(0).tag("zone", "b"), MINUTE);
        assertOnlyNotes(pool, "voters_share_zone", "no_store");
    }

    @Test
    void regionOnOnlySomeMembersIsNamed() {
        SimulatedClusters pool = three.tags(node -> Map.of("zone", "a", "region", node == 0 ? "eu" : ""))
                .start();
        pool.clusters().forEach(DoctorTest::useEverything);
        assertProblem("region_missing", pool);
    }

    @Test
    void unequalPartitionCountsAreNamed() {
        SimulatedClusters pool = three.start();
        IntStream.range(0, 3)
                .forEach(node -> handoff(pool.cluster(node))
                        .name("jobs")
                        .count(node == 2 ? 128 : 64)
                        .build());
        assertProblem("partitions 'jobs'", pool);
    }

    @Test
    void mapsAmongDifferentMembersMayDiffer() {
        SimulatedClusters pool = three.tags(node -> Map.of("role", "r" + node)).start();
        IntStream.range(0, 3)
                .forEach(node -> pool.cluster(node)
                        .partitions()
                        .among("role", "r" + node)
                        .count(8 + node)
                        .build());
        assertOnlyNotes(pool, "no_store");
    }

    @Test
    void ownerWithoutAHandoffIsNamed() {
        SimulatedClusters pool = three.start();
        handoff(pool.cluster(0)).build();
        assertProblem("partitions_unserved", pool);
    }

    @Test
    void mapWithoutOwnersIsNamed() {
        SimulatedClusters pool = three.start();
        handoff(pool.cluster(0)).amongService("misspelled").build();
        assertProblem("partitions_unserved", pool);
    }

    @Test
    void membersThatSelectDifferentOwnersAreNamed() {
        SimulatedClusters pool =
                three.tags(node -> Map.of("role", node == 0 ? "api" : "worker")).start();
        IntStream.range(0, 3)
                .forEach(node -> handoff(pool.cluster(node))
                        .among("role", node == 0 ? "." : "worker")
                        .build());
        assertProblem("partitions_stalled", pool);
    }
}
