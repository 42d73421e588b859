package dev.hearsay.agent.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class FirstConnectionTest {
    @Test
    void the_first_client_is_left_for_the_server() throws IOException {
        try (ServerSocketChannel socket = listen();
                SocketChannel client = SocketChannel.open(socket.getLocalAddress())) {
            assertTrue(new FirstConnection(socket).await());
            try (SocketChannel accepted = socket.accept()) {
                assertEquals(client.getLocalAddress(), accepted.getRemoteAddress());
            }
        }
    }

    @Test
    void abandoning_ends_the_wait() throws Exception {
        try (ServerSocketChannel socket = listen()) {
            FirstConnection first = new FirstConnection(socket);
            FutureTask<Boolean> connected = new FutureTask<>(first::await);
            new Thread(connected).start();
            first.abandon();
            assertFalse(connected.get(20, TimeUnit.SECONDS));
        }
    }

    private static ServerSocketChannel listen() throws IOException {
        return ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }
}
