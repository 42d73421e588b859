/**
 * Services and members in DNS, under Consul's names. {@link dev.hearsay.agent.dns.DnsServer} owns the sockets, {@code Responder} turns the
 * bytes of a query into those of a response, and {@code Zone} decides what a name stands for.
 */
@NullMarked
package dev.hearsay.agent.dns;

import org.jspecify.annotations.NullMarked;
