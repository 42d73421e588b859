package dev.hearsay.experiment.survivable;

import dev.hearsay.api.Codec;
import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.State;
import dev.hearsay.experiment.Dice;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.StoreCopy;
import java.time.Duration;
import java.util.List;

/**
 * Ends a run that has state files. Its last replicas start again, as each other's seeds, and lose power together. Up to
 * half of them lose their file too, and boot first. None may become ready without the data, and all must return.
 */
final class PowerCut {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final String KEY = "before-the-power-cut";

    private final World world;
    private final SimulatedClusters clusters;
    private final List<Integer> machines;

    /** Needs at least two machines, whose processes have ended. */
    PowerCut(World world, List<Integer> machines) {
        this.world = world;
        this.clusters = world.clusters();
        this.machines = machines;
    }

    void verify(Dice dice) {
        machines.forEach(this::boot);
        awaitReady();
        clusters.await(map(machines.get(0)).put(KEY, "kept"), PATIENCE);
        clusters.await(
                "a write has not spread",
                () -> machines.stream().allMatch(each -> map(each).get(KEY) != null),
                PATIENCE);
        clusters.run(Duration.ofSeconds(1));
        machines.forEach(clusters::powerOff);

        int withoutFile = dice.between(1, machines.size() / 2);
        machines.subList(0, withoutFile).forEach(machine -> clusters.restoreStore(machine, StoreCopy.EMPTY));
        for (int machine : machines) {
            boot(machine);
            var _ = clusters.cluster(machine).ready().thenRun(() -> {
                if (map(machine).get(KEY) == null) {
                    world.ledger().fail(machine, "the replica is ready without the data after a power cut");
                }
            });
            clusters.run(Duration.ofMillis(dice.between(0, 40_000)));
        }
        awaitReady();
    }

    private void boot(int machine) {
        clusters.restart(machine)
                .seeds(Seeds.of(machines.stream().map(clusters::address).toList()));
    }

    private void awaitReady() {
        clusters.await(
                "a replica is not ready after a cold start",
                () -> machines.stream()
                        .allMatch(each -> clusters.cluster(each).lifecycle().phase() == Phase.READY),
                PATIENCE);
    }

    private State.SharedMap<String> map(int machine) {
        return clusters.cluster(machine).state().map(Application.NAME, Codec.TEXT);
    }
}
