package dev.hearsay.core.query;

import dev.hearsay.core.Bytes;
import java.util.List;

/**
 * A query, as the application asks it.
 *
 * @param name the query's name
 * @param payload the query's data
 * @param filters in Serf's encoding; without any, all members match
 * @param ack whether matching members acknowledge the query at once
 * @param timeoutNanos how long to wait for answers; 0 for {@link Queries#defaultTimeoutNanos}
 * @param relayFactor how many other members relay a copy of each answer: 0 to 255
 */
public record Question(
        String name, Bytes payload, List<Bytes> filters, boolean ack, long timeoutNanos, int relayFactor) {}
