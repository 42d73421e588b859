package dev.hearsay.lab;

import dev.hearsay.lab.LabAction.Deed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Turns a run of the lab into a scenario file for {@code hearsay sim run}. That runs complete nodes, which send more
 * messages and draw other random numbers. So it repeats the experiment, but not the exact run.
 */
final class LabScenario {
    /** The limit that scenario files have. */
    static final int MAX_MEMBERS = 50_000;

    /** The shortest write that scenario files allow. */
    private static final int MIN_BYTES = 4;

    /** How long the scenario goes on after the last action. A guess. */
    private static final double REST_MILLIS = 60_000;

    /** The shortest time that the file tells apart. */
    private static final double INSTANT_MILLIS = 0.001;

    private final LabSettings settings;
    private final List<LabAction> actions;
    private final StringBuilder text = new StringBuilder();
    private final List<String> faults = new ArrayList<>();
    private final List<String> leftOut = new ArrayList<>();

    /** When each paused node was paused. */
    private final Map<Integer, Double> paused = new TreeMap<>();

    /** When the last pause of a node ended. */
    private final Map<Integer, Double> resumed = new TreeMap<>();

    private LabScenario(LabSettings settings, List<LabAction> actions) {
        this.settings = settings;
        this.actions = new ArrayList<>(actions);
        this.actions.sort((one, other) -> Double.compare(one.at(), other.at()));
    }

    /**
     * Returns the text of the file.
     *
     * @throws IllegalArgumentException if no scenario can say it
     */
    static String of(LabSettings settings, List<LabAction> actions) {
        if (settings.protocol() == Protocol.BROADCAST) {
            throw new IllegalArgumentException(
                    "protocol 'broadcast': a central server is no part of Hearsay, so no scenario can have it");
        }
        if (settings.nodes() > MAX_MEMBERS) {
            throw new IllegalArgumentException(
                    "n '" + settings.nodes() + "': a scenario has at most " + MAX_MEMBERS + " members");
        }
        actions.forEach(action -> action.check(settings.nodes()));
        LabScenario scenario = new LabScenario(settings, actions);
        scenario.write();
        return scenario.text.toString();
    }

    private void write() {
        faults();
        double last = actions.isEmpty() ? 0 : actions.get(actions.size() - 1).at();
        line("# From the lab: #" + LabLink.of(settings, actions));
        line("# Whole nodes instead of the lab's: the same experiment, not the same run.");
        leftOut.forEach(each -> line("# Left out: " + each));
        line("name: lab-" + settings.protocol().text);
        line("seed: " + settings.whole("seed"));
        line("duration: " + millis(Math.ceil(last) + REST_MILLIS));
        line("cluster: {members: " + settings.nodes() + "}");
        line("config:");
        if (settings.protocol() == Protocol.SWIM) {
            swim();
        } else {
            rumor();
        }
        double latency = settings.number("latency");
        line("network: {latency: " + millis(latency / 2) + ".." + millis(latency * 1.5) + ", loss: "
                + Numbers.text(settings.number("loss")) + " %}");
        if (settings.protocol().gossips()) {
            int bytes = Math.max(MIN_BYTES, settings.whole("bytes"));
            line("workload:");
            line("  state: {every: 1h, keys: 1, bytes: " + bytes + ", from: n0, start: 0, until: 0}");
        }
        if (!faults.isEmpty()) {
            line("faults:");
            faults.forEach(this::line);
        }
    }

    private void swim() {
        double period = settings.number("interval");
        line("  protocolPeriod: " + millis(period));
        line("  probeTimeout: " + millis(period / 2));
        line("  probeTimeoutFloor: " + millis(period / 10));
        line("  goneTimeout: " + millis(period / 2));
        line("  gossipInterval: " + millis(period / 5));
        line("  gossipFanout: " + settings.whole("fanout"));
        line("  gossipToTheDead: " + millis(period * 30));
        line("  pushPullInterval: " + millis(period * 30));
        line("  reconnectInterval: " + millis(period * 30));
        line("  streamTimeout: " + millis(period * 10));
        line("  guards: " + settings.whole("guards"));
    }

    private void rumor() {
        Protocol protocol = settings.protocol();
        String interval = millis(settings.number("interval"));
        double exchange = settings.number("exchange");
        String never = "365d";
        line("  forwardDelay: " + interval);
        line("  state:");
        line("    mode: " + protocol.text);
        line("    fanout: " + settings.whole("fanout"));
        line("    rounds: " + settings.whole("rounds"));
        line("    round: " + interval);
        line("    exchange: " + (!protocol.pushes() ? interval : exchange == 0 ? never : millis(exchange)));
    }

    // ---- actions

    /**
     * Turns the actions into faults, in order. An impossible action is left out, and a pause lasts until the action
     * that ends it.
     */
    private void faults() {
        ActionRules rules = new ActionRules(settings.nodes());
        for (int i = 0; i < actions.size(); i++) {
            LabAction action = actions.get(i);
            try {
                action = rules.admit(action);
            } catch (IllegalStateException e) {
                if (leftOut.size() < Run.MAX_REFUSED) {
                    leftOut.add(action.deed().text + " at " + millis(action.at()) + ", because " + e.getMessage());
                }
                continue;
            }
            switch (action.deed()) {
                case CRASH, RESTART, PAUSE, RESUME -> processes(action);
                case PARTITION ->
                    fault(action.at(), untilHealed(i), "partition: {between: " + members(action.nodes()) + "}");
                case HEAL -> {
                    // The partitions that it ends say so themselves.
                }
                case LOSS -> fault(action.at(), -1, "network: {loss: " + Numbers.text(action.value()) + " %}");
            }
        }
        new ArrayList<>(paused.keySet()).forEach(node -> endPause(node, -1));
    }

    private double untilHealed(int from) {
        for (LabAction action : actions.subList(from, actions.size())) {
            if (action.deed() == Deed.HEAL) {
                return action.at();
            }
        }
        return -1;
    }

    private void processes(LabAction action) {
        double at = action.at();
        for (int node : action.nodes()) {
            if (action.deed() == Deed.PAUSE) {
                // At one moment, a scenario begins its faults first. The end of the last pause would end this one.
                paused.put(node, resumed.getOrDefault(node, -1.0) == at ? at + INSTANT_MILLIS : at);
            } else if (paused.containsKey(node)) {
                endPause(node, at);
            }
        }
        if (action.deed() == Deed.CRASH || action.deed() == Deed.RESTART) {
            fault(at, -1, action.deed().text + ": " + members(action.nodes()));
        }
    }

    private void endPause(int node, double at) {
        double since = Objects.requireNonNull(paused.remove(node));
        resumed.put(node, at);
        fault(since, at, "pause: n" + node);
    }

    /** Adds a fault, which lasts for good if {@code until} is -1. One that ends as it begins is none. */
    private void fault(double at, double until, String what) {
        if (until < 0 || until > at) {
            String lasting = until > at ? ", for: " + millis(until - at) : "";
            faults.add("  - {at: " + millis(at) + lasting + ", " + what + "}");
        }
    }

    private static String members(List<Integer> nodes) {
        return "[n" + LabLink.ranges(nodes, "..n", ", n") + "]";
    }

    private static String millis(double millis) {
        return millis == 0 ? "0" : Numbers.text(millis) + "ms";
    }

    private void line(String line) {
        text.append(line).append('\n');
    }
}
