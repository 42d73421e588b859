package dev.hearsay.agent.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.agent.access.AuditLog;
import dev.hearsay.agent.access.Token;
import dev.hearsay.agent.access.Tokens;
import dev.hearsay.agent.http.json.Problem;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may use the agent's HTTP interfaces. A loopback address alone proves little, because a browser on this machine
 * sends requests for any page that it shows. So there are three rules:
 *
 * <ol>
 *   <li>On loopback, {@code Host} must name loopback or the agent's certificate. Otherwise a page could point its own name at 127.0.0.1 (DNS rebinding).
 *   <li>Commands from pages of other origins are refused. Such a page cannot read an answer, but {@code POST /v1/leave}
 *       needs none. Consul's address refuses their reads too.
 *   <li>If there are tokens, the client must present one. Without any, only a loopback address admits anybody.
 * </ol>
 */
public final class AccessRules {
    private final boolean loopback;
    private final Tokens tokens;
    private final AuditLog audit = new AuditLog();
    private boolean admitsWithoutToken;

    /** Guards a server at this address. */
    public AccessRules(InetSocketAddress at, Tokens tokens) {
        this.loopback = at.getAddress().isLoopbackAddress();
        this.tokens = tokens;
        this.admitsWithoutToken = loopback;
    }

    /** Drops the third rule. Only for content that holds no secret and changes nothing. */
    static AccessRules withoutToken(InetSocketAddress at) {
        AccessRules rules = new AccessRules(at, Tokens.NONE);
        rules.admitsWithoutToken = true;
        return rules;
    }

    /** Puts TLS in front of an accepted connection, if HTTPS is on. */
    public void secure(Channel channel) {
        tokens.security().secure(channel);
    }

    public AuditLog audit() {
        return audit;
    }

    /**
     * Checks a request to the agent's own interface, and returns what it may do.
     *
     * @param open whether its path needs no token
     * @throws Problem 401 or 403
     */
    Token check(RequestHead request, boolean open, Response response) throws Problem {
        String host = request.headers().get("Host");
        if (!allowsHost(host)) {
            String message = "the header Host must be localhost or a loopback address, not '" + host + "'";
            throw new Problem(403, "host_not_allowed", message);
        }
        String bearer = credentials(request.headers(), "Bearer ");
        Token found = open ? Token.PUBLIC : find(bearer);
        if (found == null) {
            if (bearer == null) {
                response.header("WWW-Authenticate", "Bearer realm=\"hearsay\"");
                throw new Problem(401, "token_missing", withPlace("send the header Authorization: Bearer TOKEN"));
            }
            response.header("WWW-Authenticate", "Bearer realm=\"hearsay\", error=\"invalid_token\"");
            throw new Problem(401, "token_wrong", withPlace("the token is wrong"));
        }
        String origin = request.headers().get("Origin");
        if (!request.isRead() && origin != null && !sameOrigin(origin, host)) {
            throw new Problem(
                    403, "cross_origin", "commands from pages of another origin are refused: '" + origin + "'");
        }
        return found;
    }

    /** Adds where the token is to the text of a refusal. */
    public String withPlace(String refusal) {
        return tokens.withPlace(refusal);
    }

    /** Returns the token of a request to the agent's own interface; null if it has no valid one. */
    @Nullable Token token(RequestHead request) {
        return find(credentials(request.headers(), "Bearer "));
    }

    /** Returns why a request to Consul's interface is refused whatever its token, or null. */
    public @Nullable String consulDenial(HttpHeaders headers) {
        if (!allowsHost(headers.get("Host"))) {
            return "the header Host must be localhost or a loopback address";
        }
        // This address serves no page, so every page is foreign. Even its reads could use up connections.
        if (headers.contains("Origin") || !headers.get("Sec-Fetch-Site", "none").equals("none")) {
            return "requests from web pages are refused";
        }
        return null;
    }

    /** Returns a look-up of the first valid token in the four places where Consul's clients put it. It gives null for none. */
    public Supplier<@Nullable Token> consulToken(HttpHeaders headers, String tokenParameter) {
        List<@Nullable String> given = Arrays.asList(
                tokenParameter,
                headers.get("X-Consul-Token"),
                credentials(headers, "Bearer "),
                password(credentials(headers, "Basic ")));
        return () -> given.stream()
                .map(this::find)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Looks no name up, because its owner decides the answer. */
    private boolean allowsHost(@Nullable String header) {
        if (!loopback || header == null) {
            return true;
        }
        String name = header.replaceFirst(":[0-9]{1,5}$", "");
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(name);
        return name.equalsIgnoreCase("localhost")
                || (address != null && address.isLoopbackAddress())
                || tokens.security().hasCertificateFor(name);
    }

    private @Nullable Token find(@Nullable String given) {
        if (tokens.isEmpty()) {
            return admitsWithoutToken ? Token.NOT_NEEDED : null;
        }
        return given == null ? null : tokens.forHttp(given);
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
