package dev.hearsay.experiment.fuzz;

import dev.hearsay.core.Prng;
import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.scenario.ScenarioFile;
import dev.hearsay.experiment.workload.WorkloadType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Makes scenario files in which 30 to 80 members run workloads during a deploy with new names. The last machines of each
 * region are off until the deploy starts them.
 */
final class RandomFleet {
    /** A fleet takes as long as dozens of small scenarios, so only a search that allows this many machines has any. */
    static final int FROM_MACHINES = 60;

    private static final int PERCENT = 5;
    private static final List<String> REGIONS = List.of("a", "b", "c");

    /** The first machines are the seeds and voters, and keep their names. */
    private static final int LASTING = 5;

    private final Dice dice;

    /** In each region, the machines that run at first. */
    private final int running;

    private final int spare;
    private final List<Object> faults = new ArrayList<>();

    private RandomFleet(long number, int most) {
        dice = new Dice(number);
        spare = dice.between(2, 5);
        running = (int) dice.spread(10, Math.min(26, most / REGIONS.size() - spare));
    }

    /** Returns whether the scenario of that number is a fleet. */
    static boolean isDrawn(long number, int most) {
        return most >= FROM_MACHINES && new Dice(Prng.mix(number ^ "fleet".hashCode())).chance(PERCENT);
    }

    static String text(long number, int most, WorkloadType workload) {
        return new RandomFleet(number, most).make(number, workload);
    }

    private String make(long number, WorkloadType workload) {
        ScenarioTree tree = ScenarioTree.empty();
        Map<String, Object> root = tree.root();
        root.put("name", String.format("fuzz-%016x", number));
        root.put("seed", (dice.nextLong() >>> 33) + "");
        root.put("duration", ConvergenceBound.LONGEST);
        Map<String, Object> cluster = ScenarioTree.section(root, "cluster");
        cluster.put("members", REGIONS.size() * (running + spare) + "");
        cluster.put("start", "join");
        cluster.put("seeds", "n0..n2");
        if (workload.needsDenseFaults() || dice.chance(30)) {
            cluster.put("stores", "all");
        }
        boolean distant = dice.chance(70);
        for (int region = 0; region < REGIONS.size(); region++) {
            ScenarioTree.section(cluster, "zones").put(REGIONS.get(region), running + spare + "");
            add(0, "power-off", machine(region, running) + ".." + machine(region, running + spare - 1));
            if (distant) {
                Map<String, Object> line = new LinkedHashMap<>();
                line.put(
                        "zones",
                        new ArrayList<Object>(
                                List.of(REGIONS.get(region), REGIONS.get((region + 1) % REGIONS.size()))));
                line.put("latency", dice.millis(40, 75));
                ScenarioTree.list(ScenarioTree.section(root, "network"), "between")
                        .add(line);
            }
        }
        int begins = dice.between(5_000, 40_000);
        disturb(dice.between(begins, deploy(begins)));
        root.put("faults", faults);
        ScenarioTree.section(root, "workload").put(workload.key(), new TreeMap<>(workload.draw(dice, 0)));
        ConvergenceBound.write(ScenarioFile.read("random", tree.text()), root);
        return tree.text();
    }

    /** Starts each spare machine, and stops an old one soon after. Returns about when that ends, in milliseconds. */
    private int deploy(int begins) {
        String stop = dice.chance(80) ? "leave" : "crash";
        int overlap = dice.between(0, 5_000);
        int at = begins;
        for (int place = 0; place < spare; place++) {
            for (int region = 0; region < REGIONS.size(); region++) {
                at += dice.between(1, 2_000);
                add(at, "restart", machine(region, running + place));
                add(at + overlap, stop, machine(region, LASTING + place));
            }
        }
        return at + overlap;
    }

    /** Adds a fault of a bystander or a region, or none. */
    private void disturb(int at) {
        String bystander = machine(dice.between(0, REGIONS.size() - 1), dice.between(0, LASTING - 1));
        String lasting = dice.millis(1_000, 40_000);
        switch (dice.weighted(25, 20, 20, 35)) {
            case 0 -> add(at, "pause", bystander).put("for", lasting);
            case 1 -> add(at, dice.pick("crash", "power-off"), bystander).put("for", lasting);
            case 2 ->
                add(at, "partition", new TreeMap<>(Map.of("between", "zone " + dice.pick(REGIONS))))
                        .put("for", lasting);
            default -> {}
        }
    }

    private String machine(int region, int place) {
        return "n" + (region * (running + spare) + place);
    }

    private Map<String, Object> add(int millis, String action, Object what) {
        Map<String, Object> fault = new LinkedHashMap<>();
        fault.put("at", Dice.millis(millis));
        fault.put(action, what);
        faults.add(fault);
        return fault;
    }
}
