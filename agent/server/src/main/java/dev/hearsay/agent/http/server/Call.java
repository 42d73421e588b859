package dev.hearsay.agent.http.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.agent.Causes;
import dev.hearsay.agent.ValueParser;
import dev.hearsay.agent.access.Token;
import dev.hearsay.agent.http.json.Json;
import dev.hearsay.agent.http.json.Problem;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One request to one route, and its answer. Belongs to the request's thread. */
public final class Call {
    /** The longest wait for the cluster. A guess: twice the longest query. */
    static final Duration PATIENCE = Duration.ofMinutes(2);

    private final RequestHead head;
    private final Token token;
    private final InputStream body;
    private final Response response;
    private final Route route;
    private final HttpLimits limits;
    private final Map<String, List<String>> query = new LinkedHashMap<>();

    Call(RequestHead head, Token token, InputStream body, Response response, Route route, HttpLimits limits) {
        this.head = head;
        this.token = token;
        this.body = body;
        this.response = response;
        this.route = route;
        this.limits = limits;
    }

    /** Checks the request against its route, and runs the route's action. */
    void run() throws Exception {
        if (route.isChecked()) {
            parseQuery();
            check();
        }
        if (head.method().equals(HttpMethod.HEAD) && route.streams()) {
            reply(Route.EVENT_STREAM, new byte[0]);
        } else {
            route.action().run(this);
        }
    }

    private void parseQuery() throws Problem {
        for (String pair : head.query().isEmpty() ? new String[0] : head.query().split("&", -1)) {
            String[] parts = pair.split("=", 2);
            try {
                query.computeIfAbsent(URLDecoder.decode(parts[0], UTF_8), absent -> new ArrayList<>())
                        .add(parts.length == 1 ? "" : URLDecoder.decode(parts[1], UTF_8));
            } catch (IllegalArgumentException e) {
                throw Problem.invalid(parts[0], "has a percent sign without two hexadecimal digits; write % as %25");
            }
        }
    }

    /** Refuses a parameter that is unknown, missing or repeated, and a body that the route does not take. */
    private void check() throws Problem {
        List<String> known =
                route.parameters().stream().map(Route.Parameter::name).toList();
        for (String name : query.keySet()) {
            if (!known.contains(name)) {
                String all = known.isEmpty() ? "; there is none here" : ", only " + String.join(", ", known);
                throw new Problem(400, "unknown_parameter", "there is no parameter '" + name + "'" + all, name);
            }
        }
        for (Route.Parameter parameter : route.parameters()) {
            int times = parameters(parameter.name()).size();
            if (times > 1 && !parameter.repeated()) {
                throw Problem.invalid(parameter.name(), "must be there once, not " + times + " times");
            }
            if (times == 0 && parameter.required()) {
                throw new Problem(400, "missing_field", parameter.name() + ": is missing", parameter.name());
            }
        }
        if (route.body() == null && !route.streamsBody() && content().length > 0) {
            throw new Problem(400, "unexpected_body", "this takes no body");
        }
    }

    /** Returns what the client may do. */
    public Token token() {
        return token;
    }

    public String path() {
        return head.path();
    }

    /** Returns the path's segment that the route names in braces, decoded as UTF-8. */
    public String path(String name) {
        return new String(pathBytes(name), UTF_8);
    }

    /** Returns the bytes of that segment. With escapes such as {@code %2F}, they can be any but zero. */
    public byte[] pathBytes(String name) {
        String segment = head.path().split("/", -1)[route.segment(name)];
        return URLDecoder.decode(segment.replace("+", "%2B"), ISO_8859_1).getBytes(ISO_8859_1);
    }

    /** Returns a query parameter, or null if it is absent. */
    public @Nullable String parameter(String name) {
        return query.containsKey(name) ? parameters(name).get(0) : null;
    }

    /** Returns all values of a query parameter. */
    public List<String> parameters(String name) {
        return query.getOrDefault(name, List.of());
    }

    /** Returns a numeric parameter, or {@code otherwise} if it is absent. */
    public int number(String name, int otherwise, int least, int most) throws Problem {
        String text = parameter(name);
        return text == null ? otherwise : Problem.parse(name, () -> (int) ValueParser.number(text, least, most));
    }

    /** Returns whether a parameter has the first of its two values. */
    public boolean is(String parameter, String first, String byDefault) throws Problem {
        String text = parameter(parameter);
        if (text != null && !text.equalsIgnoreCase(first) && !text.equalsIgnoreCase(byDefault)) {
            throw Problem.invalid(parameter, "must be " + first + " or " + byDefault);
        }
        return first.equalsIgnoreCase(text);
    }

