package dev.hearsay.examples.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Calls every frontend at a fixed rate. Each has clients of its own, so a slow frontend does not hold up another. */
final class Load implements AutoCloseable {
    static final int CALLS_PER_SECOND = 100;

    private static final int CLIENTS_PER_FRONTEND = 4;
    private static final int TIMEOUT_MILLIS = 2000;

    private final List<Frontend> frontends;
    private final ScheduledExecutorService clients;
    private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
    private volatile long lastFailure = System.nanoTime();

    /** A finished call, with the {@link System#nanoTime} of its start. */
    record Call(Frontend frontend, long started, boolean ok) {}

    Load(List<Frontend> frontends) {
        this.frontends = frontends;
        this.clients = Executors.newScheduledThreadPool(CLIENTS_PER_FRONTEND * frontends.size());
    }

    void start() {
        long gap = 1000 / CALLS_PER_SECOND;
        for (Frontend frontend : frontends) {
            for (int i = 0; i < CLIENTS_PER_FRONTEND; i++) {
                var _ = clients.scheduleAtFixedRate(
                        () -> call(frontend), i * gap, CLIENTS_PER_FRONTEND * gap, TimeUnit.MILLISECONDS);
            }
        }
    }

    long millisWithoutFailure() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastFailure);
    }

    private void call(Frontend frontend) {
        Call call = new Call(frontend, System.nanoTime(), answers(frontend));
        calls.add(call);
        if (!call.ok()) {
            lastFailure = System.nanoTime();
        }
    }

    /** Makes one call. It uses a plain socket, because the JDK's HTTP clients silently repeat some failed calls. */
    static boolean answers(Frontend frontend) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), frontend.port()), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: shop\r\nConnection: close\r\n\r\n".getBytes(UTF_8));
            String response = new String(socket.getInputStream().readAllBytes(), UTF_8);
            return response.startsWith("HTTP/1.1 200") && !response.endsWith("\r\n\r\n");
        } catch (IOException e) {
            return false;
        }
    }

    /** Stops, waits for the open calls, and returns all calls. */
    List<Call> finish() throws InterruptedException {
        close();
        clients.awaitTermination(3L * TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        return List.copyOf(calls);
    }

    @Override
    public void close() {
        clients.shutdown();
    }
}
