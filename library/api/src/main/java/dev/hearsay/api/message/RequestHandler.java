package dev.hearsay.api.message;

import org.jspecify.annotations.Nullable;

/**
 * Handles the requests and messages of one name.
 *
 * @param <Q> the type of the payload
 * @param <R> the type of the reply
 */
@FunctionalInterface
public interface RequestHandler<Q, R> {
    /**
     * Returns the reply. Null arrives as null, or as the empty value of a codec that has one,
     * such as text or bytes.
     *
     * @throws Refusal to decline the request with a code and a reason
     * @throws Exception to fail the request with {@link HandlerFailedException}
     */
    @Nullable R handle(Request<Q> request) throws Exception;
}
