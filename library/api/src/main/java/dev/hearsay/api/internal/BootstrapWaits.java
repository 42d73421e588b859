package dev.hearsay.api.internal;

import dev.hearsay.api.Cluster;
import java.time.Duration;

/**
 * The parameters of the bootstrap rule, in which plain Java, Spring, the agent and the simulator differ. None delays a
 * member that finds a ready member.
 *
 * @param minimum the wait in any case, from the start of the first search
 * @param alone the wait of a lone member that needs no majority and has an absent seed, from the first question to the seeds
 * @param setting the name of the setting behind these waits, for the log; empty if there is none
 * @param asOnLoopback whether simulated addresses count as loopback
 */
public record BootstrapWaits(Duration minimum, Duration alone, String setting, boolean asOnLoopback) {
    /** Adds no wait to the rule. */
    public static final BootstrapWaits DEFAULT = new BootstrapWaits(Duration.ZERO, Duration.ZERO, "", false);

    /** With these waits, {@code auto} asks each seed once. */
    public static final BootstrapWaits NONE = new BootstrapWaits(Duration.ZERO, Duration.ZERO, "", true);

    /** The feature of a member that takes the waits. Any thread. */
    public interface Target {
        /** Replaces the waits. */
        void waits(BootstrapWaits waits);
    }

    /** Returns the waits of a member without seeds, which listens for its cluster's calls for that time. */
    public static BootstrapWaits listening(Duration time) {
        return new BootstrapWaits(time, Duration.ZERO, "", false);
    }

    /** Returns whether these are the waits of {@link #listening}: no setting asks for their minimum. */
    public boolean isListening() {
        return setting.isEmpty() && !minimum.isZero();
    }

    /** Gives a member these waits. Any thread. */
    public void applyTo(Cluster cluster) {
        cluster.feature(Target.class).waits(this);
    }
}
