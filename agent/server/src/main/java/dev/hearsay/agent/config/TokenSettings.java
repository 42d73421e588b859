package dev.hearsay.agent.config;

import dev.hearsay.agent.state.TokenFile;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads the token file, and checks that the tokens fit the interfaces.
 *
 * <p>Any token guards both RPC and HTTP. Settings that name a token for only one of them were written for clients that use
 * the other without a token, so they stop the start instead of locking those clients out.
 */
record TokenSettings(SettingsBuilder builder, AgentSettings settings) {
    /** The settings that name an admin token. */
    static final List<Setting> ADMIN =
            List.of(Setting.RPC_AUTH, Setting.HTTP_TOKEN, Setting.HTTP_TOKEN_FILE, Setting.TOKEN_FILE);

    /** The sources of {@link Setting#HTTP_TOKEN}. */
    private static final List<Setting> MAIN = List.of(Setting.HTTP_TOKEN, Setting.HTTP_TOKEN_FILE, Setting.TOKEN_FILE);

    void check(Mistakes mistakes) {
        mistakes.check(() -> builder.resolve(Setting.RPC_ADDR), Setting.RPC_ADDR);
        mistakes.check(
                this::check,
                Setting.RPC_ADDR,
                Setting.HTTP_ADDR,
                Setting.CONSUL_ADDR,
                Setting.RPC_AUTH,
                Setting.TOKEN_FILE,
                Setting.HTTP_TOKEN,
                Setting.HTTP_TOKEN_FILE,
                Setting.HTTP_ACCESS_FILE);
    }

    private void check() throws ConfigException {
        List<Setting> forHttp = Stream.concat(MAIN.stream(), Stream.of(Setting.HTTP_ACCESS_FILE))
                .filter(settings::has)
                .toList();
        readMain();
        // Serf allows any text. Other tokens are too long to be this word.
        if (settings.text(Setting.RPC_AUTH).equals("None")) {
            throw builder.invalid(Setting.RPC_AUTH, "", "it is 'None', as a template prints a missing secret");
        }
        for (Setting listener : settings.httpListeners()) {
            requireTokenBeyondLoopback(listener, !forHttp.isEmpty(), "-token-file");
        }
        requireTokenBeyondLoopback(Setting.RPC_ADDR, settings.guardsRpc(), "-token-file or rpc_auth");
        if (!forHttp.isEmpty() && !settings.guardsRpc()) {
            throw new ConfigException(
                    builder.origin(forHttp.get(0))
                            + " guards RPC too, which would lock out commands that have no token. Put an admin token into a file, and name it"
                            + (MAIN.contains(forHttp.get(0)) ? " instead" : "")
                            + " with -token-file, and for commands in $HEARSAY_TOKEN_FILE. Or set rpc_auth, and $SERF_RPC_AUTH for commands");
        }
        if (forHttp.isEmpty()
                && settings.guardsRpc()
                && !settings.httpListeners().isEmpty()) {
            List<String> keys =
                    settings.httpListeners().stream().map(Setting::key).toList();
            throw new ConfigException(builder.origin(Setting.RPC_AUTH)
                    + " guards HTTP too, which would lock out clients that have no token. Give them one, and set"
                    + " http_token_file or http_access_file. Or set " + String.join(" and ", keys) + " to off");
        }
    }

    private void readMain() throws ConfigException {
        List<Setting> given = MAIN.stream().filter(settings::has).toList();
        if (given.size() > 1) {
            throw new ConfigException(
                    builder.origin(given.get(0)) + " and " + builder.origin(given.get(1)) + " exclude each other");
        }
        if (!given.isEmpty() && given.get(0) != Setting.HTTP_TOKEN) {
            builder.put(Setting.HTTP_TOKEN, builder.read(given.get(0), TokenFile::read));
        }
    }

    private void requireTokenBeyondLoopback(Setting listener, boolean guarded, String remedy) throws ConfigException {
        if (!builder.resolve(listener).getAddress().isLoopbackAddress() && !guarded) {
            throw builder.invalid(
                    listener,
                    settings.address(listener).toString(),
                    "an address that others can reach needs a token: set " + remedy);
        }
    }
}
