package dev.hearsay.lab;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.teavm.jso.JSByRef;
import org.teavm.jso.JSExport;

/**
 * A run of the lab, in virtual time. Settings, seed and actions decide everything that happens. Errors are {@link IllegalArgumentException} and {@link
 * IllegalStateException}, in a browser an {@code Error}, with a message for a person. Not thread-safe.
 */
public final class Run {
    /** The most actions that wait for their time. A guess. */
    static final int MAX_WAITING = 10_000;

    /** The most refused actions whose reasons are kept. A guess. */
    static final int MAX_REFUSED = 20;

    private static final double NANOS_PER_MILLI = 1e6;

    private final LabSettings settings;
    private final Records records = new Records();
    private final Model model;
    private final ActionRules rules;

    /** The future actions, the earliest first. */
    private final Deque<LabAction> waiting = new ArrayDeque<>();

    private final List<String> refused = new ArrayList<>();

    Run(LabSettings settings) {
        this.settings = settings;
        rules = new ActionRules(settings.nodes());
        model = settings.protocol() == Protocol.SWIM
                ? new SwimModel(settings, records)
                : new SpreadModel(settings, records);
    }

    /**
     * Advances virtual time to {@code untilMs}, or until there are {@code mostRecords} records.
     *
     * @param untilMs milliseconds, {@link #now} to {@value LabAction#MAX_MILLIS}; an earlier time lets no time pass
     * @param mostRecords 1 to {@value Records#MAX_RECORDS}. A few more may come, as the records of one moment stay together
     * @return the records since the last call, {@value Records#STRIDE} numbers each
     */
    @JSExport
    @JSByRef
    public double[] advance(double untilMs, int mostRecords) {
        if (!(untilMs <= LabAction.MAX_MILLIS)) {
            throw new IllegalArgumentException(
                    "untilMs '" + Numbers.finite(untilMs) + "': must be at most " + Numbers.text(LabAction.MAX_MILLIS));
        }
        if (mostRecords < 1 || mostRecords > Records.MAX_RECORDS) {
            throw new IllegalArgumentException(
                    "mostRecords '" + mostRecords + "': must be 1 to " + Records.MAX_RECORDS);
        }
        double until = Math.max(model.now(), Math.floor(untilMs * NANOS_PER_MILLI));
        boolean time = true;
        while (time) {
            LabAction next = waiting.peekFirst();
            boolean due = next != null && next.nanos() <= until;
            time = model.advance(due ? Math.max(model.now(), next.nanos()) : until, mostRecords) && due;
            if (time) {
                act(waiting.removeFirst());
            }
        }
        return records.take();
    }

    private void act(LabAction action) {
        try {
            model.act(rules.admit(action));
        } catch (IllegalArgumentException | IllegalStateException e) {
            if (refused.size() < MAX_REFUSED) {
                refused.add(Numbers.text(action.at()) + " ms, " + action.deed().text + ": " + e.getMessage());
            }
        }
    }

    /** Returns the virtual time, in milliseconds. */
    @JSExport
    public double now() {
        return model.now() / NANOS_PER_MILLI;
    }

    /**
     * Applies an action at its time, or at once if that has passed. It skips the nodes that it does not fit. If a later
     * one turns out to fit none, {@link #totals} lists it.
     *
     * @param actionJson {@code {"at": 2500, "do": "crash", "nodes": [17, 18]}}
     * @throws IllegalArgumentException if it makes no sense
     * @throws IllegalStateException if it cannot be done now
     */
    @JSExport
    public void act(String actionJson) {
        LabAction action = LabAction.of(actionJson);
        action.check(settings.nodes());
        if (action.nanos() <= model.now()) {
            model.act(rules.admit(action));
            return;
        }
        if (waiting.size() == MAX_WAITING) {
            throw new IllegalStateException(MAX_WAITING + " actions wait for their time already: no more are taken");
        }
        Deque<LabAction> later = new ArrayDeque<>();
        while (!waiting.isEmpty() && Objects.requireNonNull(waiting.peekLast()).nanos() > action.nanos()) {
            later.addFirst(waiting.removeLast());
        }
        waiting.addLast(action);
        waiting.addAll(later);
    }

    /** Returns the trace hash in hexadecimal. It is equal for equal runs, on a JVM and in a browser. */
    @JSExport
    public String hash() {
        return Long.toHexString(model.hash());
    }

    /**
     * Returns the counters of the whole run as a JSON object. {@code refused} lists the actions that were impossible at
     * their time.
     */
    @JSExport
    public String totals() {
        Map<String, Object> totals = model.totals();
        totals.put("refused", refused);
        return LabJson.of(totals);
    }

    /**
     * Returns the curve that theory predicts, as pairs of milliseconds and informed nodes; empty if there is no theory.
     */
    @JSExport
    @JSByRef
    public double[] theory() {
        return model.theory();
    }

    /**
     * Returns whether a rumor has come to rest: no node spreads it or will ask for it, and no packet is under way. SWIM
     * is never done.
     */
    @JSExport
    public boolean done() {
        return model.done();
    }

    /**
     * Returns a node's view of each member: 0 alive, 1 suspect, 2 failed, 3 left, 4 unknown.
     *
     * @throws IllegalArgumentException if there is no such node
     * @throws IllegalStateException if the protocol is not SWIM, or the node is down
     */
    @JSExport
    @JSByRef
    public byte[] view(int node) {
        if (node < 0 || node >= settings.nodes()) {
            throw new IllegalArgumentException(
                    "node " + node + " is not there: the nodes are 0 to " + (settings.nodes() - 1));
        }
        return model.view(node);
    }
}
