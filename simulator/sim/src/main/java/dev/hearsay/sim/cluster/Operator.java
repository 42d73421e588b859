package dev.hearsay.sim.cluster;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Seeds;
import dev.hearsay.core.Bounds;
import dev.hearsay.core.Prng;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Does to {@link SimulatedClusters} what operators do to a deployment. Virtual time passes in its methods, so call them from
 * the test, not from a listener. Processes find each other through {@link SimulatedClustersBuilder#seeds}.
 */
public final class Operator {
    /** How long a leave, or a start during a rolling restart, may take before the test fails. */
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final int DEPLOY_SEEDS = 3;

    private final SimulatedClusters clusters;
    private final IntConsumer application;
    private final Prng random;

    /** How a process is stopped. */
    public enum Stop {
        /** It leaves, closes its node and exits. */
        LEAVE,
        /** It is killed. */
        KILL,
        /** Like {@link #LEAVE}, but it is killed if it still runs after 30 s, as in Kubernetes. */
        TERM
    }

    /**
     * Creates an operator.
     *
     * @param application starts the application in each process that this operator starts, given the machine's index
     */
    public Operator(SimulatedClusters clusters, IntConsumer application) {
        this.clusters = clusters;
        this.application = application;
        this.random = new Prng(Prng.mix(clusters.seed()));
    }

    /** Restarts all machines in groups of this size. The next group waits until these members are ready, and all running members agree. */
    public Operator rollingRestart(int atOnce, Stop how) {
        Bounds.range("atOnce", atOnce, 1, clusters.size());
        for (int first = 0; first < clusters.size(); first += atOnce) {
            int end = Math.min(clusters.size(), first + atOnce);
            stop(first, end, how);
            IntStream.range(first, end).forEach(this::start);
            IntStream.range(first, end)
                    .forEach(node -> clusters.await(clusters.cluster(node).ready(), PATIENCE));
            clusters.awaitAgreement(PATIENCE);
        }
        return this;
    }

    /** Stops all processes, waits, and starts them in an order that the seed decides, with a pause after each. */
    public Operator fullRestart(Stop how, Duration down, Duration apart) {
        stop(0, clusters.size(), how);
        clusters.run(down);
        List<Integer> waiting =
                new ArrayList<>(IntStream.range(0, clusters.size()).boxed().toList());
        while (!waiting.isEmpty()) {
            start(waiting.remove(/* index */ random.below(waiting.size())));
            clusters.run(apart);
        }
        return this;
    }

    /** Starts and stops processes so that exactly the first {@code count} machines run one; that may be 0. */
    public Operator scaleTo(int count, Stop how) {
        IntStream.range(0, Bounds.range("count", count, 0, clusters.size())).forEach(this::start);
        stop(count, clusters.size(), how);
        return this;
    }

    /**
     * Replaces each running process by one with a new name and address, as a Kubernetes Deployment does. The new ones
     * run on idle machines, so build twice as many as run, and {@linkplain #scaleTo scale down} first. They join through
     * the three latest processes. Returns when the last old process has ended.
     *
     * @param apart the mean time between two starts, which do not wait for earlier ones
     * @param overlap how long an old process runs beside its replacement
     * @throws IllegalStateException if fewer machines are idle than run a process
     */
    public Operator deploy(Duration apart, Duration overlap, Stop how) {
        if (apart.isNegative() || overlap.isNegative()) {
            throw new IllegalArgumentException(
                    "apart is " + apart + " and overlap is " + overlap + ": neither may be negative");
        }
        List<Integer> old =
                IntStream.range(0, clusters.size()).filter(this::isUp).boxed().toList();
        int[] idle =
                IntStream.range(0, clusters.size()).filter(node -> !isUp(node)).toArray();
        if (idle.length < old.size()) {
            throw new IllegalStateException(
                    "a deploy of " + old.size() + " processes needs as many idle machines, and has " + idle.length
                            + ": build more, and call scaleTo first");
        }
        List<String> names = new ArrayList<>(old.stream().map(clusters::name).toList());
        List<CompletableFuture<Void>> ends = new ArrayList<>();
        for (int i = 0; i < old.size(); i++) {
            clusters.restart(idle[i])
                    .seeds(Seeds.of(
                            List.copyOf(names.subList(Math.max(0, names.size() - DEPLOY_SEEDS), names.size()))));
            names.add(clusters.name(idle[i]));
            application.accept(idle[i]);
            int node = old.get(i);
            ends.add(after(overlap).thenCompose(due -> end(node, how)));
            clusters.run(Duration.ofNanos(random.delayBelow(2 * apart.toNanos() + 1)));
        }
        clusters.await(CompletableFuture.allOf(ends.toArray(CompletableFuture<?>[]::new)), PATIENCE.plus(overlap));
        return this;
    }

    private CompletableFuture<Void> after(Duration delay) {
        CompletableFuture<Void> due = new CompletableFuture<>();
        clusters.after(delay, () -> due.complete(null));
        return due;
    }

    private CompletableFuture<Void> end(int node, Stop how) {
        if (isUp(node) && how == Stop.TERM) {
            return clusters.terminate(node).thenAccept(exited -> {});
        }
        if (isUp(node) && how == Stop.LEAVE) {
            return leave(clusters.cluster(node))
                    .thenCompose(closed -> after(Duration.ZERO))
                    .thenRun(() -> clusters.exit(node));
        }
        if (isUp(node)) {
            clusters.crash(node);
        }
        return CompletableFuture.completedFuture(null);
    }

    /** Takes a machine away with its disk, and starts its process on a new one with another address. */
    public Operator replace(int node) {
        if (isUp(node)) {
            clusters.powerOff(node);
        }
        if (clusters.machine(node).store != null) {
            clusters.restoreStore(node, StoreCopy.EMPTY);
        }
        clusters.restartElsewhere(node);
        application.accept(node);
        return this;
    }

    private void start(int node) {
        if (!isUp(node)) {
            clusters.restart(node);
            application.accept(node);
        }
    }

    private void stop(int first, int end, Stop how) {
        int[] running = IntStream.range(first, end).filter(this::isUp).toArray();
        if (how == Stop.KILL) {
            IntStream.of(running).forEach(clusters::crash);
        } else {
            CompletableFuture<?>[] closed = IntStream.of(running)
                    .mapToObj(node -> how == Stop.TERM ? clusters.terminate(node) : leave(clusters.cluster(node)))
                    .toArray(CompletableFuture<?>[]::new);
            clusters.await(CompletableFuture.allOf(closed), PATIENCE);
            IntStream.of(running).forEach(clusters::exit);
        }
    }

    private static CompletableFuture<Void> leave(Cluster cluster) {
        return cluster.leave().thenCompose(left -> {
            cluster.close();
            return cluster.closed();
        });
    }

    private boolean isUp(int node) {
        return clusters.simulation().node(node).isUp();
    }
}
