/**
 * The agent: a process that runs one node and offers it over RPC, HTTP and DNS. Begin with {@link dev.hearsay.agent.Agent},
 * which starts the parts in order, and {@code Lifecycle}, which stops them.
 */
@NullMarked
package dev.hearsay.agent;

import org.jspecify.annotations.NullMarked;
