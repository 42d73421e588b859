package dev.hearsay.node.arrival;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.Codec;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Member 2 starts while its seed, member 0, suspects member 1. */
class JoinBesideSuspectTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration SETTLING = Duration.ofSeconds(15);

    @Seeded(10)
    void theMessageOfAShortJobReachesASuspectedSubscriber(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(3).seed(seed).seeds(0).start().crash(2);
        List<String> heard = new ArrayList<>();
        clusters.cluster(1).topic("news", Codec.TEXT).subscribe(message -> heard.add(message.payload()));

        Cluster job = joinBesideSuspect(clusters);
        clusters.after(Duration.ofSeconds(1), () -> clusters.resume(1));
        clusters.await(job.topic("news", Codec.TEXT).publish("hello"), PATIENCE);
        clusters.await(job.shutdown(), PATIENCE);

        clusters.run(SETTLING);
        assertEquals(List.of("hello"), heard);
    }

    @Seeded(10)
    void aSuspectRemainsTheOnlyHolderOfItsPartitionsWhenTheSeedCrashes(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(3).seed(seed).seeds(0).start().crash(2);
        List<Integer> held = new ArrayList<>();
        clusters.cluster(1)
                .partitions()
                .amongAll()
                .onConflictKeepOlder()
                .count(16)
                .onAcquire((partition, state) -> held.add(partition))
                .onRelease(partition -> {
                    held.remove(Integer.valueOf(partition));
                    return new byte[1];
                })
                .build();

        Cluster newcomer = joinBesideSuspect(clusters);
        clusters.crash(0).after(Duration.ofSeconds(1), () -> clusters.resume(1));
        List<Integer> doubled = new ArrayList<>();
        Partitions partitions = newcomer.partitions()
                .amongAll()
                .onConflictKeepOlder()
                .count(16)
                .onAcquire((partition, state) -> {
                    if (held.contains(partition)) {
                        doubled.add(partition);
                    }
                })
                .onRelease(partition -> new byte[1])
                .build();

        clusters.await(() -> !partitions.mine().isEmpty(), PATIENCE);
        clusters.run(SETTLING);
        assertEquals(List.of(), doubled);
    }

    @Seeded(10)
    void aSuspectThatNeverAnswersFailsAtTheNewcomerToo(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(3).seed(seed).seeds(0).start().crash(2);

        Cluster newcomer = joinBesideSuspect(clusters);
        clusters.crash(0);

        clusters.await(() -> lists(newcomer, clusters.name(1), Status.FAILED), PATIENCE);
    }

    /** Pauses member 1 until the seed suspects it, and returns member 2 when that is ready. */
    private static Cluster joinBesideSuspect(SimulatedClusters clusters) {
        clusters.run(SETTLING).pause(1);
        clusters.await(() -> lists(clusters.cluster(0), clusters.name(1), Status.SUSPECT), PATIENCE);
        Cluster newcomer = clusters.restart(2);
        clusters.await(newcomer.ready(), PATIENCE);
        return newcomer;
    }

    private static boolean lists(Cluster observer, String name, Status status) {
        return observer.member(name).filter(member -> member.status() == status).isPresent();
    }
}
