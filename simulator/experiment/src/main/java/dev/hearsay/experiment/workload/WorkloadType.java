package dev.hearsay.experiment.workload;

import dev.hearsay.api.lease.Leases;
import dev.hearsay.experiment.Dice;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/** One kind of application in scenario files. It has no state, so runs on several threads share it. */
public interface WorkloadType {
    /** Returns its key under {@code workload}, which is also its name for {@code sim fuzz -workloads}. */
    String key();

    /** Reads its settings. Give each key a default, so that shrinking can remove it. */
    Plan read(Keys keys);

    /**
     * Draws the settings of a random scenario. Values are written as in a file: {@code "200ms"}, {@code "64"}.
     *
     * @param bytesPerSecond the bandwidth of the network's uplinks; 0 if it is unlimited
     */
    Map<String, String> draw(Dice dice, long bytesPerSecond);

    /** Returns the faults under which it promises nothing. The fuzzer leaves them out of its scenarios. */
    default Set<Disturbance.Kind> avoids() {
        return Set.of();
    }

    /** Returns the faults that strain its promises most. The fuzzer draws them more often, and lets them last longer. */
    default Set<Disturbance.Kind> favors() {
        return Set.of();
    }

    /** Returns whether it is cheap enough for runs of days, and its promises hold with slow protocol timers. */
    default boolean runsForDays() {
        return false;
    }

    /** Returns whether most of its fuzzed scenarios should have faults of up to half an hour, with default settings. */
    default boolean needsLongFaults() {
        return false;
    }

    /** Returns whether its fuzzed scenarios should consist of wrong clocks, crashes, splits and restores, seconds apart. */
    default boolean needsDenseFaults() {
        return false;
    }

    /** A workload with its settings. Immutable. */
    @FunctionalInterface
    interface Plan {
        /** Creates the state of one run, before the first process starts. */
        WorkloadRun begin(Stage stage);

        /**
         * Returns how long it needs to settle after the members agree. The fuzzer extends its scenarios by this time.
         *
         * @param bytesPerSecond the lasting bandwidth of each uplink; 0 if it is unlimited
         */
        default Duration settlingTime(long bytesPerSecond) {
            return Duration.ZERO;
        }

        /** Returns how many of the first machines vote on leases. */
        default int voters(int machines) {
            return 0;
        }

        /** Returns whether that machine has a typo in its list of voters. */
        default boolean isStray(int machine, int machines) {
            return false;
        }

        /** Returns the longest term of its leases. */
        default Duration maxLeaseTerm() {
            return Leases.TERM;
        }
    }

    /** A workload's section of a scenario file. Mistakes and unknown keys are reported with their lines. */
    interface Keys {
        /** Reads a duration above zero. */
        Duration duration(String key, Duration otherwise);

        /** Reads a whole number in a range that includes both ends. */
        int count(String key, int otherwise, int least, int most);

        /** Reads a share, 0 to 1. */
        double share(String key, double otherwise);

        /** Reads true or false. */
        boolean flag(String key, boolean otherwise);
    }
}
