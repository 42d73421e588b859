package dev.hearsay.agent.http.server;

import dev.hearsay.agent.http.json.Json;
import dev.hearsay.agent.http.json.Problem;
import io.javalin.http.Context;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One request to one route, and its answer. Belongs to the thread that carries it out. */
public final class Call {
    /** Bound on what waits for the network and has no shorter bound of its own. */
    static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Context context;
    private final Route route;
    private final HttpLimits limits;

    Call(Context context, Route route, HttpLimits limits) {
        this.context = context;
        this.route = route;
        this.limits = limits;
    }

    /**
     * Checks what can be checked for every route: that no parameter is unknown, missing, or there too often, and that there is
     * no body where none is wanted.
     */
    void check() throws Problem, IOException {
        List<String> known =
                route.parameters().stream().map(Route.Parameter::name).toList();
        for (String name : context.queryParamMap().keySet()) {
            if (!known.contains(name)) {
                String all = known.isEmpty() ? "; there is none here" : ", only " + String.join(", ", known);
                throw new Problem(400, "unknown_parameter", "there is no parameter '" + name + "'" + all, name);
            }
        }
        for (Route.Parameter parameter : route.parameters()) {
            int times = context.queryParams(parameter.name()).size();
            if (times > 1 && !parameter.repeated()) {
                throw Problem.invalid(parameter.name(), "must be there once, not " + times + " times");
            }
            if (times == 0 && parameter.required()) {
                throw new Problem(400, "missing_field", parameter.name() + ": is missing", parameter.name());
            }
        }
        if (route.body() == null && !route.streamsBody() && content().length > 0) {
            throw new Problem(400, "unexpected_body", "this takes no body", null);
        }
    }

    /** The part of the path that stands where the route has that name in braces. */
    public String path(String name) {
        return context.pathParam(name);
    }

    /**
     * The bytes of that part of the path, of which any may be written as {@code %2F}: a slash, a percent sign, what is no UTF-8.
     *
     * @throws Problem 400 if a percent sign begins no such triple
     */
    public byte[] pathBytes(String name) throws Problem {
        int at = List.of(route.path().split("/", -1)).indexOf("{" + name + "}");
        String raw = context.req().getRequestURI().split("/", -1)[at];
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(raw.length());
        for (int i = 0; i < raw.length(); i++) {
            char c = raw.charAt(i);
            if (c != '%') {
                bytes.writeBytes(String.valueOf(c).getBytes(StandardCharsets.UTF_8));
            } else if (i + 2 < raw.length() && raw.substring(i + 1, i + 3).matches("[0-9a-fA-F]{2}")) {
                bytes.write(Integer.parseInt(raw.substring(i + 1, i + 3), 16));
                i += 2;
            } else {
                throw Problem.invalid(name, "has a percent sign without two hexadecimal digits behind it");
            }
        }
        return bytes.toByteArray();
    }

    /** The parameter; null if it is not there. */
    public @Nullable String parameter(String name) {
        return context.queryParam(name);
    }

    /** The parameter, as often as it is there. */
    public List<String> parameters(String name) {
        return context.queryParams(name);
    }

    /** A number among the parameters, or the one to take if it is not there. */
    public int number(String name, int otherwise, int least, int most) throws Problem {
        String text = parameter(name);
        if (text == null) {
            return otherwise;
        }
        if (!text.matches("[0-9]{1,9}") || Integer.parseInt(text) < least || Integer.parseInt(text) > most) {
            throw Problem.invalid(name, "must be a whole number from " + least + " to " + most);
        }
        return Integer.parseInt(text);
    }

    /** A header; null if it is not there. */
    public @Nullable String header(String name) {
        return context.header(name);
    }

    /** In which forms the client takes an answer. */
    public Accept accept() {
        return new Accept(context.header("Accept"));
    }

    /** Whether the client wants server-sent events, and not JSON more than these. */
    public boolean wantsStream() {
        return accept().prefers(Route.EVENT_STREAM, Route.JSON);
    }

