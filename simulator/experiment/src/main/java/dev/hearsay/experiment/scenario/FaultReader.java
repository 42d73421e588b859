package dev.hearsay.experiment.scenario;

import dev.hearsay.experiment.scenario.Fault.Action;
import dev.hearsay.experiment.scenario.Fault.When;
import dev.hearsay.sim.Network;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/** Reads the list of faults: each item has a time, perhaps a duration, and one action. */
final class FaultReader {
    /** Most beginnings of faults in a scenario, repetitions counted. */
    static final int MAX_BEGINNINGS = 10_000;

    /** The readers of the actions, by their keys. */
    private static final Map<String, Reader> ACTIONS = actions();

    private final Section item;
    private final Members members;

    private FaultReader(Section item, Members members) {
        this.item = item;
        this.members = members;
    }

    /** Reads one action. */
    private interface Reader {
        Action read(FaultReader at, String key);
    }

    static List<Fault> read(List<Section> items, Members members, Duration duration) {
        List<Fault> faults = new ArrayList<>();
        for (Section item : items) {
            new FaultReader(item, members).read(duration, faults);
        }
        return List.copyOf(faults);
    }

    private void read(Duration duration, List<Fault> faults) {
        When when = when(duration);
        List<String> asked = new ArrayList<>();
        ACTIONS.forEach((key, reader) -> {
            if (item.has(key)) {
                asked.add(key);
                if (asked.size() == 1) {
                    faults.add(new Fault(item.line(), when, reader.read(this, key), key + text(key)));
                }
            }
        });
        if (asked.size() != 1) {
            String found = asked.isEmpty() ? "there is none" : "there are " + String.join(" and ", asked);
            item.problem(
                    "",
                    "must have exactly one action, but " + found + "; actions are "
                            + String.join(", ", ACTIONS.keySet()));
        }
        item.end();
    }

    /** Returns the action's value in one line. */
    private String text(String key) {
        return " " + YamlTree.oneLine(item.node(key));
    }

    private When when(Duration duration) {
        Duration at = item.required("at", Duration.ZERO, Quantity.DURATION);
        Duration lasting = item.value("for", Duration.ZERO, Quantity.SOME_TIME);
        Duration every = item.value("every", Duration.ZERO, Quantity.SOME_TIME);
        int times = item.value("times", 1, Quantity.count(1, MAX_BEGINNINGS));
        if (item.has("every") != item.has("times")) {
            item.problem(item.has("every") ? "every" : "times", "'every' and 'times' belong together");
        } else if (item.has("every") && every.compareTo(lasting) <= 0) {
            item.problem("every", "must be longer than 'for', " + show(lasting));
        }
        When when = new When(at, lasting, every, item.has("every") ? times : 1);
        if (when.last().minus(lasting).compareTo(duration) >= 0) {
            item.problem("at", "never happens, or not each time: the scenario ends at " + show(duration));
        }
        return when;
    }

    /** Formats a duration as in scenario files. */
    static String show(Duration time) {
        long millis = time.toMillis();
        if (millis % 1000 != 0) {
            return millis + "ms";
        }
        long seconds = time.toSeconds();
        return seconds % 60 == 0 && seconds > 0 ? seconds / 60 + "m" : seconds + "s";
    }

