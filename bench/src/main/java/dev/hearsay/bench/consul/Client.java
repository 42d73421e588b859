package dev.hearsay.bench.consul;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.Map;
import java.util.TreeMap;

/** One HTTP connection that discards what it reads. A client library would take more time than the server it measures. */
final class Client implements AutoCloseable {
    static final String HOST = "127.2.0.1";
    static final int PORT = 8500;

    private static final int PATIENCE_MILLIS = 120_000;
    private static final byte[] DISCARDED = new byte[1 << 16];

    private final Socket socket = new Socket(HOST, PORT);
    private final InputStream in = new BufferedInputStream(socket.getInputStream(), 512);

    Client() throws IOException {
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(PATIENCE_MILLIS);
    }

    /** Its {@code X-Consul-Index}, and the length of its body. */
    record Answer(long index, int bytes) {}

    Answer get(String path) throws IOException {
        send("GET", path, "");
        return read();
    }

    void put(String path, String body) throws IOException {
        send("PUT", path, body);
        read();
    }

    void send(String method, String path, String body) throws IOException {
        String head = method + " /v1/" + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + body.length();
        socket.getOutputStream().write((head + "\r\n\r\n" + body).getBytes(UTF_8));
    }

    boolean answered() throws IOException {
        return in.available() > 0;
    }

    /** Reads the next answer, which must have the status 200. */
    Answer read() throws IOException {
        String status = line();
        if (!status.startsWith("HTTP/1.1 200")) {
            throw new IOException(status);
        }
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String line = line(); !line.isEmpty(); line = line()) {
            int colon = line.indexOf(':');
            headers.put(line.substring(0, colon), line.substring(colon + 1).strip());
        }
        String length = headers.get("Content-Length");
        return new Answer(
                Long.parseLong(headers.getOrDefault("X-Consul-Index", "0")),
                length == null ? discardChunks() : discard(Integer.parseInt(length)));
    }

    private int discardChunks() throws IOException {
        int total = 0;
        int chunk;
        do {
            chunk = discard(Integer.parseInt(line(), 16));
            total += chunk;
            line();
        } while (chunk > 0);
        return total;
    }

    private int discard(int bytes) throws IOException {
        for (int left = bytes; left > 0; left -= DISCARDED.length) {
            int wanted = Math.min(left, DISCARDED.length);
            if (in.readNBytes(DISCARDED, 0, wanted) < wanted) {
                throw new EOFException();
            }
        }
        return bytes;
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
