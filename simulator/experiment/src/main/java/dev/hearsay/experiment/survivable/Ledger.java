package dev.hearsay.experiment.survivable;

import dev.hearsay.api.ShutdownReport;
import dev.hearsay.sim.InvariantViolation;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records what the applications were told, and ends the run at the first entry that does not balance. It has no model of time, and
 * does not ask Hearsay what has happened. A process is given by the index of its machine.
 */
final class Ledger {
    private static final int NOBODY = -1;

    private final SimulatedClusters clusters;
    private final Script script;
    private final List<Partition> partitions;
    private final List<String> initialData = new ArrayList<>();
    private final Set<String> writes = new LinkedHashSet<>();
    private final Set<String> writtenOff = new LinkedHashSet<>();

    /** By process, the keys that another member has confirmed to it. */
    private final Map<Integer, Set<String>> confirmed = new TreeMap<>();

    /** The acknowledged messages. */
    private final Set<Integer> published = new LinkedHashSet<>();

    private final TopicLedger topic = new TopicLedger(this::fail);

    private int lastId;
    private int lostAtKill;
    private int incrementedTo;
    private boolean finalRound;
    private @Nullable InvariantViolation violation;

    /** A partition's state is the number of its updates. It is held from the start of onAcquire to the end of onRelease. */
    private static final class Partition {
        int holder = NOBODY;
        long updates;
        long acquiredWith;
        boolean writtenOff;
        boolean handlerRuns;
    }

    Ledger(SimulatedClusters clusters, Script script) {
        this.clusters = clusters;
        this.script = script;
        this.partitions =
                Stream.generate(Partition::new).limit(script.partitions()).toList();
    }

    /** Returns a number for a key or a message, higher than all before. */
    int nextId() {
        return ++lastId;
    }

    void onInitialData(Collection<String> keys) {
        initialData.addAll(keys);
    }

    void verifyReady(int process, Predicate<String> has) {
        long lacking = initialData.stream().filter(has.negate()).count();
        if (lacking > 0 && !script.waives(Exclusion.DNS_HIDES_DATA)) {
            fail(
                    process,
                    "the replica is ready without the data: it lacks " + lacking + " of " + initialData.size()
                            + " keys");
        }
    }

    void onWritten(int process, Collection<String> keys) {
        writes.addAll(keys);
        verifySaved(process, keys);
    }

    /** Demands that a kill at this instant would leave the keys in the store of a process that has acknowledged them. */
    void verifySaved(int process, Collection<String> keys) {
        for (String key : keys) {
            if (script.setup().hasStores() && !clusters.hasSaved(process, Application.NAME, key)) {
                fail(process, "a write is acknowledged before it is saved: " + key);
            }
        }
    }

    void onConfirmed(int process, Collection<String> keys) {
        onWritten(process, keys);
        confirmed.computeIfAbsent(process, none -> new LinkedHashSet<>()).addAll(keys);
    }

    void onIncremented(int number) {
        incrementedTo = number;
    }

    /** Judges the number that a lock's new holder reads. An increment that has failed may have raised it too. */
    void verifyLockedRead(int process, int number) {
        if (number < incrementedTo) {
            fail(process, "a locked increment is lost: the holder reads " + number + " after " + incrementedTo);
        }
    }

    /** Judges a read that began after all members had confirmed the key. */
    void verifyRead(int process, String key, boolean found) {
        if (!found) {
            fail(process, "a read is stale although all have confirmed: " + key);
        }
    }

    TopicLedger topic() {
        return topic;
    }

    void onPublished(int message) {
        published.add(message);
    }

    /** Counts as an update, so that the loss of any state shows. */
    void onAcquire(int process, int index, long updates) {
        Partition partition = partitions.get(index);
        if (partition.holder != NOBODY) {
            fail(process, "partition " + index + " has two holders: n" + partition.holder + " has not released it");
        }
        // After a kill, the holder before may still have the state that it handed over.
        boolean restarts = partition.writtenOff && (updates == 0 || updates == partition.acquiredWith);
        if (updates != partition.updates && !restarts) {
            fail(
                    process,
                    "partition " + index + " has lost updates: " + updates + " of " + partition.updates + " arrived");
        }
        partition.holder = process;
        partition.acquiredWith = updates;
        partition.updates = updates + 1;
        partition.writtenOff = false;
        partition.handlerRuns = false;
    }

