package dev.hearsay.node.presence;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.api.Seeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;

/** A headless name under random splits, power losses and wrong answers. Each member's belief is checked every second. */
@Tag("slow")
class CompleteListsTest {
    private static final List<Integer> PODS = List.of(0, 1, 2, 3, 4);
    private static final int OTHER_CLUSTER = 5;

    private final List<Integer> running = new ArrayList<>();
    private List<Integer> answer = running;
    private SimulatedClusters clusters;

    @Seeded(4)
    void dropsEveryMemberThatHasStoppedAndNoneThatRuns(long seed) {
        running.addAll(PODS);
        clusters = SimulatedClusters.of(6)
                .seed(seed)
                .start()
                .powerOff(OTHER_CLUSTER)
                .dns(name -> List.copyOf(answer));
        PODS.forEach(pod -> clusters.cluster(pod).seeds(Seeds.of("ready=ready/pods")));
        Random random = new Random(seed);
        run(ofMinutes(1));

        for (int step = 0; step < 12; step++) {
            Integer pod = running.get(random.nextInt(running.size()));
            clusters.isolate(pod);
            run(ofSeconds(random.nextInt(60)));
            int fault = random.nextInt(3);
            if (fault == 0) {
                answerWith(running.stream().filter(each -> !each.equals(pod)).toList(), ofSeconds(55));
            } else if (fault == 1) {
                answerWith(List.of(OTHER_CLUSTER), ofMinutes(4));
            } else if (running.size() > 2) {
                running.remove(/* element */ pod);
                clusters.powerOff(pod);
            }
            run(ofMinutes(3));
            clusters.heal();
            run(ofSeconds(random.nextInt(60)));
        }

        clusters.await(
                "a stopped member is not dropped",
                () -> running.stream()
                        .allMatch(at -> PODS.stream().allMatch(pod -> running.contains(pod) || isDropped(at, pod))),
                ofMinutes(4));
    }

    private void answerWith(List<Integer> wrong, Duration time) {
        answer = wrong;
        run(time);
        answer = running;
    }

    private void run(Duration time) {
        for (int second = 0; second < time.toSeconds(); second++) {
            clusters.run(ofSeconds(1));
            for (int at : running) {
                running.forEach(pod -> assertFalse(isDropped(at, pod), "n" + at + " drops the running n" + pod));
            }
        }
    }

    private boolean isDropped(int at, int pod) {
        return clusters.cluster(at).feature(NodePresence.class).isDropped(clusters.name(pod));
    }
}
