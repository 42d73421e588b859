/**
 * The driver over real sockets. It feeds packets, streams, timers and commands to a {@code Node}, and
 * carries out what the node puts into its {@code Outbox}.
 *
 * <p>A node runs on one event loop, one input at a time: start with {@link dev.hearsay.net.NodeDriver}. Other threads
 * post commands to the loop and read an immutable {@code PublishedView}. The application's callbacks never run on the
 * loop.
 *
 * <p><b>Public API:</b> {@link dev.hearsay.net.HearsayRuntime}. Everything else here is internal.
 */
@NullMarked
package dev.hearsay.net;

import org.jspecify.annotations.NullMarked;
