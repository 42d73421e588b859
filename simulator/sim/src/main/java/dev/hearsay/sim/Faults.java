package dev.hearsay.sim;

import dev.hearsay.sim.time.MachineClock;
import java.time.Duration;
import java.util.List;

/** Applies the scenario's faults, and tells the {@link Invariants} which nodes to excuse for how long. */
final class Faults {
    /**
     * A node is excused if its clock drifts by more ppm than this. Below, timeouts are off by at most a tenth, which
     * they can spare: a probe waits for many round trips, and a suspicion for several chances to refute it.
     */
    static final double TOLERATED_PPM = 100_000;

    private final Engine engine;

    Faults(Engine engine) {
        this.engine = engine;
    }

    // ---- the network

    void heal(Cut cut) {
        if (engine.links().remove(cut)) {
            note(-1, "heal " + cut);
            engine.nodes().stream().filter(node -> cut.touches(node.index())).forEach(this::endExcuse);
        }
    }

    void heal() {
        note(-1, "heal");
        List<SimNode> victims = engine.nodes().stream()
                .filter(node -> engine.links().touches(node.index()))
                .toList();
        engine.links().healAll();
        victims.forEach(this::endExcuse);
    }

    void network(Network next) {
        engine.carrier().check(next);
        note(-1, "network " + text(next));
        lossMayEnd();
        engine.links().become(next);
    }

    void network(int one, int other, Network next) {
        engine.carrier().check(next);
        note(-1, "network between zones " + one + " and " + other + " " + text(next));
        lossMayEnd();
        engine.links().become(one, other, next);
    }

    /** Describes a network for the trace, in the same words for equal networks. */
    private static String text(Network network) {
        String text = "loses " + network.loss() + ", duplicates " + network.duplication();
        text += network.reordering() == 0 ? "" : ", reorders " + network.reordering();
        text += network.corruption() == 0 ? "" : ", corrupts " + network.corruption();
        return text
                + (network.bandwidth() == 0
                        ? ""
                        : ", carries " + network.bandwidth() + " bytes a second, queues " + network.queueBytes());
    }

    private void lossMayEnd() {
        Invariants checked = engine.invariants();
        if (checked != null && checked.lossy()) {
            checked.lossEnds(engine.now());
        }
    }

    // ---- machines

    void degrade(SimNode node, double lossIn, double lossOut) {
        note(node.index(), "loses " + lossIn + " of what comes in, " + lossOut + " of what goes out");
        boolean before = misjudges(node);
        engine.links().degrade(node, lossIn, lossOut);
        judge(node, before);
    }

    void slow(SimNode node, Duration perInput) {
        Processor.check(perInput);
        note(node.index(), "takes " + perInput.toNanos() + " ns for each input");
        boolean before = misjudges(node);
        engine.slow(node, perInput);
        judge(node, before);
    }

    void drift(SimNode node, double ppm) {
        MachineClock.check(ppm);
        note(node.index(), "its clock gains " + Math.round(ppm * 1_000) + " ns a second");
        boolean before = misjudges(node);
        engine.drift(node, ppm);
        judge(node, before);
    }

    /** Returns whether a fault of the machine makes it misjudge others. */
    private boolean misjudges(SimNode node) {
        return engine.links().degraded(node.index()) || node.isSlow() || Math.abs(node.drift()) > TOLERATED_PPM;
    }

    private void judge(SimNode node, boolean before) {
        Invariants checked = engine.invariants();
        if (checked != null && misjudges(node)) {
            checked.excuse(node);
            checked.distrust(node);
        } else if (checked != null && before) {
            endExcuse(node);
            checked.trust(node, engine.now());
        }
    }

    void excuse(SimNode node) {
        Invariants checked = engine.invariants();
        if (checked != null) {
            checked.excuse(node);
        }
    }

    /** Ends the node's excuse once its last fault is over. */
    void endExcuse(SimNode node) {
        Invariants checked = engine.invariants();
        if (checked != null
                && !node.isPaused()
                && !node.isBlocked()
                && !engine.links().touches(node.index())
                && !misjudges(node)) {
            checked.endExcuse(node, engine.now());
        }
    }

    void note(int node, String text) {
        engine.trace().command(engine.now(), node, text);
    }
}
