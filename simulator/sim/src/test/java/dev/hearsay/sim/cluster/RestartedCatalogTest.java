package dev.hearsay.sim.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.Service;
import dev.hearsay.node.service.CatalogUnknown;
import dev.hearsay.node.service.NodeServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member that has restarted while cut off, and then finds its cluster. */
class RestartedCatalogTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Test
    void its_first_answer_has_the_services_of_the_others() {
        SimulatedClusters clusters = SimulatedClusters.of(2).seed(1).start();
        Cluster restarted = clusters.cluster(0);
        Cluster other = clusters.cluster(1);
        NodeServices services = restarted.feature(NodeServices.class);
        services.expectFormerMembers(() -> List.of(clusters.name(1)), name -> true, () -> {});
        clusters.await(other.services().register(new Registration(Service.of("web", 80), List.of())), MINUTE);
        clusters.run(MINUTE);
        assertThrows(CatalogUnknown.class, services::namesWithFailed);

        var unused = restarted.join(List.of(clusters.address(1)), false);
        clusters.await(() -> answers(services), MINUTE);
        assertEquals(List.of("web"), services.namesWithFailed());
    }

    @ParameterizedTest(name = "{1} of {0}, together: {2}")
    @CsvSource({
        "4, 2, true, false",
        "4, 2, false, false",
        "6, 3, true, false",
        "5, 2, false, false",
        "3, 2, true, true",
        "5, 3, true, true",
        "5, 3, false, true"
    })
    void restarted_members_answer_only_if_they_are_more_than_half(
            int size, int back, boolean together, boolean answer) {
        SimulatedClusters clusters = SimulatedClusters.of(size).seed(1).start();
        for (int i = 0; i < back; i++) {
            remember(clusters, i, othersThan(clusters, i, size));
            join(clusters, i, 0);
            clusters.run(together ? Duration.ZERO : MINUTE);
        }
        clusters.run(MINUTE);
        for (int i = 0; i < back; i++) {
            assertEquals(answer, answers(services(clusters, i)));
        }

        join(clusters, size - 1, 0);
        clusters.run(MINUTE);
        for (int i = 0; i < back; i++) {
            assertTrue(answers(services(clusters, i)));
        }
    }

    @ParameterizedTest(name = "it remembers {0}")
    @ValueSource(strings = {"gone-1 gone-2 gone-3", "n1 gone-1 gone-2", "n1 n2 gone-1 gone-2 gone-3"})
    void a_cluster_that_was_replaced_or_scaled_down_meanwhile_knows_better(String names) {
        SimulatedClusters clusters = SimulatedClusters.of(3).seed(1).start();
        remember(clusters, 0, List.of(names.split(" ", -1)));
        remember(clusters, 2, List.of("n0", "gone-1", "gone-2", "gone-3"));
        join(clusters, 2, 0);
        clusters.run(MINUTE);
        join(clusters, 0, 1);
        clusters.await(() -> answers(services(clusters, 0)) && answers(services(clusters, 2)), MINUTE);
    }

    /** Each member remembers the same names, and had those in doubt that begin with "lost". */
    @ParameterizedTest(name = "{0} members remember {1}")
    @CsvSource({
        "3, old-1 old-2",
        "3, old-1 old-2 older-1 older-2 older-3",
        "3, lost-1 lost-2",
        "2, old-1 old-2 old-3",
        "2, lost-1 old-2 old-3"
    })
    void members_that_all_return_under_new_names_or_as_fewer_answer(int size, String names) {
        SimulatedClusters clusters = SimulatedClusters.of(size).seed(1).start();
        for (int i = 0; i < size; i++) {
            services(clusters, i)
                    .expectFormerMembers(
                            () -> List.of(names.split(" ", -1)), name -> name.startsWith("lost"), () -> {});
            join(clusters, i, 0);
        }
        clusters.await(() -> IntStream.range(0, size).allMatch(i -> answers(services(clusters, i))), MINUTE);
    }

    /** Two members miss the far side, and new ones join them. They answer once those could replace the far side. */
    @ParameterizedTest(name = "{0} are lost, {1} are new, with a snapshot: {2}")
    @CsvSource({
        "3, 1, false, false",
        "3, 2, false, false",
        "2, 1, false, false",
        "3, 1, true, false",
        "3, 3, false, true",
        "2, 2, false, true"
    })
    void newcomers_know_no_better(int lost, int fresh, boolean restarted, boolean answer) {
        SimulatedClusters clusters = SimulatedClusters.of(2 + fresh).seed(1).start();
        for (int i = 0; i < 2; i++) {
            List<String> names = new ArrayList<>(List.of(clusters.name(1 - i)));
            IntStream.range(0, lost).forEach(far -> names.add("far-" + far));
            services(clusters, i).expectFormerMembers(() -> names, name -> name.startsWith("far"), () -> {});
        }
        join(clusters, 1, 0);
        for (int i = 2; i < 2 + fresh; i++) {
            clusters.run(MINUTE);
            if (restarted) {
                services(clusters, i).expectFormerMembers(() -> List.of("n0", "n1"), name -> false, () -> {});
            }
            join(clusters, i, 0);
        }
        clusters.run(MINUTE);
        assertEquals(answer, answers(services(clusters, 0)));
        assertEquals(answer, answers(services(clusters, 1)));
    }

    @ParameterizedTest(name = "pruned: {0}")
    @ValueSource(booleans = {false, true})
    void a_neighbor_that_has_given_up_the_lost_members_knows_better(boolean prune) {
        SimulatedClusters clusters = SimulatedClusters.of(4).seed(1).start();
        assertTrue(answers(services(clusters, 1)));
        join(clusters, 1, 2);
        join(clusters, 3, 2);
        clusters.run(MINUTE);
        clusters.pause(2);
        clusters.pause(3);
        clusters.run(MINUTE);
        for (String name : List.of("n2", "n3")) {
            var unused = clusters.cluster(1).forceLeave(name, prune);
        }
        clusters.run(MINUTE);
        remember(clusters, 0, List.of("n1", "n2", "n3"));
        join(clusters, 0, 1);
        clusters.await(() -> answers(services(clusters, 0)), MINUTE);
    }

    @Test
    void a_refusal_names_the_lost_members_first() {
        NodeServices services = services(SimulatedClusters.of(1).seed(1).start(), 0);
        services.expectFormerMembers(
                () -> List.of("a", "b", "c", "d", "e", "lost-1", "lost-2"), name -> name.startsWith("lost"), () -> {});
        String refusal =
                assertThrows(CatalogUnknown.class, services::requireCatalog).getMessage();
        assertTrue(refusal.endsWith("force-leave each: lost-1, lost-2, a, b, c and 2 more"), refusal);
    }

    @Test
    void a_recreated_member_does_not_wait_for_its_predecessor_to_fail() {
        SimulatedClusters clusters = SimulatedClusters.of(3).seed(1).start();
        remember(clusters, 0, List.of("n1"));
        clusters.isolate(0);
        join(clusters, 0, 1);
        clusters.await(clusters.cluster(0).ready(), MINUTE.multipliedBy(5));
        clusters.heal();
        join(clusters, 2, 1);
        clusters.run(MINUTE);
        clusters.pause(2);
        join(clusters, 0, 1);
        clusters.await(() -> answers(services(clusters, 0)), Duration.ofSeconds(2));
    }

    @Test
    void a_forced_leave_at_one_member_ends_the_refusals_of_its_side() {
        SimulatedClusters clusters = SimulatedClusters.of(2).seed(1).start();
        List<String> first = new ArrayList<>(List.of("n1", "far-1", "far-2"));
        remember(clusters, 0, first);
        remember(clusters, 1, List.of("n0", "far-1", "far-2"));
        join(clusters, 1, 0);
        clusters.run(MINUTE);
        String refusal = assertThrows(CatalogUnknown.class, services(clusters, 1)::requireCatalog)
                .getMessage();
        assertTrue(refusal.endsWith("force-leave each: far-1, far-2"), refusal);

        first.removeIf(name -> name.startsWith("far"));
        clusters.await(() -> answers(services(clusters, 0)) && answers(services(clusters, 1)), MINUTE);
    }

    private static List<String> othersThan(SimulatedClusters clusters, int member, int size) {
        return IntStream.range(0, size)
                .filter(i -> i != member)
                .mapToObj(clusters::name)
                .toList();
    }

    private static void remember(SimulatedClusters clusters, int member, List<String> names) {
        services(clusters, member).expectFormerMembers(() -> List.copyOf(names), name -> true, () -> {});
    }

    private static void join(SimulatedClusters clusters, int member, int seed) {
        var unused = clusters.cluster(member).join(List.of(clusters.address(seed)), false);
    }

    private static NodeServices services(SimulatedClusters clusters, int member) {
        return clusters.cluster(member).feature(NodeServices.class);
    }

    private static boolean answers(NodeServices services) {
        try {
            services.requireCatalog();
            return true;
        } catch (CatalogUnknown e) {
            return false;
        }
    }
}
