package dev.hearsay.agent.consul.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A rendered answer. Many connections may send the same one, so nobody changes its body.
 *
 * @param index its {@code X-Consul-Index}; 0 for none
 */
@SuppressWarnings("ArrayRecordComponent") // Shared without a copy, and never compared.
public record Reply(int status, Map<String, String> headers, byte[] body, long index) {
    private static final Map<String, String> JSON = Map.of("Content-Type", "application/json");
    /** A raw value may be a page, which no browser may run in the agent's origin. */
    private static final Map<String, String> TEXT =
            Map.of("Content-Type", "text/plain; charset=utf-8", "Content-Security-Policy", "sandbox");

    public static Reply empty(int status) {
        return new Reply(status, Map.of(), new byte[0], 0);
    }

    public static Reply text(int status, String text) {
        return raw(text.getBytes(UTF_8)).withStatus(status);
    }

    public static Reply raw(byte[] body) {
        return new Reply(200, TEXT, body, 0);
    }

    static Reply json(@Nullable Object value, boolean pretty) {
        try {
            byte[] body = pretty
                    ? (ConsulJson.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(value) + "\n")
                            .getBytes(UTF_8)
                    : ConsulJson.MAPPER.writeValueAsBytes(value);
            return new Reply(200, JSON, body, 0);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Reply withStatus(int other) {
        return new Reply(other, headers, body, index);
    }

    public Reply withIndex(long other) {
        return new Reply(status, headers, body, other);
    }

    Reply withHeader(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(name, value);
        return new Reply(status, more, body, index);
    }

    FullHttpResponse toResponse() {
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), Unpooled.wrappedBuffer(body));
        HttpHeaders sent = response.headers();
        headers.forEach(sent::add);
        sent.addInt("Content-Length", body.length).add("X-Content-Type-Options", "nosniff");
        if (index != 0) {
            sent.add("X-Consul-Index", index)
                    .add("X-Consul-KnownLeader", "true")
                    .add("X-Consul-LastContact", "0");
        }
        return response;
    }
}
