/** Consul's HTTP interface, answered from the memory of this member. {@link dev.hearsay.agent.consul.ConsulServer} starts it. */
@NullMarked
package dev.hearsay.agent.consul;

import org.jspecify.annotations.NullMarked;
