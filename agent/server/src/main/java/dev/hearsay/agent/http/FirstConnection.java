package dev.hearsay.agent.http;

import java.io.IOException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/** Waits for a listening socket's first client, and leaves that client in the kernel's queue for the server to accept. */
final class FirstConnection {
    /** A guess, above what the server needs to start. */
    private static final int SPARE_DESCRIPTORS = 16;

    private static final int RETRY_MILLIS = 200;

    private final Selector selector;

    FirstConnection(ServerSocketChannel socket) throws IOException {
        this.selector = Selector.open();
        socket.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
    }

    /** Blocks until a client connects and file descriptors are free; false if {@link #abandon} came first. */
    boolean await() throws IOException {
        try (selector) {
            while (selector.select() == 0) {
                // A selector may wake without a reason.
            }
            // The server's classes open files as they load, and a class that fails to load stays broken.
            selector.keys().forEach(SelectionKey::cancel);
            while (!canOpen(SPARE_DESCRIPTORS)) {
                selector.select(RETRY_MILLIS);
            }
            return true;
        } catch (ClosedSelectorException e) {
            return false;
        }
    }

    private static boolean canOpen(int descriptors) {
        try (SocketChannel spare = SocketChannel.open()) {
            return spare.isOpen() && (descriptors == 1 || canOpen(descriptors - 1));
        } catch (IOException e) {
            return false;
        }
    }

    /** Ends the wait. Any thread. */
    void abandon() throws IOException {
        selector.close();
    }
}
