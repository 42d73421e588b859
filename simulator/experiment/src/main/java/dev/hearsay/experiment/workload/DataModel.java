package dev.hearsay.experiment.workload;

import dev.hearsay.sim.InvariantViolation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Judges shared state by what processes read through the public API. It follows each copy of the state, which is a process and
 * the later ones that keep its store. If a kill has cost unsaved changes, the copy owes only its own acknowledged operations:
 *
 * <ol>
 *   <li>An acknowledged write leaves a copy only for an operation that may replace it, or for its expiry.
 *   <li>A write that was replaced in a copy does not return to it within {@code reapFailedAfter}, and an expired one never.
 *   <li>In the end all running processes read the same.
 * </ol>
 *
 * The first and the last together say that whatever a surviving copy has held ends up everywhere. Wrong clocks excuse only the choice
 * between concurrent writes, the moment of an expiry, and the age at which a tombstone goes.
 */
final class DataModel {
    private final Stage stage;
    private final Map<Integer, Copy> copies = new HashMap<>();

    /** What all wall clocks showed at the start of the run, in milliseconds since 1970; 0 before the first process. */
    private long epoch;

    /** The most by which two clocks may have differed so far, in milliseconds. */
    private long clockError;

    private static final class Copy {
        final Map<DataCell, Set<DataOperation>> held = new HashMap<>();
        final Set<DataOperation> replaced = new HashSet<>();
        final Map<DataCell, BitSet> pasts = new HashMap<>();

        /** The operations that its own processes have acknowledged, and so have saved. */
        final List<DataOperation> own = new ArrayList<>();

        void acknowledged(DataOperation operation) {
            Set<DataOperation> writes = held.computeIfAbsent(operation.cell, cell -> new LinkedHashSet<>());
            own.add(operation);
            hasHeld(operation);
            writes.removeAll(operation.observed);
            replaced.addAll(operation.observed);
            if (!operation.deletes) {
                writes.add(operation);
            }
        }

        BitSet past(DataCell cell) {
            return pasts.computeIfAbsent(cell, any -> new BitSet());
        }

        void hasHeld(DataOperation operation) {
            past(operation.cell).set(operation.number);
            past(operation.cell).or(operation.past);
        }
    }

    DataModel(Stage stage) {
        this.stage = stage;
    }

    private long now() {
        return stage.now().toMillis();
    }

    void started(Instance process) {
        epoch = epoch == 0 ? process.clock().millis() - now() : epoch;
        if (!process.keptStore()) {
            copies.put(process.machine(), new Copy());
        } else if (process.lostUnsavedChanges()) {
            Copy saved = new Copy();
            copy(process).own.forEach(saved::acknowledged);
            copies.put(process.machine(), saved);
        }
        checkClock(process);
    }

    private Copy copy(Instance process) {
        return copies.computeIfAbsent(process.machine(), machine -> new Copy());
    }

    /** Notes how wrong a process's clock is. */
    void checkClock(Instance process) {
        clockError = Math.max(clockError, 2 * Math.abs(process.clock().millis() - epoch - now()));
    }

    /** Records an operation that a process is about to call. */
    DataOperation begin(Instance process, DataCell cell, boolean deletes, long ttl) {
        DataOperation operation = new DataOperation(cell, deletes, now(), ttl, observe(process, cell));
        operation.past.or(copy(process).past(cell));
        cell.history.add(operation);
        return operation;
    }

    /** An operation has completed, so its process must read its effect. */
    void acknowledged(Instance process, DataOperation operation) {
        operation.acknowledged = true;
        copy(process).acknowledged(operation);
        observe(process, operation.cell);
    }

    /** Reads a cell, compares it with what the copy held, and returns the writes that it shows. */
    Set<DataOperation> observe(Instance process, DataCell cell) {
        checkClock(process);

        Copy copy = copy(process);
        Set<DataOperation> shown = read(process, cell);
        Set<DataOperation> held = copy.held.computeIfAbsent(cell, any -> new LinkedHashSet<>());
        if (cell.identifiesWrites()) {
            checkAbsent(process, cell, shown);
        }
        for (DataOperation write : List.copyOf(held)) {
            // A watcher reads at the very moment of an expiry, when rounding to milliseconds allows either result.
            if (write.acknowledged && !write.expiredBy(now() + 1)) {
                stage.owesAtTick(Promise.WRITE_STAYS, Excuse.WRONG_CLOCK.when(mayHaveExpired(write)));
            }
            if (shows(shown, write)) {
                continue;
            }
            if (!write.acknowledged || mayHaveExpired(write)) {
                held.remove(write);
            } else if (mayBeReplaced(write, shown)) {
                if (cell instanceof DataCell.Register) {
                    stage.checks(Promise.REGISTER_KEEPS_VALUE);
                }
                held.remove(write);
                copy.replaced.add(write);
                List<DataOperation> possible = replacements(write);
                if (possible.size() == 1) {
                    copy.hasHeld(possible.get(0));
                }
            } else {
                throw violation(process, "an acknowledged write is lost", write);
            }
        }
        DataOperation latest = cell.history.isEmpty() ? null : cell.history.getLast();
        if (latest != null && process.equals(latest.queuedAt) && !shown.contains(latest)) {
            latest.readWhileQueued.addAll(shown);
        }
        held.addAll(shown);
        shown.forEach(copy::hasHeld);
        return shown;
    }

