package dev.hearsay.lab;

import dev.hearsay.core.Bounds;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.NodeDelegate;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.Views;
import dev.hearsay.core.state.Write;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A counter of shared state diverges in a split, and merges afterwards. Each member adds 1 a second until the split ends. */
final class CounterScene {
    static final int MEMBERS = 10;

    private static final int STEP_MILLIS = 100;
    private static final int SPLIT_MILLIS = 10_000;
    private static final int AFTERWARDS_MILLIS = 40_000;
    private static final String COUNTER = "visits";

    private static final class SharesState implements NodeDelegate {
        @Override
        public boolean serf() {
            return true;
        }

        @Override
        public Bytes localState(boolean join) {
            return Bytes.EMPTY;
        }

        @Override
        public StateConfig stateConfig() {
            return StateConfig.DEFAULTS;
        }
    }

    private CounterScene() {}

    /** See {@link Lab#counter}. */
    static String json(int cut, int seconds, int loss, int seed) {
        Bounds.range("cut", cut, 1, MEMBERS - 1);
        int heal = SPLIT_MILLIS + Bounds.range("seconds", seconds, 1, 300) * 1000;
        Simulation sim =
                cluster(seed, Network.fixed(Duration.ofMillis(1)).withLoss(Bounds.range("loss", loss, 0, 50) / 100.0));
        List<Long> added = new ArrayList<>();
        List<Long> cutOff = new ArrayList<>();
        List<Long> others = new ArrayList<>();
        long total = 0;
        int mergedAfter = -1;
        for (int millis = 0; millis <= heal + AFTERWARDS_MILLIS; millis += STEP_MILLIS) {
            added.add(total);
            cutOff.add(value(sim.node(0)));
            others.add(value(sim.node(cut)));
            if (millis == SPLIT_MILLIS) {
                sim.partition(sim.nodes().subList(0, cut), sim.nodes().subList(cut, MEMBERS));
            }
            if (millis < heal) {
                addOne(sim, (int) (total++ % MEMBERS));
            } else if (millis == heal) {
                sim.heal();
            } else if (mergedAfter < 0 && allRead(sim, total)) {
                mergedAfter = millis - heal;
            }
            sim.run(Duration.ofMillis(STEP_MILLIS));
        }
        Map<String, Object> scene = new LinkedHashMap<>();
        scene.put("step", STEP_MILLIS);
        scene.put("heal", heal);
        scene.put("end", heal + AFTERWARDS_MILLIS);
        scene.put("added", added);
        scene.put("cutOff", cutOff);
        scene.put("others", others);
        scene.put("mergedAfter", mergedAfter);
        return LabJson.of(scene);
    }

    /** Starts members that know each other, and share state. */
    static Simulation cluster(int seed, Network network) {
        return Simulation.of(MEMBERS)
                .seed(seed)
                .network(network)
                .delegates(node -> new SharesState())
                .warm()
                .unchecked()
                .start();
    }

    static void addOne(Simulation sim, int member) {
        sim.command(
                member, "add", (node, now, out) -> node.state().write(new Write.CounterAdd(COUNTER, 1, 0), now, out));
    }

    private static boolean allRead(Simulation sim, long total) {
        return sim.nodes().stream().allMatch(node -> value(node) == total);
    }

    /** No share expires, so the time does not matter. */
    static long value(SimNode node) {
        return Views.counter(node.core().state().entries(), COUNTER, 0);
    }
}
