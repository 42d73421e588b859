package dev.hearsay.agent.consul.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.agent.http.server.LoopbackHost;
import io.netty.handler.codec.http.HttpHeaders;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Who may ask: the rules of the agent's own HTTP interface, with the token in the places where Consul's clients put it. */
public final class ConsulAccess {
    private final boolean loopback;
    private final Supplier<String> token;

    /**
     * Guards a server at this address.
     *
     * @param token what clients must present at that moment; empty for nothing, which admits nobody beyond loopback
     */
    public ConsulAccess(InetSocketAddress at, Supplier<String> token) {
        this.loopback = at.getAddress().isLoopbackAddress();
        this.token = token;
    }

    /** Throws a {@link Refusal} with 403 unless the request may go on. */
    void check(Request request, HttpHeaders headers) {
        String host = headers.get("Host");
        if (loopback && host != null && !LoopbackHost.matches(host)) {
            throw new Refusal(403, "Permission denied: the header Host must be localhost or a loopback address");
        }
        // This address serves no page, so every page is foreign. Even its reads could use up connections.
        if (headers.contains("Origin") || !headers.get("Sec-Fetch-Site", "none").equals("none")) {
            throw new Refusal(403, "Permission denied: requests from web pages are refused");
        }
        byte[] expected = token.get().getBytes(UTF_8);
        boolean admitted = expected.length == 0
                ? loopback
                : Stream.of(
                                request.first("token"),
                                headers.get("X-Consul-Token", ""),
                                secret(headers.get("Authorization", "")))
                        .anyMatch(given -> MessageDigest.isEqual(given.getBytes(UTF_8), expected));
        if (!admitted) {
            throw new Refusal(403, "Permission denied: send the agent's HTTP token in the header X-Consul-Token");
        }
    }

    /** Returns the bearer token or the password of basic authentication; empty for anything else. */
    private static String secret(String authorization) {
        int blank = authorization.indexOf(' ') + 1;
        String credentials = authorization.substring(blank).strip();
        return switch (authorization.substring(0, blank).toLowerCase(Locale.ROOT)) {
            case "bearer " -> credentials;
            case "basic " -> password(credentials);
            default -> "";
        };
    }

    private static String password(String base64) {
        try {
            String pair = new String(Base64.getDecoder().decode(base64), UTF_8);
            return pair.substring(pair.indexOf(':') + 1);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}
