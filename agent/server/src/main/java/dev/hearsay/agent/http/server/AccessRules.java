package dev.hearsay.agent.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.agent.http.json.Problem;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may use the agent's HTTP interfaces. A loopback address alone proves little, because a browser on this machine
 * sends requests for any page that it shows. So there are three rules:
 *
 * <ol>
 *   <li>On loopback, {@code Host} must name loopback. Otherwise a page could point its own name at 127.0.0.1 (DNS rebinding).
 *   <li>Commands from pages of other origins are refused. Such a page cannot read an answer, but {@code POST /v1/leave}
 *       needs none. Consul's address refuses their reads too.
 *   <li>If there is a token, the client must present it. Without a token, only a loopback address admits anybody.
 * </ol>
 */
public final class AccessRules {
    private final boolean loopback;
    private final Supplier<String> token;
    private boolean admitsWithoutToken;

    /**
     * Guards a server at this address.
     *
     * @param token gives the current token; empty for none
     */
    public AccessRules(InetSocketAddress at, Supplier<String> token) {
        this.loopback = at.getAddress().isLoopbackAddress();
        this.token = token;
        this.admitsWithoutToken = loopback;
    }

    /** Drops the third rule. Only for content that holds no secret and changes nothing. */
    static AccessRules withoutToken(InetSocketAddress at) {
        AccessRules rules = new AccessRules(at, () -> "");
        rules.admitsWithoutToken = true;
        return rules;
    }

    /**
     * Checks a request to the agent's own interface.
     *
     * @param open whether its path needs no token
     * @throws Problem 401 or 403
     */
    void check(RequestHead request, boolean open, Response response) throws Problem {
        String host = request.headers().get("Host");
        if (!allowsHost(host)) {
            String message = "the header Host must be localhost or a loopback address, not '" + host + "'";
            throw new Problem(403, "host_not_allowed", message);
        }
        String bearer = credentials(request.headers(), "Bearer ");
        if (!open && !admits(bearer)) {
            if (bearer == null) {
                response.header("WWW-Authenticate", "Bearer realm=\"hearsay\"");
                throw new Problem(401, "token_missing", "send the header Authorization: Bearer TOKEN");
            }
            response.header("WWW-Authenticate", "Bearer realm=\"hearsay\", error=\"invalid_token\"");
            throw new Problem(401, "token_wrong", "the token is wrong");
        }
        String origin = request.headers().get("Origin");
        if (!request.isRead() && origin != null && !sameOrigin(origin, host)) {
            throw new Problem(
                    403, "cross_origin", "commands from pages of another origin are refused: '" + origin + "'");
        }
    }

    /** Returns why a request to Consul's interface is refused, or null. Its clients put the token in any of four places. */
    public @Nullable String consulDenial(HttpHeaders headers, String tokenParameter) {
        if (!allowsHost(headers.get("Host"))) {
            return "the header Host must be localhost or a loopback address";
        }
        // This address serves no page, so every page is foreign. Even its reads could use up connections.
        if (headers.contains("Origin") || !headers.get("Sec-Fetch-Site", "none").equals("none")) {
            return "requests from web pages are refused";
        }
        boolean admitted = admits(tokenParameter)
                || admits(headers.get("X-Consul-Token"))
                || admits(credentials(headers, "Bearer "))
                || admits(password(credentials(headers, "Basic ")));
        return admitted ? null : "send the agent's HTTP token in the header X-Consul-Token";
    }

    /** Looks no name up, because its owner decides the answer. */
    private boolean allowsHost(@Nullable String header) {
        if (!loopback || header == null) {
            return true;
        }
        String name = header.replaceFirst(":[0-9]{1,5}$", "");
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(name);
        return name.equalsIgnoreCase("localhost") || (address != null && address.isLoopbackAddress());
    }

    /** Compares in constant time. */
    private boolean admits(@Nullable String given) {
        String expected = token.get();
        return expected.isEmpty()
                ? admitsWithoutToken
                : given != null && MessageDigest.isEqual(given.getBytes(UTF_8), expected.getBytes(UTF_8));
    }

    private static @Nullable String credentials(HttpHeaders headers, String scheme) {
        String header = headers.get("Authorization", "");
        return header.regionMatches(true, 0, scheme, 0, scheme.length())
                ? header.substring(scheme.length()).strip()
                : null;
    }

    private static @Nullable String password(@Nullable String base64) {
        try {
            String pair = base64 == null ? "" : new String(Base64.getDecoder().decode(base64), UTF_8);
            return pair.substring(pair.indexOf(':') + 1);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static boolean sameOrigin(String origin, @Nullable String host) {
        try {
            return host != null && host.equalsIgnoreCase(new URI(origin).getRawAuthority());
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
