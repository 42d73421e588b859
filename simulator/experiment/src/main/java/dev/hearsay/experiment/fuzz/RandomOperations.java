package dev.hearsay.experiment.fuzz;

import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.workload.Disturbance.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Draws operators' actions and faults for a scenario on the library. Each follows the one before or begins during it, and
 * processes often restart within a fault. Members are named, so that removing one fault leaves the others as they are.
 */
final class RandomOperations {
    private static final int MOST = 6;

    /** Time enough for large values to reach all members over thin links. */
    private static final long SPREAD_MILLIS = 900_000;

    private final Dice dice;
    private final int members;
    private final boolean stores;
    private final Tempo tempo;
    private final Set<Kind> avoided;
    private final List<Object> faults = new ArrayList<>();
    private final List<Choice> choices = new ArrayList<>();

    /** The beginning and the length of the fault that is being drawn, in milliseconds. */
    private long at;

    private long lasting;

    /** Whether that fault is of a favored kind. Such faults last longer. */
    private boolean favor;

    /** The members that were named last: the first, and the one after the last. */
    private int namedFrom;

    private int namedTo = 1;

    private record Choice(int weight, Runnable add, List<Kind> causes) {}

    RandomOperations(Dice dice, int members, boolean stores, Tempo tempo, Set<Kind> avoided) {
        this.dice = dice;
        this.members = members;
        this.stores = stores;
        this.tempo = tempo;
        this.avoided = avoided;
        offer(12, this::rollingRestart, Kind.START);
        offer(10, this::fullRestart, Kind.START);
        offer(8, () -> add("wrong-key-rollout", dice.chance(70) ? "all" : some()), Kind.WRONG_KEY, Kind.START);
        offer(6, this::scale, Kind.START);
        offer(8, () -> add("leave", some()), Kind.START, Kind.LEAVE);
        offer(12, this::outage, Kind.START, Kind.CRASH);
        offer(5, () -> add("replace", some()), Kind.START, Kind.CRASH, Kind.DISK);
        offer(stores ? 5 : 0, this::restore, Kind.START, Kind.CRASH, Kind.DISK);
        offer(6, this::killedLeave, Kind.START, Kind.LEAVE, Kind.CRASH);
        offer(5, this::jobs, Kind.START, Kind.LEAVE);
        offer(14, () -> add("partition", keys("between", some())), Kind.CUT);
        offer(3, () -> add("cut", keys(dice.pick("from", "to"), some())), Kind.CUT);
        offer(members > 2 ? 4 : 0, this::cutLink, Kind.CUT_LINK);
        offer(6, () -> repeated(brief("pause", one(), 40_000)), Kind.PAUSE);
        offer(2, () -> brief("block", one(), 30_000), Kind.BLOCK);
        offer(
                2,
                () -> brief("degrade", keys("who", one(), dice.pick("in", "out"), dice.percent(90)), 120_000),
                Kind.LOSS);
        offer(4, this::network, Kind.NETWORK);
        offer(4, () -> add("drop-connections", one()).remove("for"), Kind.DROPPED_CONNECTIONS);
        offer(1, () -> brief("slow", keys("who", one(), "by", dice.spread(50, 20_000) + "us"), 60_000), Kind.SLOW);
        offer(1, () -> add("drift", keys("who", one(), "by", sign() + dice.spread(1, 100) + " ppm")), Kind.DRIFT);
        offer(4, this::setClock, Kind.CLOCK);
        offer(3, () -> brief("reject-tasks", some(), 20_000), Kind.REJECTED_TASKS);
        offer(3, () -> brief("delay-tasks", keys("who", some(), "by", dice.millis(1, 5_000)), 60_000), Kind.SLOW_TASKS);
    }

    private void offer(int weight, Runnable add, Kind... causes) {
        if (weight > 0 && Collections.disjoint(avoided, List.of(causes))) {
            choices.add(new Choice(weight, add, List.of(causes)));
        }
    }

