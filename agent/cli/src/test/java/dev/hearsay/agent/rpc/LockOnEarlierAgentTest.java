package dev.hearsay.agent.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.AgentProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An agent of release 0.3 ignores terms and cooldowns, and its answers have no {@code Term}. */
@Tag("slow")
class LockOnEarlierAgentTest {
    @ParameterizedTest
    @CsvSource({"-term=30s, held, 1", "-term=30s, waiting, 1", "-at-least=1h, held, 1", "-try, held, 0"})
    void flagsThatTheAgentWouldIgnoreAreRefused(String flag, String state, int code) throws Exception {
        try (ServerSocket agent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            agent.setSoTimeout(60_000);
            String address = "-rpc-addr=127.0.0.1:" + agent.getLocalPort();
            Process lock = new ProcessBuilder(
                            AgentProcess.hearsay("lock", address, "-timeout=30s", flag, "job", "--", "echo", "ran"))
                    .redirectErrorStream(true)
                    .start();
            try {
                serve(agent, state);
                String output = new String(lock.getInputStream().readAllBytes(), UTF_8);
                assertEquals(code, lock.waitFor(), output);
                assertEquals(code == 0, output.contains("ran\n"), output);
                assertTrue(code == 0 || output.contains("need an agent of release 0.4"), output);
            } finally {
                lock.destroyForcibly();
            }
        }
    }

    private static void serve(ServerSocket agent, String state) throws IOException {
        try (Socket client = agent.accept()) {
            client.setSoTimeout(60_000);
            RpcDecoder in = new RpcDecoder(client.getInputStream(), 1 << 16);
            for (RpcMap message = in.next(); message != null; message = in.next()) {
                Map<String, ?> body = switch (message.text("Command")) {
                    case "lock-poll" -> Map.of("Remaining", 60_000_000_000L, "State", state, "Token", 1L);
                    case "lock-problem" -> Map.of("Problem", "");
                    default -> null;
                };
                // A request's body has no command, and needs no answer of its own.
                if (!message.text("Command").isEmpty()) {
                    RpcEncoder.write(client.getOutputStream(), Map.of("Error", "", "Seq", message.number("Seq")), body);
                }
            }
        } catch (SocketException exited) {
            // The client does not wait for the answer to its release.
        }
    }
}
