package dev.hearsay.node.state;

import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.node.presence.SilentMembers;

/** A write to a map was refused, and has changed nothing, because no other member could take its second copy. */
public final class CutOffException extends HearsayStateException {
    private static final long serialVersionUID = 1;

    CutOffException(String member) {
        super(
                Verdict.NOT_NOW,
                "nothing was written: member '" + member + "' is cut off, and the write needs a copy at another member."
                        + " Try again later or at another member. No other member is responding: "
                        + SilentMembers.ifStopped("force-leave it"));
    }
}
