package dev.hearsay.experiment.fuzz;

import dev.hearsay.core.Prng;
import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.scenario.ScenarioFile;
import dev.hearsay.experiment.workload.Disturbance;
import dev.hearsay.experiment.workload.WorkloadType;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Makes scenario files that run workloads on the library. Clusters are small, and settings stay near the defaults. */
final class RandomDeployment {
    private static final int MAX_MEMBERS = 7;

    private RandomDeployment() {}

    /** Returns the file of that number, with those workloads and at most so many members. */
    static String text(long number, int most, List<WorkloadType> workloads, boolean overloads) {
        Dice dice = new Dice(number);
        int members = Math.min(most, dice.chance(70) ? dice.between(3, 4) : dice.between(2, MAX_MEMBERS));
        // Thin links make a long transfer cheap, but only workloads that do little can live on them.
        boolean thin = workloads.stream().allMatch(WorkloadType::runsForDays) && dice.chance(12);
        // Slow timers would not tick during that transfer.
        Tempo tempo = thin ? Tempo.MINUTES : tempo(dice, workloads);
        ScenarioTree tree = ScenarioTree.empty();
        Map<String, Object> root = tree.root();
        root.put("name", String.format("fuzz-%016x", number));
        root.put("seed", (dice.nextLong() >>> 33) + "");
        root.put("duration", ConvergenceBound.LONGEST);

        Map<String, Object> cluster = ScenarioTree.section(root, "cluster");
        cluster.put("members", members + "");
        cluster.put("start", "join");
        drawZones(new Dice(Prng.mix(number ^ "zones".hashCode())), members, cluster);
        boolean stores = tempo == Tempo.SECONDS || dice.chance(75);
        if (stores) {
            cluster.put("stores", dice.chance(60) ? "all" : "n0..n" + dice.between(0, members - 1));
        }
        cluster.put("uptime", dice.pick("1m", "3h", "300d"));
        RandomScenario.putUnlessEmpty(root, "config", tempo.config(dice));

        long bandwidth = 1_000 * (thin ? dice.spread(30, 60) : dice.chance(25) ? dice.spread(125, 2_500) : 0);
        RandomScenario.putUnlessEmpty(root, "network", network(dice, bandwidth));

        Set<Disturbance.Kind> avoided = EnumSet.noneOf(Disturbance.Kind.class);
        workloads.forEach(workload -> avoided.addAll(workload.avoids()));
        if (!workloads.stream().allMatch(workload -> workload.favors().contains(Disturbance.Kind.WRONG_KEY))) {
            // The other promises assume that members share a key.
            avoided.add(Disturbance.Kind.WRONG_KEY);
        }
        Set<Disturbance.Kind> favored = EnumSet.noneOf(Disturbance.Kind.class);
        workloads.forEach(workload -> favored.addAll(workload.favors()));
        List<Object> faults = tempo == Tempo.SECONDS
                ? DenseFaults.make(dice, members)
                : new RandomOperations(dice, members, stores, tempo, avoided).make(favored, thin);
        if (overloads && !avoided.contains(Disturbance.Kind.SLOW)) {
            RandomOverload.draw(number, members, faults, true);
        }
        RandomTransport.draw(number, root, faults, !avoided.contains(Disturbance.Kind.CUT));
        if (!faults.isEmpty()) {
            root.put("faults", faults);
        }
        for (WorkloadType workload : workloads) {
            // Sorted, because the order of a map that a workload returns may differ between runs.
            ScenarioTree.section(root, "workload").put(workload.key(), new TreeMap<>(workload.draw(dice, bandwidth)));
        }
        ConvergenceBound.write(ScenarioFile.read("random", tree.text()), root);
        return tree.text();
    }

    private static void drawZones(Dice dice, int members, Map<String, Object> cluster) {
        int left = dice.chance(40) ? members : 0;
        for (char name = 'a'; left > 0; name++) {
            int size = dice.between(1, Math.min(left, members - 1));
            ScenarioTree.section(cluster, "zones").put(String.valueOf(name), size + "");
            left -= size;
        }
    }

    private static Tempo tempo(Dice dice, List<WorkloadType> workloads) {
        if (workloads.stream().allMatch(WorkloadType::needsDenseFaults)) {
            return Tempo.SECONDS;
        }
        if (workloads.stream().allMatch(WorkloadType::runsForDays)) {
            return List.of(Tempo.MINUTES, Tempo.SHORT_MEMORY, Tempo.HOURS, Tempo.DAYS)
                    .get(dice.weighted(30, 20, 3, 47));
        }
        return workloads.stream().allMatch(WorkloadType::needsLongFaults) && dice.chance(70)
                ? Tempo.HALF_HOUR
                : Tempo.MINUTES;
    }

    private static Map<String, Object> network(Dice dice, long bandwidth) {
        Map<String, Object> network = new LinkedHashMap<>();
        if (dice.chance(15)) {
            network.put("latency", dice.pick("2ms", "5ms..30ms"));
        }
        if (dice.chance(10)) {
            network.put("loss", dice.percent(1));
        }
        if (bandwidth > 0) {
            network.put("bandwidth", bandwidth / 1_000 + " kB/s");
        }
        return network;
    }
}
