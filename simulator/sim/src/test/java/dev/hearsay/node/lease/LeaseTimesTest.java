package dev.hearsay.node.lease;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Seeds;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lease has a holder within 10 s after faults end. Unlike {@code LeaseSeedsTest}, this runs whole nodes with their links. */
@SuppressWarnings("FutureReturnValueIgnored") // Who holds the lease is the result.
class LeaseTimesTest {
    private static final Duration PROMISED = ofSeconds(10);

    private final Map<Integer, Lease> leases = new TreeMap<>();
    private SimulatedClusters pool;

    /** Machines 0 to 2 vote, and are the seeds. */
    private void start(int nodes, long seed) {
        leases.clear();
        pool = SimulatedClusters.of(nodes).seed(seed).voters(0, 1, 2).start();
        IntStream.range(0, nodes).forEach(this::join);
        pool.run(ofMinutes(1));
    }

    private void join(int node) {
        pool.cluster(node).seeds(Seeds.of("n0", "n1", "n2"));
    }

    /** The first node gets the lease. */
    private void contend(int... nodes) {
        for (int node : nodes) {
            compete(node);
            pool.run(ofMillis(100));
        }
        pool.run(ofMillis(5000 + pool.seed() * 1370 % 5000));
    }

    private void compete(int node) {
        ScheduledExecutorService scheduler = pool.scheduler(node);
        pool.cluster(node).leases().hold("job").thenAccept(lease -> {
            leases.put(node, lease);
            lease.ended().thenRun(() -> scheduler.execute(() -> compete(node)));
        });
    }

    @Seeded(4)
    void leaseMovesWhileItsHolderIsPaused(long seed) {
        start(3, seed);
        contend(0, 1, 2);
        pool.pause(0).await(() -> leases.size() > 1, ofMillis(5500));
    }

    @Seeded(4)
    void holderReturnsAfterASplitWithoutAMajority(long seed) {
        start(3, seed);
        contend(0, 1, 2);
        pool.isolate(0).cutLink(1, 2).run(ofMillis(5000 + seed * 7300 % 60_000)).heal();
        assertRecovers();
    }

    @Seeded(4)
    void candidatesThatReachOnlyAMinorityDoNotBlockTheOneThatReachesAMajority(long seed) {
        pool = SimulatedClusters.of(5)
                .seed(seed)
                .voters(0, 1, 2, 3, 4)
                .together()
                .start()
                .run(ofSeconds(6));
        contend(4, 0, 1, 2);
        pool.isolate(3, 4).cutLink(1, 2);
        assertRecovers();
    }

    /** With one voter, a waiting candidate is silent for up to a term, and only then meets the dead connections. */
    @Seeded(4)
    void leaseMovesWhenAFirewallDropsAllConnectionsAndCutsOffTheHolder(long seed) {
        pool = SimulatedClusters.of(3).seed(seed).voters(0).together().start().run(ofSeconds(6));
        contend(1, 2);
        pool.dropConnections(0).isolate(1);
        assertRecovers();
    }

    /** The new processes know only each other, and the candidate has not missed the old ones. */
    @Seeded(4)
    void holderReturnsAfterAllVotersHaveRestarted(long seed) {
        start(4, seed);
        contend(3);
        IntStream.range(0, 3).forEach(pool::powerOff);
        IntStream.range(0, 3).forEach(pool::restart);
        IntStream.range(0, 3).forEach(this::join);
        assertRecovers();
    }

    /** The moved voter abstains until the other one has declared its former process failed, which might still vote. */
    @Seeded(4)
    void voterThatMovesWhileAnotherIsCutOffDelaysTheLease(long seed) {
        pool = SimulatedClusters.of(5).seed(seed).voters(0, 1, 2).seeds(3, 4).start();
        pool.run(ofSeconds(30)).powerOff(0).run(ofSeconds(30));
        pool.powerOff(1).run(ofSeconds(1)).isolate(2).restartElsewhere(1);
        pool.run(ofMillis(new SplittableRandom(seed).nextInt(1000, 9000))).heal();
        var lease = pool.cluster(4).leases().hold("job");
        pool.await(lease, ofSeconds(16));
    }

