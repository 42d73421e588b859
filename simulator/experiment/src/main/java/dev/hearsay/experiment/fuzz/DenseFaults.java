package dev.hearsay.experiment.fuzz;

import static dev.hearsay.experiment.fuzz.RandomOperations.keys;

import dev.hearsay.experiment.Dice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Draws wrong clocks, crashes, splits and restores that follow each other within seconds. */
final class DenseFaults {
    /** Fifty years. */
    private static final long MAX_ERROR_SECONDS = 1_577_880_000;

    /** Long enough for most faults to end, and for short-lived tombstones to go. */
    private static final long QUIET_MILLIS = 90_000;

    private DenseFaults() {}

    /** Returns the faults of one scenario, of which at least one is a wrong clock. */
    static List<Object> make(Dice dice, int members) {
        List<Object> faults = new ArrayList<>();
        List<Long> times = new ArrayList<>();
        Rollbacks rollbacks = new Rollbacks(members);
        long at = 2_000;
        for (int left = dice.between(4, 12); left > 0; left--) {
            times.add(at);
            at += dice.chance(25) ? dice.between(30_000, 60_000) : dice.spread(1, 20_000);
            int count = dice.chance(55) ? 1 : dice.between(1, members);
            int first = dice.between(0, members - count);
            String who = RandomOperations.range(first, first + count);
            long down = dice.spread(10, 5_000);
            long lasting = dice.spread(1_000, 90_000);
            switch (left == 2 ? 0 : dice.weighted(35, 15, count < members ? 20 : 0, 30)) {
                case 0 -> {
                    long error = dice.chance(50) ? dice.between(70, 240) : dice.spread(240, MAX_ERROR_SECONDS);
                    faults.add(fault(
                            at, down + lasting, "set-clock", keys("who", who, "by", dice.pick("", "-") + error + "s")));
                    if (dice.chance(70)) {
                        faults.add(fault(at, down, "crash", who));
                    }
                }
                case 1 -> faults.add(fault(at, dice.pick(down, lasting), "crash", who));
                case 2 -> faults.add(fault(at, lasting, "partition", keys("between", who)));
                default -> faults.add(fault(at, down, "restore", rollbacks.add(at, first, count, dice.pick(times))));
            }
        }
        if (dice.chance(25)) {
            addOldStores(dice, members, at + QUIET_MILLIS, times, rollbacks, faults);
        }
        return faults;
    }

    /** All clocks are set back, and then old stores return with values and tombstones that the others may have dropped. */
    private static void addOldStores(
            Dice dice, int members, long at, List<Long> copyTimes, Rollbacks rollbacks, List<Object> faults) {
        faults.add(
                fault(at, 30_000, "set-clock", keys("who", "all", "by", -dice.spread(1_000, MAX_ERROR_SECONDS) + "s")));
        for (int step = 1; step <= 4; step++) {
            long when = at + step * 6_000L;
            long copiedAt = copyTimes.get(step * (copyTimes.size() - 1) / 4);
            faults.add(fault(when, 100, "restore", rollbacks.add(when, 0, 1, copiedAt)));
            faults.add(fault(when + 3_000, 100, "crash", "n" + dice.between(1, members - 1)));
        }
    }

    private static Map<String, Object> fault(long at, long lasting, String action, Object what) {
        return keys("at", Dice.millis(at), "for", Dice.millis(lasting), action, what);
    }
}
