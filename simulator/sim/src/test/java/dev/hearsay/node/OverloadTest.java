package dev.hearsay.node;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.core.Event;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Simulation;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Members that are all short of processor time finish their work, declare no running member failed, and report no loss.
 * At rest, a member has seven inputs a second. {@code MassStartTest} has their start.
 */
@Tag("slow")
class OverloadTest {
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    @Seeded(2)
    @ParameterizedTest
    @CsvSource({"50, 50", "20, 100"})
    void aRollingUpdateHandsItsDataOver(int members, int millisPerInput, RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            try (SimulatedClusters sim = SimulatedClusters.of(2 * members)
                    .seed(seed)
                    .blockingLimit(Duration.ZERO)
                    .start()) {
                Verdicts verdicts = new Verdicts(sim);
                Update update = new Update(sim, verdicts);

                update.run(ofMillis(millisPerInput));

                verdicts.assertNoneIsFalse();
                assertEquals(List.of(), update.losses);
                update.running.forEach(node -> assertEquals(
                        "v", sim.cluster(node).state().map("m", Codec.TEXT).get("k")));
            }
        });
    }

    /** With 100 ms, the timers of the suspects keep each other late. From 250 ms on, each input looks like a pause. */
    @Seeded(value = 2, always = 2037)
    @ParameterizedTest
    @CsvSource({"50, 16, 50", "60, 20, 100", "5, 1, 400", "2, 1, 1000"})
    void aLostZoneIsDeclaredFailed(int members, int lost, int millisPerInput, RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            try (SimulatedClusters sim = SimulatedClusters.of(members)
                    .seed(seed)
                    .blockingLimit(Duration.ZERO)
                    .together()
                    .start()) {
                Verdicts verdicts = new Verdicts(sim);
                List<Integer> survivors =
                        IntStream.range(0, members - lost).boxed().toList();
                survivors.forEach(node -> verdicts.running.add(sim.name(node)));
                sim.run(ofSeconds(3));
                IntStream.range(0, members).forEach(node -> sim.simulation().slow(node, ofMillis(millisPerInput)));
                sim.run(ofSeconds(5));

                IntStream.range(survivors.size(), members).forEach(sim::powerOff);

                sim.await(() -> listEachOther(sim, survivors), PATIENCE);
                verdicts.assertNoneIsFalse();
            }
        });
    }

    private static boolean listEachOther(SimulatedClusters sim, List<Integer> nodes) {
        return nodes.stream()
                .map(sim.simulation()::node)
                .allMatch(node -> node.isUp() && node.members().live() == nodes.size());
    }

    private static final class Verdicts implements Simulation.Listener {
        final Set<String> running = new TreeSet<>();
        private final Set<String> wronged = new TreeSet<>();
        private final SimulatedClusters sim;

        Verdicts(SimulatedClusters sim) {
            this.sim = sim;
            sim.simulation().listen(this);
        }

        @Override
        public void onEvent(SimNode node, Event event) {
            if (event instanceof Event.MemberFailed failed
                    && running.contains(failed.member().name())) {
                wronged.add(failed.member().name());
            }
        }

        /** Also counts the verdicts that are still on their way. */
        void assertNoneIsFalse() {
            sim.run(ofSeconds(30));
            assertEquals(Set.of(), wronged);
        }
    }

    /** Replaces the first half of the machines by the second, as Kubernetes does with 25 % surge and 25 % unavailable. */
    private static final class Update {
        final List<Integer> running = new ArrayList<>();
        final List<ShutdownReport> losses = new ArrayList<>();
        private final SimulatedClusters sim;
        private final Verdicts verdicts;
        private final Random random;
        private final int members;
        private int started;
        private int ready;
        private int stopped;

        Update(SimulatedClusters sim, Verdicts verdicts) {
            this.sim = sim;
            this.verdicts = verdicts;
            this.random = new Random(sim.seed());
            this.members = sim.size() / 2;
        }

        void run(Duration perInput) {
            IntStream.range(0, sim.size()).forEach(sim::crash);
            sim.dns(_ -> {
                Collections.shuffle(running, random);
                return List.copyOf(running);
            });
            IntStream.range(0, members).forEach(_ -> start(Duration.ZERO, () -> {}));
            sim.await(() -> ready == members && listEachOther(sim, running), PATIENCE);
            sim.await(sim.cluster(0).state().map("m", Codec.TEXT).put("k", "v"), PATIENCE);
            sim.run(ofSeconds(10));

            running.forEach(node -> sim.simulation().slow(node, perInput));
            IntStream.range(0, members / 4).forEach(_ -> sim.after(ofMillis(random.nextInt(1000)), this::stop));
            IntStream.range(0, members / 2).forEach(_ -> replace(perInput));
            sim.await(() -> ready == sim.size() && running.size() == members && listEachOther(sim, running), PATIENCE);
        }

        private void replace(Duration perInput) {
            if (started < sim.size()) {
                start(perInput, () -> {
                    stop();
                    replace(perInput);
                });
            }
        }

        private void start(Duration perInput, Runnable whenServing) {
            int node = started++;
            sim.after(ofMillis(random.nextInt(1000)), () -> {
                Cluster member = sim.restartElsewhere(node);
                sim.simulation().slow(node, perInput);
                running.add(node);
                verdicts.running.add(sim.name(node));
                member.seeds(Seeds.of("pods"));
                var _ = member.ready().thenRun(() -> {
                    ready++;
                    sim.after(ofSeconds(1), whenServing);
                });
            });
        }

        private void stop() {
            if (stopped < members) {
                int node = stopped++;
                Cluster member = sim.cluster(node);
                verdicts.running.remove(sim.name(node));
                var _ = sim.terminate(node).thenRun(() -> {
                    running.removeIf(each -> each == node);
                    member.gracefulLeave()
                            .report()
                            .filter(ShutdownReport::lostData)
                            .ifPresent(losses::add);
                });
            }
        }
    }
}
