package dev.hearsay.node.lease;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A holder keeps its lease while the voters restart one at a time, each as soon as the one before is ready. */
@Tag("slow")
class VoterRestartsTest {
    private static final Duration LIMIT = ofMinutes(5);

    private final StringBuilder story = new StringBuilder();
    private SimulatedClusters pool;
    private SplittableRandom random;

    @Seeded(40)
    void holderKeepsItsLease(long seed) {
        assertKept(seed);
    }

    /** With these seeds, a voter returns at a new address while the holder still suspects the old process. */
    @ParameterizedTest
    @ValueSource(longs = {24, 56, 74, 87, 146})
    void holderLearnsTheNewAddressOfAVoterInTime(long seed) {
        assertKept(seed);
    }

    /** With these seeds, the voter that must stand in has a dead connection, and has never answered or did so late. */
    @ParameterizedTest
    @ValueSource(longs = {68, 70, 127, 538, 559})
    void holderReconnectsToAVoterJustAfterAFault(long seed) {
        assertKept(seed);
    }

    private void assertKept(long seed) {
        random = new SplittableRandom(seed);
        story.setLength(0);
        pool = SimulatedClusters.of(random.nextInt(3, 6))
                .seed(seed)
                .voters(0, 1, 2)
                .start();
        if (random.nextInt(3) == 0) {
            note("TCP");
            pool.simulation().tcp().enable(false);
        }
        IntStream.range(0, pool.size()).forEach(this::join);
        pool.run(ofSeconds(8));
        int holder = pool.size() - 1;
        Lease lease = hold(holder);
        for (int faults = random.nextInt(6); faults > 0; faults--) {
            disturb(random.nextInt(pool.size()));
        }
        lease = lease.isHeld() ? lease : hold(holder);
        note("n" + holder + " holds");
        for (int restarts = 0; restarts < 4 && lease.isHeld(); restarts++) {
            if (restarts % 3 != holder) {
                restart(restarts % 3);
            }
        }
        pool.run(ofSeconds(5));
        assertTrue(lease.isHeld(), () -> "the lease is lost" + story);
    }

    private Lease hold(int node) {
        Lease lease = pool.await(pool.cluster(node).leases().hold("job"), LIMIT);
        var _ = lease.ended().thenRun(() -> note("lost"));
        return lease;
    }

    private void join(int node) {
        pool.cluster(node).seeds(Seeds.of("n0", "n1", "n2"));
    }

    private void disturb(int node) {
        switch (pick(node, "pause", "isolate", "cut", "drop")) {
            case "cut" ->
                pool.cutLink(node, (node + 1) % pool.size()).run(outage()).heal();
            case "pause" -> pool.pause(node).run(outage()).resume(node);
            case "isolate" -> pool.isolate(node).run(outage()).heal();
            default -> pool.dropConnections(node);
        }
        pool.run(ofMillis(random.nextInt(3_000)));
    }

    private void restart(int voter) {
        switch (pick(voter, "leave", "kill", "power cut")) {
            case "leave" -> pool.await(pool.terminate(voter), LIMIT);
            case "kill" -> pool.crash(voter);
            default -> pool.powerOff(voter);
        }
        pool.run(outage());
        Cluster restarted = pick(voter, "start", "start", "move").equals("start")
                ? pool.restart(voter)
                : pool.restartElsewhere(voter);
        join(voter);
        pool.await(restarted.ready(), LIMIT);
    }

    private Duration outage() {
        return ofMillis(random.nextInt(List.of(300, 3_000, 12_000, 25_000).get(random.nextInt(4))));
    }

    private String pick(int node, String... faults) {
        String fault = faults[random.nextInt(faults.length)];
        note(fault + " n" + node);
        return fault;
    }

    private void note(String what) {
        story.append("; ").append(pool.now().toMillis()).append(' ').append(what);
    }
}
