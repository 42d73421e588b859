package dev.hearsay.api.internal;

import dev.hearsay.api.HearsayFailure;
import dev.hearsay.api.StoreOverrun;
import dev.hearsay.api.message.MemberUnreachableException;
import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.api.message.RequestException;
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

    /** Returns the failure of a call whose earlier steps have taken effect, such as a bulk write. */
    public static RuntimeException ofRest(RuntimeException refusal) {
        if (refusal instanceof HearsayFailure failure && failure.mayHaveTakenEffect()) {
            return refusal;
        }
        String message = String.valueOf(refusal.getMessage());
        if (refusal instanceof OverloadedException overloaded) {
            return new OverloadedException(overloaded.member(), message, true);
        }
        if (refusal instanceof RequestException request) {
            return request instanceof MemberUnreachableException
                    ? new MemberUnreachableException(request.member(), message, true)
                    : new RequestException(request.member(), message);
        }
        return refusal instanceof StoreOverrun
                ? new StoreOverrun(message, true)
                : convert(refusal, Verdict.UNCONFIRMED, Verdict.ABANDONED);
    }

    private static RuntimeException convert(RuntimeException refusal, Verdict passing, Verdict lasting) {
        String message = String.valueOf(refusal.getMessage());
        RuntimeException failure;
        switch (refusal) {
            case StateOverrun overrun ->
                failure = new HearsayOverrunException(passing, message, overrun.retryAfterMillis());
            case IllegalArgumentException _ ->
                failure = new HearsayArgumentException(lasting, message, refusal.getCause());
            case NoSuchElementException _ ->
                // A service or check may be registered later.
                failure = new HearsayNoSuchElementException(passing, message);
            default -> {
                boolean mayPass =
                        refusal instanceof NoRoom || (refusal instanceof HearsayFailure own && own.retryMayHelp());
                failure = new HearsayStateException(mayPass ? passing : lasting, message, refusal.getCause());
            }
        }
        failure.setStackTrace(refusal.getStackTrace());
        return failure;
    }
}
