package dev.hearsay.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.net.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Names with control characters stay on their line, in the log and in commands. */
class ForgedLinesTest {
    private static final String NAME = "a\nFORGED\r\u001b[2J" + (char) 0x202e;
    private static final String SHOWN = "a\\nFORGED\\r\\u001b[2J\\u202e";

    @Test
    void commandsEscapeNamesAndTags() throws Exception {
        try (InsideAgent agent = InsideAgent.start(NAME, Map.of(Setting.TAGS, "role=" + NAME))) {
            for (String line : List.of(
                    "members",
                    "members -detailed",
                    "members -format=json",
                    "info",
                    "rtt " + NAME,
                    "query -timeout=500ms " + NAME,
                    "event " + NAME,
                    "reachability -verbose",
                    "request " + NAME + " unknown",
                    "partitions")) {
                List<String> words = List.of(line.split(" ", -1));
                String said = agent.type(words.get(0), words.stream().skip(1).toArray(String[]::new));
                assertTrue(said.contains(SHOWN), said);
                assertPlain(said);
            }
        }
    }

    @Test
    void theLogEscapesTheNamesOfMembersAndEvents() throws Exception {
        try (AgentProcess agent = AgentProcess.startHearsayOnFreePorts(NAME);
                RpcClient client = RpcClient.connect(agent.rpcAddress(), "")) {
            client.event(NAME, new byte[0], false);
            Await.until(
                    "the event is logged",
                    Duration.ofSeconds(60),
                    () -> agent.log().contains("user event '" + SHOWN));
            assertPlain(agent.log());
        }
    }

    @Test
    void ordinaryTextStaysAsItIs() {
        assertEquals("wéb-1 \\ 東京 🙂", PlainText.line("wéb-1 \\ 東京 🙂"));
        assertEquals(SHOWN, PlainText.line(SHOWN));
    }

    @Test
    void aBlockKeepsOnlyIndentedAndEmptyLines() {
        assertEquals("1 error occurred:\n\t* $1\n\n", PlainText.block("1 error occurred:\n\t* $1\n\n"));
        assertEquals(SHOWN, PlainText.block(NAME));
    }

    private static void assertPlain(String text) {
        assertFalse(
                text.contains("\nFORGED") || text.chars().anyMatch(c -> c == '\r' || c == 0x1b || c == 0x202e), text);
    }
}
