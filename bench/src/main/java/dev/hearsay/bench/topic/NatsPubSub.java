package dev.hearsay.bench.topic;

import java.io.IOException;
import java.util.function.Consumer;

/** A {@code nats-server} of its own, without JetStream, and a connection for each client. */
final class NatsPubSub implements PubSub {
    private static final int PORT = 14222;

    private final Process server;
    private final BrokerConnection publisher;

    NatsPubSub() throws IOException {
        server = BrokerConnection.startBroker(
                "Server is ready", "nats-server", "--addr", "127.0.0.1", "--port", Integer.toString(PORT));
        publisher = connect();
        awaitServer(publisher);
    }

    private static BrokerConnection connect() throws IOException {
        BrokerConnection connection = new BrokerConnection(PORT);
        connection.write("CONNECT {\"verbose\":false}");
        return connection;
    }

    /** Returns when the server has handled all that was written. */
    private static void awaitServer(BrokerConnection connection) throws IOException {
        connection.write("PING");
        connection.flush();
        while (!readControl(connection)) {
            // The server's greeting, or its own ping.
        }
    }

    /** Reads a line that starts no message, and answers a ping. Returns whether it was a pong. */
    private static boolean readControl(BrokerConnection connection) throws IOException {
        String start = Character.toString(connection.readByte()) + Character.toString(connection.readByte());
        connection.readLine();
        if (start.equals("PI")) {
            connection.write("PONG");
            connection.flush();
        }
        return start.equals("PO");
    }

    @Override
    public AutoCloseable subscribe(Consumer<byte[]> listener) throws IOException {
        return listen(listener);
    }

    static AutoCloseable listen(Consumer<byte[]> listener) throws IOException {
        BrokerConnection connection = connect();
        connection.write("SUB bench 1");
        awaitServer(connection);
        connection.keepReading(() -> {
            if (connection.peek() == 'M') {
                listener.accept(connection.readPayload());
            } else {
                readControl(connection);
            }
        });
        return connection;
    }

    @Override
    public void publish(byte[] payload) throws IOException {
        pipeline(payload);
        awaitServer(publisher);
    }

    @Override
    public void pipeline(byte[] payload) throws IOException {
        publisher.write("PUB bench " + payload.length);
        publisher.write(payload);
    }

    @Override
    public void flush() throws IOException {
        publisher.flush();
    }

    @Override
    public void close() throws IOException {
        server.destroy();
        publisher.close();
    }
}
