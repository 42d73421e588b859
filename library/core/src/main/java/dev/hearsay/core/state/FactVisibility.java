package dev.hearsay.core.state;

import dev.hearsay.core.Bytes;

/**
 * Decides which of the facts under a member's name count. The boot entry, whose key is empty, names the present process.
 *
 * <p>An ordinary fact counts while its writer is that process. A <em>will</em> is the reverse: it counts once a later
 * process has taken the name, and until its lease ends. So a process can leave a message that its successor does not erase.
 */
public final class FactVisibility {
    private static final Bytes WILL = Bytes.of("hearsay.will/");

    private FactVisibility() {}

    /** Returns whether a fact counts under that boot entry, provided that neither is deleted or expired. */
    public static boolean counts(Entry fact, Entry boot) {
        boolean present = fact.writer() == boot.writer();
        // The will of a new process may overtake its boot entry.
        return isWill(fact) ? !present && fact.height() < boot.height() : present;
    }

    /** Returns whether the fact is a will. */
    public static boolean isWill(Entry fact) {
        return Views.begins(fact.id().key(), WILL);
    }
}
