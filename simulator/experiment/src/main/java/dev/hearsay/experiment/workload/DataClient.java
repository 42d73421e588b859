package dev.hearsay.experiment.workload;

import dev.hearsay.api.NodeLeavingException;
import dev.hearsay.api.State;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.api.StateType;
import dev.hearsay.api.UnconfirmedWriteException;
import dev.hearsay.core.state.StateOverrun;
import dev.hearsay.node.NodeCluster;
import dev.hearsay.node.state.CutOffException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Calls the public API for the workloads of shared state, and shows the model every change that a process is told of. */
final class DataClient {
    private final Stage stage;
    private final DataModel model;
    private final List<DataCell> cells = new ArrayList<>();
    private final Map<Place, List<DataCell>> byPlace = new HashMap<>();
    private final Map<Integer, List<DataOperation>> byProcess = new HashMap<>();

    /** What a watcher is told of a change. */
    private record Place(StateType type, String collection, String key) {}

    DataClient(Stage stage, DataModel model) {
        this.stage = stage;
        this.model = model;
        // A clock stamps facts too, whether or not the workload writes while it is wrong.
        stage.faultTimes()
                .forEach(at ->
                        stage.after(at.plusNanos(1), () -> stage.instances().forEach(model::checkClock)));
    }

    /** Every other machine waits for no copy, and so keeps writing at its full rate while it is cut off. */
    static State writerOf(Instance process) {
        State state = process.cluster().state();
        return process.machine() % 2 == 0 ? state.confirmedBy(0) : state;
    }

    /** Returns all cells, the oldest first. The list grows with each {@link #add}. */
    List<DataCell> cells() {
        return cells;
    }

    DataCell add(DataCell cell) {
        cells.add(cell);
        byPlace.computeIfAbsent(new Place(cell.type, cell.collection, cell.key), place -> new ArrayList<>())
                .add(cell);
        return cell;
    }

    /** Returns the operations of a process. The list grows with each. */
    List<DataOperation> operations(Instance process) {
        return byProcess.computeIfAbsent(process.id(), id -> new ArrayList<>());
    }

    void started(Instance process) {
        model.started(process);
        observeAll(process);
        process.cluster().state().watch(new StateListener() {
            @Override
            public void onChange(StateChange change) {
                String key = new String(change.key().toArray(), StandardCharsets.UTF_8);
                byPlace.getOrDefault(new Place(change.type(), change.collection(), key), List.of())
                        .forEach(cell -> model.observe(process, cell));
            }

            // The model reads the cell anyway.
            @Override
            public void onGap(long dropped) {}
        });
    }

    void ended(Instance process) {
        observeAll(process);
        operations(process).forEach(operation -> operation.cell.busy = false);
    }

    private void observeAll(Instance process) {
        cells.forEach(cell -> model.observe(process, cell));
    }

    /** Returns a future that completes with the operation, whatever its result. */
    CompletableFuture<?> perform(Instance process, DataCell cell, boolean deletes, long ttl) {
        DataOperation operation = model.begin(process, cell, deletes, ttl);
        cell.busy = true;
        operations(process).add(operation);
        State state = writerOf(process);
        CompletableFuture<?> result =
                deletes ? cell.delete(state) : cell.write(state, operation.number, Duration.ofMillis(ttl));
        // A pause or other calls may come between the call and the node's turn.
        operation.queuedAt = process;
        ((NodeCluster<?>) process.cluster()).afterOwnCalls(() -> {
            operation.at = stage.now().toMillis();
            operation.queuedAt = null;
        });
        // On the scheduler, because a future would swallow what the model throws.
        return result.handle((done, failure) -> {
            process.scheduler().execute(() -> completed(process, operation, failure));
            return null;
        });
    }

    private void completed(Instance process, DataOperation operation, @Nullable Throwable failure) {
        operation.cell.busy = false;
        // A write without a second copy is applied all the same, and so owes everything that this model demands.
        if (failure == null || failure instanceof UnconfirmedWriteException) {
            model.acknowledged(process, operation);
        } else if (failure instanceof StateOverrun
                || failure instanceof CutOffException
                || (failure instanceof NodeLeavingException && process.phase() != Instance.Phase.RUNNING)) {
            operation.cell.history.remove(operation);
        } else if (!Conditions.isGone(process)) {
            throw model.violation(process, "a write has failed: " + failure, operation);
        }
    }
}
