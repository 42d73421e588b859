package dev.hearsay.experiment.survivable;

import dev.hearsay.core.Prng;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.survivable.Script.Action;
import dev.hearsay.experiment.survivable.Script.Fault.Kind;
import dev.hearsay.experiment.survivable.Script.Step;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The network, the disks, the size of the data and the bootstrap setting in one run.
 *
 * @param tcp whether gossip uses the TCP transport
 * @param saveMillis how long a state store takes for a batch; 0 if the machines have no stores
 * @param megabits what each uplink carries in a second; 0 for no limit
 * @param largeBytes the size of a large value, request or message; 0 if all are small
 * @param majority whether {@code bootstrap} is {@code majority} instead of {@code auto}
 */
record Setup(boolean tcp, int saveMillis, int megabits, int largeBytes, boolean majority) {
    static final Setup PLAIN = new Setup(false, 0, 0, 0, false);

    /** With large values, the size of all partitions' data. */
    static final int PARTITION_BYTES = 2_000_000;

    /** How many large values the shared state starts with. The slowest link needs up to 5 s for them. */
    static final int LARGE_VALUES = 100;

    /** About how long a replica still runs after its stop signal. */
    private static final int STOP_MILLIS = 1_000;

    /** Has random numbers of its own, so the rest of a script does not depend on the setup. */
    static Setup draw(Script script) {
        Dice dice = new Dice(Prng.mix(script.seed()));
        // Only a fetch that takes seconds is still running when its source is known to be gone. Such runs cost the
        // most.
        boolean slowFetch = killFollowsStart(script) ? dice.chance(60) : startFollowsStop(script) && dice.chance(20);
        int slowest = Exclusion.LEAST_MEGABITS;
        int largest = StateConfig.DEFAULTS.maxValueBytes();
        Kind fault = script.fault().kind();
        Setup drawn = new Setup(
                dice.chance(25),
                dice.chance(30) || fault.needsDisks() ? (int) dice.spread(1, 50) : 0,
                slowFetch ? slowest : dice.pick(0, 0, 0, slowest, 100),
                slowFetch ? largest : dice.chance(15) ? dice.pick(2_000, 10_000, largest) : 0,
                dice.chance(40));
        return fault.needsSmallWrites()
                ? new Setup(drawn.tcp, drawn.saveMillis, drawn.megabits, 0, drawn.majority)
                : drawn;
    }

    private static boolean startFollowsStop(Script script) {
        List<Step> steps = script.steps();
        return IntStream.range(1, steps.size())
                .anyMatch(i -> steps.get(i - 1).action() == Action.STOP
                        && steps.get(i).action() == Action.START
                        && steps.get(i).pause() < STOP_MILLIS
                        && !steps.get(i).machines().equals(steps.get(i - 1).machines()));
    }

    private static boolean killFollowsStart(Script script) {
        return script.hasFault(Kind.KILL, Kind.POWER_OFF)
                && script.fault().offset() > 0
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
                + (majority ? ", bootstrap by majority" : "")
                + (megabits > 0 ? ", " + megabits + " Mbit/s" : "")
                + (hasStores() ? ", stores that save in " + saveMillis + " ms" : "")
                + (hasLargeValues() ? ", values of up to " + largeBytes + " bytes" : "");
    }
}
