package dev.hearsay.node.shutdown;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.api.State;
import dev.hearsay.core.Event;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Simulation;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import net.jqwik.api.Tag;

/** A member that leaves takes nothing with it. */
@Tag("slow")
class StateHandoffTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static State.SharedMap<byte[]> map(SimulatedClusters clusters, int node) {
        return clusters.cluster(node).state().confirmedBy(0).map("kv", Codec.BYTES);
    }

    private static void write(SimulatedClusters clusters, int node, int keys) {
        List<CompletableFuture<Void>> writes = new ArrayList<>();
        for (int i = 0; i < keys; i++) {
            writes.add(map(clusters, node).put("n" + node + "/" + i, new byte[200]));
        }
        writes.forEach(write -> clusters.await(write, MINUTE));
    }

    private static void stop(SimulatedClusters clusters, int node, CompletableFuture<Void> goodbye) {
        clusters.await(goodbye, MINUTE);
        clusters.crash(node);
    }

    private static ShutdownReport report(SimulatedClusters clusters, int node) {
        return clusters.cluster(node).gracefulLeave().report().orElseThrow();
    }

    private static List<Event> handoffs(SimulatedClusters clusters) {
        List<Event> told = new ArrayList<>();
        clusters.simulation().listen(new Simulation.Listener() {
            @Override
            public void onEvent(SimNode node, Event event) {
                if (event instanceof Event.StateHandedOff) {
                    told.add(event);
                }
            }
        });
        return told;
    }

    @Seeded(3)
    void all_writes_of_short_jobs_arrive(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(7).seed(seed).loss(0.05).start();
        clusters.network(Network.lan().withLoss(0.05).withBandwidth(1_250_000));
        clusters.await(clusters.cluster(1).join("n0"), MINUTE);
        for (int job = 2; job < 7; job++) {
            Cluster cluster = clusters.cluster(job);
            clusters.await(cluster.join("n0"), MINUTE);
            write(clusters, job, 2000);
            stop(clusters, job, job % 2 == 0 ? cluster.leave() : cluster.announceRestart(MINUTE));
        }

        clusters.await(
                () -> map(clusters, 0).size() == 10_000 && map(clusters, 1).size() == 10_000, MINUTE);
    }

    @Seeded(20)
    void members_that_leave_together_do_not_rely_on_each_other(long seed) {
        SimulatedClusters clusters = SimulatedClusters.of(4).seed(seed).start();
        clusters.joinAll(MINUTE).network(Network.lan().withBandwidth(125_000));
        List<CompletableFuture<Void>> leaves = new ArrayList<>();
        for (int node = 1; node < 4; node++) {
            write(clusters, node, 500);
        }
        for (int node = 1; node < 4; node++) {
            leaves.add(clusters.cluster(node).leave());
        }
        for (int node = 1; node < 4; node++) {
            stop(clusters, node, leaves.get(node - 1));
        }

        assertEquals(1500, map(clusters, 0).size());
    }

    /** The leavers lack nothing, so only their answers' packets say that they do not stay. */
    @Seeded(20)
    void leavers_with_equal_data_wait_for_the_member_that_stays(long seed) {
        SimulatedClusters clusters = SimulatedClusters.of(5).seed(seed).start();
        write(clusters.joinAll(MINUTE).isolate(0), 1, 1);
        clusters.run(Duration.ofMillis(500));
        for (int node : List.of(1, 2, 3, 4)) {
            CompletableFuture<Void> leave = clusters.cluster(node).leave();
            var _ = leave.thenRun(() -> clusters.after(Duration.ZERO, () -> clusters.crash(node)));
        }

        clusters.run(Duration.ofSeconds(3)).heal().run(MINUTE);

        assertEquals(1, map(clusters, 0).size());
    }

    @Seeded(20)
    void a_leave_finds_the_one_member_that_answers(long seed) {
        SimulatedClusters clusters = SimulatedClusters.of(8).seed(seed).start();
        List<Event> told = handoffs(clusters.joinAll(MINUTE));
        for (int node = 2; node < 8; node++) {
            clusters.isolate(node);
        }
        write(clusters, 1, 7);

        clusters.await(clusters.cluster(1).leave(), MINUTE);

        assertEquals(1, told.size());
        assertEquals(7, map(clusters, 0).size());
        assertEquals(0, report(clusters, 1).unconfirmedWrites());
        assertFalse(report(clusters, 1).lostData());
    }

    @Seeded(20)
    void a_leave_outlasts_a_pause_of_the_only_heir(long seed) {
        SimulatedClusters clusters = SimulatedClusters.of(2).seed(seed).start();
        leaveDuringPause(clusters, Duration.ZERO);
    }

    @Seeded(20)
    void a_leave_waits_for_an_heir_that_has_just_been_declared_failed(long seed) {
        SimulatedClusters clusters = SimulatedClusters.of(2).seed(seed).start();
        leaveDuringPause(clusters, Duration.ofSeconds(7));
    }

    private static void leaveDuringPause(SimulatedClusters clusters, Duration after) {
        clusters.joinAll(MINUTE).run(Duration.ofSeconds(5));
        clusters.pause(0).run(after);
        clusters.await(map(clusters, 1).put("large", new byte[30_000]), MINUTE);

        CompletableFuture<Void> leave = clusters.cluster(1).leave();
        clusters.run(Duration.ofSeconds(8).minus(after)).resume(0);
        stop(clusters, 1, leave);

        assertNotNull(map(clusters, 0).get("large"));
    }

    @Seeded(5)
    void a_whole_cluster_leaves_without_waiting(long seed) {
        SimulatedClusters clusters = SimulatedClusters.of(3).seed(seed).start();
        write(clusters.joinAll(MINUTE), 0, 10);
        CompletableFuture<?>[] leaves =
                clusters.clusters().stream().map(Cluster::leave).toArray(CompletableFuture[]::new);

        clusters.await(CompletableFuture.allOf(leaves), Duration.ofSeconds(3));
    }

    @Seeded(2)
    void the_last_holder_waits_for_a_newcomer_that_is_still_fetching(long seed) {
        SimulatedClusters clusters = SimulatedClusters.of(3).seed(seed).start();
        clusters.await(clusters.cluster(1).join("n0"), MINUTE);
        write(clusters, 0, 8000);
        stop(clusters, 0, clusters.cluster(0).leave());
        clusters.network(Network.lan().withBandwidth(125_000));

        clusters.await(clusters.cluster(2).join("n1"), MINUTE);
        stop(clusters, 1, clusters.cluster(1).leave());

        assertEquals(8000, map(clusters, 2).size());
    }

    @Seeded(2)
    void an_heir_that_cannot_fetch_is_given_everything(long seed) {
        SimulatedClusters clusters = SimulatedClusters.of(3).seed(seed).start();
        clusters.await(clusters.cluster(1).join("n0"), MINUTE);
        write(clusters, 0, 20_000);
        stop(clusters, 0, clusters.cluster(0).leave());
        Simulation sim = clusters.simulation();
        sim.cuts().packets(List.of(sim.node(1)), List.of(sim.node(2)));

        clusters.await(clusters.cluster(2).join("n1"), MINUTE);
        stop(clusters, 1, clusters.cluster(1).leave());

        clusters.await(clusters.cluster(2).ready(), MINUTE);
        assertEquals(20_000, map(clusters, 2).size());
    }

    @Seeded(3)
    void a_member_that_is_cut_off_leaves_in_time_and_tells_what_it_takes_with_it(long seed) {
        SimulatedClusters clusters = SimulatedClusters.of(3).seed(seed).start();
        List<Event> told = handoffs(clusters);
        write(clusters.joinAll(MINUTE).isolate(2), 2, 7);

        clusters.await(clusters.cluster(2).leave(), Duration.ofSeconds(25));

        assertEquals(1, told.size());
        assertEquals(7, report(clusters, 2).unconfirmedWrites());
        assertTrue(report(clusters, 2).lostData());
    }

    @Seeded(10)
    void what_a_member_wrote_alone_spreads_at_its_first_join(long seed) {
        SimulatedClusters clusters = SimulatedClusters.of(2).seed(seed).start();
        // The newcomer has much to fetch before a comparison would give anything back.
        write(clusters, 0, 5000);
        clusters.await(clusters.cluster(1).state().fact("version", new byte[] {2}), MINUTE);
        write(clusters, 1, 1);
        clusters.run(Duration.ofSeconds(1)).network(Network.lan().withBandwidth(125_000));

        clusters.await(clusters.cluster(1).join("n0"), MINUTE);
        clusters.run(Duration.ofMillis(50));

        assertNotNull(map(clusters, 0).get("n1/0"));
        assertTrue(clusters.cluster(0).state().snapshot().facts("n1").containsKey("version"));
    }
}
