package dev.hearsay.lab;

import dev.hearsay.core.Bounds;
import dev.hearsay.core.Event;
import dev.hearsay.core.Message;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Simulation;
import java.time.Duration;
import java.util.Map;
import org.teavm.jso.JSByRef;
import org.teavm.jso.JSExport;

/**
 * The tour's shared counter: ten complete nodes, at which the reader adds, and whose network the reader splits in half. A page
 * drives it as it drives a {@link Run}. Its records are the packets that carry a share of the counter, and each change of the
 * value that a node reads. Not thread-safe.
 */
public final class CounterRun {
    /** Long enough for the eye to follow a packet. */
    private static final Duration LATENCY = Duration.ofMillis(120);

    private static final double NANOS_PER_MILLI = 1e6;
    private static final int CARRIES_ENTRY = 0;

    private final Records records = new Records();
    private final long[] values = new long[CounterScene.MEMBERS];
    private final Simulation sim;

    CounterRun(int seed) {
        sim = CounterScene.cluster(seed, Network.fixed(LATENCY));
        sim.listen(new Recorder());
    }

    /** Advances virtual time to {@code untilMs}, unless that has passed. Returns the records since the last call. */
    @JSExport
    @JSByRef
    public double[] advance(double untilMs) {
        runUntil(untilMs);
        return records.take();
    }

    /**
     * Advances virtual time to the action's, unless that has passed, and applies it.
     *
     * @param actionJson {@code {"at": 2500, "do": "add", "node": 7}}; {@code split} and {@code heal} need no node
     * @throws IllegalArgumentException if it makes no sense
     */
    @JSExport
    public void act(String actionJson) {
        Map<?, ?> action = LabJson.object(actionJson);
        if (action.get("at") instanceof Double at) {
            runUntil(at);
        }
        int half = values.length / 2;
        switch (String.valueOf(action.get("do"))) {
            case "add" -> {
                int node = action.get("node") instanceof Double number ? number.intValue() : -1;
                CounterScene.addOne(sim, Bounds.range("node", node, 0, values.length - 1));
            }
            case "split" -> sim.partition(sim.nodes(0, half), sim.nodes(half, values.length));
            case "heal" -> sim.heal();
            default -> throw new IllegalArgumentException("do: must be add, split or heal");
        }
    }

    /** Returns the virtual time, in milliseconds. */
    @JSExport
    public double now() {
        return nanos() / NANOS_PER_MILLI;
    }

    /** Returns false, because members never stop probing each other. */
    @JSExport
    public boolean done() {
        return false;
    }

    private double nanos() {
        return (double) sim.now().toNanos();
    }

    private void runUntil(double millis) {
        double until = Math.min(millis, LabAction.MAX_MILLIS) * NANOS_PER_MILLI;
        sim.run(Duration.ofNanos(Math.max(0, (long) (until - nanos()))));
    }

    private static boolean carriesEntry(Message message) {
        if (message instanceof Message.Compound compound) {
            return compound.parts().stream().anyMatch(CounterRun::carriesEntry);
        }
        return message instanceof Message.State state
                && state.frame() instanceof StateFrame.News news
                && !news.entries().isEmpty();
    }

    private final class Recorder implements Simulation.Listener {
        @Override
        public void onCarried(SimNode from, SimNode to, Message message, long takes) {
            if (carriesEntry(message)) {
                records.packet(
                        nanos(), from.index(), to.index(), takes < 0 ? -1 : nanos() + (double) takes, CARRIES_ENTRY);
            }
        }

        @Override
        public void onEvent(SimNode node, Event event) {
            if (event instanceof Event.StateChanged) {
                long value = CounterScene.value(node);
                records.counter(nanos(), node.index(), (double) (value - values[node.index()]));
                values[node.index()] = value;
            }
        }
    }
}
