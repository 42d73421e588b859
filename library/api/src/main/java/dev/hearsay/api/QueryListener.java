package dev.hearsay.api;

import dev.hearsay.core.Bytes;

/**
 * Hears the answers to a query as they come, one at a time, on the application's executor. The member logs and otherwise
 * ignores its exceptions.
 */
public interface QueryListener {
    /** Ignores all answers, for callers that only want the {@link QueryResult}. */
    QueryListener SILENT = new QueryListener() {};

    /** Called when a member has received the query. */
    default void onAck(String from) {}

    /** Called when a member has answered. */
    default void onAnswer(String from, Bytes payload) {}
}
