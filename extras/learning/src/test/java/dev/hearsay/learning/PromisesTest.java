package dev.hearsay.learning;

import static dev.hearsay.learning.Samples.constant;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks the promises of docs/modules/learning.md on slow links, while members crash, freeze and are cut off. All values of a posted model are
 * equal, so a result that mixes two versions, or has a peer in only some blocks, has two different values.
 */
@Tag("slow")
class PromisesTest {
    private static final int HONEST = 5;
    private static final int LIAR = HONEST;
    private static final int SENDS_NAN = HONEST + 1;
    private static final int DEAD_TRAINER = HONEST + 2;

    /** A timeout for each of the three peers, and the transfers between them. */
    private static final Duration LONGEST_CALL = ofSeconds(45);

    private static final Tensors NOT_FINITE = constant(Float.POSITIVE_INFINITY);

    @Seeded(2)
    void thePromisesHoldUnderFaults(long seed) {
        Run run = new Run(seed);
        run.disturb(10);
        run.checkThatAllAgreeAfterHealing();
    }

    @Test
    void aSeedRepeatsExactly() {
        List<String> outcomes = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            Run run = new Run(7);
            run.disturb(2);
            outcomes.add(run.sim.simulation().traceHash() + " " + run.values());
        }
        assertEquals(outcomes.get(0), outcomes.get(1));
    }

    private static final class Run {
        final SimulatedClusters sim;
        final Random random;
        final List<Trainer> trainers = new ArrayList<>();
        long honestSamples;
        boolean training = true;

        Run(long seed) {
            random = new Random(seed);
            sim = SimulatedClusters.of(HONEST + 3)
                    .seed(seed)
                    .network(Network.lan().withBandwidth(2_000_000))
                    .seeds(0, 1)
                    .together()
                    .start();
            for (int node = 0; node <= LIAR; node++) {
                trainers.add(new Trainer(node));
            }
            trainers.forEach(Trainer::start);
            byte[] nan = constant(0).toBytes();
            nan[nan.length - 1] = nan[nan.length - 2] = -1;
            Samples.offerUnchecked(sim.cluster(SENDS_NAN), Tensors.read(nan));
            Samples.offerUnchecked(sim.cluster(DEAD_TRAINER), constant(0.5f));
        }

        void disturb(int faults) {
            for (int i = 0; i < faults; i++) {
                Trainer victim = trainers.get(random.nextInt(HONEST));
                int node = victim.node;
                Duration length = ofMillis(random.nextInt(random.nextBoolean() ? 500 : 15_000));
                pass(ofMillis(random.nextInt(4000)));
                switch (random.nextInt(4)) {
                    case 0 -> {
                        victim.callBegan = null;
                        sim.crash(node);
                        pass(length);
                        sim.restart(node);
                        victim.start();
                    }
                    case 1 -> {
                        victim.callBegan = null;
                        sim.pause(node);
                        pass(length);
                        sim.resume(node);
                    }
                    case 2 -> cut(length, () -> sim.isolate(node));
                    default -> cut(length, () -> sim.cutLink(node, (node + 1) % HONEST));
                }
            }
        }

        void cut(Duration length, Runnable fault) {
            fault.run();
            pass(length);
            sim.heal();
        }

        void pass(Duration time) {
            sim.run(time);
            for (Trainer trainer : trainers) {
                boolean late = trainer.callBegan != null
                        && sim.now().minus(trainer.callBegan).compareTo(LONGEST_CALL) > 0;
                trainer.check(!late, "a call that began at " + trainer.callBegan + " has not ended");
            }
        }

        void checkThatAllAgreeAfterHealing() {
            training = false;
            sim.crash(LIAR).crash(SENDS_NAN);
            trainers.remove(LIAR);
            sim.await(
                    "the members do not agree",
                    () -> {
                        DoubleSummaryStatistics all = values().stream()
                                .mapToDouble(Float::doubleValue)
                                .summaryStatistics();
                        return all.getMax() - all.getMin() < 0.01;
                    },
                    Duration.ofMinutes(5));
            trainers.forEach(Trainer::checkScoresArrive);
        }

        List<Float> values() {
            return trainers.stream().map(trainer -> trainer.value).toList();
        }

        private final class Trainer {
            final int node;
            final Set<Float> posted = new HashSet<>();
            SharedModel model;
            float value;
            Duration callBegan;
            int deadMerges;

            Trainer(int node) {
                this.node = node;
            }

            void start() {
                model = Models.of(sim.cluster(node)).model("m");
                deadMerges = 0;
                step();
            }

            /** Honest values are between 0 and 1 while members train. */
            void step() {
                float own = node == LIAR ? 1e6f : training ? random.nextFloat() : value;
                long samples = node == LIAR ? 1L << 50 : training ? 100 : 0;
                honestSamples += node == LIAR ? 0 : samples;
                posted.add(own);
                callBegan = sim.now();
                then(model.merge(constant(own), samples, WirePrecision.EXACT), (merge, failure) -> {
                    check(failure == null, "a call failed: " + failure);
                    callBegan = null;
                    checkMerge(merge, own);
                    var _ = sim.scheduler(node).schedule(this::step, random.nextInt(3000), MILLISECONDS);
                });
                Tensors bad = random.nextBoolean() ? Samples.vector(7) : NOT_FINITE;
                assertThrows(IllegalArgumentException.class, () -> model.average(bad, 1));
                Trainer other = trainers.get(random.nextInt(HONEST));
                then(
                        model.fetch(sim.name(other.node)),
                        (tensors, failure) -> check(
                                failure != null || other.posted.contains(only(tensors)),
                                "fetched what was never posted"));
            }

            void checkMerge(Merge merge, float own) {
                float result = only(merge.tensors());
                check(Float.isFinite(result) && !merge.peers().contains(sim.name(SENDS_NAN)), "NaN was merged");
                check(!merge.peers().isEmpty() || result == own, "the model changed without a peer");
                deadMerges += merge.peers().contains(sim.name(DEAD_TRAINER)) ? 1 : 0;
                check(deadMerges <= 3, "an unchanged offer was merged again");
                if (node != LIAR && !merge.peers().equals(List.of(sim.name(LIAR)))) {
                    check(!training || Math.abs(result - own) <= 1, "the liar moved the model to " + result);
                    check(merge.age() <= honestSamples, "the liar's age was adopted");
                    value = result;
                }
            }

            void checkScoresArrive() {
                sim.await(model.score("n0", "loss", node), ofSeconds(1));
                sim.await(
                        "a score does not arrive",
                        () -> trainers.stream()
                                .allMatch(other ->
                                        other.model.scores().stream().anyMatch(score -> score.value() == node)),
                        ofSeconds(60));
            }

            float only(Tensors tensors) {
                float[] values = tensors.floats("w");
                float first = values[0];
                float last = values[values.length - 1];
                check(
                        Math.abs(first - last) <= 1e-5 * Math.max(1, Math.abs(first)),
                        "a mixture of " + first + " and " + last);
                return first;
            }

            /** Runs the checks in a timer, because a future would swallow their failure. */
            <T> void then(CompletableFuture<T> future, BiConsumer<T, Throwable> checks) {
                var scheduler = sim.scheduler(node);
                var _ = future.whenComplete(
                        (result, failure) -> scheduler.execute(() -> checks.accept(result, failure)));
            }

            void check(boolean holds, String otherwise) {
                if (!holds) {
                    throw sim.violation(node, otherwise);
                }
            }
        }
    }
}
