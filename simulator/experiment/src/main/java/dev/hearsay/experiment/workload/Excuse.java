package dev.hearsay.experiment.workload;

import java.util.Collection;
import java.util.Locale;
import java.util.function.Function;

/** The conditions of docs/how-it-is-tested.md under which a promise is not owed. A checker has no other way to skip a check. */
public enum Excuse {
    /** The promise is owed. */
    NONE,
    ENDED,
    STARTING,
    STALLED,
    CUT,
    LOSS,
    UNLISTED,
    DEAD_CONNECTION,
    FULL_LINK,
    RECENT_FAULT,
    SPLIT,
    NO_HEIR,
    LEAVE_TIMEOUT,
    SILENT_SEED,
    MISCONFIGURED,
    SAME_AGE,
    NO_MAJORITY,
    WRONG_CLOCK,
    FORGOTTEN,
    UNREADABLE,
    UNHEARD;

    /** Returns this excuse if the condition holds, otherwise {@link #NONE}. */
    public Excuse when(boolean condition) {
        return condition ? this : NONE;
    }

    /** Returns the first of both that is an excuse. */
    Excuse or(Excuse other) {
        return this == NONE ? other : this;
    }

    /** Returns the first excuse that any of the elements has. */
    static <T> Excuse any(Collection<T> elements, Function<T, Excuse> excuse) {
        return elements.stream()
                .map(excuse)
                .filter(each -> each != NONE)
                .findFirst()
                .orElse(NONE);
    }

    /** Returns its name in the manual and in the fuzzer's table. */
    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
