package dev.hearsay.node.shutdown;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Codec;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.api.service.Service;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a leaver waits for and reports beside n1, which is silent. n2 has yet to join. */
@Tag("slow")
class SilentMemberTest implements OneSeed {
    private static final Duration MINUTE = ofMinutes(1);

    private final SimulatedClusters clusters =
            SimulatedClusters.of(3).seed(seed()).start();
    private final List<Integer> listed = new ArrayList<>(List.of(0, 1));
    private Duration took = Duration.ZERO;

    @ParameterizedTest
    @CsvSource({"4, false", "6, false", "120, false", "6, true"})
    void writeSurvivesASplitThatEndsDuringTheShutdown(int minutes, boolean sideRegainsItsSize) {
        start("n0").isolate(1).run(ofMinutes(minutes));
        if (sideRegainsItsSize) {
            seed(2, "n0");
            clusters.run(ofMinutes(2));
        }
        put(0, "new");
        assertFalse(sideRegainsItsSize && stop(2).lostData());
        clusters.after(ofSeconds(10), clusters::heal);

        assertFalse(stop(0).lostData());
        assertEquals("new", clusters.cluster(1).state().map("flags", Codec.TEXT).get("k"));
    }

    @ParameterizedTest
    @CsvSource({"nothing, false", "a fact, false", "a write, true", "a deletion, true", "another's write, true"})
    void stopWaitsAndReportsALossOnlyIfTheSilentMemberMayLackSomething(String change, boolean lost) {
        start("n0").powerOff(1).run(ofHours(1));
        switch (change) {
            case "a fact" -> clusters.await(clusters.cluster(0).services().register(Service.of("web", 80)), MINUTE);
            case "a write" -> put(0, "new");
            case "a deletion" ->
                clusters.await(
                        clusters.cluster(0)
                                .state()
                                .confirmedBy(0)
                                .map("flags", Codec.TEXT)
                                .remove("k"),
                        MINUTE);
            case "another's write" -> {
                seed(2, "n0");
                clusters.run(ofSeconds(5));
                put(2, "new");
                stop(2);
            }
            default -> {}
        }

        ShutdownReport report = stop(0);

        assertEquals(lost, report.lostData());
        assertFalse(report.lastMember());
        assertTrue(lost ? took.toSeconds() >= 20 : took.toSeconds() <= 6, took::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # seeds          | listed | minutes | ended
            ready=ready/pods | 0      | 4       | true
            complete source  | 0      | 4       | true
            ready=ready/pods | 0      | 1       | false
            ready=ready/pods | 0 1    | 60      | false
            ready=ready/pods | 2      | 60      | false
            complete source  | 2      | 60      | false
            pods             | 0      | 60      | false
            source           | 0      | 60      | false
            """)
    void onlyACompleteListEndsAFailedMember(String seeds, String machines, int minutes, boolean ended) {
        start(seeds).powerOff(1);
        listed.clear();
        List.of(machines.split(" ")).forEach(machine -> listed.add(Integer.valueOf(machine)));
        // Otherwise n0 would join the listed n2.
        clusters.powerOff(2).run(ofMinutes(minutes).minusSeconds(10));

        assertEquals(ended, clusters.await(clusters.cluster(0).pool().isGone("n1"), MINUTE));
        assertEquals(ended ? "0" : "1", clusters.cluster(0).stats().get("hearsay.members_missing"));
        assertEquals(
                ended,
                clusters.await(clusters.cluster(0).conditions().examinePool(), MINUTE).notes().stream()
                        .anyMatch(note -> note.name().equals("member_gone")));
        if (minutes > 1) {
            put(0, "new");
            assertEquals(ended, stop(0).lastMember());
            assertEquals(ended, took.compareTo(ofSeconds(10)) < 0, took::toString);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 300})
    void replacementLearnsThatAMemberItNeverSawHasEnded(int joinsAfterSeconds) {
        start("ready=ready/pods").powerOff(1);
        listed.remove(/* index */ 1);
        clusters.run(ofSeconds(joinsAfterSeconds));
        listed.add(2);
        seed(2, "ready=ready/pods");
        clusters.run(ofMinutes(4)).crash(0);
        put(2, "new");

        assertTrue(stop(2).lastMember());
    }

    @Test
    void droppedMemberThatAnswersAgainIsRunning() {
        start("ready=ready/pods").isolate(1);
        listed.remove(/* index */ 1);
        clusters.run(ofMinutes(4));
        assertTrue(clusters.await(clusters.cluster(0).pool().isGone("n1"), MINUTE));
        listed.add(1);
        clusters.heal().run(MINUTE).isolate(1).run(ofMinutes(4));
        put(0, "new");

        assertTrue(stop(0).lostData());
    }

    @Test
    void partitionsOutlastALongSplitThatEndsDuringTheShutdown() {
        List<String> received = new ArrayList<>();
        start("n0");
        for (int node : List.of(0, 1)) {
            clusters.cluster(node)
                    .partitions()
                    .amongAll()
                    .count(1)
                    .onAcquire(Codec.TEXT, (partition, data) -> data.ifPresent(received::add))
                    .onRelease(Codec.TEXT, partition -> "n" + node)
                    .onConflict(Codec.TEXT, (older, newer) -> older + newer)
                    .build();
        }
        clusters.run(ofSeconds(10)).isolate(1).run(ofMinutes(6));
        received.clear();
        clusters.after(ofSeconds(10), clusters::heal);

        assertFalse(stop(0).lostData());
        assertTrue(received.get(received.size() - 1).contains("n0"), received::toString);
    }

    private SimulatedClusters start(String seeds) {
        clusters.dns(name -> List.copyOf(listed));
        seed(0, seeds);
        seed(1, seeds);
        clusters.run(ofSeconds(10));
        put(0, "old");
        return clusters.run(ofSeconds(10));
    }

    private void seed(int node, String seeds) {
        if (!seeds.endsWith("source")) {
            clusters.cluster(node).seeds(Seeds.of(seeds));
            return;
        }
        clusters.cluster(node).pool().seeds(Seeds.of(), List.of(new SeedSource() {
            @Override
            public List<String> seeds(ClusterMember self) {
                return listed.stream().map(clusters::address).toList();
            }

            @Override
            public boolean isComplete() {
                return seeds.startsWith("complete");
            }
        }));
    }

    private void put(int node, String value) {
        clusters.await(
                clusters.cluster(node)
                        .state()
                        .confirmedBy(0)
                        .map("flags", Codec.TEXT)
                        .put("k", value),
                MINUTE);
    }

    private ShutdownReport stop(int node) {
        Duration began = clusters.now();
        ShutdownReport report = clusters.await(clusters.cluster(node).shutdown(), MINUTE);
        took = clusters.now().minus(began);
        return report;
    }
}
