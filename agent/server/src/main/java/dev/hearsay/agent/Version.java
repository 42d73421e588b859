package dev.hearsay.agent;

import dev.hearsay.net.Release;

/** The version of this build. */
public final class Version {
    private Version() {}

    /** Returns the version, or "unknown" if the build recorded none. */
    public static String text() {
        return Release.version();
    }
}
