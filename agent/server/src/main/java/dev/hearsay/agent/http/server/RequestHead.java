package dev.hearsay.agent.http.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.agent.http.json.Problem;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The line and headers of a well-formed request. Path and query are still percent-encoded, and the path is never normalized:
 * {@code ..} and {@code a%2Fb} are valid keys of a map.
 */
record RequestHead(HttpMethod method, String path, String query, HttpHeaders headers) {
    /** Authority, path and query (RFC 9112, section 3.2). */
    private static final Pattern TARGET = Pattern.compile("(?s)(?:(?i:https?)://([^/?#]*)|(?=/))([^?#]*)\\??([^#]*).*");
    /** A character that a path cannot hold (RFC 3986, section 3.3), a broken escape, or a zero byte. */
    private static final Pattern BAD_PATH = Pattern.compile("[^\\w.~!$&'()*+,;=:@/%-]|%(?!\\p{XDigit}{2})|%00");

    private static final Pattern HOST = Pattern.compile("(\\[[^\\]\\s]+]|[^:\\s]+)(:[0-9]{1,5})?");

    /** Checks what Netty's decoder leaves to the server, and throws if the request is malformed or too long. */
    static RequestHead of(HttpRequest request, int maxBytes) throws Problem {
        checkDecoding(request, maxBytes);
        HttpHeaders headers = request.headers();
        List<String> hosts = headers.getAll("Host");
        boolean oneHost = hosts.size() == 1 && HOST.matcher(hosts.get(0)).matches();
        if (!oneHost && !(hosts.isEmpty() && request.protocolVersion().equals(HttpVersion.HTTP_1_0))) {
            throw malformed("send the header Host once, as NAME or NAME:PORT");
        }
        if (headers.contains("Transfer-Encoding") && !HttpUtil.isTransferEncodingChunked(request)) {
            throw malformed("the header Transfer-Encoding must be chunked");
        }
        if (!headers.get("Expect", "100-continue").equalsIgnoreCase("100-continue")) {
            throw new Problem(417, "expectation_failed", "the header Expect must be 100-continue");
        }
        // The decoder reads each byte as a character, and curl sends a query's UTF-8 without escapes.
        Matcher target = TARGET.matcher(new String(request.uri().getBytes(ISO_8859_1), UTF_8));
        if (!target.matches()
                || (oneHost && target.group(1) != null && !target.group(1).equalsIgnoreCase(hosts.get(0)))) {
            throw malformed("the target must be a path, or a URL that agrees with the header Host");
        }
        String path = target.group(2).isEmpty() ? "/" : target.group(2);
        checkPath(path);
        return new RequestHead(request.method(), path, target.group(3), headers);
    }

    /** Returns whether the method is GET or HEAD. */
    boolean isRead() {
        return method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
    }

    static Problem malformed(String message) {
        return new Problem(400, "bad_request", message);
    }

    private static void checkDecoding(HttpRequest request, int maxBytes) throws Problem {
        Throwable failure = request.decoderResult().cause();
        if (failure instanceof TooLongHttpLineException) {
            throw new Problem(414, "uri_too_long", "the request line must have at most " + maxBytes + " bytes");
        }
        int bytes = request.uri().length();
        for (Map.Entry<String, String> header : request.headers()) {
            bytes += header.getKey().length() + header.getValue().length() + ": \r\n".length();
        }
        if (failure instanceof TooLongHttpHeaderException || bytes > maxBytes) {
            String message = "request line and headers must have at most " + maxBytes + " bytes";
            throw new Problem(431, "request_header_fields_too_large", message);
        }
        if (failure != null) {
            throw malformed("the request is malformed; this address speaks HTTP/1.1 without TLS");
        }
        if (!List.of(HttpVersion.HTTP_1_1, HttpVersion.HTTP_1_0).contains(request.protocolVersion())) {
            String message = "this address speaks HTTP/1.1";
            throw request.protocolVersion().majorVersion() == 2
                    ? new Problem(426, "upgrade_required", message)
                    : new Problem(505, "http_version_not_supported", message);
        }
    }

    private static void checkPath(String path) throws Problem {
        if (BAD_PATH.matcher(path).find()) {
            throw malformed("percent-encode the path's special characters, and write % as %25; %00 is not allowed");
        }
        int depth = 0;
        for (String segment :
                path.replace("%2e", ".").replace("%2E", ".").substring(1).split("/", -1)) {
            depth += segment.equals("..") ? -1 : segment.equals(".") ? 0 : 1;
            if (depth < 0) {
                throw malformed("the path leads above the root");
            }
        }
    }
}
