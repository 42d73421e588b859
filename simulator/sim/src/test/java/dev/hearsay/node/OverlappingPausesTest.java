package dev.hearsay.node;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Members that resume together hold old suspicions and verdicts. The simulator fails on a verdict against a healthy member. */
class OverlappingPausesTest {
    @Seeded(10)
    void membersThatResumeTogetherDoNotConfirmEachOthersOldNews(long seed) {
        SimulatedClusters pool = SimulatedClusters.of(12).seed(seed).together().start();
        Random random = new Random(seed);
        List<Integer> order =
                new ArrayList<>(IntStream.range(0, pool.size()).boxed().toList());
        for (int round = 0; round < 3; round++) {
            Collections.shuffle(order, random);
            pool.pause(order.get(0)).run(ofSeconds(3));
            for (int node : order.subList(1, 7)) {
                pool.run(ofMillis(random.nextInt(1000))).pause(node);
            }
            pool.run(ofSeconds(10)).resume(order.get(0)).run(ofSeconds(200));
            order.subList(1, 7).forEach(pool::resume);
            pool.awaitAgreement(ofMinutes(10));
        }
    }
}
