/**
 * Requests between two processes, beside a bare Netty echo and a bare socket.
 */
@NullMarked
package dev.hearsay.bench.requests;

import org.jspecify.annotations.NullMarked;
