package dev.hearsay.experiment.workload;

import java.util.Locale;

/** The conditions of tests/README.md under which a promise is not owed. */
public enum Excuse {
    /** The promise is owed. */
    NONE,
    ENDED,
    RECENT_FAULT,
    SPLIT,
    POOR_NETWORK,
    WRONG_CLOCK,
    FORGOTTEN;

    /** Returns this excuse if the condition holds, otherwise {@link #NONE}. */
    public Excuse when(boolean condition) {
        return condition ? this : NONE;
    }

    /** Returns the first of both that is an excuse. */
    Excuse or(Excuse other) {
        return this == NONE ? other : this;
    }

    /** Returns its name in the manual and in the fuzzer's table. */
    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
