package dev.hearsay.experiment.workload;

import static dev.hearsay.experiment.workload.PartitionPool.NEWS;
import static dev.hearsay.experiment.workload.PartitionPool.SETTLING;
import static java.util.Objects.requireNonNull;

import dev.hearsay.experiment.workload.Disturbance.Kind;
import dev.hearsay.experiment.workload.Instance.Phase;
import dev.hearsay.experiment.workload.PartitionStates.Beginning;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks who holds a partition, and with which state. Each release returns a new number as the state.
 *
 * <ul>
 *   <li>A partition has one holder, unless the cluster is split ({@link Separations}).
 *   <li>A new holder gets the latest state, unless there was a split, a crash or a leave that could not hand over.
 *   <li>The promised state survives a split ({@link PartitionStates}).
 *   <li>A leave ends only after {@code onRelease}, or after its timeout.
 * </ul>
 */
final class HandoverChecks {
    private final Stage stage;
    private final PartitionPool pool;
    private final Separations separations;
    private final PartitionsWorkload.Settings settings;
    private final Map<Integer, Release> latest = new TreeMap<>();
    private final BitSet leftOver = new BitSet();
    private final List<PartitionStates> histories;

    /** What each state number stands for. Number 0 is no state. */
    private final List<Set<Beginning>> states = new ArrayList<>(List.of(Set.of()));

    private record Release(PartitionWorker by, Duration at, boolean contested) {}

    HandoverChecks(Stage stage, PartitionsWorkload.Settings settings, PartitionPool pool) {
        this.stage = stage;
        this.pool = pool;
        this.separations = pool.separations();
        this.settings = settings;
        this.histories = Stream.generate(() -> new PartitionStates(stage, settings.merge()))
                .limit(settings.count())
                .toList();
    }

    /** Two holders that a split has left behind have no excuse once the cluster has settled. */
    void forgetSplits() {
        leftOver.clear();
    }

    /** Checks the states that an owner has in a settled cluster. */
    void settled(PartitionWorker worker) {
        for (int partition : worker.partitions.mine()) {
            histories
                    .get(partition)
                    .settled(worker.instance, requireNonNull(worker.contents.get(partition)), pool.transfer());
        }
        worker.partitions.mine().forEach(latest::remove);
    }

    void ended(PartitionWorker worker) {
        Instance instance = worker.instance;
        if (instance.phase() == Phase.LEFT
                && stage.owes(Promise.LEAVE_RELEASES, Excuse.LEAVE_TIMEOUT.when(pool.timedOut(worker)))
                && !worker.held.isEmpty()) {
            throw stage.violation(instance, "it has left without onRelease\nof the partitions " + worker.held);
        }
        worker.held.stream().forEach(latest::remove);
        for (int partition = 0; partition < settings.count(); partition++) {
            histories.get(partition).ended(instance, mayHaveTaken(worker, partition));
        }
    }

    /** Returns whether a process may have had a state that its application has not seen. */
    private boolean mayHaveTaken(PartitionWorker worker, int partition) {
        return worker.partitions.map().owns(worker.instance.name(), partition)
                || !Conditions.spared(
                        stage,
                        worker.instance,
                        Objects.requireNonNullElse(worker.endedAt, stage.now()).minus(NEWS),
                        Conditions.STALLS);
    }

    void onAcquire(PartitionWorker worker, int partition, byte[] bytes) {
        if (worker.held.get(partition)) {
            throw stage.violation(worker.instance, "it acquired partition " + partition + " twice");
        }
        worker.held.set(partition);
        if (pool.holders(partition).size() > 1) {
            checkOneHolder(worker, false);
        }
        long state = bytes.length == 0 ? 0 : ByteBuffer.wrap(bytes).getLong();
        if (bytes.length != 0 && bytes.length != settings.stateBytes()) {
            throw stage.violation(worker.instance, "it got a state of " + bytes.length + " bytes");
        }
        Release release = latest.remove(partition);
        PartitionStates history = histories.get(partition);
        Set<Beginning> content = states.get((int) state);
        if (release != null && separations.reconcilingSince(release.at())) {
            history.foundAfterSplit(content);
        }
        boolean lost = release != null
                && stage.owes(
                        Promise.STATE_ARRIVES,
                        split(release, worker, partition)
                                .or(Excuse.SPLIT.when(state == 0 && mayPrecede(release, worker)))
                                .or(mayBeLost(release, partition)))
                && !history.isLatest(content, state);
        worker.contents.put(partition, history.acquired(worker.instance, content, state));
        worker.heldSince.put(partition, stage.now());
        if (release != null && lost) {
            throw stage.violation(
                    worker.instance,
                    "it acquired partition " + partition + (state == 0 ? " without state" : " with an old state") + "\n"
                            + release.by().instance.name() + " released it at " + release.at());
        }
    }

    /**
     * Returns whether the node may have begun the partition as one side of a split, and its executor has held {@code onAcquire}
     * back beyond the other side's release. The two states are rivals then.
     */
    private boolean mayPrecede(Release release, PartitionWorker next) {
        Duration cause = Conditions.causeOfCallback(stage, next.instance);
        return !Conditions.spared(stage, next.instance, release.at(), Set.of(Kind.REJECTED_TASKS, Kind.SLOW_TASKS))
                && cause.compareTo(release.at()) < 0
                && separations.splitSince(cause)
                && !stage.listsSince(next.instance, release.by().instance, cause);
    }

