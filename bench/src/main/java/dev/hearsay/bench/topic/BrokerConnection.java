package dev.hearsay.bench.topic;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;

/** A blocking socket for a protocol of lines and counted payloads. Reading allocates only payloads, so that the client is not the bottleneck. */
final class BrokerConnection implements Closeable {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final byte[] LINE_END = {'\r', '\n'};

    /** Reads one message. */
    interface Reader {
        void read() throws IOException;
    }

    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int position;
    private int limit;

    BrokerConnection(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        in = socket.getInputStream();
        out = new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES);
    }

    /** Starts a broker, and returns when it has logged that it is ready. */
    static Process startBroker(String ready, String... command) throws IOException {
        Process broker = new ProcessBuilder(command).redirectErrorStream(true).start();
        if (broker.inputReader(UTF_8).lines().noneMatch(line -> line.contains(ready))) {
            throw new IOException(command[0] + " did not start");
        }
        return broker;
    }

    /** Buffers the bytes and a line end. */
    void write(byte[] line) throws IOException {
        out.write(line);
        out.write(LINE_END);
    }

    void write(String line) throws IOException {
        write(line.getBytes(UTF_8));
    }

    void flush() throws IOException {
        out.flush();
    }

    /** Repeats the reader on a thread of its own until the connection ends. */
    void keepReading(Reader reader) {
        Thread thread = new Thread(() -> {
            try {
                while (true) {
                    reader.read();
                }
            } catch (IOException ended) {
                // The trial counts what is missing.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    /** Waits for the next byte, and leaves it unread. */
    byte peek() throws IOException {
        if (position == limit) {
            position = 0;
            limit = in.read(buffer);
            if (limit < 0) {
                throw new EOFException();
            }
        }
        return buffer[position];
    }

    byte readByte() throws IOException {
        byte next = peek();
        position++;
        return next;
    }

    /** Reads a line. Returns the number at its end, or 0. */
    int readLine() throws IOException {
        int number = 0;
        for (byte next = readByte(); next != '\r'; next = readByte()) {
            number = next >= '0' && next <= '9' ? 10 * number + next - '0' : 0;
        }
        readByte();
        return number;
    }

    /** Reads a line that ends with a length, so many bytes, and a line end. */
    byte[] readPayload() throws IOException {
        byte[] payload = new byte[readLine()];
        int buffered = Math.min(payload.length, limit - position);
        System.arraycopy(buffer, position, payload, 0, buffered);
        position += buffered;
        in.readNBytes(payload, buffered, payload.length - buffered);
        readLine();
        return payload;
    }

    /** Drops what has arrived, without waiting. */
    void discardInput() throws IOException {
        position = limit;
        in.skipNBytes(in.available());
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
