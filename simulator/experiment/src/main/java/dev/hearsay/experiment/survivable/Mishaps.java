package dev.hearsay.experiment.survivable;

import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.survivable.Script.Pace;

/**
 * How the application itself fails in one run, with or without a fault. Times are in milliseconds.
 *
 * @param throwPercent the share of the callbacks that throw, from the first operation until the customers leave
 * @param outage what the database does for a while
 * @param step the step beside which the outage begins
 * @param offset from the end of that step's pause; not before the pause begins
 */
record Mishaps(int throwPercent, Outage outage, int step, int offset, int lasts) {
    static final Mishaps NONE = new Mishaps(0, Outage.NONE, 0, 0, 0);

    enum Outage {
        NONE,
        REFUSES,
        /** Answers no call until the outage is over, or the call times out. */
        STALLS
    }

    static Mishaps draw(Dice dice, Script script) {
        int throwPercent = dice.chance(20) ? (int) dice.spread(1, 30) : 0;
        if (!dice.chance(25)) {
            return new Mishaps(throwPercent, Outage.NONE, 0, 0, 0);
        }
        // Only callbacks with threads can wait.
        boolean stalls = !script.pace().equals(Pace.INSTANT) && dice.chance(50);
        int step = dice.between(1, script.steps().size() - 1);
        int offset = Math.max(-script.steps().get(step).pause(), dice.between(-2_000, 1_000));
        return new Mishaps(
                throwPercent, stalls ? Outage.STALLS : Outage.REFUSES, step, offset, dice.between(500, 30_000));
    }

    String describe() {
        return throwPercent + " % of the callbacks throw"
                + (outage == Outage.NONE ? "" : ", the database " + Script.words(outage) + " for " + lasts + " ms");
    }
}