    /**
     * Returns one to {@value #MOST} of them, and the restarts and pauses within them; none if all kinds are avoided.
     *
     * @param favored the kinds that make up half of the faults
     * @param thin whether links are so slow that it is worth ending with a new machine, which must fetch everything
     */
    List<Object> make(Set<Kind> favored, boolean thin) {
        List<Kind> possible =
                favored.stream().filter(kind -> !causing(kind).isEmpty()).toList();
        int count = choices.isEmpty() ? 0 : dice.between(1, MOST);
        for (int i = 0; i < count; i++) {
            boolean overlaps = i > 0 && dice.chance(45);
            at += overlaps ? lasting * dice.between(0, 100) / 100 : lasting + tempo.span(dice);
            favor = !possible.isEmpty() && dice.chance(50);
            lasting = favor ? tempo.longSpan(dice) : tempo.span(dice);
            List<Choice> among = favor ? causing(dice.pick(possible)) : choices;
            Choice choice = among.get(
                    dice.weighted(among.stream().mapToInt(Choice::weight).toArray()));
            choice.add().run();
            if (choice.causes().contains(Kind.START)) {
                if (!avoided.contains(Kind.PAUSE) && dice.chance(25)) {
                    pauseJustAfter();
                }
            } else if (!avoided.contains(Kind.START) && dice.chance(favor ? 65 : 30)) {
                restartWithin();
            }
        }
        if (thin && losesDisks(70)) {
            at += lasting + SPREAD_MILLIS;
            brief("replace", one(), 60_000);
        }
        return faults;
    }

    private List<Choice> causing(Kind kind) {
        return choices.stream().filter(choice -> choice.causes().contains(kind)).toList();
    }

    /** Freezes a member while it reacts to an operator's action, perhaps within a round trip. */
    private void pauseJustAfter() {
        long micros = at * 1_000 + dice.spread(100, 3_000_000);
        faults.add(keys("at", micros + "us", "for", dice.millis(500, 15_000), "pause", one()));
    }

    /** Restarts any one member, those named last, all, or all others, so that they are back before the fault ends. */
    private void restartWithin() {
        long most = Math.max(10, lasting / 3);
        String start = Dice.millis(at + dice.spread(most / 10, most));
        String down = Dice.millis(dice.spread(Math.min(100, most), most));
        String action = stopsGracefully() ? "leave" : "crash";
        List<String> who = new ArrayList<>();
        switch (dice.weighted(35, 15, 20, 30)) {
            case 0 -> who.add(one());
            case 1 -> who.add(range(namedFrom, namedTo));
            case 2 -> who.add("all");
            default -> {
                if (namedFrom > 0) {
                    who.add(range(0, namedFrom));
                }
                if (namedTo < members) {
                    who.add(range(namedTo, members));
                }
            }
        }
        who.forEach(each -> faults.add(keys("at", start, "for", down, action, each)));
    }

    private Map<String, Object> add(String action, Object what) {
        Map<String, Object> fault = keys("at", Dice.millis(at), "for", Dice.millis(lasting), action, what);
        faults.add(fault);
        return fault;
    }

    private Map<String, Object> brief(String action, Object what, long mostMillis) {
        lasting = dice.spread(mostMillis / (favor ? 10 : 100), mostMillis);
        return add(action, what);
    }

    private void repeated(Map<String, Object> fault) {
        if (dice.chance(40)) {
            repeat(fault, lasting + dice.spread(1_000, 40_000));
        }
    }

    private void repeat(Map<String, Object> fault, long every) {
        int times = dice.between(2, 5);
        fault.put("every", Dice.millis(every));
        fault.put("times", times + "");
        lasting += every * (times - 1);
    }

