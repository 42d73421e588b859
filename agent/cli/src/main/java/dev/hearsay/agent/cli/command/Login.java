package dev.hearsay.agent.cli.command;

import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.agent.state.TokenFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Finds a command's token, and presents it. A token that the user gives goes to any agent. The machine's own token is sent without
 * the user's knowledge, so only the machine's own agent gets it, and only after it has refused to do without.
 *
 * @param ownAgent the default address
 * @param ownToken the file that the Debian package creates
 */
record Login(Map<String, String> environment, InetSocketAddress ownAgent, Path ownToken) {
    private static final String ADVICE = "Set $HEARSAY_TOKEN_FILE to the file with the agent's token";

    /**
     * Returns a connection that the agent has admitted.
     *
     * @param flag the value of {@code -rpc-auth}; empty for none
     * @throws RpcException if there is no token that the agent accepts
     */
    RpcClient connect(InetSocketAddress at, String flag) throws IOException, RpcException {
        String given = flag.isEmpty() ? environment.getOrDefault("SERF_RPC_AUTH", "") : flag;
        String file = environment.getOrDefault("HEARSAY_TOKEN_FILE", "");
        if (!given.isEmpty() || !file.isEmpty()) {
            return RpcClient.connect(at, given.isEmpty() ? read("HEARSAY_TOKEN_FILE, ", Path.of(file)) : given);
        }
        RpcClient agent = RpcClient.connect(at, "");
        try {
            if (agent.authenticate("")) {
                return agent;
            }
            if (!at.equals(ownAgent) || !Files.isReadable(ownToken)) {
                throw new RpcException("Authentication required. " + ADVICE + ". The Debian package keeps it in "
                        + ownToken + ", which root and the group hearsay can read");
            }
            if (!agent.authenticate(read("", ownToken))) {
                throw new RpcException("it refuses the token in " + ownToken + ". " + ADVICE);
            }
            return agent;
        } catch (IOException | RpcException e) {
            agent.close();
            throw e;
        }
    }

    private static String read(String origin, Path file) throws RpcException {
        try {
            return TokenFile.read(file);
        } catch (IOException e) {
            throw new RpcException("cannot use " + origin + file + ": " + e.getMessage());
        }
    }
}
