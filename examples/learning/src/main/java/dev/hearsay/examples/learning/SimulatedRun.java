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
import java.util.stream.IntStream;

/**
 * Members train and average in virtual time, with the code that runs over sockets. Each takes a step at its own moment of every
 * {@link #STEP}, and misses the steps during which it is frozen or waits. The plan's seed decides everything.
 */
public final class SimulatedRun {
    private static final Duration STEP = Duration.ofSeconds(12);

    /** Calls without training at the end bring the members together. On skewed data they add several points. */
    private static final int CLOSING_CALLS = 5;

    private final Plan plan;
    private final Fault fault;
    private final Progress progress;
    private final int lastStep;
    private final Random random;
    private final SimulatedClusters sim;
    private final List<Member> members = new ArrayList<>();

    private SimulatedRun(Plan plan, Fault fault, Progress progress) {
        this.plan = plan;
        this.fault = fault;
        this.progress = progress;
        this.lastStep = plan.steps() + CLOSING_CALLS;
        this.random = new Random(plan.seed());
        this.sim = SimulatedClusters.of(plan.members())
                .seed(plan.seed())
                .together()
                .start();
    }

    /** Runs the plan, and returns the test accuracy of each honest member that is left. */
    public static List<Double> run(Plan plan, Fault fault, Progress progress) {
        return new SimulatedRun(plan, fault, progress).run();
    }

    private List<Double> run() {
        for (Trainer trainer : plan.trainers()) {
            members.add(new Member(members.size(), trainer));
        }
        members.forEach(Member::scheduleStep);
        for (int step = 0; step < lastStep; step++) {
            disturb(step);
            sim.run(STEP);
        }
        sim.run(STEP);
        int counted = plan.members() - (fault == Fault.TWO_KILLED ? 2 : fault == Fault.LIAR ? 1 : 0);
        return members.stream()
                .limit(counted)
                .map(member -> member.trainer.testAccuracy())
                .toList();
    }

    private final class Member {
        final int index;
        final Trainer trainer;
        final SharedModel model;
        final long phaseMillis = random.nextInt((int) STEP.toMillis());
        boolean frozen;

        Member(int index, Trainer trainer) {
            this.index = index;
            this.trainer = trainer;
            Cluster cluster = fault == Fault.AWAY ? losingPulls(sim.cluster(index)) : sim.cluster(index);
            this.model = Models.of(cluster).model("fashion");
        }

        void step() {
            int step = (int) sim.now().dividedBy(STEP);
            if (step >= lastStep) {
                return;
            }
            int samples = step < plan.steps() ? trainer.train(step) : 0;
            Tensors weights = trainer.network.save();
            boolean lies = fault == Fault.LIAR && index == plan.members() - 1;
            var unused = model.average(lies ? Baselines.scaledSum(List.of(weights), -5) : weights, samples)
                    .thenAccept(merged -> {
                        trainer.network.load(lies ? weights : merged);
                        report(step + 1);
                        scheduleStep();
                    });
        }

        /** The last epoch ends with the closing calls. */
        void report(int steps) {
            boolean endsEpoch = steps < plan.steps() ? steps % Plan.STEPS_PER_EPOCH == 0 : steps == lastStep;
            if (endsEpoch && progress != Progress.NONE) {
                progress.onEpoch(index, Math.min(plan.epochs(), steps / Plan.STEPS_PER_EPOCH), trainer.testAccuracy());
            }
        }

        void scheduleStep() {
            long delay = Math.floorMod(phaseMillis - sim.now().toMillis() - 1, STEP.toMillis()) + 1;
            var unused = sim.scheduler(index).schedule(this::step, delay, MILLISECONDS);
        }
    }

    private void disturb(int step) {
        int size = plan.members();
        if (fault == Fault.TWO_KILLED && step == plan.epochs() / 2 * Plan.STEPS_PER_EPOCH + 1) {
            sim.crash(size - 2).crash(size - 1);
        } else if (fault == Fault.SPLIT && step == plan.steps() / 4) {
            sim.isolate(IntStream.range(0, size / 2).toArray());
        } else if (fault == Fault.SPLIT && step == plan.steps() * 3 / 4) {
            sim.heal();
        } else if (fault == Fault.AWAY && step % Plan.STEPS_PER_EPOCH == 0) {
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
