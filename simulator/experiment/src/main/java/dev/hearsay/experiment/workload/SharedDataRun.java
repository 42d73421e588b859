package dev.hearsay.experiment.workload;

import static dev.hearsay.experiment.workload.SharedDataWorkload.BURSTS;
import static dev.hearsay.experiment.workload.SharedDataWorkload.BURST_BYTES;
import static dev.hearsay.experiment.workload.SharedDataWorkload.LARGE_BYTES;

import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.workload.DataCell.CounterShare;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The application of the shared-data workload. */
final class SharedDataRun implements WorkloadRun {
    /** What an entry takes on the wire beside its value, generously. */
    private static final int OVERHEAD_BYTES = 100;

    private static final int SMALL_BYTES = 20;

    /** Half of the changes go to one of so many newest cells, so that they meet other operations and faults. */
    private static final int RECENT = 6;

    private final SharedDataWorkload.Settings settings;
    private final Stage stage;
    private final Dice dice;
    private final DataModel model;
    private final HandoffChecks handoffs;
    private final DataClient client;
    private final List<DataCell> cells;
    private final List<DataCell> changeable = new ArrayList<>();
    private final List<Writer> writers = new ArrayList<>();
    private long stateBytes;
    private int bursts;

    /** What is kept about one process. */
    private static final class Writer {

        @Nullable DataCell counter;

        Runnable onLeft = () -> {};
    }

    SharedDataRun(SharedDataWorkload.Settings settings, Stage stage) {
        this.settings = settings;
        this.stage = stage;
        this.dice = stage.dice();
        this.model = new DataModel(stage);
        this.handoffs = new HandoffChecks(stage, model);
        this.client = new DataClient(stage, model);
        this.cells = client.cells();
        schedule();
    }

    /** Most operations come shortly before or after a fault begins or ends, because a run may last for days. */
    private void schedule() {
        long until = Math.max(1, stage.workUntil().toMillis());
        List<Duration> faults = stage.faultTimes();
        for (int i = 0; i < settings.writes(); i++) {
            long at = faults.isEmpty() || dice.chance(25)
                    ? until * dice.between(0, 1_000_000) / 1_000_000
                    : dice.pick(faults).toMillis() + dice.pick(-1, 1) * dice.spread(1, until);
            stage.after(Duration.ofMillis(Math.floorMod(at, until + 1)), () -> stage.atAnyActive(this::act));
        }
    }

    @Override
    public void started(Instance process) {
        writers.add(new Writer());
        client.started(process);
        if (process.id() == 0) {
            fill(process, "large", LARGE_BYTES, settings.large());
            fill(process, "small", BURST_BYTES, settings.small());
        }
        if (stage.working() && settings.writes() > 0) {
            act(process);
        }
    }

    /** Writes so many values, a large one's worth at a time: slowly enough not to overrun the node. */
    private void fill(Instance process, String map, int bytes, int left) {
        int count = Math.min(left, LARGE_BYTES / bytes);
        for (int i = 0; i < count; i++) {
            DataCell cell = add(new DataCell.MapKey(map, "k" + cells.size(), bytes), bytes);
            var _ = client.perform(process, cell, false, 0);
        }
        if (count > 0) {
            Runnable next = () -> fill(process, map, bytes, left - count);
            var _ = process.scheduler().schedule(next, 20, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public CompletionStage<?> stopping(Instance process) {
        List<CompletableFuture<?>> results = new ArrayList<>();
        if (bursts < BURSTS && dice.chance(60)) {
            bursts++;
            for (int i = 0; i < settings.burst(); i++) {
                DataCell cell = add(new DataCell.MapKey("burst", "k" + cells.size(), BURST_BYTES), BURST_BYTES);
                results.add(client.perform(process, cell, false, 0));
            }
        }
        if (settings.writes() > 0) {
            stage.untilEnd(process, () -> act(process));
        }
        Writer writer = writers.get(process.id());
        writer.onLeft = handoffs.leaving(process, client.operations(process), stateBytes);
        return CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public void ended(Instance process) {
        client.ended(process);
        if (process.phase() == Instance.Phase.LEFT) {
            writers.get(process.id()).onLeft.run();
        }
    }

    @Override
    public void verify() {
        model.verify(cells);
    }

    /** Does one random operation. */
    private void act(Instance process) {
        boolean expires = dice.between(0, 999) < settings.expiring() * 1_000;
        long ttl = expires ? dice.spread(100, Math.max(100, stage.workUntil().toMillis())) : 0;
        DataCell cell = switch (dice.weighted(changeable.isEmpty() ? 0 : 10, 4, 2, 1, 2)) {
            case 0 ->
                dice.pick(
                        dice.chance(50)
                                ? changeable
                                : changeable.subList(Math.max(0, changeable.size() - RECENT), changeable.size()));
            case 1 -> changeable(new DataCell.MapKey("map", "k" + cells.size(), SMALL_BYTES));
            case 2 -> changeable(new DataCell.SetElement("set", "e" + cells.size()));
            case 3 -> changeable(new DataCell.Register("register-" + cells.size(), Integer.BYTES));
            default ->
                expires ? add(new CounterShare("expiring-" + cells.size(), 0, false), SMALL_BYTES) : counter(process);
        };
        boolean counts = cell instanceof CounterShare;
        if (!cell.busy && !(counts && cell.history.size() == CounterShare.MAX_ADDITIONS)) {
            boolean deletes = !counts && !model.observe(process, cell).isEmpty() && dice.chance(60);
            var _ = client.perform(process, cell, deletes, deletes ? 0 : ttl);
        }
    }

    private DataCell counter(Instance process) {
        Writer writer = writers.get(process.id());
        if (writer.counter == null) {
            int counter = process.id() / CounterShare.SHARES;
            writer.counter = add(
                    new CounterShare("counter-" + counter, process.id() % CounterShare.SHARES, counter % 2 == 1),
                    SMALL_BYTES);
        }
        return writer.counter;
    }

    private DataCell changeable(DataCell cell) {
        changeable.add(cell);
        return add(cell, SMALL_BYTES);
    }

    private DataCell add(DataCell cell, int bytes) {
        client.add(cell);
        stateBytes += bytes + OVERHEAD_BYTES;
        return cell;
    }
}
