package dev.hearsay.node.arrival;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.JoinResult;
import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.api.Seeds;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member of a large cluster joins few addresses, and misses no other members by that. */
@Tag("slow")
class LargeClusterJoinTest implements OneSeed {
    private static List<Integer> machines(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }

    /** Starts a cluster of the first machines, and leaves the others stopped. */
    private SimulatedClusters cluster(int members, int machines, boolean tcp) {
        SimulatedClusters sim =
                SimulatedClusters.of(machines).seed(seed()).bootstrapWaits().start();
        if (tcp) {
            sim.simulation().tcp().enable(false);
        }
        machines(members, machines).forEach(sim::crash);
        form(sim, 0, members);
        return sim;
    }

    private static void form(SimulatedClusters sim, int from, int to) {
        for (int machine : machines(from + 1, to)) {
            sim.await(sim.cluster(machine).join(List.of(sim.address(from))), ofSeconds(5));
        }
        sim.run(ofSeconds(5));
    }

    private static boolean allList(SimulatedClusters sim, int members) {
        return machines(0, members).stream()
                .allMatch(machine -> sim.simulation().node(machine).members().live() == members);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"three addresses", "a name", "a name with strangers", "addresses of strangers", "a load balancer"
            })
    void a_newcomer_fetches_one_list(String seeds) {
        try (SimulatedClusters sim = cluster(40, 51, false)) {
            machines(41, 51).forEach(sim::restart);
            sim.dns(name -> machines(0, name.equals("all") ? 51 : 40));
            List<String> addresses = switch (seeds) {
                case "three addresses" -> List.of(sim.address(0), sim.address(1), sim.address(2));
                case "a name" -> List.of("members");
                case "a name with strangers" -> List.of("all");
                case "addresses of strangers" -> List.of(sim.address(0), sim.address(41), sim.address(42));
                default -> List.of(sim.loadBalancer(() -> 7));
            };
            List<JoinResult> rounds = new ArrayList<>();

            Cluster newcomer = sim.restart(40);
            newcomer.seeds(new Seeds(addresses, ofSeconds(5), true, rounds::add));

            sim.await(newcomer.ready(), ofSeconds(1));
            sim.await(() -> !rounds.isEmpty() && allList(sim, 41), Duration.ofMillis(100));
            assertEquals(1, rounds.get(0).contacted());
        }
    }

    @Test
    void a_silent_first_seed_delays_a_newcomer_only_briefly() {
        try (SimulatedClusters sim = cluster(3, 5, false)) {
            sim.restart(4);
            sim.powerOff(4);

            Cluster newcomer = sim.restart(3);
            newcomer.seeds(Seeds.of(sim.address(4), sim.address(0)));

            sim.await(newcomer.ready(), Duration.ofMillis(200));
        }
    }

    /** A paused seed accepts the connection, like a busy one. */
    @ParameterizedTest
    @CsvSource({"1000, 0, 1200", "60000, 1, 2700"})
    void a_newcomer_waits_two_seconds_for_a_busy_seed(int pausedMillis, int answeringSeed, int readyMillis) {
        try (SimulatedClusters sim = cluster(40, 41, false)) {
            sim.pause(0);
            sim.after(Duration.ofMillis(pausedMillis), () -> sim.resume(0));
            List<JoinResult> rounds = new ArrayList<>();
            List<String> seeds = List.of(sim.address(0), sim.address(1), sim.address(2));

            Cluster newcomer = sim.restart(40);
            newcomer.seeds(new Seeds(seeds, ofSeconds(5), true, rounds::add));

            sim.await(newcomer.ready(), Duration.ofMillis(readyMillis));
            sim.await(() -> !rounds.isEmpty(), ofSeconds(10));
            assertEquals(
                    seeds.get(answeringSeed),
                    rounds.getFirst().seeds().stream()
                            .filter(JoinResult.Seed::joined)
                            .findFirst()
                            .orElseThrow()
                            .seed());
            assertEquals(1 + answeringSeed, rounds.getFirst().contacted());
        }
    }

    @Test
    void a_stopping_member_does_not_wait_for_a_hung_seed() {
        try (SimulatedClusters sim = cluster(1, 3, false)) {
            sim.pause(0);
            Cluster leaver = sim.restart(2);
            leaver.lifecycle().bootstrap(Bootstrap.ALWAYS);
            leaver.seeds(Seeds.of(sim.address(0), sim.address(1)));
            sim.await(leaver.ready(), ofMinutes(1));
            sim.await(leaver.state().confirmedBy(0).map("carts", Codec.TEXT).put("cart", "full"), ofSeconds(1));
            Cluster successor = sim.restart(1);

            var _ = leaver.shutdown();

            sim.await(() -> successor.state().map("carts", Codec.TEXT).get("cart") != null, ofSeconds(1));
        }
    }

    /** A member refuses a newcomer's first choice until it has heard of the newcomer's seeds. */
    @Test
    void a_new_seed_becomes_known_without_whole_lists() {
        try (SimulatedClusters sim = SimulatedClusters.of(66)
                .seed(seed())
                .tags(_ -> Map.of("labels", "x".repeat(380)))
                .countStreams()
                .start()) {
            machines(64, 66).forEach(sim::crash);
            machines(0, 64).forEach(machine -> sim.cluster(machine).seeds(Seeds.of(sim.address(0))));
            sim.dns(_ -> List.of(20, 21, 22));
            sim.run(ofMinutes(5));
            sim.restart(64).seeds(Seeds.of("members"));
            sim.await(sim.cluster(64).ready(), ofSeconds(5));
            long before = sim.simulation().totals().streamBytes();

            sim.run(ofMinutes(5));

            long sentByEach = (sim.simulation().totals().streamBytes() - before) / 64;
            assertTrue(sentByEach < 64 * 380, sentByEach + " bytes");
            sim.dns(_ -> List.of(40, 41, 42));
            Cluster second = sim.restart(65);
            second.seeds(Seeds.of("members"));
            sim.await(second.ready(), ofSeconds(5));
            sim.run(ofSeconds(2));
            // The news reaches most members. Without it, all three refuse.
            assertTrue(Integer.parseInt(second.stats().get("hearsay.push_pulls_failed")) < 3);
        }
    }

    @Test
    void forty_new_members_that_are_cut_off_from_160_old_ones_do_not_bootstrap() {
        try (SimulatedClusters sim = cluster(160, 200, false)) {
            // The newcomers come first, so each has a long list before it has asked any old member.
            sim.dns(name -> machines(0, 200).stream().map(i -> 199 - i).toList());
            sim.partition(machines(0, 160), machines(160, 200));
            List<Cluster> newcomers = new ArrayList<>();
            for (int machine = 199; machine >= 160; machine--) {
                Cluster newcomer = sim.restart(machine);
                newcomer.lifecycle().bootstrap(Bootstrap.MAJORITY);
                newcomer.seeds(Seeds.of("pods"));
                newcomers.add(newcomer);
                sim.run(Duration.ofMillis(20));
            }

            sim.run(ofSeconds(90));
            assertEquals(40, sim.simulation().node(160).members().live());
            assertTrue(newcomers.stream().allMatch(each -> each.lifecycle().phase() == Phase.SEARCHING));

            sim.heal();
            sim.await(() -> newcomers.stream().allMatch(each -> each.lifecycle().phase() == Phase.READY), ofMinutes(1));
            assertTrue(newcomers.stream().noneMatch(each -> each.lifecycle().founded()));
        }
    }

    /** The load balancer always answers, and always leads to a member's own half. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void large_halves_that_know_each_other_only_as_seeds_merge(boolean oneName) {
        try (SimulatedClusters sim = cluster(40, 80, false)) {
            machines(40, 80).forEach(sim::restart);
            form(sim, 40, 80);
            sim.dns(name -> List.of(0, 40));
            sim.partition(machines(0, 40), machines(40, 80));
            String balancer = sim.loadBalancer(() -> 1);
            for (int machine : machines(2, 40)) {
                sim.cluster(machine).seeds(Seeds.of(balancer, oneName ? "both" : sim.address(40)));
            }
            sim.run(ofMinutes(1));

            sim.heal();

            sim.await(() -> allList(sim, 80), ofMinutes(1));
        }
    }

    /** In a wave, nobody repeats the messages of a leaver, so a list is the newcomer's only source. */
    @Test
    void a_newcomer_learns_from_its_seed_who_is_leaving() {
        try (SimulatedClusters sim = cluster(3, 4, false)) {
            sim.simulation().leave(2).run(Duration.ofMillis(5));
            sim.pause(2);
            sim.run(ofSeconds(1));

            sim.await(sim.restart(3).join(List.of(sim.address(0))), ofSeconds(1));

            assertTrue(sim.simulation().node(3).sees(sim.name(2)).leaving());
        }
    }

    @Test
    void over_tcp_an_arrival_connects_no_member_to_most_others() {
        try (SimulatedClusters sim = cluster(140, 141, true)) {
            int before = sim.simulation().tcp().connections(139);

            sim.restart(140).seeds(Seeds.of(sim.address(139)));

            sim.await(() -> allList(sim, 141), ofSeconds(2));
            assertTrue(sim.simulation().tcp().connections(140) < 40);
            assertTrue(sim.simulation().tcp().connections(139) - before < 40);
        }
    }
}
