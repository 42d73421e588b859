package dev.hearsay.api.internal;

import dev.hearsay.api.HearsayFailure;
import dev.hearsay.api.StoreOverrun;
import dev.hearsay.core.NoRoom;
import dev.hearsay.core.state.StateOverrun;
import java.util.NoSuchElementException;

/**
 * Turns a refusal into a {@link HearsayFailure} that the same {@code catch} clauses match. The core and the checks of
 * arguments refuse with plain exceptions, before they change anything. Never pass an exception of the application.
 */
public final class Refusals {
    private Refusals() {}

    /** Returns the failure of a call that has changed nothing. */
    public static RuntimeException of(RuntimeException refusal) {
        return refusal instanceof HearsayFailure ? refusal : convert(refusal, Verdict.NOT_NOW, Verdict.REFUSED);
    }

    /** Returns the failure of a bulk write, of which a part has been applied. */
    public static RuntimeException ofRest(RuntimeException refusal) {
        if (refusal instanceof HearsayFailure failure && failure.mayHaveTakenEffect()) {
            return refusal;
        }
        return refusal instanceof StoreOverrun
                ? new StoreOverrun(String.valueOf(refusal.getMessage()), true)
                : convert(refusal, Verdict.UNCONFIRMED, Verdict.ABANDONED);
    }

    private static RuntimeException convert(RuntimeException refusal, Verdict passing, Verdict lasting) {
        String message = String.valueOf(refusal.getMessage());
        RuntimeException failure;
        if (refusal instanceof StateOverrun overrun) {
            failure = new HearsayOverrunException(passing, message, overrun.retryAfterMillis());
        } else if (refusal instanceof IllegalArgumentException) {
            failure = new HearsayArgumentException(lasting, message, refusal.getCause());
        } else if (refusal instanceof NoSuchElementException) {
            // A service or check may be registered later.
            failure = new HearsayNoSuchElementException(passing, message);
        } else {
            failure = new HearsayStateException(
                    refusal instanceof NoRoom ? passing : lasting, message, refusal.getCause());
        }
        failure.setStackTrace(refusal.getStackTrace());
        return failure;
    }
}
