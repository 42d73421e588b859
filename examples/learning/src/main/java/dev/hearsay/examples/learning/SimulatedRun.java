package dev.hearsay.examples.learning;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.RequestException;
import dev.hearsay.learning.Models;
import dev.hearsay.learning.SharedModel;
import dev.hearsay.learning.Tensors;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Members train and average in virtual time, with the code that runs over sockets. Each has its own clock: it begins at a random
 * moment after the opening call, takes all its steps at its own speed, and then makes the closing call. The plan's seed decides everything.
 */
public final class SimulatedRun {
    private static final Duration STEP = Duration.ofSeconds(12);

    private static final Duration WAIT_LIMIT = Duration.ofDays(1);

    private final Plan plan;
    private final Fault fault;
    private final Progress progress;
    private final UnaryOperator<SharedModel> settings;
    private final Random random;
    private final SimulatedClusters sim;
    private final List<Member> members = new ArrayList<>();

    private SimulatedRun(Plan plan, Fault fault, UnaryOperator<SharedModel> settings, Progress progress) {
        this.plan = plan;
        this.fault = fault;
        this.progress = progress;
        this.settings = settings;
        this.random = new Random(plan.seed());
        this.sim = SimulatedClusters.of(plan.members())
                .seed(plan.seed())
                .together()
                .start();
    }

    /** Runs the plan, and returns the test accuracy of each honest member that is left. Members smooth, unless the settings say otherwise. */
    public static List<Double> run(Plan plan, Fault fault, UnaryOperator<SharedModel> settings, Progress progress) {
        return new SimulatedRun(plan, fault, settings, progress).run();
    }

    private List<Double> run() {
        for (Trainer trainer : plan.trainers()) {
            members.add(new Member(members.size(), trainer));
        }
        members.forEach(member -> member.start(random.nextDouble()));
        List<Member> counted =
                members.stream().filter(member -> !member.lies && !member.dies).toList();
        for (int step = 0; !counted.stream().allMatch(member -> member.accuracy.isDone()); step++) {
            disturb(step);
            sim.run(STEP);
        }
        return counted.stream().map(member -> member.accuracy.join()).toList();
    }

    private final class Member {
        final int index;
        final Trainer trainer;
        final SharedModel model;
        final boolean lies;
        final boolean dies;
        final CompletableFuture<Double> accuracy = new CompletableFuture<>();
        int steps;
        boolean frozen;

        Member(int index, Trainer trainer) {
            this.index = index;
            this.trainer = trainer;
            Cluster cluster = fault == Fault.AWAY ? losingPulls(sim.cluster(index)) : sim.cluster(index);
            this.model = settings.apply(Models.of(cluster).model("fashion").withSmoothing(true));
            this.lies = (fault == Fault.LIAR || fault == Fault.BOASTING_LIAR) && index == plan.members() - 1;
            this.dies = fault == Fault.TWO_KILLED && index >= plan.members() - 2;
        }

        void start(double delayInSteps) {
            then(model.start(trainer.network.save(), WAIT_LIMIT, plan.members()), first -> {
                trainer.network.load(first.tensors());
                steps = Math.toIntExact(first.calls());
                stepAfter(delayInSteps);
            });
        }

        void step() {
            long samples = trainer.train(steps++) * (lies && fault == Fault.BOASTING_LIAR ? 1000L : 1);
            then(model.average(posted(), samples), merged -> {
                if (!lies) {
                    trainer.network.load(merged);
                }
                if (steps == plan.steps()) {
                    finish();
                    return;
                }
                trainer.report(index, steps, progress);
                if (dies && steps == plan.steps() / plan.stepsPerEpoch() / 2 * plan.stepsPerEpoch()) {
                    sim.after(Duration.ZERO, () -> sim.crash(index));
                } else {
                    stepAfter(plan.speeds().slowness(index, plan.members()));
                }
            });
        }

        void finish() {
            then(model.finish(posted(), 0, WAIT_LIMIT, 1), last -> {
                trainer.network.load(last.tensors());
                trainer.report(index, steps, progress);
                accuracy.complete(trainer.testAccuracy());
            });
        }

        Tensors posted() {
            Tensors weights = trainer.network.save();
            return lies ? Baselines.scaledSum(List.of(weights), only -> -5) : weights;
        }

        <T> void then(CompletableFuture<T> call, Consumer<T> next) {
            var _ = call.thenAccept(next).exceptionally(failure -> {
                accuracy.completeExceptionally(failure);
                return null;
            });
        }

        void stepAfter(double stepLengths) {
            long delay = Math.round(stepLengths * STEP.toMillis());
            var _ = sim.scheduler(index).schedule(this::step, delay, MILLISECONDS);
        }
    }

    private void disturb(int step) {
        int size = plan.members();
        if (fault == Fault.SPLIT && step == plan.steps() / 4) {
            sim.isolate(IntStream.range(0, size / 2).toArray());
        } else if (fault == Fault.SPLIT && step == plan.steps() * 3 / 4) {
            sim.heal();
        } else if (fault == Fault.AWAY && step % plan.stepsPerEpoch() == 0) {
            freezeRandom(step < plan.steps() ? Math.round(size / 3f) : 0);
        }
    }

    private void freezeRandom(int count) {
        List<Member> order = new ArrayList<>(members);
        Collections.shuffle(order, random);
        for (Member member : members) {
            boolean frozen = order.indexOf(member) < count;
            if (frozen && !member.frozen) {
                sim.pause(member.index);
            } else if (!frozen && member.frozen) {
                sim.resume(member.index);
            }
            member.frozen = frozen;
        }
    }

    /** Lost packets would not do: TCP sends them again. */
    @SuppressWarnings("ReferenceEquality")
    private Cluster losingPulls(Cluster cluster) {
        return (Cluster) Proxy.newProxyInstance(
                Cluster.class.getClassLoader(),
                new Class<?>[] {Cluster.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "equals" -> proxy == arguments[0];
                    case "request" ->
                        random.nextInt(10) == 0
                                ? CompletableFuture.failedFuture(new RequestException((String) arguments[0], "lost"))
                                : method.invoke(cluster, arguments);
                    default -> method.invoke(cluster, arguments);
                });
    }
}
