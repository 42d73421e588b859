package dev.hearsay.net.transport;

import java.io.Closeable;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A socket that has its port, but no event loop yet.
 *
 * @param port the local port
 * @param channel makes the channel that owns the socket from then on; call it once, on the loop
 * @param registered whether a selector still knows the socket, which keeps the port taken even after a close
 * @param unused closes a socket that never got its channel
 */
public record BoundSocket<C>(int port, Supplier<C> channel, BooleanSupplier registered, Closeable unused) {}
