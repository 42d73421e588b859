/**
 * Requests between two processes, beside a bare Netty echo, gRPC, a bare socket and TLS.
 */
@NullMarked
package dev.hearsay.bench.requests;

import org.jspecify.annotations.NullMarked;
