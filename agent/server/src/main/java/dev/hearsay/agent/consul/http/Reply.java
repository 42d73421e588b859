package dev.hearsay.agent.consul.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.io.ByteArrayOutputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A rendered answer. Many connections may send the same one, so nobody changes its body.
 *
 * @param index its {@code X-Consul-Index}; 0 for none
 * @param parts renders a body that is too long to keep, anew for each connection; null if {@code body} has it
 */
@SuppressWarnings("ArrayRecordComponent") // Shared without a copy, and never compared.
public record Reply(
        int status,
        Map<String, String> headers,
        byte[] body,
        long index,
        @Nullable Iterable<byte[]> parts) {
    /** Longer JSON is streamed. A guess that leaves room for several in the cache. */
    private static final int MAX_WHOLE_BYTES = 2 << 20;

    private static final Map<String, String> JSON = Map.of("Content-Type", "application/json");
    /** A raw value may be a page, which no browser may run in the agent's origin. */
    private static final Map<String, String> TEXT =
            Map.of("Content-Type", "text/plain; charset=utf-8", "Content-Security-Policy", "sandbox");

    public Reply(int status, Map<String, String> headers, byte[] body, long index) {
        this(status, headers, body, index, null);
    }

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
        Iterable<byte[]> parts = () -> new JsonParts(value, pretty);
        ByteArrayOutputStream whole = new ByteArrayOutputStream(0);
        for (byte[] part : parts) {
            if (whole.size() + part.length > MAX_WHOLE_BYTES) {
                return new Reply(200, JSON, new byte[0], 0, parts);
            }
            whole.writeBytes(part);
        }
        return new Reply(200, JSON, whole.toByteArray(), 0);
    }

    public Reply withStatus(int other) {
        return new Reply(other, headers, body, index, parts);
    }

    public Reply withIndex(long other) {
        return new Reply(status, headers, body, other, parts);
    }

    Reply withHeader(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(name, value);
        return new Reply(status, more, body, index, parts);
    }

    FullHttpResponse toResponse() {
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), Unpooled.wrappedBuffer(body));
        response.headers().addInt("Content-Length", body.length);
        return withHeaders(response);
    }

    /** Returns the head of a streamed answer. */
    HttpResponse toHead() {
        return withHeaders(new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status)));
    }

    private <R extends HttpResponse> R withHeaders(R response) {
        HttpHeaders sent = response.headers();
        headers.forEach(sent::add);
        sent.add("X-Content-Type-Options", "nosniff");
        if (index != 0) {
            sent.add("X-Consul-Index", index);
        }
        return response;
    }
}
