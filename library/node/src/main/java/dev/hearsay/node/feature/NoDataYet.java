package dev.hearsay.node.feature;

import dev.hearsay.api.UnconfirmedWriteException;
import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.Verdict;

/** A read has no answer, because the member lacks data that its cluster may have. */
public class NoDataYet extends HearsayStateException {
    private static final long serialVersionUID = 1;

    protected NoDataYet(Verdict verdict, String message) {
        super(verdict, message);
    }

    static IllegalStateException searching(String member, String reason) {
        return new NoDataYet(
                Verdict.NOT_NOW,
                "member '" + member + "' does not have its cluster's data yet: " + reason
                        + ". Wait for ready(), or try again");
    }

    /** Returns the failure of a look-up that has found nothing at a member which has refused others' values. */
    public static IllegalStateException withoutRoom(String member) {
        return new NoDataYet(
                Verdict.NOT_NOW,
                "member '" + member + "' cannot tell whether the value exists: its shared state is full, so it has"
                        + " refused values of other members. Ask another member, delete data, or raise maxEntries,"
                        + " maxBytes or the heap");
    }

    /** Returns the failure of an addition that has counted, but cannot be answered. */
    public static RuntimeException withoutTotal() {
        return new UnconfirmedWriteException(
                "this member does not have its cluster's data yet, and so cannot tell the total", false);
    }

    static IllegalStateException stopped(String member) {
        return new NoDataYet(Verdict.REFUSED, "member '" + member + "' has stopped before it had its cluster's data");
    }
}