    static Map<String, Object> keys(Object... pairs) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            map.put((String) pairs[i], pairs[i + 1]);
        }
        return map;
    }

    private String one() {
        return named(1);
    }

    /** Some members, but not all. */
    private String some() {
        return named(dice.chance(50) ? 1 : dice.between(1, members - 1));
    }

    private String named(int count) {
        namedFrom = dice.between(0, members - count);
        namedTo = namedFrom + count;
        return range(namedFrom, namedTo);
    }

    static String range(int from, int to) {
        return to - from == 1 ? "n" + from : "n" + from + "..n" + (to - 1);
    }

    private String sign() {
        return dice.pick("", "-");
    }

    private String leave() {
        return String.valueOf(stopsGracefully());
    }

    private boolean stopsGracefully() {
        return avoided.contains(Kind.CRASH) || (!avoided.contains(Kind.LEAVE) && dice.chance(60));
    }

    private boolean losesDisks(int percent) {
        return !avoided.contains(Kind.DISK) && dice.chance(percent);
    }

    /** Members die. If they stay away for long, the operator may remove them. */
    private void outage() {
        String who = some();
        add(dice.pick("crash", "power-off"), who);
        if (lasting > 600_000 && dice.chance(50)) {
            faults.add(keys("at", Dice.millis(at + dice.spread(60_000, lasting / 2)), "force-leave", who));
        }
    }

    private void rollingRestart() {
        int atOnce = dice.chance(40) ? 1 : dice.between(1, Math.max(1, members / 2));
        long down = dice.spread(100, 20_000);
        long every = down + dice.spread(500, Math.max(60_000, tempo.longestMillis / 100));
        lasting = every * ((members + atOnce - 1) / atOnce);
        add(
                "rolling-restart",
                keys(
                        "who",
                        dice.chance(70) ? "all" : some(),
                        "at-once",
                        atOnce + "",
                        "every",
                        Dice.millis(every),
                        "down",
                        Dice.millis(down),
                        "leave",
                        leave(),
                        "replace",
                        losesDisks(20) + ""));
    }

    private void fullRestart() {
        long apart = dice.chance(70) ? dice.spread(1, 10_000) : tempo.span(dice) / members;
        Map<String, Object> restart = keys("leave", leave(), "apart", Dice.millis(apart));
        if (losesDisks(50)) {
            String empty = some();
            restart.put("empty", empty);
            if (dice.chance(60)) {
                restart.put("first", empty);
            }
        }
        add("full-restart", restart);
        lasting += apart * members;
    }

    private void scale() {
        add(
                "scale",
                keys(
                        "to",
                        dice.between(0, dice.chance(70) ? 1 : members - 1) + "",
                        "leave",
                        leave(),
                        "replace",
                        losesDisks(40) + ""));
    }

    private void restore() {
        lasting = dice.spread(100, 60_000);
        add("restore", keys("who", some(), "copied-at", Dice.millis(Math.max(0, at - tempo.span(dice)))));
    }

    /** One machine has the wrong time, or all that share a time server, perhaps from one boot to the next. A store may be copied meanwhile. */
    private void setClock() {
        String who = named(dice.chance(70) ? 1 : dice.between(1, members));
        add("set-clock", keys("who", who, "by", sign() + dice.spread(1, 100_000) + "s"));
        if (!avoided.contains(Kind.START) && dice.chance(40)) {
            reboot(who, at);
            reboot(who, at + lasting);
        }
        if (stores && Collections.disjoint(avoided, List.of(Kind.START, Kind.CRASH)) && losesDisks(50)) {
            String copiedAt = Dice.millis(at + lasting * dice.between(0, 100) / 100);
            faults.add(keys(
                    "at", Dice.millis(at + lasting + tempo.span(dice)),
                    "for", dice.millis(100, 60_000),
                    "restore", keys("who", "n" + namedFrom, "copied-at", copiedAt)));
        }
    }

    /** Restarts members so that they are down at that time. */
    private void reboot(String who, long when) {
        long half = dice.spread(10, Math.max(10, Math.min(30_000, lasting / 3)));
        String start = Dice.millis(Math.max(0, when - half));
        faults.add(keys("at", start, "for", Dice.millis(2 * half), stopsGracefully() ? "leave" : "crash", who));
    }

    /** A supervisor kills a process that is leaving, and starts the next one. */
    private void killedLeave() {
        String who = one();
        add("leave", who).remove("for");
        at += dice.spread(5, 3_000);
        add("crash", who).remove("for");
        at += dice.spread(50, 5_000);
        add("restart", who).remove("for");
    }

    /** A member leaves, and its machine then runs short jobs. */
    private void jobs() {
        String who = one();
        add("leave", who).remove("for");
        at += dice.spread(10_000, 60_000);
        repeat(brief("job", who, 5_000), lasting + dice.spread(5_000, 60_000));
    }

    private void cutLink() {
        String one = one();
        add("cut-link", keys("between", one, "and", "n" + (namedFrom + dice.between(1, members - 1)) % members));
    }

    private void network() {
        switch (dice.between(0, 2)) {
            case 0 -> brief("network", keys("loss", dice.percent(30)), 120_000);
            case 1 -> brief("network", keys("latency", dice.pick("1ms..50ms", "100ms", "heavy 1ms..2s")), 120_000);
            default -> add("network", keys("bandwidth", dice.spread(125, 2_500) + " kB/s"));
        }
    }
}
