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

    private DenseFaults() {}

    /** Returns at least one clock fault, and up to a dozen faults in all, beside the reboots that go with them. */
    static List<Object> make(Dice dice, int members) {
        List<Object> faults = new ArrayList<>();
        List<Long> times = new ArrayList<>();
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
                default ->
                    faults.add(
                            fault(at, down, "restore", keys("who", who, "copied-at", Dice.millis(dice.pick(times)))));
            }
        }
        return faults;
    }

    private static Map<String, Object> fault(long at, long lasting, String action, Object what) {
        return keys("at", Dice.millis(at), "for", Dice.millis(lasting), action, what);
    }
}
