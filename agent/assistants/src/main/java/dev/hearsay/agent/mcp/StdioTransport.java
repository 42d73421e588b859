package dev.hearsay.agent.mcp;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.hearsay.agent.DaemonThreads;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Carries MCP over a pair of streams, one message or batch on each line. Requests run side by side, so a {@code wait} holds up
 * nothing. A thread of its own writes the responses: a client that stops reading must not stop the board.
 */
public final class StdioTransport {
    /** The most requests whose responses are not written yet. Then reading pauses. */
    private static final int MAX_OPEN = 256;

    /** How long the open requests get when the input has ended. */
    private static final int DRAIN_SECONDS = 30;

    private record Open(CompletableFuture<Boolean> cancelled, boolean waits) {}

    private final McpServer server;
    private final PrintStream out;
    private final ExecutorService writer = Executors.newSingleThreadExecutor(DaemonThreads.named("mcp-out"));
    private final Map<Object, Open> open = new ConcurrentHashMap<>();
    private final Semaphore room = new Semaphore(MAX_OPEN);

    public StdioTransport(McpServer server, PrintStream out) {
        this.server = server;
        this.out = out;
    }

    /** Serves until the input ends. Then cancels the waits, and answers the other open requests. */
    public void serve(InputStream in) throws IOException, InterruptedException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        byte[] chunk = new byte[8192];
        for (int count = in.read(chunk); count >= 0; count = in.read(chunk)) {
            int start = 0;
            for (int i = 0; i < count; i++) {
                if (chunk[i] == '\n') {
                    append(line, chunk, start, i);
                    take(line.toByteArray());
                    line = new ByteArrayOutputStream();
                    start = i + 1;
                }
            }
            append(line, chunk, start, count);
        }
        take(line.toByteArray());
        List.copyOf(open.values()).stream().filter(Open::waits).forEach(wait -> wait.cancelled.complete(true));
        var _ = room.tryAcquire(MAX_OPEN, DRAIN_SECONDS, TimeUnit.SECONDS);
        writer.shutdown();
    }

    /** Keeps one byte more than a message may have, and drops the rest. */
    private static void append(ByteArrayOutputStream line, byte[] chunk, int from, int to) {
        line.write(chunk, from, Math.min(to - from, Request.MAX_BYTES + 1 - line.size()));
    }

    private void take(byte[] line) throws InterruptedException {
        try {
            if (line.length > Request.MAX_BYTES) {
                throw Request.tooLong();
            }
            if (!new String(line, StandardCharsets.UTF_8).isBlank()) {
                take(Envelope.parse(line));
            }
        } catch (Request.Malformed e) {
            room.acquire();
            writer.execute(() -> write(e.response.bytes(), 1));
        }
    }

    private void take(Envelope envelope) throws InterruptedException {
        List<Request> calls = envelope.requests().stream()
                .filter(request -> request.id() != null)
                .toList();
        int permits = calls.size() + envelope.errors().size();
        room.acquire(permits);
        List<CompletableFuture<Optional<Response>>> answers =
                calls.stream().map(this::start).toList();
        envelope.requests().stream().filter(request -> request.id() == null).forEach(this::onNotification);
        if (permits == 0) {
            return;
        }
        var _ = CompletableFuture.allOf(answers.toArray(new CompletableFuture<?>[0]))
                .thenRunAsync(
                        () -> write(
                                envelope.reply(answers.stream()
                                        .flatMap(answer -> answer.join().stream())
                                        .toList()),
                                permits),
                        writer);
    }

    private void onNotification(Request notification) {
        Object target = notification.params().get("requestId");
        Open call =
                target == null || !notification.method().equals("notifications/cancelled") ? null : open.get(target);
        if (call != null) {
            call.cancelled.complete(true);
        }
    }

    /** Completes with the response, or without one if the client has cancelled the request. */
    private CompletableFuture<Optional<Response>> start(Request request) {
        Object id = Objects.requireNonNull(request.id());
        Open call = new Open(
                new CompletableFuture<>(),
                Tool.WAIT.text().equals(request.params().get("name")));
        if (open.putIfAbsent(id, call) != null) {
            return completedFuture(Optional.of(
                    Response.of(id, new RpcError(RpcError.INVALID_REQUEST, "A request with this id is still open"))));
        }
        return server.answer(request, call.cancelled).thenApply(response -> {
            open.remove(id);
            return call.cancelled.isDone() ? Optional.empty() : Optional.of(response);
        });
    }

    private void write(byte[] reply, int permits) {
        if (reply.length > 0) {
            out.writeBytes(reply);
            out.write('\n');
            out.flush();
        }
        room.release(permits);
    }
}
