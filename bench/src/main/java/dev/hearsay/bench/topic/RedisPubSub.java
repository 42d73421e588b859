package dev.hearsay.bench.topic;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.function.Consumer;

/** A {@code redis-server} of its own, and a blocking socket for each client. */
final class RedisPubSub implements PubSub {
    private static final int PORT = 16379;

    private final Process server;
    private final Socket publisher;

    RedisPubSub() throws IOException {
        server = new ProcessBuilder(
                        "redis-server", "--bind", "127.0.0.1", "--port", Integer.toString(PORT), "--save", "")
                .start();
        if (server.inputReader(UTF_8).lines().noneMatch(line -> line.contains("Ready to accept"))) {
            throw new IOException("redis-server did not start");
        }
        publisher = connect();
    }

    private static Socket connect() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), PORT);
        socket.setTcpNoDelay(true);
        return socket;
    }

    @Override
    public AutoCloseable subscribe(Consumer<byte[]> listener) throws IOException {
        Socket socket = connect();
        socket.getOutputStream().write("SUBSCRIBE bench\r\n".getBytes(UTF_8));
        DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        thirdElement(in);
        Thread reader = new Thread(() -> {
            try {
                while (true) {
                    byte[] payload = new byte[thirdElement(in)];
                    in.readFully(payload);
                    listener.accept(payload);
                    line(in);
                }
            } catch (IOException ended) {
                // The trial counts what is missing.
            }
        });
        reader.setDaemon(true);
        reader.start();
        return socket;
    }

    /** Skips an array's header, the kind and the channel. Returns the count or length that follows. */
    private static int thirdElement(InputStream in) throws IOException {
        for (int i = 0; i < 5; i++) {
            line(in);
        }
        return Integer.parseInt(line(in).substring(1));
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) {
                throw new EOFException();
            }
            line.append((char) c);
        }
        return line.toString().strip();
    }

    @Override
    public void publish(byte[] payload) throws IOException {
        OutputStream out = publisher.getOutputStream();
        out.write(("*3\r\n$7\r\nPUBLISH\r\n$5\r\nbench\r\n$" + payload.length + "\r\n").getBytes(UTF_8));
        out.write(payload);
        out.write("\r\n".getBytes(UTF_8));
        line(publisher.getInputStream());
    }

    @Override
    public void close() throws IOException {
        server.destroy();
        publisher.close();
    }
}