    /** Returns a header, or null if it is absent. */
    public @Nullable String header(String name) {
        return head.headers().get(name);
    }

    public Accept accept() {
        return new Accept(header("Accept"));
    }

    /** Returns whether the client prefers server-sent events to JSON. */
    public boolean wantsStream() {
        return accept().prefers(Route.EVENT_STREAM, Route.JSON);
    }

    /** Parses the body as JSON of this form. */
    public <T extends Record> T body(Class<T> form) throws Problem, IOException {
        byte[] content = content();
        if (content.length == 0 && route.bodyOptional()) {
            return Json.read(new byte[] {'{', '}'}, form);
        }
        String type = header("Content-Type");
        if (!essence().equals("application/json")) {
            String raw = route.takesRaw() ? ", " + Route.TEXT + " or " + Route.BYTES : "";
            throw new Problem(
                    415,
                    "unsupported_media_type",
                    "the body must be application/json" + raw + ", not " + (type == null ? "of no type" : type));
        }
        return Json.read(content, form);
    }

    /** Returns the body if its type is text or bytes, and null otherwise. */
    public byte @Nullable [] rawBody() throws Problem, IOException {
        String type = essence();
        return type.equals(Route.TEXT) || type.equals(Route.BYTES) ? content() : null;
    }

    /** Returns the body of a route that {@linkplain Route#takesStream reads it itself}. */
    public InputStream bodyStream() {
        return body;
    }

    /** Returns the body's content type without its parameters. */
    private String essence() {
        String type = header("Content-Type");
        return type == null ? "" : type.split(";", 2)[0].trim().toLowerCase(Locale.ROOT);
    }

    private byte[] content() throws Problem {
        try {
            if (Long.parseLong(head.headers().get("Content-Length", "0")) <= limits.bodyBytes()) {
                byte[] content = body.readNBytes(limits.bodyBytes() + 1);
                if (content.length <= limits.bodyBytes()) {
                    return content;
                }
            }
        } catch (IOException e) {
            throw RequestHead.malformed(String.valueOf(e.getMessage()));
        }
        throw new Problem(413, "body_too_long", "the body must have at most " + limits.bodyBytes() + " bytes");
    }

    /** Answers with JSON, and returns when it is sent. A long answer is streamed. */
    public void reply(int status, Record json) throws IOException {
        sendJson(status, json);
    }

    /** Answers likewise, with 200 and a JSON array. */
    public void reply(List<? extends Record> json) throws IOException {
        sendJson(200, json);
    }

    private void sendJson(int status, Object json) throws IOException {
        Json.write(json, response.begin(status, Route.JSON));
        response.finish();
    }

    /** Answers with 200 and any content. */
    public void reply(String type, byte[] content) throws IOException {
        response.send(200, type, content);
    }

    /** Answers with 200 and a body of unknown length. Until the first byte is sent, a refusal can still take its place. */
    public OutputStream replyStream(String type) {
        return response.begin(200, type);
    }

    /** Returns the response, for an action that sets its own status or headers. */
    public Response response() {
        return response;
    }

    /**
     * Waits for a result, at most for {@link #PATIENCE}.
     *
     * @throws Problem 400 if the cluster refuses what was asked, 504 if it takes too long, 502 if it fails
     */
    public <T> T await(CompletableFuture<T> future) throws Problem {
        return await(future, none -> null);
    }

    /** Waits likewise. {@code words} may give a failure its own problem, or return null for the usual one. */
    public <T> T await(CompletableFuture<T> future, Function<Throwable, @Nullable Problem> words) throws Problem {
        try {
            return future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            Problem problem = words.apply(Causes.unwrap(e));
            throw problem == null ? refusal(e) : problem;
        } catch (TimeoutException e) {
            future.cancel(false);
            throw new Problem(504, "timeout", "not done within " + PATIENCE.toSeconds() + " s" + outcome());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Problem(503, "shutting_down", "the agent is shutting down" + outcome());
        }
    }

    /** Returns the end of the error for a request that the agent has begun, and no longer waits for. */
    public String outcome() {
        return head.method().equals(HttpMethod.GET) || head.method().equals(HttpMethod.HEAD)
                ? ""
                : ": the request may have been applied";
    }

    /** Turns the failure of a future into a problem. */
    public static Problem refusal(Throwable failure) {
        Throwable cause = Causes.unwrap(failure);
        String message = String.valueOf(cause.getMessage());
        return cause instanceof IllegalArgumentException
                ? new Problem(400, "refused", message)
                : new Problem(502, "failed", message);
    }
}
