package dev.hearsay.agent.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Carries MCP as Streamable HTTP: one message or batch in each POST, answered with JSON. It needs no sessions and no event streams. */
public record HttpTransport(McpServer server) {
    private static final String VERSION_HEADER = "MCP-Protocol-Version";
    private static final String BASE64_START = "=?base64?";
    private static final String BASE64_END = "?=";

    /** How soon the server notices that a client has hung up, which cancels its request. */
    private static final int HANG_UP_MILLIS = 100;

    /** Answers one POST. */
    public void serve(Call call) throws IOException, Problem, InterruptedException, ExecutionException {
        String type = call.header("Content-Type");
        if (type == null || !type.toLowerCase(Locale.ROOT).startsWith(Route.JSON)) {
            throw new Problem(415, "unsupported_media_type", "the body must be application/json");
        }
        byte[] body = call.bodyStream().readNBytes(Request.MAX_BYTES + 1);
        if (body.length > Request.MAX_BYTES) {
            send(call, 413, Request.tooLong().response);
            return;
        }
        try {
            Envelope envelope = Envelope.parse(body);
            if (envelope.isBatch()) {
                serveBatch(call, envelope);
            } else {
                serve(call, envelope.requests().get(0));
            }
        } catch (Request.Malformed e) {
            send(call, 400, e.response);
        }
    }

    private void serve(Call call, Request parsed) throws IOException, InterruptedException, ExecutionException {
        if (parsed.id() == null) {
            call.response().send(202, Route.JSON, new byte[0]);
            return;
        }
        boolean stateless = parsed.isStateless() || McpServer.STATELESS.equals(call.header(VERSION_HEADER));
        Request request = new Request(parsed.id(), parsed.method(), parsed.params(), stateless);
        try {
            checkHeaders(call, request);
        } catch (RpcError error) {
            send(call, 400, Response.of(request.id(), error));
            return;
        }
        CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
        CompletableFuture<Response> answer = server.answer(request, cancelled);
        if (!await(call, answer, cancelled)) {
            return;
        }
        int code = answer.get().errorCode();
        // Clients of the earlier era read an error only from a 200.
        send(call, code == 0 || !stateless ? 200 : code == RpcError.METHOD_NOT_FOUND ? 404 : 400, answer.get());
    }

    private void serveBatch(Call call, Envelope batch)
            throws IOException, InterruptedException, ExecutionException, Request.Malformed {
        String version = call.header(VERSION_HEADER);
        if (version != null && !version.equals(McpServer.WITH_BATCHES)) {
            throw new Request.Malformed(
                    null,
                    RpcError.INVALID_REQUEST,
                    "Only revision " + McpServer.WITH_BATCHES + " has batches: send one message at a time");
        }
        CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
        List<CompletableFuture<Response>> answers = batch.requests().stream()
                .filter(request -> request.id() != null)
                .map(request -> server.answer(request, cancelled))
                .toList();
        if (await(call, CompletableFuture.allOf(answers.toArray(new CompletableFuture<?>[0])), cancelled)) {
            byte[] reply =
                    batch.reply(answers.stream().map(CompletableFuture::join).toList());
            call.response().send(reply.length == 0 ? 202 : 200, Route.JSON, reply);
        }
    }

    /** Returns false, and cancels the work, if the client hangs up before the answer is there. */
    private static boolean await(Call call, CompletableFuture<?> answer, CompletableFuture<Boolean> cancelled)
            throws InterruptedException, ExecutionException {
        try {
            while (!isDone(answer)) {
                call.response().checkClient();
            }
            return true;
        } catch (IOException hungUp) {
            cancelled.complete(true);
            return false;
        }
    }

    private static boolean isDone(CompletableFuture<?> answer) throws InterruptedException, ExecutionException {
        try {
            answer.get(HANG_UP_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }

    /** Headers repeat parts of the body for proxies, which must not be shown one call while another runs. */
    private static void checkHeaders(Call call, Request request) throws RpcError {
        String version = call.header(VERSION_HEADER);
        if (!request.isStateless()) {
            if (version != null
                    && !McpServer.WITH_HANDSHAKE.contains(version)
                    && !request.method().equals("initialize")) {
                throw McpServer.unsupported(version);
            }
            return;
        }
        if (request.meta("protocolVersion") instanceof String named) {
            match(VERSION_HEADER, version, named);
        }
        match("Mcp-Method", call.header("Mcp-Method"), request.method());
        if (request.method().equals("tools/call")) {
            match("Mcp-Name", decode(call.header("Mcp-Name")), request.params().get("name"));
        }
    }

    private static void match(String name, @Nullable String header, @Nullable Object body) throws RpcError {
        if (header == null || !header.equals(body)) {
            throw new RpcError(
                    RpcError.HEADER_MISMATCH,
                    "The header " + name + (header == null ? " is missing" : " does not match the body"));
        }
    }

    private static @Nullable String decode(@Nullable String header) {
        int end = header == null ? 0 : header.length() - BASE64_END.length();
        if (header == null
                || end < BASE64_START.length()
                || !header.startsWith(BASE64_START)
                || !header.endsWith(BASE64_END)) {
            return header;
        }
        try {
            return new String(Base64.getDecoder().decode(header.substring(BASE64_START.length(), end)), UTF_8);
        } catch (IllegalArgumentException e) {
            return header;
        }
    }

    private static void send(Call call, int status, Response response) throws IOException {
        call.response().send(status, Route.JSON, response.bytes());
    }
}
