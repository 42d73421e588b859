package dev.hearsay.gossipsub.node;

import org.jspecify.annotations.Nullable;

/**
 * Takes the outcome of one operation. It gets exactly one call, on the loop, and never inside the call that began the
 * operation. After {@link Host#close()} it may get none.
 *
 * @param <T> the type of the result
 */
public interface Reply<T> {
    /** Reports success. The value is null only where the type is {@code Void}. */
    void done(@Nullable T value);

    /** Reports failure, with a cause for people, such as "connection refused". */
    void failed(String cause);
}
