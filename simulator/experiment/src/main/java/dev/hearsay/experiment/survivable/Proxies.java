package dev.hearsay.experiment.survivable;

import dev.hearsay.api.Seeds;
import dev.hearsay.core.Prng;
import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.survivable.Script.Trait;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Members that only look up the replicas' service. They join when the rest of a run has been judged, and a firewall then
 * separates them from the others for a while. They are at most half of the cluster, so no look-up may be empty.
 */
final class Proxies {
    private static final int MOST = 3;
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Duration BETWEEN_LOOKUPS = Duration.ofMillis(100);

    private final World world;
    private final SimulatedClusters clusters;
    private final List<Integer> machines;

    /** The proxies get the last machines. */
    Proxies(World world) {
        this.world = world;
        this.clusters = world.clusters();
        int others = world.running().size();
        // In a cluster of two, Java's look-ups take the loss of the other member for real.
        int count = others < 2 ? 0 : Math.min(machines(world.script()), others);
        this.machines = IntStream.range(clusters.size() - count, clusters.size())
                .boxed()
                .toList();
    }

    /** Returns how many machines they need. Has random numbers of its own, so the script does not depend on them. */
    static int machines(Script script) {
        Dice dice = new Dice(Prng.mix(script.seed() + 7));
        return script.has(Trait.REQUESTS) && dice.chance(20) ? dice.between(1, MOST) : 0;
    }

    int count() {
        return machines.size();
    }

    void verifySplit(Dice dice) {
        List<Integer> others =
                world.running().stream().map(Application::machine).toList();
        Seeds seeds = Seeds.of(others.stream().map(clusters::address).toList());
        machines.forEach(machine -> clusters.restart(machine).seeds(seeds));
        clusters.await("a proxy does not find all replicas", this::listAllReplicas, PATIENCE);

        clusters.partition(machines, others);
        Duration end = clusters.now().plusMillis(dice.between(5_000, 60_000));
        while (clusters.now().compareTo(end) < 0) {
            lookUp();
        }
        clusters.heal();
        end = clusters.now().plus(PATIENCE);
        while (!listAllReplicas()) {
            if (clusters.now().compareTo(end) >= 0) {
                throw clusters.violation(Ledger.NOBODY, "a proxy does not find all replicas after a split");
            }
            lookUp();
        }
        machines.forEach(machine -> clusters.await(clusters.terminate(machine), PATIENCE));
    }

    private void lookUp() {
        clusters.run(BETWEEN_LOOKUPS);
        for (int machine : machines) {
            if (clusters.cluster(machine).services().instances(Application.NAME).isEmpty()) {
                world.ledger().fail(machine, "a proxy's look-up is empty, although the replicas run");
            }
        }
    }

    private boolean listAllReplicas() {
        long replicas = world.running().stream().filter(Application::isServing).count();
        return machines.stream()
                .map(machine -> clusters.cluster(machine).services().allInstances(Application.NAME))
                .allMatch(instances -> instances.size() == replicas);
    }
}
