/** Consul's HTTP interface under load: our agent, and Consul itself. */
@NullMarked
package dev.hearsay.bench.consul;

import org.jspecify.annotations.NullMarked;
