package dev.hearsay.experiment.fuzz;

import static dev.hearsay.experiment.fuzz.RandomOperations.keys;

import dev.hearsay.core.Prng;
import dev.hearsay.experiment.Dice;
import java.util.List;

/**
 * Adds an overload to some scenarios: many processors are too slow at once, perhaps under a flood of calls. It ends, and the run
 * must then recover like any other. It has random numbers of its own, so the rest of a scenario does not depend on it.
 */
final class RandomOverload {
    private RandomOverload() {}

    /** @param library whether members run the library, whose applications can flood it */
    static void draw(long number, int members, List<Object> faults, boolean library) {
        Dice dice = new Dice(Prng.mix(number ^ "overload".hashCode()));
        if (!dice.chance(10)) {
            return;
        }
        String who = dice.chance(60) ? "all" : RandomOperations.range(0, dice.between(1, members));
        String fault = library && dice.chance(50) ? "flood" : "slow";
        faults.add(keys(
                "at",
                dice.millis(100, 90_000),
                "for",
                dice.millis(5_000, 60_000),
                fault,
                keys("who", who, "by", dice.millis(2, 200))));
    }
}