    private static Map<String, Reader> actions() {
        Map<String, Reader> actions = new LinkedHashMap<>();
        actions.put("crash", (at, key) -> new Fault.Crash(at.who(key)));
        actions.put("power-off", (at, key) -> new Fault.PowerOff(at.who(key)));
        actions.put("restart", (at, key) -> new Fault.Restart(at.who(key), false));
        actions.put("restart-elsewhere", (at, key) -> new Fault.Restart(at.who(key), true));
        actions.put("leave", (at, key) -> new Fault.Leave(at.who(key)));
        actions.put("pause", (at, key) -> new Fault.Pause(at.who(key)));
        actions.put("block", (at, key) -> new Fault.Block(at.who(key)));
        actions.put("partition", mapping(FaultReader::partition));
        actions.put("cut", mapping(FaultReader::cut));
        actions.put("degrade", mapping(FaultReader::degrade));
        actions.put("break-streams", (at, key) -> new Fault.BreakStreams(at.who(key)));
        actions.put("kill-proxy", (at, key) -> new Fault.KillProxy(at.who(key)));
        actions.put("slow", mapping(FaultReader::slow));
        actions.put("drift", mapping(FaultReader::drift));
        actions.put("network", mapping(FaultReader::network));
        actions.put("rolling-restart", withEnd(mapping(FaultReader::rolling)));
        actions.put("churn", withEnd(mapping(FaultReader::churn)));
        actions.put("pauses", withEnd(mapping(FaultReader::pauses)));
        actions.put("cut-link", mapping(FaultReader::cutLink));
        actions.put("full-restart", withEnd(mapping(FaultReader::fullRestart)));
        actions.put("wrong-key-rollout", withEnd((at, key) -> new Fault.WrongKeyRollout(at.who(key))));
        actions.put("scale", mapping(FaultReader::scale));
        actions.put("replace", (at, key) -> new Fault.Replace(at.who(key)));
        actions.put("restore", withEnd(mapping(FaultReader::restore)));
        actions.put("job", withEnd((at, key) -> new Fault.Job(at.who(key))));
        actions.put("force-leave", (at, key) -> new Fault.ForceLeave(at.who(key)));
        actions.put("set-clock", mapping(FaultReader::setClock));
        actions.put("drop-connections", (at, key) -> new Fault.DropConnections(at.who(key)));
        actions.put("reject-tasks", (at, key) -> new Fault.RejectTasks(at.who(key)));
        actions.put("flood", withEnd(mapping(FaultReader::flood)));
        actions.put("delay-tasks", mapping(FaultReader::delayTasks));
        return actions;
    }

    /** Reads an action whose value is a mapping, and reports the keys that it does not know. */
    private static Reader mapping(BiFunction<FaultReader, Section, Action> reader) {
        return (at, key) -> {
            Section section = at.item.section(key);
            Action action = reader.apply(at, section);
            section.end();
            return action;
        };
    }

    /** Reads an action that needs {@code for}. */
    private static Reader withEnd(Reader reader) {
        return (at, key) -> {
            if (!at.item.has("for")) {
                at.item.problem(key, "needs 'for': how long it goes on");
            }
            return reader.read(at, key);
        };
    }

    /** Returns the keys of all actions. */
    static Set<String> keys() {
        return ACTIONS.keySet();
    }

    private MemberSelector who(String key) {
        return MemberSelector.one(item, key, members);
    }

    private Action partition(Section sides) {
        MemberSelector between = MemberSelector.one(sides, "between", members);
        MemberSelector and = MemberSelector.read(sides, "and", REST, members);
        return new Fault.Partition(between, and);
    }

    private Action cut(Section sides) {
        MemberSelector from = MemberSelector.read(sides, "from", REST, members);
        MemberSelector to = MemberSelector.read(sides, "to", REST, members);
        if (from.isRest() && to.isRest()) {
            sides.problem("", "one of 'from' and 'to' must name somebody");
        }
        return new Fault.Cut(from, to);
    }

    private static final MemberSelector REST = new MemberSelector("rest", List.of(new MemberSelector.Rest()));

    private Action degrade(Section section) {
        MemberSelector who = MemberSelector.one(section, "who", members);
        double in = section.value("in", 0.0, Quantity.SHARE_OF);
        double out = section.value("out", 0.0, Quantity.SHARE_OF);
        if (in == 0 && out == 0) {
            section.problem("", "'in' or 'out' must be above 0 %");
        }
        return new Fault.Degrade(who, in, out);
    }

    private Action slow(Section section) {
        MemberSelector who = MemberSelector.one(section, "who", members);
        Duration by = section.required("by", Duration.ofMillis(1), Quantity.SOME_TIME);
        return new Fault.Slow(who, by);
    }

    private Action drift(Section section) {
        MemberSelector who = MemberSelector.one(section, "who", members);
        double by = section.required(
                "by",
                1.0,
                Quantity.PARTS_PER_MILLION.where(
                        "must be a deviation of at most 50 %, such as 200 ppm or -1 %",
                        ppm -> Math.abs(ppm) <= 500_000));
        return new Fault.Drift(who, by);
    }

