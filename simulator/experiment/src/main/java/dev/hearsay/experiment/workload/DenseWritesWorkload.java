package dev.hearsay.experiment.workload;

import dev.hearsay.api.Keys;
import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.sweep.Plan;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Overwrites and deletes a few keys within milliseconds of each fault, which is when a wrong clock can still stamp a write.
 * The keys keep changing, so that later writes do not hide a loss. {@link DataModel} judges.
 */
public final class DenseWritesWorkload implements WorkloadType {
    @Override
    public String key() {
        return "dense-writes";
    }

    @Override
    public Plan read(Keys keys) {
        int writes = keys.count("writes", 8, 0, 1_000);
        int registerBytes = keys.count("register_bytes", Integer.BYTES, Integer.BYTES, 60_000);
        int floods = keys.count("floods", 0, 0, 100);
        return stage -> new Run(stage, writes, registerBytes, floods);
    }

    @Override
    public Map<String, String> draw(Dice dice, long bytesPerSecond) {
        return Map.of(
                "writes",
                dice.between(3, 10) + "",
                "register_bytes",
                dice.pick("4", "2000"),
                "floods",
                dice.pick("0", "0", "1"));
    }

    @Override
    public boolean needsDenseFaults() {
        return true;
    }

    private static final class Run implements WorkloadRun {
        /** Most operations go to one of so many newest cells. */
        private static final int RECENT = 4;

        private final Stage stage;
        private final Dice dice;
        private final int writes;
        private final int registerBytes;
        private final MapMirrors mirrors;
        private final DataModel model;
        private final DataClient client;

        Run(Stage stage, int writes, int registerBytes, int floods) {
            this.registerBytes = registerBytes;
            this.mirrors = new MapMirrors(stage, floods);
            this.stage = stage;
            this.dice = stage.dice();
            this.writes = writes;
            this.model = new DataModel(stage);
            this.client = new DataClient(stage, model);
            for (Duration fault : stage.faultTimes()) {
                for (int i = 0; i < writes; i++) {
                    Duration at = fault.plusNanos(dice.pick(-1_000, 1_000) * dice.spread(100, 2_000_000));
                    stage.after(at.abs(), () -> stage.atAnyActive(process -> act(process, pickCell())));
                }
            }
        }

        @Override
        public void started(Instance process) {
            client.started(process);
            mirrors.started(process);
            // It has heard no other clock yet.
            for (int i = 0; i < writes; i++) {
                DataCell cell = pickCell();
                act(process, cell);
                collideLater(cell, process.clock().millis());
            }
        }

        /** Has another member write the cell when its clock shows that very millisecond, so that the stamps are equal. */
        private void collideLater(DataCell cell, long wallMillis) {
            stage.atAnyActive(other -> {
                long wait = wallMillis - other.clock().millis();
                if (wait > 0 && wait < stage.workUntil().toMillis()) {
                    stage.after(Duration.ofMillis(wait), () -> act(other, cell));
                }
            });
        }

        private DataCell pickCell() {
            List<DataCell> cells = client.cells();
            int count = cells.size();
            return switch (dice.weighted(count == 0 ? 0 : 35, count == 0 ? 0 : 40, 18, 3, 4)) {
                case 0 -> dice.pick(cells.subList(Math.max(0, count - RECENT), count));
                case 1 -> dice.pick(cells);
                case 2 -> client.add(new DataCell.MapKey(MapMirrors.MAP, "k" + count, Integer.BYTES));
                case 3 -> client.add(new DataCell.SetElement("dense", "e" + count));
                default -> client.add(new DataCell.Register("dense-" + count, registerBytes));
            };
        }

        private void act(Instance process, DataCell cell) {
            if (stage.working() && process.isActive() && !cell.busy) {
                boolean deletes = !model.observe(process, cell).isEmpty() && dice.chance(40);
                var _ = client.perform(process, cell, deletes, 0);
            }
        }

        @Override
        public void ended(Instance process) {
            client.ended(process);
        }

        @Override
        public void verify() {
            model.verify(client.cells());
            mirrors.verify();
        }
    }
}
