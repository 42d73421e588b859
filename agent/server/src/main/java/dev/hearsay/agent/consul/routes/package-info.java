/** Consul's routes and the shapes of their answers. */
@NullMarked
package dev.hearsay.agent.consul.routes;

import org.jspecify.annotations.NullMarked;
