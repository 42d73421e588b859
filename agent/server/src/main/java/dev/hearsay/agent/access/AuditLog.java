package dev.hearsay.agent.access;

import dev.hearsay.agent.PlainText;
import dev.hearsay.node.runtime.LogLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Logs changes and refusals with the token's name. It never sees a token's value, a query or a body. Thread-safe. */
public final class AuditLog {
    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);

    /** Anybody can cause these lines, and could flush the others out with them. */
    private final LogLimit strangers = new LogLimit();

    /** Logs a request if it is no read, or was refused. The token is null if the client had no valid one. */
    public synchronized void record(@Nullable Token token, String client, String method, String path, int status) {
        boolean refused = status == 401 || status == 403;
        if (token == null) {
            if (refused && strangers.pass(System.nanoTime())) {
                LOG.warn(
                        "HTTP {} {} from {} without a valid token: {}{}",
                        method,
                        PlainText.line(path),
                        client,
                        status,
                        strangers.takeHeldBack());
            }
        } else if (!token.name().isEmpty() && (refused || !(method.equals("GET") || method.equals("HEAD")))) {
            LOG.atLevel(refused ? Level.WARN : Level.INFO)
                    .log(
                            "HTTP {} {} from {} with the token '{}': {}",
                            method,
                            PlainText.line(path),
                            client,
                            token.name(),
                            status == 0 ? "the client has left" : status);
        }
    }
}
