/**
 * The façade and the vocabulary of the protocol core.
 *
 * <p>{@code Node} is the state machine a driver runs; {@code Message},
 * {@code StreamMessage}, {@code Timer} and {@code Event} are the
 * values that go in and out; {@code Outbox} is the one way out. Nothing in this module knows a clock,
 * a thread, a socket or a logger: equal inputs give equal outputs, byte for byte.
 *
 * <p><b>Public API:</b> {@link dev.hearsay.core.Address}, {@link dev.hearsay.core.Bytes},
 * {@link dev.hearsay.core.Config}, {@link dev.hearsay.core.ConfigBuilder}, {@link dev.hearsay.core.HeartbeatConfig},
 * {@link dev.hearsay.core.Reach}, {@link dev.hearsay.core.SerfConfig}, {@link dev.hearsay.core.Suspected},
 * {@link dev.hearsay.core.Versions}. Everything else here is internal.
 */
@NullMarked
package dev.hearsay.core;

import org.jspecify.annotations.NullMarked;