    private Set<DataOperation> read(Instance process, DataCell cell) {
        Set<DataOperation> shown = new LinkedHashSet<>();
        for (int number : cell.read(process.cluster().state())) {
            if (number < 0 || number >= cell.history.size() || cell.history.get(number).deletes) {
                throw stage.violation(process, "it reads what nobody wrote\n#" + number + " in " + history(cell));
            }
            shown.add(cell.history.get(number));
        }
        return shown;
    }

    private static boolean shows(Set<DataOperation> shown, DataOperation write) {
        return shown.contains(write) || (!shown.isEmpty() && !write.cell.identifiesWrites());
    }

    /** Looks for expired and replaced writes. Of those that are not shown, only the latest one counts as an occasion. */
    private void checkAbsent(Instance process, DataCell cell, Set<DataOperation> shown) {
        Set<DataOperation> replaced = copy(process).replaced;
        List<DataOperation> writes = new ArrayList<>(shown);
        cell.history.stream()
                .filter(each -> !each.deletes && !shown.contains(each))
                .reduce((earlier, later) -> later)
                .ifPresent(writes::add);
        for (DataOperation write : writes) {
            if (write.expiredBy(now() - 1)
                    && stage.owesAtTick(
                            Promise.EXPIRY_HOLDS, Excuse.WRONG_CLOCK.when(!write.expiredBy(now() - clockError - 1)))
                    && shown.contains(write)) {
                throw violation(process, "an expired write is read", write);
            }
            if (replaced.contains(write)
                    && stage.owesAtTick(
                            Promise.DELETION_STAYS,
                            Excuse.FORGOTTEN.when(!replacements(write).stream().allMatch(this::isRemembered)))
                    && shown.contains(write)) {
                throw violation(process, "a deleted or overwritten write is back", write);
            }
        }
        replaced.removeAll(shown);
    }

    /** Whether an operation is so recent that what it has replaced must stay away. */
    private boolean isRemembered(DataOperation operation) {
        // No tombstone goes before a process has run for the grace, and overwriting a key needs none.
        return stage.now().toNanos() < stage.stateConfig().graceNanos()
                || (operation.cell instanceof DataCell.MapKey && !operation.deletes && operation.ttl == 0)
                || now() - operation.at + clockError
                        <= Duration.ofNanos(stage.config().reapFailedAfterNanos())
                                .toMillis();
    }

    private boolean mayHaveExpired(DataOperation write) {
        return write.expiredBy(now() + clockError + 1);
    }

    private List<DataOperation> replacements(DataOperation write) {
        List<DataOperation> found = new ArrayList<>();
        for (DataOperation operation : write.cell.history) {
            if (operation != write && write.cell.mayReplace(operation, write, clockError)) {
                found.add(operation);
            }
        }
        return found;
    }

    /** Whether another operation explains that the write is not shown. */
    private boolean mayBeReplaced(DataOperation write, Set<DataOperation> shown) {
        // A register's write replaces only what it has seen, so a later successor is found through the earlier ones.
        boolean chains = write.cell instanceof DataCell.Register;
        return replacements(write).stream()
                .anyMatch(each -> each.deletes
                        || shown.contains(each)
                        || mayHaveExpired(each)
                        || (chains && mayBeReplaced(each, shown)));
    }

    /** Returns whether an operation has reached a process, or no read could tell. */
    boolean hasReached(Instance process, DataOperation operation) {
        Set<DataOperation> shown = read(process, operation.cell);
        if (operation.deletes) {
            return !isRemembered(operation)
                    || !operation.cell.identifiesWrites()
                    || operation.observed.stream().noneMatch(shown::contains);
        }
        return shows(shown, operation) || mayHaveExpired(operation) || mayBeReplaced(operation, shown);
    }

    /** Checks the final state. */
    void verify(Collection<DataCell> cells) {
        List<Instance> running = stage.instances();
        running.forEach(this::checkClock);
        for (DataCell cell : cells) {
            List<Set<DataOperation>> shown =
                    running.stream().map(process -> observe(process, cell)).toList();
            if (!stage.owes(
                    Promise.WRITE_SPREADS,
                    Excuse.WRONG_CLOCK.when(cell.history.stream().anyMatch(this::isExpiring)))) {
                continue;
            }
            for (int i = 0; i < running.size(); i++) {
                for (Set<DataOperation> elsewhere : shown) {
                    for (DataOperation write : elsewhere) {
                        if (!shown.get(i).contains(write) && !mayHaveExpired(write)) {
                            throw violation(
                                    running.get(i), "in the end it lacks a write that another member reads", write);
                        }
                    }
                }
            }
        }
    }

    /** Whether readers may disagree about a write's expiry at this moment. */
    private boolean isExpiring(DataOperation write) {
        return mayHaveExpired(write) && !write.expiredBy(now() - clockError - 1);
    }

    InvariantViolation violation(Instance process, String what, DataOperation operation) {
        return stage.violation(process, what + "\n#" + operation.number + " in " + history(operation.cell));
    }

    private static String history(DataCell cell) {
        return cell + cell.history.stream().map(each -> "\n    " + each).collect(Collectors.joining());
    }
}
