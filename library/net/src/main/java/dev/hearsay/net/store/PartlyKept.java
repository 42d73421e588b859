package dev.hearsay.net.store;

import dev.hearsay.core.state.EntryId;
import java.io.IOException;
import java.util.Set;

/** The disk has taken the deletions of a batch, or some of them, and nothing else. */
final class PartlyKept extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient Set<EntryId> kept;

    PartlyKept(IOException cause, Set<EntryId> kept) {
        super(cause.getMessage(), cause);
        this.kept = kept;
    }

    /** The changes that were written. */
    Set<EntryId> kept() {
        return kept;
    }
}
