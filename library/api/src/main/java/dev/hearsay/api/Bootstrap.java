package dev.hearsay.api;

import static java.util.Objects.requireNonNull;

import java.util.Locale;

/** Whether a member that finds no ready member may start a new cluster. A member that finds one always joins it. */
public enum Bootstrap {
    /**
     * Is {@link #MAJORITY}, unless the member and all its seeds are on loopback: then it asks each seed once. A name that
     * does not exist is an absent seed. This is the default.
     */
    AUTO,

    /** Only joins a running cluster. Use it for jobs. A service with this setting does not return from a full outage. */
    NEVER,

    /**
     * Bootstraps even if a cluster may exist, and becomes ready even without room for the cluster's data. The member
     * may then lack data, so a rolling update can lose it.
     */
    ALWAYS,

    /**
     * Bootstraps when more than half of the seeds' addresses have answered, and no cluster has called for 3 seconds. The
     * member also waits while a cluster may exist: a seed refuses the member or hangs, the member's name is taken, a
     * DNS lookup fails, or a {@code ready=} name lists a pod that the member has not met. With its cluster's state
     * file, a member also counts seeds that have refused connections for a minute, and a majority outvotes a seed that
     * refuses it. A member without seeds counts the members in its peer list file instead, or else only itself.
     */
    MAJORITY;

    /**
     * Parses {@code auto}, {@code majority}, {@code never} or {@code always}, in any letter case.
     *
     * @throws IllegalArgumentException for any other text
     */
    public static Bootstrap parse(String text) {
        String word = requireNonNull(text, "text is null").strip();
        for (Bootstrap each : values()) {
            if (each.name().equalsIgnoreCase(word)) {
                return each;
            }
        }
        throw new IllegalArgumentException("bootstrap is '" + text + "': must be auto, majority, never or always");
    }

    /** Returns the name that configuration files use, such as {@code never}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
