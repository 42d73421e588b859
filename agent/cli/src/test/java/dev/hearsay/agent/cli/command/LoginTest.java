package dev.hearsay.agent.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.InsideAgent;
import dev.hearsay.agent.access.HttpSecurity;
import dev.hearsay.agent.access.Tokens;
import dev.hearsay.agent.log.LogRing;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.agent.rpc.RpcServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginTest {
    private static final InetSocketAddress FREE = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    /** The last column counts the tokens that the agent gets, the empty one included. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                   | true  | token-of-the-machine | ''     | admitted                   | 1
            token-of-the-machine | true  | token-of-the-machine | ''     | admitted                   | 2
            token-of-the-machine | false | token-of-the-machine | ''     | root and the group hearsay | 1
            token-of-the-machine | true  |                      | ''     | root and the group hearsay | 1
            token-of-the-machine | true  | short                | ''     | a token has 16 to          | 1
            token-of-the-machine | true  | token-of-the-machine | wrong  | Invalid authentication     | 1
            sesame               | true  | token-of-the-machine | ''     | it refuses the token in    | 2
            sesame               | false | token-of-the-machine | sesame | admitted                   | 1
            """)
    void theMachinesTokenGoesOnlyToItsOwnAgentAfterARefusal(
            String wanted,
            boolean own,
            @Nullable String stored,
            String given,
            String outcome,
            long presented,
            @TempDir Path folder)
            throws Exception {
        Path file = folder.resolve("token");
        if (stored != null) {
            Files.writeString(file, stored + "\n");
        }
        Tokens tokens = new Tokens(() -> "", () -> wanted, HttpSecurity.NONE);
        try (InsideAgent agent = InsideAgent.start("a", Map.of());
                RpcServer server = RpcServer.start(FREE, agent.cluster(), new LogRing(), tokens, () -> {})) {
            Login login = new Login(Map.of("SERF_RPC_AUTH", given), own ? server.address() : FREE, file);
            String said;
            try (RpcClient _ = login.connect(server.address(), "")) {
                said = "admitted";
            } catch (RpcException e) {
                said = String.valueOf(e.getMessage());
            }
            assertTrue(said.contains(outcome), said);
            // The handshake is a request too.
            assertEquals(1 + presented, server.counters().get("rpc_requests"));
        }
    }
}
