package dev.hearsay.boot;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A TCP proxy in front of a member. While it is cut, bytes wait as they do in a split network. */
final class Cable implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile CountDownLatch whole = new CountDownLatch(0);

    Cable() throws IOException {
        threads.submit(() -> {
            while (true) {
                Socket client = server.accept();
                threads.submit(() -> {
                    try (client;
                            Socket member = new Socket(farHost(), server.getLocalPort())) {
                        threads.submit(() -> copy(client, member));
                        return copy(member, client);
                    }
                });
            }
        });
    }

    /** Returns the address that the member advertises. */
    String nearEnd() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    /** Returns the address that the member binds. */
    String farEnd() {
        return farHost() + ":" + server.getLocalPort();
    }

    /** Each cable has its own, because another member's outgoing connection could take the port on a shared address. */
    private String farHost() {
        return "127.1." + server.getLocalPort() / 256 + "." + server.getLocalPort() % 256;
    }

    private Void copy(Socket from, Socket to) throws IOException, InterruptedException {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            InputStream in = from.getInputStream();
            byte[] buffer = new byte[1 << 16];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                whole.await();
                to.getOutputStream().write(buffer, 0, count);
            }
            return null;
        }
    }

    void cut() {
        whole = new CountDownLatch(1);
    }

    void mend() {
        whole.countDown();
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
    }
}
