package dev.hearsay.agent.http;

import java.io.IOException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;

/** Waits for a listening socket's first client, and leaves that client in the kernel's queue for the server to accept. */
final class FirstConnection {
    private final Selector selector;

    FirstConnection(ServerSocketChannel socket) throws IOException {
        this.selector = Selector.open();
        socket.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
    }

    /** Blocks until a client connects; false if {@link #abandon} came first. */
    boolean await() throws IOException {
        try (selector) {
            while (selector.select() == 0) {
                // A selector may wake without a reason.
            }
            return true;
        } catch (ClosedSelectorException e) {
            return false;
        }
    }

    /** Ends the wait. Any thread. */
    void abandon() throws IOException {
        selector.close();
    }
}