    /** One voter stays off, and others restart. With the last two seeds, the candidate lists those as suspect. */
    @ParameterizedTest
    @ValueSource(longs = {861, 3376, 4657})
    void holderReturnsWhenARestartedVoterHasNotHeardOfTheCandidate(long seed) {
        runRandomFaults(seed);
        assertRecovers();
    }

    @Test
    void holderReturnsWhenAConnectionIsDroppedDuringItsHandshake() {
        runRandomFaults(1238);
        assertRecovers();
    }

    @Seeded(40)
    void holderReturnsAfterRandomFaults(RandomSeeds seeds) {
        List<Long> millis = new ArrayList<>();
        for (long seed : seeds) {
            runRandomFaults(seed);
            Duration recovery = recovery();
            assertTrue(recovery.compareTo(PROMISED) <= 0, () -> "without a holder for " + recovery);
            millis.add(recovery.toMillis());
        }
        List<Long> sorted = millis.stream().sorted().toList();
        System.out.println("milliseconds until a holder, at 50, 90, 99 and 100 %: "
                + IntStream.of(50, 90, 99, 100)
                        .mapToObj(share -> sorted.get((sorted.size() - 1) * share / 100))
                        .toList());
    }

    /** Overlaps up to five faults, and ends them together. In half of the runs, the first holder's machine stays off. */
    private void runRandomFaults(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        start(random.nextInt(3, 6), seed);
        if (random.nextInt(3) == 0) {
            pool.simulation().tcp().enable(false);
        }
        int first = random.nextBoolean() ? 0 : pool.size() - 2;
        contend(IntStream.range(first, pool.size()).toArray());

        // What ends the fault of each machine that does not run.
        Map<Integer, Runnable> stopped = new TreeMap<>();
        if (random.nextBoolean()) {
            pool.powerOff(first);
            leases.remove(first);
            stopped.put(first, () -> {});
        }
        for (int faults = random.nextInt(1, 6); faults > 0; faults--) {
            int node = random.nextInt(pool.size());
            if (!stopped.containsKey(node)) {
                disturb(node, node >= first, random, stopped);
                pool.run(ofMillis(
                        random.nextInt(List.of(300, 3000, 12_000, 40_000).get(random.nextInt(4)))));
            }
        }
        pool.heal().loss(0);
        stopped.values().forEach(Runnable::run);
    }

    private void disturb(int node, boolean competes, SplittableRandom random, Map<Integer, Runnable> stopped) {
        switch (random.nextInt(7)) {
            case 0 -> pool.isolate(node);
            case 1 -> pool.cutLink(node, (node + random.nextInt(1, pool.size())) % pool.size());
            case 2 -> pool.dropConnections(node);
            case 3 -> pool.loss(0.6);
            case 4 -> {
                pool.pause(node);
                stopped.put(node, () -> pool.resume(node));
            }
            default -> {
                if (random.nextBoolean()) {
                    pool.crash(node);
                } else {
                    pool.powerOff(node);
                }
                leases.remove(node);
                stopped.put(node, () -> {
                    pool.restart(node);
                    join(node);
                    if (competes) {
                        compete(node);
                    }
                });
            }
        }
    }

    private void assertRecovers() {
        Duration time = recovery();
        assertTrue(time.compareTo(PROMISED) <= 0, "the lease has had no holder for " + time.toMillis() + " ms");
    }

    /** Returns the time until the lease has a holder that stays, or about two minutes. A lease from before may still lapse. */
    private Duration recovery() {
        Duration step = ofMillis(50);
        Duration recovered = Duration.ZERO;
        for (Duration time = step;
                time.minus(recovered).compareTo(PROMISED) < 0 && time.toMinutes() < 2;
                time = time.plus(step)) {
            long holders = leases.values().stream().filter(Lease::isHeld).count();
            assertTrue(holders <= 1, () -> "two holders with seed " + pool.seed());
            recovered = holders == 0 ? time : recovered;
            pool.run(step);
        }
        return recovered;
    }
}
