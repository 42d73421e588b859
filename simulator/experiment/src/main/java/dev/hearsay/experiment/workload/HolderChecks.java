package dev.hearsay.experiment.workload;

import static dev.hearsay.experiment.workload.PartitionPool.NEWS;
import static java.util.Objects.requireNonNull;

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
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks who holds a partition, and with which state. Each release returns a new number as the state.
 *
 * <ul>
 *   <li>A partition has one holder, unless the cluster may be split.
 *   <li>A new holder gets the latest state, unless there was a fault, or a leave without an heir.
 *   <li>The promised state survives a split ({@link PartitionStates}).
 *   <li>A leave ends only after {@code onRelease}, unless the process is stalled.
 * </ul>
 */
final class HolderChecks {
    private final Stage stage;
    private final PartitionPool pool;
    private final PartitionsWorkload.Settings settings;
    private final Map<Integer, Release> latest = new TreeMap<>();
    private final List<PartitionStates> histories;

    /** What each state number stands for. Number 0 is no state. */
    private final List<Set<Beginning>> states = new ArrayList<>(List.of(Set.of()));

    private record Release(PartitionWorker by, Duration at, long state) {}

    HolderChecks(Stage stage, PartitionsWorkload.Settings settings, PartitionPool pool) {
        this.stage = stage;
        this.pool = pool;
        this.settings = settings;
        this.histories = Stream.generate(() -> new PartitionStates(stage, settings.merge()))
                .limit(settings.count())
                .toList();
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
                && stage.owes(Promise.LEAVE_RELEASES, pool.stalledLeave(worker))
                && !worker.held.isEmpty()) {
            throw stage.violation(instance, "it has left without onRelease\nof the partitions " + worker.held);
        }
        worker.held.stream().forEach(latest::remove);
        histories.forEach(each -> each.ended(instance));
    }

    void onAcquire(PartitionWorker worker, int partition, byte[] bytes) {
        if (worker.held.get(partition)) {
            throw stage.violation(worker.instance, "it acquired partition " + partition + " twice");
        }
        worker.held.set(partition);
        checkOneHolder(partition);
        long state = bytes.length == 0 ? 0 : ByteBuffer.wrap(bytes).getLong();
        if (bytes.length != 0 && bytes.length != settings.stateBytes()) {
            throw stage.violation(worker.instance, "it got a state of " + bytes.length + " bytes");
        }
        Release release = latest.remove(partition);
        worker.contents.put(partition, histories.get(partition).acquired(worker.instance, states.get((int) state)));
        if (release != null
                && stage.owes(Promise.STATE_ARRIVES, pool.fault().or(lacksHeir(release.by())))
                && state != release.state()) {
            throw stage.violation(
                    worker.instance,
                    "it acquired partition " + partition + (state == 0 ? " without state" : " with an old state") + "\n"
                            + release.by().instance.name() + " released it at " + release.at());
        }
    }

    byte[] onRelease(PartitionWorker worker, int partition) {
        if (!worker.held.get(partition)) {
            throw stage.violation(worker.instance, "it released partition " + partition + ", which it does not hold");
        }
        worker.held.clear(partition);
        latest.put(partition, new Release(worker, stage.now(), states.size()));
        Set<Beginning> content = requireNonNull(worker.contents.remove(partition));
        histories.get(partition).released(worker.instance);
        return newState(content);
    }

    byte[] merge(byte[] ours, byte[] theirs) {
        Set<Beginning> both = new LinkedHashSet<>();
        Stream.of(ours, theirs)
                .forEach(state ->
                        both.addAll(states.get((int) ByteBuffer.wrap(state).getLong())));
        return newState(both);
    }

    private byte[] newState(Set<Beginning> content) {
        states.add(content);
        return ByteBuffer.allocate(settings.stateBytes())
                .putLong(states.size() - 1L)
                .array();
    }

    /** Looks for second holders that remain from a time when they were excused. */
    void watch() {
        BitSet held = new BitSet();
        for (PartitionWorker worker : pool.up()) {
            worker.held.stream().filter(held::get).findFirst().ifPresent(this::checkOneHolder);
            held.or(worker.held);
        }
    }

    private void checkOneHolder(int partition) {
        List<PartitionWorker> holders = pool.holders(partition);
        Excuse excuse = holders.stream().map(pool::stalledLeave).reduce(pool.split(), Excuse::or);
        if (stage.owes(Promise.PARTITION_EXCLUSIVE, excuse) && holders.size() > 1) {
            throw stage.violation(
                    null, "partition " + partition + " has two holders\n" + PartitionWorker.names(holders));
        }
    }

    /** A leaver needs a member that it knows, that stays and runs a handoff, and a link that is fast enough. */
    private Excuse lacksHeir(PartitionWorker giver) {
        if (giver.stoppingAt == null) {
            return Excuse.NONE;
        }
        Duration known = giver.stoppingAt.minus(NEWS);
        Duration until = Objects.requireNonNullElse(giver.endedAt, stage.now());
        boolean heir = pool.all().stream()
                .anyMatch(other -> other.instance.startedAt().compareTo(known) <= 0
                        && (other.stoppingAt == null || other.stoppingAt.compareTo(until) > 0)
                        && (other.endedAt == null || other.endedAt.compareTo(until) > 0));
        return Excuse.ENDED.when(!heir || pool.misconfigured()).or(Excuse.POOR_NETWORK.when(pool.slow()));
    }
}
