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
    static final Duration FAILOVER_DELAY = Duration.ofSeconds(15);

    /** Covers the failover delay and two dead links, one after the other. */
    static final Duration SETTLING = Duration.ofSeconds(40);

    /** News of a member or its service has reached everybody by then. */
    static final Duration NEWS = Duration.ofSeconds(5);

    static final Duration WATCH = Duration.ofMillis(500);

    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(20);

    /** These do not keep members from talking to each other. */
    private static final Set<Kind> HARMLESS = EnumSet.of(Kind.START, Kind.LEAVE, Kind.DISK, Kind.CLOCK, Kind.DRIFT);

    private final Stage stage;
    private final PartitionsWorkload.Settings settings;
    private final Duration transfer;
    private final Separations separations;

    /** By the id of the instance, including those that have ended. */
    private final Map<Integer, PartitionWorker> workers = new LinkedHashMap<>();

    private Duration lastShortage = Duration.ZERO;
    private Duration lastVerdictDue = SETTLING.negated();

    PartitionPool(Stage stage, PartitionsWorkload.Settings settings) {
        this.stage = stage;
        this.settings = settings;
        this.transfer = settings.settlingTime(stage.network().bandwidth());
        this.separations = new Separations(stage, FAILOVER_DELAY, queueing());
    }

    /** Returns how long an answer and the next request can wait behind the states that a member's connections have taken. */
    private Duration queueing() {
        long bandwidth = stage.network().bandwidth();
        long bytes = Math.min((long) settings.count() * settings.stateBytes(), Conditions.mostQueuedBytes(stage));
        return bandwidth == 0 ? Duration.ZERO : Duration.ofMillis(2_000 * bytes / bandwidth);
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

    /** Notes the present circumstances. Call it once in each {@link #WATCH}. */
    void watch() {
        separations.watch();
        if (running().isEmpty()) {
            lastShortage = stage.now();
        }
        if (separations.verdictsAreDue()) {
            lastVerdictDue = stage.now();
        }
    }

    Separations separations() {
        return separations;
    }

    /** Returns how long the states may take to move. */
    Duration transfer() {
        return transfer;
    }

    /** Returns the last time that no worker was running. */
    Duration lastShortage() {
        return lastShortage;
    }

    Duration lastVerdictDue() {
        return lastVerdictDue;
    }

    boolean isBystander(Instance instance) {
        return settings.bystander() && instance.machine() == stage.machines() - 1;
    }

    /** Returns whether the settings give partitions to a member that never takes them. */
    boolean misconfigured() {
        return settings.bystander() && !settings.service();
    }

    boolean timedOut(PartitionWorker worker) {
        Duration until = worker.endedAt == null ? stage.now() : worker.endedAt;
        // Its clock may run fast.
        return worker.stoppingAt != null
                && until.minus(worker.stoppingAt).plus(WATCH).compareTo(LEAVE_TIMEOUT) >= 0;
    }

    boolean slow() {
        return transfer.compareTo(NEWS) > 0;
    }

    boolean disturbedSince(Duration time) {
        return stage.disturbedSince(time, each -> !HARMLESS.contains(each.kind()));
    }
}
