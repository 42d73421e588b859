package dev.hearsay.experiment.workload;

import dev.hearsay.experiment.workload.Disturbance.Kind;
import dev.hearsay.experiment.workload.Instance.Phase;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The workers of {@link PartitionsRun} and their circumstances, from which the checks take their excuses. */
final class PartitionPool {
    static final String SERVICE = "shards";

    /** News of a member or its service has reached everybody by then. */
    static final Duration NEWS = Duration.ofSeconds(5);

    static final Duration WATCH = Duration.ofMillis(500);

    /** No leave gives up sooner. */
    private static final Duration SHORTEST_TIMEOUT = Duration.ofSeconds(10);

    /** These may split the cluster, however short they are. Survivable runs check the short ones. */
    private static final Set<Kind> SEPARATING =
            EnumSet.of(Kind.PAUSE, Kind.BLOCK, Kind.CUT, Kind.CUT_LINK, Kind.LOSS, Kind.NETWORK, Kind.SLOW);

    /** These do not keep members from talking to each other. */
    private static final Set<Kind> HARMLESS = EnumSet.of(Kind.START, Kind.LEAVE, Kind.DISK, Kind.CLOCK, Kind.DRIFT);

    private final Stage stage;
    private final PartitionsWorkload.Settings settings;
    private final Duration transfer;

    /** By the id of the instance, including those that have ended. */
    private final Map<Integer, PartitionWorker> workers = new LinkedHashMap<>();

    private Duration lastSettled = Duration.ZERO;
    private boolean startedWithoutSeed;

    PartitionPool(Stage stage, PartitionsWorkload.Settings settings) {
        this.stage = stage;
        this.settings = settings;
        this.transfer = settings.settlingTime(stage.network().bandwidth());
    }

    void add(PartitionWorker worker) {
        workers.put(worker.instance.id(), worker);
    }

    /** Returns null for the bystander. */
    @Nullable PartitionWorker worker(Instance instance) {
        return workers.get(instance.id());
    }

    /** Includes the workers that have ended. */
    Collection<PartitionWorker> all() {
        return workers.values();
    }

    List<PartitionWorker> up() {
        return stage.instances().stream()
                .filter(each -> workers.containsKey(each.id()))
                .map(each -> workers.get(each.id()))
                .toList();
    }

    List<PartitionWorker> running() {
        return up().stream()
                .filter(each -> each.instance.phase() == Phase.RUNNING)
                .toList();
    }

    List<PartitionWorker> holders(int partition) {
        return up().stream().filter(each -> each.held.get(partition)).toList();
    }

    /** Notes a newcomer that no running seed can tell of the others. Call it whenever a process starts, stops or ends. */
    void noteSeeds() {
        List<Instance> all = stage.instances();
        List<Instance> seeds = all.stream()
                .filter(each -> stage.isSeed(each.machine()) && each.phase() == Phase.RUNNING)
                .toList();
        startedWithoutSeed |= !stage.now().isZero()
                && all.size() > 1
                && all.stream()
                        .filter(each -> stage.now().minus(each.startedAt()).compareTo(NEWS) < 0)
                        .anyMatch(newcomer -> seeds.stream().allMatch(newcomer::equals));
    }

    /** Forgets the faults so far, unless an owner runs no handoff: such an owner leaves both holders of a split in place. */
    void settled() {
        if (!misconfigured()) {
            lastSettled = stage.now();
            startedWithoutSeed = false;
        }
    }

    /** Returns what may have split the cluster since it last settled. States on a slow link can keep a newcomer from its seeds. */
    Excuse split() {
        return Excuse.SPLIT
                .when(startedWithoutSeed || stage.disturbedSince(lastSettled, each -> SEPARATING.contains(each.kind())))
                .or(Excuse.POOR_NETWORK.when(
                        slow() && stage.disturbedSince(lastSettled, each -> each.kind() == Kind.START)));
    }

    /** Returns what the cluster has met since it last settled, apart from graceful operations. */
    Excuse fault() {
        return split().or(Excuse.RECENT_FAULT.when(disturbedSince(lastSettled)));
    }

    /** A leaver whose executor is stuck gives up on its calls of {@code onRelease}. */
    Excuse stalledLeave(PartitionWorker worker) {
        return Excuse.RECENT_FAULT.when(worker.stoppingAt != null
                && stage.now().minus(worker.stoppingAt).compareTo(SHORTEST_TIMEOUT) >= 0
                && !Conditions.spared(
                        stage, worker.instance, worker.stoppingAt.minus(Conditions.BACKLOG), Conditions.STALLS));
    }

    /** Returns how long the states may take to move. */
    Duration transfer() {
        return transfer;
    }

    boolean isBystander(Instance instance) {
        return settings.bystander() && instance.machine() == stage.machines() - 1;
    }

    /** Returns whether the settings give partitions to a member that never takes them. */
    boolean misconfigured() {
        return settings.bystander() && !settings.service();
    }

    boolean slow() {
        return transfer.compareTo(NEWS) > 0;
    }

    boolean disturbedSince(Duration time) {
        return stage.disturbedSince(time, each -> !HARMLESS.contains(each.kind()));
    }
}
