package dev.hearsay.node.state.backup;

import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.Verdict;

/** An export or import is refused for a reason that passes by itself. */
public final class BackupNotNow extends HearsayStateException {
    private static final long serialVersionUID = 1L;

    /** Makes an exception with a message for people. */
    public BackupNotNow(String message) {
        super(Verdict.NOT_NOW, message);
    }
}
