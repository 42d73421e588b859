package dev.hearsay.bench.learning;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.hearsay.learning.FinalModel;
import dev.hearsay.learning.Models;
import dev.hearsay.learning.SharedModel;
import dev.hearsay.learning.Tensors;
import dev.hearsay.learning.WirePrecision;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Members that train any model in virtual time. Each starts at its own moment, and takes 30 to 36 s for a step. */
final class Sites {
    private static final int STEP_MILLIS = 30_000;

    private final SimulatedClusters sim;
    private final WirePrecision precision;
    private final BiFunction<Integer, Tensors, Tensors> training;
    private int mergedPulls;

    /** Takes a function from a member and its model to that model after a step. */
    Sites(
            int members,
            long seed,
            Network network,
            WirePrecision precision,
            BiFunction<Integer, Tensors, Tensors> training) {
        this.sim = SimulatedClusters.of(members)
                .seed(seed)
                .network(network)
                .together()
                .start();
        this.precision = precision;
        this.training = training;
    }

    /** Returns the final model. */
    Tensors run(Tensors first, int steps) {
        Random random = new Random(sim.seed());
        List<CompletableFuture<FinalModel>> ends = new ArrayList<>();
        for (int i = 0; i < sim.size(); i++) {
            int member = i;
            SharedModel model = Models.of(sim.cluster(member)).model("m");
            int millis = STEP_MILLIS + random.nextInt(STEP_MILLIS / 5);
            CompletableFuture<Tensors> weights =
                    model.average(first, 0).thenCompose(same -> after(member, random.nextInt(STEP_MILLIS), same));
            for (int step = 0; step < steps; step++) {
                weights = weights.thenCompose(last -> after(member, millis, training.apply(member, last)))
                        .thenCompose(trained -> model.merge(trained, 100, precision))
                        .thenApply(merge -> {
                            mergedPulls += merge.peers().size();
                            return merge.tensors();
                        });
            }
            ends.add(weights.thenCompose(last -> model.finish(last, 0, Duration.ofHours(1), sim.size())));
        }
        ends.forEach(end -> sim.await(end, Duration.ofHours(4)));
        return ends.get(0).join().tensors();
    }

    int mergedPulls() {
        return mergedPulls;
    }

    private CompletableFuture<Tensors> after(int member, int millis, Tensors weights) {
        CompletableFuture<Tensors> due = new CompletableFuture<>();
        var _ = sim.scheduler(member).schedule(() -> due.complete(weights), millis, MILLISECONDS);
        return due;
    }
}
