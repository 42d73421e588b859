package dev.hearsay.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.net.Await;
import dev.hearsay.wire.GossipKey;
import dev.hearsay.wire.KeyFingerprint;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each kind of token at each interface of a real agent. */
@Tag("slow")
class OneSetOfTokensTest {
    private static final String HOST = "127.0.149.1";
    private static final GossipKey KEY = GossipKey.of(new byte[16]);
    private static final String MAIN = "the-main-token-of-this-test";
    private static final String ADMIN = "the-admin-token-of-this-test";
    private static final String READ = "the-read-token-of-this-test";
    private static final String RPC = "the-rpc-token-of-this-test";
    private static final Duration BOUND = Duration.ofSeconds(30);

    @TempDir
    private Path folder;

    private record Row(String token, boolean rpc, boolean http) {}

    @Test
    void eachTokenOpensWhatItShouldUntilItIsRevoked() throws Exception {
        Path access = write("access", "deploy admin " + ADMIN + "\nviewer read " + READ);
        Path config = write("agent.yaml", "rpc_auth: " + RPC);
        Path heard = folder.resolve("heard");
        try (AgentProcess agent = AgentProcess.startHearsayWithToken(
                "a",
                HOST,
                MAIN,
                "-http-addr=" + HOST,
                "-consul-addr=" + HOST,
                "-encrypt=" + KEY.toBase64(),
                "-token-file=" + write("token", MAIN),
                "-http-access-file=" + access,
                "-config-file=" + config,
                "-event-handler=member-join=echo $SERF_RPC_AUTH > " + heard)) {
            check(
                    agent,
                    new Row("", false, false),
                    new Row("a-wrong-token-of-this-test", false, false),
                    new Row(READ, false, true),
                    new Row(ADMIN, true, true),
                    new Row(MAIN, true, true),
                    new Row(RPC, true, true));
            assertEquals(200, status(7474, "/livez", ""));
            assertFalse(agent.type("doctor", "-rpc-auth=" + MAIN).contains("no_token"));
            assertTrue(agent.type("keys", "-list", "-rpc-auth=" + ADMIN).contains(KEY.toBase64()));
            Await.until(
                    "the handler has the token",
                    BOUND,
                    () -> Files.exists(heard) && Files.readString(heard).strip().equals(RPC));
            assertTrue(membersWithTokenFile(agent).contains("alive"));

            try (RpcClient stream = RpcClient.connect(agent.rpcAddress(), ADMIN)) {
                stream.stream("*");
                Files.writeString(access, "viewer read " + READ);
                agent.awaitLog("it no longer has a valid token");
            }
            Files.writeString(config, "rpc_auth: short");
            assertFalse(agent.type("reload", "-rpc-auth=" + MAIN).contains("[exit"));
            check(agent, new Row(ADMIN, false, false), new Row(RPC, false, false), new Row("short", true, false));
        }
    }

    @Test
    void withoutTokensKeysAreListedByFingerprint() throws Exception {
        try (AgentProcess agent = AgentProcess.startHearsay("a", HOST, "-encrypt=" + KEY.toBase64())) {
            String listed = agent.type("keys", "-list");
            assertTrue(listed.contains("fingerprint:" + KeyFingerprint.of(KEY)), listed);
            assertFalse(listed.contains(KEY.toBase64()), listed);
            assertTrue(agent.type("doctor").contains("Note: a: no_token"));
        }
    }

    @Test
    void thePackagesKeyKeepsLocalMembersOutAndTheAgentOnLoopback() throws Exception {
        Files.writeString(folder.resolve("default-gossip.key"), KEY.toBase64());
        try (AgentProcess agent = AgentProcess.startHearsay("a", HOST, "-config-dir=" + folder);
                AgentProcess stranger = AgentProcess.startHearsay("b", "127.0.149.2")) {
            assertTrue(stranger.type("join", HOST).contains("[exit"));
            assertEquals(1, agent.members().size());
            agent.awaitLog("gossip key of this machine, so it stays on loopback");
        }
    }

    private static void check(AgentProcess agent, Row... rows) throws IOException {
        for (Row row : List.of(rows)) {
            boolean rpc = agent.type("members", "-rpc-auth=" + row.token()).contains("alive");
            assertEquals(row, new Row(row.token(), rpc, status(7474, "/v1/members", row.token()) == 200));
            assertEquals(row.http() ? 200 : 403, status(8500, "/v1/agent/self", row.token()), row::toString);
        }
    }

    private String membersWithTokenFile(AgentProcess agent) throws IOException {
        ProcessBuilder command = new ProcessBuilder(AgentProcess.hearsay("members", "-rpc-addr=" + agent.rpc()));
        command.environment().put("HEARSAY_TOKEN_FILE", folder.resolve("token").toString());
        return new String(
                command.redirectErrorStream(true).start().getInputStream().readAllBytes(), UTF_8);
    }

    private static int status(int port, String path, String token) throws IOException {
        HttpURLConnection call = (HttpURLConnection)
                URI.create("http://" + HOST + ":" + port + path).toURL().openConnection();
        call.setRequestProperty("Authorization", "Bearer " + token);
        try {
            return call.getResponseCode();
        } finally {
            call.disconnect();
        }
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text + "\n");
    }
}