    void onHandlerBegun(int process, int index) {
        Partition partition = heldBy(process, index);
        if (partition.handlerRuns) {
            fail(process, "two handlers of partition " + index + " overlap");
        }
        partition.handlerRuns = true;
    }

    void onUpdate(int process, int index) {
        Partition partition = heldBy(process, index);
        partition.updates++;
        partition.handlerRuns = false;
    }

    /** Returns the state to hand over. */
    long onRelease(int process, int index) {
        Partition partition = heldBy(process, index);
        partition.holder = NOBODY;
        return partition.updates;
    }

    private Partition heldBy(int process, int index) {
        if (partitions.get(index).holder != process) {
            fail(process, "a callback for partition " + index + " ran at a member that does not hold it");
        }
        return partitions.get(index);
    }

    /**
     * Writes off the keys that only this process had, except its confirmed writes. Also writes off its partitions, and those that may
     * have been on their way to or from it.
     */
    void onKilled(int process, Set<String> soleCopies) {
        topic.onKilled(process);
        writtenOff.addAll(soleCopies);
        writtenOff.removeAll(confirmed.getOrDefault(process, Collections.emptySet()));
        for (Partition partition : partitions) {
            if (partition.holder == process || partition.holder == NOBODY) {
                lostAtKill++;
                partition.holder = NOBODY;
                partition.writtenOff = true;
            }
        }
    }

    void onStopped(int process, boolean inTime) {
        confirmed.remove(process);
        if (!inTime) {
            fail(process, "the supervisor had to kill the process");
        }
        if (partitions.stream().anyMatch(partition -> partition.holder == process)) {
            fail(process, "the process has ended without onRelease");
        }
    }

    /** A report is right about partitions that a killed process had taken, but not yet confirmed. Anything more is a loss or a false alarm. */
    void onLossReported(int process, ShutdownReport report) {
        if (report.unconfirmedWrites() > 0
                || report.entriesNotHandedOver() > 0
                || report.lostPartitionStates() > lostAtKill) {
            fail(process, "the shutdown reports a loss\n" + report);
        }
    }

    /** Reports a failed call, a gap or a cleared cache, which only a fault may cause. */
    void onDisruption(int process, String what) {
        if (script.isFaultless() || finalRound) {
            fail(process, what);
        }
    }

    /** From here on, the fault is long over, and nothing may fail. */
    void beginFinalRound() {
        finalRound = true;
    }

    void verifyHolders() {
        for (int index = 0; index < partitions.size(); index++) {
            if (partitions.get(index).holder == NOBODY) {
                fail(NOBODY, "partition " + index + " has no holder");
            }
        }
    }

    void verifyWrites(int process, Set<String> keys) {
        List<String> lost = writes.stream()
                .filter(key -> !keys.contains(key) && !writtenOff.contains(key))
                .toList();
        if (!lost.isEmpty()) {
            fail(process, "an acknowledged write is lost: " + lost.get(0) + ", and " + (lost.size() - 1) + " more");
        }
    }

    /** Demands each acknowledged message that was published after the one with that number. */
    void verifyMessages(int process, int since, Set<Integer> received) {
        for (int message : published) {
            if (message > since && !received.contains(message)) {
                onDisruption(process, "a topic has a gap: message " + message + " is missing without notice");
            }
        }
    }

    void throwIfBroken() {
        if (violation != null) {
            throw violation;
        }
    }

    /** Ends the run from outside the caller, because a handler or a future would swallow the exception. */
    private void fail(int process, String what) {
        if (violation == null) {
            violation = clusters.violation(process, what);
            clusters.after(Duration.ZERO, this::throwIfBroken);
        }
    }
}
