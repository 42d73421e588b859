/**
 * The driver over real sockets: it feeds packets, streams, timers and commands to a {@link dev.hearsay.core.Node} and
 * does what the node says through its {@link dev.hearsay.core.Outbox}.
 *
 * <p>Everything of one node happens on one event loop, one input at a time (a turn); {@link dev.hearsay.net.NodeDriver}
 * is that turn. Other threads post commands to the loop and read an immutable {@link dev.hearsay.node.runtime.PublishedView}. The
 * application's callbacks never run on the loop.
 *
 * <p><b>Public API:</b> {@link dev.hearsay.net.HearsayRuntime}. Everything else here is internal.
 */
@NullMarked
package dev.hearsay.net;

import org.jspecify.annotations.NullMarked;
