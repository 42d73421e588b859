/** HTTP as Consul speaks it: limits, routing and blocking queries. One event loop runs all of it. */
@NullMarked
package dev.hearsay.agent.consul.http;

import org.jspecify.annotations.NullMarked;
