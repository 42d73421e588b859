/**
 * The façade and the vocabulary of the protocol core.
 *
 * <p>{@link dev.hearsay.core.Node} is the state machine a driver runs; {@link dev.hearsay.core.Message},
 * {@link dev.hearsay.core.StreamMessage}, {@link dev.hearsay.core.Timer} and {@link dev.hearsay.core.Event} are the
 * values that go in and out; {@link dev.hearsay.core.Outbox} is the one way out. Nothing in this module knows a clock,
 * a thread, a socket or a logger: equal inputs give equal outputs, byte for byte.
 *
 * <p><b>Public API:</b> {@link dev.hearsay.core.Address}, {@link dev.hearsay.core.Bytes},
 * {@link dev.hearsay.core.Config}, {@link dev.hearsay.core.ConfigBuilder}, {@link dev.hearsay.core.Counters},
 * {@link dev.hearsay.core.Event}, {@link dev.hearsay.core.Health}, {@link dev.hearsay.core.HeartbeatConfig},
 * {@link dev.hearsay.core.Message}, {@link dev.hearsay.core.Node}, {@link dev.hearsay.core.Reach},
 * {@link dev.hearsay.core.SerfConfig}, {@link dev.hearsay.core.StreamFailure},
 * {@link dev.hearsay.core.StreamMessage}, {@link dev.hearsay.core.Suspected}, {@link dev.hearsay.core.Versions},
 * {@link dev.hearsay.core.Vitals}. Everything else here is internal.
 */
@NullMarked
package dev.hearsay.core;

import org.jspecify.annotations.NullMarked;