    byte[] onRelease(PartitionWorker worker, int partition) {
        if (!worker.held.get(partition)) {
            throw stage.violation(worker.instance, "it released partition " + partition + ", which it does not hold");
        }
        worker.held.clear(partition);
        latest.put(
                partition,
                new Release(worker, stage.now(), histories.get(partition).contested()));
        Set<Beginning> content = requireNonNull(worker.contents.remove(partition));
        histories.get(partition).released(worker.instance, content, states.size());
        return newState(content);
    }

    byte[] merge(byte[] ours, byte[] theirs) {
        Set<Beginning> both = new LinkedHashSet<>();
        Stream.of(ours, theirs)
                .forEach(state ->
                        both.addAll(states.get((int) ByteBuffer.wrap(state).getLong())));
        long merged = states.size();
        Stream.of(ours, theirs)
                .forEach(state -> histories.forEach(
                        each -> each.merged(ByteBuffer.wrap(state).getLong(), merged)));
        return newState(both);
    }

    private byte[] newState(Set<Beginning> content) {
        states.add(content);
        return ByteBuffer.allocate(settings.stateBytes())
                .putLong(states.size() - 1L)
                .array();
    }

    /** Compares a worker with each other one. Only ticks are counted, so that the share is one of time. */
    void checkOneHolder(PartitionWorker worker, boolean tick) {
        for (PartitionWorker other : pool.up()) {
            if (other == worker) {
                continue;
            }
            BitSet both = (BitSet) worker.held.clone();
            both.and(other.held);
            OptionalInt doubled = both.stream()
                    .filter(partition -> !leftOverFromSplit(partition, worker))
                    .max();
            // A leaver whose executor is stuck gives up on its calls of onRelease.
            Excuse excuse = separations
                    .between(worker.instance, other.instance, stage.now())
                    .or(Excuse.LEAVE_TIMEOUT.when(pool.timedOut(worker) || pool.timedOut(other)))
                    .or(Excuse.MISCONFIGURED.when(doubled.isEmpty() && !both.isEmpty()));
            if ((tick ? stage.owesAtTick(Promise.PARTITION_EXCLUSIVE, excuse) : excuse == Excuse.NONE)
                    && doubled.isPresent()) {
                throw stage.violation(
                        null,
                        describeSecondHolder(doubled.getAsInt(), other) + "\n"
                                + PartitionWorker.names(List.of(worker, other)));
            }
        }
    }

    /** The fuzzer reports each message once, so the known case must not hide the others. */
    private String describeSecondHolder(int partition, PartitionWorker holder) {
        Release release = latest.get(partition);
        return release != null
                        && separations.between(release.by().instance, holder.instance, stage.now()) != Excuse.NONE
                ? "the other side's copy has moved beside the holder of partition " + partition
                : "partition " + partition + " has two holders";
    }

    /** The owner settles which of two holders stays. An owner without a handover leaves that to the next one. */
    private boolean leftOverFromSplit(int partition, PartitionWorker holder) {
        boolean stuck = pool.misconfigured()
                && separations.splitSince(Duration.ZERO)
                && stage.instances().stream()
                        .anyMatch(each -> pool.isBystander(each)
                                && holder.partitions.map().owns(each.name(), partition));
        if (stuck) {
            leftOver.set(partition);
        }
        return leftOver.get(partition);
    }

    /** The loser of a conflict is dropped, so the next holder must then reach the winner, wherever that is. */
    private Excuse split(Release release, PartitionWorker next, int partition) {
        boolean apart = pool.all().stream()
                .filter(each -> each == release.by()
                        || (release.contested() && (each.endedAt == null || each.endedAt.compareTo(release.at()) >= 0)))
                .anyMatch(
                        each -> Conditions.unlisted(stage, each.instance, next.instance, release.at()) != Excuse.NONE);
        return Excuse.SPLIT.when(leftOver.get(partition)
                || (separations.reconcilingSince(release.at())
                        && (apart || histories.get(partition).forked())));
    }

    private Excuse mayBeLost(Release release, int partition) {
        PartitionWorker by = release.by();
        // A crash may also hit the member that has taken the state, before its onAcquire.
        boolean crashed = pool.all().stream()
                .anyMatch(each -> each.instance.phase() == Phase.KILLED
                        && each.endedAt != null
                        && each.endedAt.compareTo(release.at()) >= 0
                        && (each == by || mayHaveTaken(each, partition)));
        Excuse excuse = Excuse.ENDED.when(crashed);
        Duration stoppingAt = by.stoppingAt;
        if (stoppingAt == null) {
            return excuse;
        }
        Duration until = by.endedAt == null ? stage.now() : by.endedAt;
        boolean hindered = pool.disturbedSince(stoppingAt.minus(SETTLING));
        Duration known = stoppingAt.minus(hindered ? SETTLING : NEWS);
        boolean heir = pool.all().stream()
                .anyMatch(other -> other.instance.startedAt().compareTo(known) <= 0
                        && (other.stoppingAt == null || other.stoppingAt.compareTo(until) > 0)
                        && (other.endedAt == null || other.endedAt.compareTo(until) > 0));
        return excuse.or(Excuse.NO_HEIR.when(!heir))
                .or(Excuse.LEAVE_TIMEOUT.when(pool.timedOut(by) && (hindered || pool.misconfigured() || pool.slow())));
    }
}
