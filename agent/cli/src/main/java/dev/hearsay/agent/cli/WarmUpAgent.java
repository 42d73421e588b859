package dev.hearsay.agent.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.agent.DaemonThreads;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A whole agent inside the process of {@link WarmUpCommand}, on free loopback ports. */
final class WarmUpAgent {
    static final String HOST = "127.0.0.1";

    /** Bounds each wait, because the launcher waits for the warm-up. */
    private static final int SECONDS = 20;

    private final CompletableFuture<String> banner = new CompletableFuture<>();
    private final CompletableFuture<Integer> exit = new CompletableFuture<>();

    /** Starts the agent, and returns when it has joined the seed. */
    void start(String seed) throws ExecutionException, InterruptedException, TimeoutException {
        Console console = new Console();
        PrintStream out = new PrintStream(console, true, UTF_8);
        String free = HOST + ":0";
        String[] command = {
            "agent", "-node=warm-up-1", "-bind=" + free, "-rpc-addr=" + free, "-http-addr=" + free, "-join=" + seed
        };
        DaemonThreads.start("warm-up-agent", () -> {
            exit.complete(new Cli(out, out).run(command));
            banner.completeExceptionally(new IOException(console.toString(UTF_8)));
        });
        banner.get(SECONDS, TimeUnit.SECONDS);
    }

    /** Returns where the banner says that "RPC" or "HTTP" is answered. */
    @SuppressWarnings("AddressSelection") // HOST is a literal address.
    InetSocketAddress address(String protocol) {
        String text = banner.join();
        String label = protocol + " addr: '" + HOST + ":";
        int port = text.indexOf(label) + label.length();
        return new InetSocketAddress(HOST, Integer.parseInt(text.substring(port, text.indexOf('\'', port))));
    }

    /** Asks for {@code /readyz} over a bare socket, so that no HTTP client gets into the archive. */
    void probe() throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(address("HTTP"));
            socket.setSoTimeout(SECONDS * 1000);
            String request = "GET /readyz HTTP/1.1\r\nHost: " + HOST + "\r\nAccept: */*\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(UTF_8));
            socket.getInputStream().readAllBytes();
        }
    }

    /** Returns the exit code, after the agent has been told to leave. */
    int awaitExit() throws ExecutionException, InterruptedException, TimeoutException {
        return exit.get(SECONDS, TimeUnit.SECONDS);
    }

    private final class Console extends ByteArrayOutputStream {
        @Override
        public void flush() {
            String text = toString(UTF_8);
            if (text.contains("==> Log data")) {
                banner.complete(text);
            }
        }
    }
}
