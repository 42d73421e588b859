/**
 * What happens in the cluster, told over HTTP as it happens: a {@link dev.hearsay.agent.http.stream.Feed} keeps the last events, {@link
 * dev.hearsay.agent.http.stream.EventStreams} writes them to clients.
 */
@NullMarked
package dev.hearsay.agent.http.stream;

import org.jspecify.annotations.NullMarked;
