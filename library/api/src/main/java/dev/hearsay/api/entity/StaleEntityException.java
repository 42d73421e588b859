package dev.hearsay.api.entity;

import org.jspecify.annotations.Nullable;

/**
 * A handler throws this, or fails its future with it, when the database is ahead of its entity <b>and the handler has had
 * no effect</b>, as after a transaction that a version column has rolled back. The owner drops the entity, loads it again,
 * and runs the handler once more, before the key's other requests. The caller notices only the delay.
 *
 * <p>If the second run throws this too, the request fails as for any other exception.
 */
public final class StaleEntityException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Creates the exception, for a conditional write that has matched no row. */
    public StaleEntityException() {
        this(null);
    }

    /** Creates the exception, with the database's own as its cause. */
    public StaleEntityException(@Nullable Throwable cause) {
        super("the entity is older than its row", cause);
    }
}