    /** The body, as the form that the route takes. */
    public <T extends Record> T body(Class<T> form) throws Problem, IOException {
        byte[] content = content();
        if (content.length == 0 && route.bodyOptional()) {
            return Json.read(new byte[] {'{', '}'}, form);
        }
        String type = context.contentType();
        if (!essence().equals("application/json")) {
            String raw = route.takesRaw() ? ", " + Route.TEXT + " or " + Route.BYTES : "";
            throw new Problem(
                    415,
                    "unsupported_media_type",
                    "the body must be application/json" + raw + ", not " + (type == null ? "of no type" : type),
                    null);
        }
        return Json.read(content, form);
    }

    /** The body as it is, if it is text or bytes; else null. */
    public byte @Nullable [] rawBody() throws Problem, IOException {
        String type = essence();
        return type.equals(Route.TEXT) || type.equals(Route.BYTES) ? content() : null;
    }

    /** The body of a route that {@linkplain Route#takesStream reads it itself}. */
    public InputStream bodyStream() throws IOException {
        return context.req().getInputStream();
    }

    /** The content type of the body without its parameters. */
    private String essence() {
        String type = context.contentType();
        return type == null ? "" : type.split(";", 2)[0].trim().toLowerCase(Locale.ROOT);
    }

    private byte[] content() throws Problem, IOException {
        Problem tooLong =
                new Problem(413, "body_too_long", "the body must have at most " + limits.bodyBytes() + " bytes", null);
        if (context.req().getContentLengthLong() > limits.bodyBytes()) {
            throw tooLong;
        }
        InputStream in = context.req().getInputStream();
        byte[] content = in.readNBytes(limits.bodyBytes() + 1);
        if (content.length > limits.bodyBytes()) {
            throw tooLong;
        }
        return content;
    }

    /** Answers; when it returns, the client has been sent everything. */
    public void reply(int status, Record body) throws IOException {
        reply(context.res(), status, "application/json", Json.bytes(body));
    }

    /** Answers with 200 and what is no record. */
    public void reply(String type, byte[] content) throws IOException {
        reply(context.res(), 200, type, content);
    }

    /** Answers a request of which no route is known. */
    public static void reply(HttpServletResponse response, int status, String type, byte[] content) throws IOException {
        response.setContentLength(content.length);
        begin(response, status, type).write(content);
        response.flushBuffer();
    }

    /** Answers with 200 and a body of unknown length. Until the first byte is sent, a refusal can still take its place. */
    public OutputStream replyStream(String type) throws IOException {
        return begin(context.res(), 200, type);
    }

    private static OutputStream begin(HttpServletResponse response, int status, String type) throws IOException {
        response.setStatus(status);
        response.setContentType(type);
        response.setHeader("Cache-Control", "no-store");
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.setHeader("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'");
        return response.getOutputStream();
    }

    /** What events are written to. */
    public HttpServletResponse response() {
        return context.res();
    }

    /** Whether the client is still there. */
    public ClientConnection client() {
        return new ClientConnection(context.req());
    }

    /**
     * Waits for it, within {@link #PATIENCE}.
     *
     * @throws Problem 400 if the cluster refuses what was asked, 504 if it takes too long, 502 if it fails
     */
    public <T> T await(CompletableFuture<T> future) throws Problem {
        return await(future, none -> null);
    }

    /** The same, with other words for some failures: null for those that have none. */
    public <T> T await(CompletableFuture<T> future, Function<Throwable, @Nullable Problem> words) throws Problem {
        try {
            return future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            Problem problem = words.apply(cause(e));
            throw problem == null ? refusal(e) : problem;
        } catch (TimeoutException e) {
            future.cancel(false);
            throw new Problem(504, "timeout", "not done within " + PATIENCE.toSeconds() + " s", null);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Problem(503, "shutting_down", "the agent is shutting down", null);
        }
    }

    /** Why the cluster did not do it, without what futures wrap around the reason. */
    public static Problem refusal(Throwable failure) {
        Throwable cause = cause(failure);
        String message = String.valueOf(cause.getMessage());
        return cause instanceof IllegalArgumentException
                ? new Problem(400, "refused", message, null)
                : new Problem(502, "failed", message, null);
    }

    private static Throwable cause(Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof ExecutionException || cause instanceof CompletionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }
}
