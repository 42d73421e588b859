package dev.hearsay.node.link;

import dev.hearsay.core.Address;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A driver's reliable, ordered stream of chunks. It belongs to the loop, and never calls back from inside a call. */
public interface Connection {
    /** Hears what happens on a connection. */
    interface Listener {
        /** A chunk has arrived. The buffer is valid during the call only. */
        void onChunk(ByteBuffer chunk);

        /** The connection has room again. */
        void onWritable();

        /** The peer or the network has ended the connection. */
        void onClosed(String reason);

        /**
         * The peer's machine has answered the dial: no process listens there. The TCP transport never says so, because a dead
         * proxy at either end looks the same.
         */
        default void onRefused(String reason) {
            onClosed(reason);
        }

        /** The peer's machine has accepted the dial, as it does for a process that hangs. The TCP transport never says so. */
        default void onAccepted() {}

        /** Bytes have arrived, which need not complete a chunk. */
        default void onBytes() {}
    }

    /** Opens connections. */
    interface Dialer {
        /** Starts to connect. The listener's first {@link Listener#onWritable} reports success. */
        Connection dial(Address to, Listener listener);
    }

    /** Returns whether the peer's certificate lets it act as that member. True if names are not bound to certificates. */
    default boolean mayBe(String member) {
        return true;
    }

    /** Returns whether this side's certificate has been renewed since the connection was made. */
    default boolean isOutdated() {
        return false;
    }

    /** Returns the member through which the connection leads; null if it is direct. */
    default @Nullable String relay() {
        return null;
    }

    /** Whether there is room. Small control chunks may be written without it. */
    boolean writable();

    /** Sends the prefix and a range of the body as one chunk. The driver batches flushes, so neither array may change afterwards. */
    void write(byte[] prefix, byte[] body, int offset, int length);

    /** Sends what it can and closes. The listener hears nothing more. */
    void close();

    /** Closes at once. What the peer has not received is never sent. The listener hears nothing more. */
    default void abort() {
        close();
    }

    /** Returns a chunk as one buffer, for connections in memory. */
    static ByteBuffer chunk(byte[] prefix, byte[] body, int offset, int length) {
        return ByteBuffer.allocate(prefix.length + length)
                .put(prefix)
                .put(body, offset, length)
                .flip();
    }
}
