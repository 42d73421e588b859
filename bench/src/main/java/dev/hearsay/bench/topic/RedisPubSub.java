package dev.hearsay.bench.topic;

import java.io.IOException;
import java.util.function.Consumer;

/** A {@code redis-server} of its own, and a connection for each client. */
final class RedisPubSub implements PubSub {
    private static final int PORT = 16379;

    private final Process server;
    private final BrokerConnection publisher;

    RedisPubSub() throws IOException {
        server = BrokerConnection.startBroker(
                "Ready to accept",
                "redis-server",
                "--bind",
                "127.0.0.1",
                "--port",
                Integer.toString(PORT),
                "--save",
                "");
        publisher = new BrokerConnection(PORT);
    }

    @Override
    public AutoCloseable subscribe(Consumer<byte[]> listener) throws IOException {
        return listen(listener);
    }

    static AutoCloseable listen(Consumer<byte[]> listener) throws IOException {
        BrokerConnection connection = new BrokerConnection(PORT);
        connection.write("SUBSCRIBE bench");
        connection.flush();
        skipToThirdElement(connection);
        connection.readLine();
        connection.keepReading(() -> {
            skipToThirdElement(connection);
            listener.accept(connection.readPayload());
        });
        return connection;
    }

    /** Skips an array's header, the kind and the channel. */
    private static void skipToThirdElement(BrokerConnection connection) throws IOException {
        for (int i = 0; i < 5; i++) {
            connection.readLine();
        }
    }

    @Override
    public void publish(byte[] payload) throws IOException {
        pipeline(payload);
        publisher.flush();
        publisher.readLine();
    }

    @Override
    public void pipeline(byte[] payload) throws IOException {
        publisher.write("*3\r\n$7\r\nPUBLISH\r\n$5\r\nbench\r\n$" + payload.length);
        publisher.write(payload);
    }

    @Override
    public void flush() throws IOException {
        publisher.flush();
        publisher.discardInput();
    }

    @Override
    public void close() throws IOException {
        server.destroy();
        publisher.close();
    }
}
