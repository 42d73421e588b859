package dev.hearsay.agent.access;

import java.util.Locale;

/** What a token may do. Each scope includes those before it. */
public enum Scope {
    /** Reads. */
    READ,
    /** Also registers services, and reports their health. */
    SERVICE,
    /** Everything. */
    ADMIN;

    /** Returns the name that users write. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
