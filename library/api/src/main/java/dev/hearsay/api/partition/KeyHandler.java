package dev.hearsay.api.partition;

import org.jspecify.annotations.Nullable;

/**
 * Handles the requests of one name to the keys that a member holds.
 *
 * @param <Q> the type of the payload
 * @param <R> the type of the reply
 */
@FunctionalInterface
public interface KeyHandler<Q, R> {
    /**
     * Returns the reply. Null arrives as null, or as the empty value of a codec that has one,
     * such as text or bytes.
     *
     * @throws dev.hearsay.api.message.Refusal to decline the request with a code and a reason
     * @throws Exception to fail the request with {@link dev.hearsay.api.message.HandlerFailedException}
     */
    @Nullable R handle(KeyRequest<Q> request) throws Exception;
}
