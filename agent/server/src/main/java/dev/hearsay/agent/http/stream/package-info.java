/**
 * Server-sent events. A {@link dev.hearsay.agent.http.stream.Feed} keeps recent events, and
 * {@link dev.hearsay.agent.http.stream.EventStreams} writes them to clients.
 */
@NullMarked
package dev.hearsay.agent.http.stream;

import org.jspecify.annotations.NullMarked;
