/** The agent's metrics for statsd and statsite, under the names that Serf uses for them. */
@NullMarked
package dev.hearsay.agent.metrics;

import org.jspecify.annotations.NullMarked;
