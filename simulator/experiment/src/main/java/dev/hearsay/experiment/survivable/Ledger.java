package dev.hearsay.experiment.survivable;

import dev.hearsay.api.ShutdownReport;
import dev.hearsay.experiment.survivable.Script.Trait;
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
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records what the applications were told, and ends the run at the first entry that does not balance. It has no model of time, and
 * does not ask Hearsay what has happened. A process is given by the index of its machine.
 */
final class Ledger {
    static final int NOBODY = -1;

    private final SimulatedClusters clusters;
    private final Script script;
    private final List<Partition> partitions;
    private final List<String> initialData = new ArrayList<>();
    private final Set<String> writes = new LinkedHashSet<>();
    private final Set<String> writtenOff = new LinkedHashSet<>();

    /** What has been removed or has expired, and by whose write. */
    private final Map<String, Remover> removals = new TreeMap<>();

    /** By process, the names of its writes and removals that must outlive it. */
    private final Map<Integer, Set<String>> confirmed = new TreeMap<>();

    /** The acknowledged messages. */
    private final Set<Integer> published = new LinkedHashSet<>();

    private final TopicLedger topic = new TopicLedger(this::fail);
    private final EntityLedger entities;

    private int lastId;
    private int rounds;
    private int lostStates;
    private int incrementedTo;
    private boolean cutSettled;
    private boolean finalRound;
    private @Nullable InvariantViolation violation;

    private record Remover(int process, BooleanSupplier stops) {}

    /** A partition's state is the number of its updates. It is held from the start of onAcquire to the end of onRelease. */
    private static final class Partition {
        final Set<Integer> holders = new TreeSet<>();
        final Set<Integer> runningHandlers = new TreeSet<>();
        long updates;
        long acquiredWith;
        boolean writtenOff;

        /** The key of the last update. */
        @Nullable String key;
    }

    Ledger(SimulatedClusters clusters, Script script) {
        this.clusters = clusters;
        this.script = script;
        this.entities = new EntityLedger(script, this::fail);
        this.partitions =
                Stream.generate(Partition::new).limit(script.partitions()).toList();
    }

    /** Returns a number for a key or a message, higher than all before. */
    int nextId() {
        return ++lastId;
    }

    /** Numbers the rounds of {@link TypedWrites} from 0. */
    int nextRound() {
        return rounds++;
    }

    int rounds() {
        return rounds;
    }

    void onTypedWrite(String name) {
        writes.add(name);
    }

