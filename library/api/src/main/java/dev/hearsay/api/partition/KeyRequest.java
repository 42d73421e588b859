package dev.hearsay.api.partition;

import dev.hearsay.api.message.Request;

/**
 * A request to a key, as the holder of its partition sees it. Thread-safe.
 *
 * @param <Q> the type of the payload
 */
public interface KeyRequest<Q> extends Request<Q> {
    /** Returns the key that the sender gave to {@link Partitions#request}. */
    String key();

    /** Returns the key's partition, which this member holds. */
    int partition();
}
