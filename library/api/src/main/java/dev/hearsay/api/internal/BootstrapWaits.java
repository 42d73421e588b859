package dev.hearsay.api.internal;

import dev.hearsay.api.Cluster;
import java.time.Duration;

/**
 * The parameters of the bootstrap rule, in which plain Java, Spring, the agent and the simulator differ. None delays a
 * member that finds a ready member.
 *
 * @param minimum the wait in any case, from the start of the first search
 * @param alone the wait of a lone member with an absent seed, even one on loopback, from the first question to the seeds
 * @param guess when {@code auto} stops waiting for a majority, from the same moment
 * @param setting the name of the setting behind these waits, for the log; empty if there is none
 */
public record BootstrapWaits(Duration minimum, Duration alone, Duration guess, String setting) {
    /** Ten seconds are also the timeout of a silent seed. */
    public static final BootstrapWaits DEFAULT = guessAfter(Duration.ofSeconds(10), "");

    /** With these waits, {@code auto} asks each seed once. */
    public static final BootstrapWaits NONE = guessAfter(Duration.ZERO, "");

    /** The feature of a member that takes the waits. Any thread. */
    public interface Target {
        /** Replaces the waits. */
        void waits(BootstrapWaits waits);
    }

    private static BootstrapWaits guessAfter(Duration time, String setting) {
        return new BootstrapWaits(Duration.ZERO, Duration.ZERO, time, setting);
    }

    /** Returns waits that leave at least half of the timeout for merging the starting members' data. */
    public static BootstrapWaits within(Duration readyTimeout) {
        Duration half = readyTimeout.dividedBy(2);
        return half.compareTo(DEFAULT.guess) < 0 ? guessAfter(half, "half of readyTimeout") : DEFAULT;
    }

    /** Gives a member these waits. Any thread. */
    public void applyTo(Cluster cluster) {
        cluster.feature(Target.class).waits(this);
    }
}