    private Action network(Section section) {
        UnaryOperator<Network> change = NetworkPlan.change(section);
        if (section.keys().isEmpty()) {
            section.problem("", "says nothing: must have loss, latency or another property of the network");
        }
        return new Fault.ChangeNetwork(change);
    }

    private Action rolling(Section section) {
        MemberSelector who = MemberSelector.read(section, "who", MemberSelector.ALL, members);
        Duration every = section.required("every", Duration.ofSeconds(10), Quantity.SOME_TIME);
        Duration down = section.value("down", Duration.ofSeconds(3), Quantity.SOME_TIME);
        boolean leave = section.value("leave", true, Quantity.YES_NO);
        int atOnce = section.value("at-once", 1, Quantity.count(1, members.count()));
        boolean replace = section.value("replace", false, Quantity.YES_NO);
        return new Fault.RollingRestart(who, every, down, leave, atOnce, replace);
    }

    private Action churn(Section section) {
        MemberSelector who = MemberSelector.read(section, "who", MemberSelector.ALL, members);
        int perMinute = section.required("per-minute", 1, Quantity.count(1, 100_000));
        Duration down = section.value("down", Duration.ofSeconds(30), Quantity.SOME_TIME);
        return new Fault.Churn(who, perMinute, down);
    }

    private Action pauses(Section section) {
        MemberSelector who = MemberSelector.read(section, "who", MemberSelector.ALL, members);
        Duration every = section.required("every", Duration.ofSeconds(15), Quantity.SOME_TIME);
        Duration shortest = section.required("shortest", Duration.ofMillis(50), Quantity.SOME_TIME);
        Duration longest = section.required("longest", Duration.ofSeconds(2), Quantity.SOME_TIME);
        if (longest.compareTo(shortest) < 0) {
            section.problem("longest", "must not be below 'shortest', " + show(shortest));
        }
        return new Fault.Pauses(who, every, shortest, longest);
    }

    private Action cutLink(Section ends) {
        MemberSelector between = MemberSelector.one(ends, "between", members);
        MemberSelector and = MemberSelector.one(ends, "and", members);
        return new Fault.CutLink(between, and);
    }

    private Action fullRestart(Section section) {
        MemberSelector who = MemberSelector.read(section, "who", MemberSelector.ALL, members);
        boolean leave = section.value("leave", false, Quantity.YES_NO);
        Duration apart = section.value("apart", Duration.ZERO, Quantity.DURATION);
        MemberSelector first = MemberSelector.read(section, "first", MemberSelector.NOBODY, members);
        MemberSelector empty = MemberSelector.read(section, "empty", MemberSelector.NOBODY, members);
        return new Fault.FullRestart(who, leave, apart, first, empty);
    }

    private Action scale(Section section) {
        int to = section.required("to", 1, Quantity.count(0, members.count()));
        boolean leave = section.value("leave", true, Quantity.YES_NO);
        boolean replace = section.value("replace", false, Quantity.YES_NO);
        return new Fault.Scale(to, leave, replace);
    }

    private Action restore(Section section) {
        MemberSelector who = MemberSelector.one(section, "who", members);
        Duration copiedAt = section.required("copied-at", Duration.ZERO, Quantity.DURATION);
        return new Fault.Restore(who, copiedAt);
    }

    private Action setClock(Section section) {
        MemberSelector who = MemberSelector.one(section, "who", members);
        Duration by = section.required("by", Duration.ZERO, Quantity.OFFSET);
        return new Fault.SetClock(who, by);
    }

    private Action flood(Section section) {
        MemberSelector who = MemberSelector.one(section, "who", members);
        return new Fault.Flood(who, section.required("by", Duration.ofMillis(1), Quantity.SOME_TIME));
    }

    private Action delayTasks(Section section) {
        MemberSelector who = MemberSelector.one(section, "who", members);
        Duration by = section.required("by", Duration.ofMillis(1), Quantity.SOME_TIME);
        return new Fault.DelayTasks(who, by);
    }
}
