package dev.hearsay.experiment.survivable;

import dev.hearsay.core.Prng;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.survivable.Script.Action;

/**
 * The network, the disks and the size of the data in one run.
 *
 * @param tcp whether gossip uses the TCP transport
 * @param saveMillis how long a state store takes for a batch; 0 if the machines have no stores
 * @param megabits what each uplink carries in a second; 0 for no limit
 * @param largeBytes the size of a large value, request or message; 0 if all are small
 */
record Setup(boolean tcp, int saveMillis, int megabits, int largeBytes) {
    static final Setup PLAIN = new Setup(false, 0, 0, 0);

    /** With large values, the size of the initial shared state, and of all partitions' data. The slowest link needs 1.6 s for each. */
    static final int DATA_BYTES = 2_000_000;

    /** Has random numbers of its own, so the rest of a script does not depend on the setup. */
    static Setup draw(Script script) {
        Dice dice = new Dice(Prng.mix(script.seed()));
        // Only a fetch that takes seconds is still running when the fault strikes.
        boolean slowFetch = faultFollowsStart(script) && dice.chance(60);
        int slowest = Exclusion.LEAST_MEGABITS;
        return new Setup(
                dice.chance(25),
                dice.chance(30) ? (int) dice.spread(1, 50) : 0,
                slowFetch ? slowest : dice.pick(0, 0, 0, slowest, 100),
                slowFetch || dice.chance(15) ? dice.pick(2_000, 10_000, StateConfig.DEFAULTS.maxValueBytes()) : 0);
    }

    private static boolean faultFollowsStart(Script script) {
        return script.fault().offset() > 0
                && script.steps().get(script.fault().step()).action() == Action.START;
    }

    boolean hasStores() {
        return saveMillis > 0;
    }

    boolean hasLargeValues() {
        return largeBytes > 0;
    }

    String describe() {
        return (tcp ? "TCP" : "UDP")
                + (megabits > 0 ? ", " + megabits + " Mbit/s" : "")
                + (hasStores() ? ", stores that save in " + saveMillis + " ms" : "")
                + (hasLargeValues() ? ", values of up to " + largeBytes + " bytes" : "");
    }
}