    void onRemoved(String name, BooleanSupplier stops, int process) {
        removals.put(name, new Remover(process, stops));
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

    /** Notes completed writes or removals that another process must have, so that no kill of their writer excuses their loss. */
    void onCopied(int process, Collection<String> keys) {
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

    EntityLedger entities() {
        return entities;
    }

    void onPublished(int message) {
        published.add(message);
    }

    /** Counts as an update, so that the loss of any state shows. */
    void onAcquire(int process, int index, long updates) {
        Partition partition = partitions.get(index);
        boolean mayConflict = script.waives(Exclusion.LONG_OUTAGE);
        for (int holder : partition.holders) {
            if (holder == process || !mayConflict) {
                fail(process, "partition " + index + " has two holders: n" + holder + " has not released it");
            }
        }
        // After a kill, the holder before may still have the state that it handed over.
        boolean restarts = partition.writtenOff && (updates == 0 || updates == partition.acquiredWith);
        if (updates != partition.updates && !restarts && !mayConflict && !script.has(Trait.HANDS_NOTHING_OVER)) {
            fail(
                    process,
                    "partition " + index + " has lost updates: " + updates + " of " + partition.updates + " arrived");
        }
        partition.holders.add(process);
        partition.acquiredWith = updates;
        partition.updates = updates + 1;
        partition.writtenOff = false;
        partition.runningHandlers.remove(process);
    }

    void onHandlerBegun(int process, int index) {
        if (!heldBy(process, index).runningHandlers.add(process)) {
            fail(process, "two handlers of partition " + index + " overlap");
        }
    }

    void onUpdate(int process, int index, String key) {
        Partition partition = heldBy(process, index);
        partition.updates++;
        partition.key = key;
        partition.runningHandlers.remove(process);
    }

    /** Returns the state to hand over. */
    long onRelease(int process, int index) {
        Partition partition = heldBy(process, index);
        partition.holders.remove(process);
        return partition.updates;
    }

    /** The application has destroyed the state. */
    void onReleaseFailed(int index) {
        writeOff(partitions.get(index));
    }

    private void writeOff(Partition partition) {
        lostStates++;
        partition.writtenOff = true;
    }

    void verifyHolds(int process, int index) {
        heldBy(process, index);
    }

    /** Returns one key of each partition that has had an update. */
    List<String> updatedKeys() {
        return partitions.stream()
                .flatMap(partition -> Stream.ofNullable(partition.key))
                .toList();
    }

    /** Judges a read from memory, after all faults and writes are over. */
    void verifyAgainstDatabase(int process, String what, long read, long stored) {
        if (read != stored) {
            fail(process, "a read disagrees with the database: " + what + " has " + read + " instead of " + stored);
        }
    }

    private Partition heldBy(int process, int index) {
        if (!partitions.get(index).holders.contains(process)) {
            fail(process, "a callback for partition " + index + " ran at a member that does not hold it");
        }
        return partitions.get(index);
    }

    /**
     * Writes off the keys that only this process had, except its writes that owe a copy. Also writes off its partitions, and those that may
     * have been on their way to or from it.
     */
    void onKilled(int process, Set<String> soleCopies) {
        topic.onKilled(process);
        entities.onKilled(process);
        // A process that stops may have handed its removals to the victim alone.
        Set<String> copied = confirmed.getOrDefault(process, Collections.emptySet());
        removals.entrySet()
                .removeIf(each -> each.getValue().process == process
                        ? !copied.contains(each.getKey())
                        : each.getValue().stops.getAsBoolean());
        writtenOff.addAll(soleCopies);
        writtenOff.removeAll(copied);
        for (Partition partition : partitions) {
            if (partition.holders.remove(process) || partition.holders.isEmpty()) {
                writeOff(partition);
            }
        }
    }

    void onStopped(int process, boolean inTime) {
        confirmed.remove(process);
        if (!inTime) {
            fail(process, "the supervisor had to kill the process");
        }
        if (partitions.stream().anyMatch(partition -> partition.holders.contains(process))) {
            fail(process, "the process has ended without onRelease");
        }
        entities.onStopped(process);
    }

    /** A report is right about partitions that a killed process had taken but not yet confirmed, and about failed releases. Anything more is a loss or a false alarm. */
    void onLossReported(int process, ShutdownReport report) {
        if (report.unconfirmedWrites() > 0
                || report.entriesNotHandedOver() > 0
                || report.lostPartitionStates() > lostStates) {
            fail(process, "the shutdown reports a loss\n" + report);
        }
    }

    /** Reports a failed call, a gap or a cleared cache, which only a fault may cause. */
    void onDisruption(int process, String what) {
        if (script.isFaultless() || cutSettled || finalRound) {
            fail(process, what);
        }
    }

    /** Reports a failed call that needs the application's own code or its database, which a mishap may cause too. */
    void onHandlerDisruption(int process, String what) {
        if (script.mishaps().equals(Mishaps.NONE) || finalRound) {
            onDisruption(process, what);
        }
    }

    /** From here on, the broken link excuses nothing, and neither does its repair. */
    void onCutSettled() {
        cutSettled = true;
    }

    /** From here on, the fault is long over, and nothing may fail. */
    void beginFinalRound() {
        finalRound = true;
    }

    void verifyHolders() {
        for (int index = 0; index < partitions.size(); index++) {
            Set<Integer> holders = partitions.get(index).holders;
            if (holders.size() != 1) {
                fail(
                        NOBODY,
                        "partition " + index
                                + (holders.isEmpty() ? " has no holder" : " keeps the holders " + holders));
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
        removals.keySet().stream()
                .filter(keys::contains)
                .findFirst()
                .ifPresent(name -> fail(process, "a value has returned: " + name));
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
    void fail(int process, String what) {
        if (violation == null) {
            violation = clusters.violation(process, what);
            clusters.after(Duration.ZERO, this::throwIfBroken);
        }
    }
}
