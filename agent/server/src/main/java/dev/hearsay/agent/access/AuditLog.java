package dev.hearsay.agent.access;

import dev.hearsay.agent.PlainText;
import dev.hearsay.node.runtime.LogLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Logs changes, backups and refusals with the token's name. It never sees a token's value, a query or a body. Thread-safe. */
public final class AuditLog {
    private static final String BACKUP = "/v1/state/backup";

    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);

    /** Anybody can cause these lines, and could flush the others out with them. */
    private final LogLimit strangers = new LogLimit();

    /** Logs a request that is a change or a backup, or was refused. The token is null if the client had no valid one. */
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
        } else if (path.equals(BACKUP)
                || (!token.name().isEmpty() && (refused || !(method.equals("GET") || method.equals("HEAD"))))) {
            LOG.atLevel(refused ? Level.WARN : Level.INFO)
                    .log(
                            "HTTP {} {} from {} {}: {}",
                            method,
                            PlainText.line(path),
                            client,
                            token.name().isEmpty() ? "without a token" : "with the token '" + token.name() + "'",
                            status == 0 ? "the client has left" : status);
        }
    }

    /** Logs which service a token registers, because the request's path does not say. */
    public static void recordRegistration(Token token, String service) {
        LOG.info("Registering the service '{}'{}", PlainText.line(service), named(token));
    }

    private static String named(Token token) {
        return token.name().isEmpty() ? "" : " with the token '" + token.name() + "'";
    }

    /** Logs a command over RPC. The subject names what it changes, and must hold no value. */
    public static void recordRpc(Token token, String client, String subject, boolean done) {
        LOG.info("RPC {} from {}{}: {}", PlainText.line(subject), client, named(token), done ? "done" : "failed");
    }
}
