package dev.hearsay.agent.http.server;

import dev.hearsay.agent.http.json.Problem;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Who may ask. A token, where there is one, and two checks against pages that a browser on this machine shows: its requests
 * come from loopback, too. A page can have a name of its own point to 127.0.0.1 (DNS rebinding), so on loopback the header
 * {@code Host} must name this machine's loopback. And a page can send a command without being able to read the answer, so a
 * command with the {@code Origin} of elsewhere is refused.
 */
final class AccessCheck {
    private final boolean loopback;
    private final Supplier<String> tokenNow;

    /**
     * Of a server that listens there.
     *
     * @param tokenNow what clients must present at that moment; empty for nothing
     */
    AccessCheck(InetSocketAddress at, Supplier<String> tokenNow) {
        this.loopback = at.getAddress().isLoopbackAddress();
        this.tokenNow = tokenNow;
    }

    /**
     * Refuses what must not be.
     *
     * @param open whether what is asked for is there without the token, too
     * @throws Problem 401 or 403
     */
    void check(Context context, boolean open) throws Problem {
        String named = context.header("Host");
        if (loopback && named != null && !LoopbackHost.matches(named)) {
            throw new Problem(
                    403,
                    "host_not_allowed",
                    "the header Host must be localhost or a loopback address, not '" + named + "'",
                    null);
        }
        if (!open) {
            checkToken(context);
        }
        String origin = context.header("Origin");
        if (isCommand(context) && origin != null && !sameOrigin(origin, named)) {
            throw new Problem(
                    403, "cross_origin", "commands from pages of another origin are refused: '" + origin + "'", null);
        }
    }

    private static boolean isCommand(Context context) {
        return !context.method().equals(HandlerType.GET) && !context.method().equals(HandlerType.HEAD);
    }

    private void checkToken(Context context) throws Problem {
        String token = tokenNow.get();
        if (token.isEmpty()) {
            return;
        }
        String given = context.header("Authorization");
        if (given == null || !given.regionMatches(true, 0, "Bearer ", 0, 7)) {
            context.header("WWW-Authenticate", "Bearer realm=\"hearsay\"");
            throw new Problem(401, "token_missing", "send the header Authorization: Bearer TOKEN", null);
        }
        // The time this takes does not depend on how much of the token is right.
        if (!MessageDigest.isEqual(
                given.substring(7).trim().getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8))) {
            context.header("WWW-Authenticate", "Bearer realm=\"hearsay\", error=\"invalid_token\"");
            throw new Problem(401, "token_wrong", "the token is not the one of this agent", null);
        }
    }

    private static boolean sameOrigin(String origin, @Nullable String named) {
        try {
            return named != null && named.equalsIgnoreCase(new URI(origin).getRawAuthority());
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
