package dev.hearsay.agent.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.agent.state.TokenFile;
import dev.hearsay.node.feature.Checkup;
import java.security.MessageDigest;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The one set of tokens that guards RPC, HTTP and Consul's API. Each call sees the tokens that are in force, and compares in
 * constant time. Thread-safe.
 *
 * @param main gives the token of {@code token_file}, {@code http_token_file} or {@code http_token}; empty for none
 * @param rpcAuth gives the token of {@code rpc_auth}; empty for none
 * @param security has the named tokens
 * @param file gives the path of {@code token_file}; empty for none
 */
public record Tokens(Supplier<String> main, Supplier<String> rpcAuth, HttpSecurity security, Supplier<String> file) {
    public static final Tokens NONE = new Tokens(() -> "", () -> "", HttpSecurity.NONE);

    /** Takes tokens that no {@code token_file} holds. */
    public Tokens(Supplier<String> main, Supplier<String> rpcAuth, HttpSecurity security) {
        this(main, rpcAuth, security, () -> "");
    }

    /** Adds where the token is to the text of a refusal. */
    public String withPlace(String refusal) {
        String path = file.get();
        return path.isEmpty() ? refusal : refusal + ". The agent reads its token from " + path;
    }

    /** Tells the doctor if there is no token. */
    public void examine(Checkup checkup) {
        if (isEmpty()) {
            checkup.note(
                    "no_token",
                    "every user of the agent's machine can read all data, and control the agent",
                    "save the output of 'hearsay keygen' in a file that only the agent's user or group can read,"
                            + " name it as token_file, and reload. For the service, pipe it into"
                            + " 'sudo install -m 640 -g hearsay /dev/stdin " + TokenFile.PACKAGED + "'."
                            + " Clients then need that token, and only a key keeps local users from joining:"
                            + " see docs/run/install.md");
        }
    }

    /** Returns whether no token is configured. Only then may a client on loopback do without one. */
    public boolean isEmpty() {
        return own().isEmpty() && !security.hasAccessFile();
    }

    /** Returns an admin token for the agent's event handlers; empty for none. */
    public String own() {
        String auth = rpcAuth.get();
        return auth.isEmpty() ? main.get() : auth;
    }

    /**
     * Returns the token that a client of HTTP has presented, or null. Serf allows any text as {@code rpc_auth}, so that counts
     * only if it is as hard to guess as the others.
     */
    public @Nullable Token forHttp(String given) {
        Token found = find(given);
        return found == null && TokenFile.isValid(given) && matches(given, rpcAuth) ? Token.RPC_AUTH : found;
    }

    /** Returns the token that a client of RPC has presented, or null. RPC has no scopes, so only admin tokens count. */
    public @Nullable Token forRpc(String given) {
        Token found = matches(given, rpcAuth) ? Token.RPC_AUTH : find(given);
        return found != null && found.scope() == Scope.ADMIN ? found : null;
    }

    private @Nullable Token find(String given) {
        Token named = security.find(given);
        return named == null && matches(given, main) ? Token.MAIN : named;
    }

    private static boolean matches(String given, Supplier<String> wanted) {
        return !given.isEmpty()
                && MessageDigest.isEqual(given.getBytes(UTF_8), wanted.get().getBytes(UTF_8));
    }
}
