package dev.hearsay.agent.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.InsideAgent;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.api.message.Request;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** {@code topic} and {@code request} between two agents. Isolated, because it replaces standard input. */
@Isolated
@Timeout(120)
class MessageCommandsTest {
    private static InsideAgent a;
    private static InsideAgent b;

    @BeforeAll
    static void start() throws Exception {
        a = InsideAgent.start("a", Map.of());
        b = InsideAgent.start("b", Map.of());
        a.join(b, 2);
    }

    @AfterAll
    static void stop() {
        a.close();
        b.close();
    }

    private static String piped(byte[] input, String command, String... args) {
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream(input));
        try {
            return a.type(command, args);
        } finally {
            System.setIn(before);
        }
    }

    private static void assertSays(String part, String output) {
        assertTrue(output.contains(part), output);
    }

    @Test
    void aLateFollowerGetsTheLastMessages() {
        assertEquals("Published 1 message to 0 members\n", a.type("topic", "publish", "late", "two\nlines"));
        a.type("topic", "publish", "late", "-base64", "/w==");
        assertEquals("two\\nlines\nbase64:/w==\n", b.type("topic", "late", "-last=2", "-count=2"));
        assertSays(
                "\"sequence\":2,\"payload_base64\":\"/w==\"",
                a.type("topic", "late", "-last=1", "-count=1", "-format=json").replace(" ", ""));
    }

    @Test
    void linesArePublishedAsUtf8HoweverTheyWereSaved() throws Exception {
        try (RpcClient follower = b.connect()) {
            follower.messages().follow("lines", 0);
            assertEquals("b\n", b.type("topic", "subscribers", "lines"));
            for (var charset : List.of(UTF_8, StandardCharsets.UTF_16LE)) {
                assertSays(
                        "Published 2 messages",
                        piped("\uFEFFcafé\r\n\r\ntea".getBytes(charset), "topic", "publish", "lines", "-lines"));
                assertEquals("café", follower.next().text("Payload"));
                assertEquals("tea", follower.next().text("Payload"));
            }
        }
    }

    @Test
    void linesInUtf16WithoutAByteOrderMarkAreRefused() {
        assertSays(
                "line 1 of standard input has a NUL character",
                piped("tea\r\n".getBytes(StandardCharsets.UTF_16LE), "topic", "publish", "lines", "-lines"));
    }

    @Test
    void everyMemberEchoesUpToTheLimit() {
        assertEquals("hello\n", a.type("request", "b", "hearsay.echo", "hello"));
        assertEquals(
                Request.MAX_BYTES,
                piped(new byte[Request.MAX_BYTES], "request", "-file=-", "-raw", "-timeout=60s", "b", "hearsay.echo")
                        .length());
    }

    @Test
    void refusalsNameTheRule() {
        byte[] huge = new byte[17_000_000];
        assertSays("more than 16777216 bytes", piped(huge, "request", "-file=-", "b", "hearsay.echo"));
        assertSays("more than 1048576 bytes", piped(huge, "topic", "publish", "t", "-file=-"));
        assertSays("line 1 of standard input has more", piped(huge, "topic", "publish", "t", "-lines"));
        assertSays("topic name has 0 bytes: must have 1 to 255", a.type("topic", ""));
        assertSays("'request' takes MEMBER NAME [BYTES]", a.type("request", "b"));
        assertSays("no member has that name", a.type("request", "c", "hearsay.echo"));
    }
}
