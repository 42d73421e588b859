/** Consul's filter expressions, such as {@code "v1" in Service.Tags and Node.Meta.zone == a}. */
@NullMarked
package dev.hearsay.agent.consul.filter;

import org.jspecify.annotations.NullMarked;
