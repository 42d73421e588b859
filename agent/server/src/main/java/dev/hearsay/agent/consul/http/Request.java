package dev.hearsay.agent.consul.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.agent.access.Token;
import dev.hearsay.core.Bytes;
import dev.hearsay.node.state.view.KeyText;
import dev.hearsay.node.text.Durations;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.JsonNode;

/**
 * A request that has arrived in full. Its methods throw {@link Refusal} for malformed input.
 *
 * @param path decoded as by {@link KeyText}, so that different bytes give different texts
 * @param query as it was sent
 * @param name the part of the path after its route: a service, a node or a key
 * @param acceptsText whether its {@code Accept} header begins with {@code text/plain}
 */
@SuppressWarnings("ArrayRecordComponent") // Handed over without a copy, and never compared.
public record Request(
        String method,
        String path,
        String query,
        String name,
        Map<String, List<String>> parameters,
        boolean acceptsText,
        byte[] body,
        Token token) {
    /** Consul's default for {@code ?wait}. */
    static final Duration DEFAULT_WAIT = Duration.ofMinutes(5);
    /** Consul's limit for {@code ?wait}. */
    static final Duration MAX_WAIT = Duration.ofMinutes(10);

    /** The parameters on which the content of an answer depends. */
    private static final List<String> SELECTING = List.of(
            "filter",
            "tag",
            "node-meta",
            "passing",
            "near",
            "recurse",
            "keys",
            "separator",
            "seperator",
            "name",
            "raw",
            "pretty");

    /** Returns the request without its body. */
    static Request of(String method, String uri, String accept) {
        try {
            // The codec reads each byte as a character, and curl sends UTF-8 without escapes.
            String text = new String(uri.getBytes(ISO_8859_1), UTF_8);
            QueryStringDecoder decoder = new QueryStringDecoder(text, UTF_8, true, Integer.MAX_VALUE, true);
            return new Request(
                    method,
                    KeyText.text(Bytes.adopt(
                            new QueryStringDecoder(uri, ISO_8859_1).path().getBytes(ISO_8859_1))),
                    decoder.rawQuery(),
                    "",
                    decoder.parameters(),
                    accept.startsWith("text/plain"),
                    new byte[0],
                    Token.PUBLIC);
        } catch (IllegalArgumentException e) {
            // The decoder's message repeats the URL, and with it a token.
            throw new Refusal(400, "Invalid URL escape: write % as %25");
        }
    }

    Request withBody(byte[] other) {
        return new Request(method, path, query, name, parameters, acceptsText, other, token);
    }

    Request withToken(Token other) {
        return new Request(method, path, query, name, parameters, acceptsText, body, other);
    }

    Request withName(String other) {
        return new Request(method, path, query, other, parameters, acceptsText, body, token);
    }

    Request withPath(String other) {
        return new Request(method, other, query, name, parameters, acceptsText, body, token);
    }

    /** Returns the name, which must not be empty; {@code what} describes it in the refusal. */
    public String requiredName(String what) {
        if (name.isEmpty()) {
            throw new Refusal(400, "Missing " + what);
        }
        return name;
    }

    public boolean has(String parameter) {
        return parameters.containsKey(parameter);
    }

    public List<String> all(String parameter) {
        return parameters.getOrDefault(parameter, List.of());
    }

    /** Returns the first value of a parameter; empty if it is absent. */
    public String first(String parameter) {
        return has(parameter) ? all(parameter).get(0) : "";
    }

    /** Returns a boolean in Go's spellings. A parameter without a value is true. */
    public boolean flag(String parameter) {
        return has(parameter)
                && switch (first(parameter).toLowerCase(Locale.ROOT)) {
                    case "", "1", "t", "true" -> true;
                    case "0", "f", "false" -> false;
                    default -> throw new Refusal(400, "Invalid value for ?" + parameter + ": write true or false");
                };
    }

    /** Returns an unsigned number of 64 bits; 0 if it is absent. */
    public long unsigned(String parameter) {
        try {
            return first(parameter).isEmpty() ? 0 : Long.parseUnsignedLong(first(parameter));
        } catch (NumberFormatException e) {
            throw new Refusal(400, "Invalid " + parameter + ": write a whole number from 0 to 2^64 - 1");
        }
    }

    /** Returns the body as a JSON object, whatever its content type says. */
    public JsonNode object() {
        try {
            JsonNode json = ConsulJson.MAPPER.readTree(body);
            if (!json.isObject()) {
                throw new Refusal(400, "Request decode failed: the body must be a JSON object");
            }
            return json;
        } catch (JacksonException e) {
            TokenStreamLocation at = e.getLocation();
            String cause = at == null || at.getLineNr() < 1
                    ? e.getOriginalMessage()
                    : "malformed JSON at line: " + at.getLineNr() + ", column: " + at.getColumnNr();
            throw new Refusal(400, "Request decode failed: " + cause);
        }
    }

    /** Sends the client to the same route with another name. */
    public Reply redirect(String other) {
        String bytes = new String(
                KeyText.bytes(path.substring(0, path.length() - name.length()) + other)
                        .toArray(),
                ISO_8859_1);
        String target = URLEncoder.encode(bytes, ISO_8859_1).replace("+", "%20").replace("%2F", "/");
        return Reply.empty(301).withHeader("Location", query.isEmpty() ? target : target + "?" + query);
    }

    /** Renders a value as JSON, indented if this request asks for that. */
    public Reply reply(@Nullable Object value) {
        return Reply.json(value, has("pretty"));
    }

    /** Renders a JSON array. A long one is streamed, so the elements may be asked for several times, and later. */
    public <T> Reply replyEach(Supplier<Stream<T>> elements) {
        return replyEach(elements, element -> element);
    }

    /** Renders likewise, and gives each element its shape only when its turn has come. */
    public <T> Reply replyEach(Supplier<Stream<T>> elements, Function<T, ?> shape) {
        // The iterator in between keeps a flatMap from shaping all its elements at once.
        Iterable<Object> shapes = () -> StreamSupport.stream(
                        Spliterators.spliteratorUnknownSize(elements.get().iterator(), Spliterator.ORDERED), false)
                .<Object>map(shape)
                .iterator();
        return reply(shapes);
    }

    Duration waitTime() {
        String text = first("wait");
        if (text.isEmpty() || Durations.isZero(text)) {
            return DEFAULT_WAIT;
        }
        try {
            Duration wait = Durations.parse(text);
            return wait.compareTo(MAX_WAIT) > 0 ? MAX_WAIT : wait;
        } catch (IllegalArgumentException e) {
            throw new Refusal(400, "Invalid wait time: " + e.getMessage());
        }
    }

    /** Returns a text that is equal for requests that ask the same, and may see the same. */
    String question() {
        StringBuilder question =
                new StringBuilder().append(KeyText.bytes(path).hex()).append(' ');
        for (String parameter : SELECTING) {
            for (String value : all(parameter)) {
                question.append(parameter).append(value.length()).append('=').append(value);
            }
        }
        if (token.keys() != null && path.startsWith("/v1/kv")) {
            // A prefix has no blank.
            question.append("limit ").append(String.join(" ", token.keys()));
        }
        return question.toString();
    }
}
