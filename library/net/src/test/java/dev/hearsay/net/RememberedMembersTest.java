package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.feature.Remembered;
import dev.hearsay.node.presence.SilentMembers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whom a member without seeds waits for. A failed member without an address does not count as on loopback. */
@Tag("slow")
@Tag("landing")
class RememberedMembersTest {
    @TempDir
    Path folder;

    private final Nodes nodes = new Nodes();

    @AfterEach
    void close() {
        nodes.close();
    }

    @Test
    void loneMemberIsReadyAtOnceUnderEachNewName() throws Exception {
        for (String name : List.of("first", "second", "third")) {
            Cluster lone = nodes.start(remembering(name).bootstrap(Bootstrap.MAJORITY));
            assertTrue(lone.ready().isDone());
            assertEquals(!name.equals("first"), snapshot(lone).wasAlone(), "a new file says nothing");
            lone.tags(Map.of("role", "web")).get(20, TimeUnit.SECONDS);
            stop(lone);
        }
    }

    /** A semicolon ends a line. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            alive: me 127.0.0.1:1;clock: 1                           | []  | true
            alive: renamed OWN;clock: 1                              | []  | true
            alive: renamed OWN;not-alive: renamed;# failed: renamed  | []  | true
            alive: a 127.0.0.1:1                                     | []  | false
            alive: a 127.0.0.1:1;clock: 1                            | [a] | false
            alive: a 127.0.0.1:1;not-alive: a;# failed: a            | [a] | false
            clock: 1;# failed: a;# in doubt: a                       | [a] | false
            alive: a 127.0.0.1:1;clock: 1;not-alive: a               | []  | true
            alive: a 127.0.0.1:1;clock: 1;leave                      | []  | false
            clock: 1;# failed: a;# in doubt: a;leave                 | []  | false
            """)
    void theLinesDecide(String lines, String counted, boolean wasAlone) throws Exception {
        int port = Ports.free();
        Files.writeString(file(), lines.replace("OWN", "127.0.0.1:" + port).replace(';', '\n') + "\n");
        Cluster node = nodes.start(remembering("me").bind("127.0.0.1", port));
        assertEquals(counted, counted(node));
        assertEquals(wasAlone, snapshot(node).wasAlone());
    }

    @Test
    void memberWaitsUntilMostAreBackOrForcedOut() throws Exception {
        Files.writeString(file(), "alive: a 127.0.0.1:1\n# failed: b\n# failed: c\n");
        Cluster node = nodes.start(remembering("me"));
        awaitReason(
                node,
                "1 of 4 have. It waits for a (127.0.0.1:1), b, c. First "
                        + SilentMembers.ifStopped("start it, or force-leave"));

        Nodes.contact(nodes.start(Nodes.builder("b").bootstrap(Bootstrap.NEVER)), node);
        awaitReason(node, "2 of 4 have");
        assertTrue(node.forceLeave("c", false).get(20, TimeUnit.SECONDS));
        node.ready().get(20, TimeUnit.SECONDS);
        stop(node);
        assertEquals("[a, b]", counted(nodes.start(remembering("me"))));
    }

    @Test
    void pairThatSawEachOtherFailMeetsAfterBothRestart() throws Exception {
        int port = Ports.free();
        Cluster first = nodes.start(remembering("me"));
        Cluster other = nodes.start(Nodes.builder("other").bind("127.0.0.1", port));
        Nodes.join(other, first);
        Nodes.awaitAlive(List.of(first, other), 2);
        stop(other);
        Nodes.awaitStatus(first, "other", Status.FAILED);
        stop(first);

        Path others = Files.writeString(folder.resolve("other"), "# failed: me\n");
        Cluster waiting =
                nodes.start(Nodes.builder("other").bind("127.0.0.1", port).snapshotFile(others, false));
        awaitReason(waiting, "1 of 2 have");
        Cluster second = nodes.start(remembering("me"));
        waiting.ready().get(20, TimeUnit.SECONDS);
        Nodes.awaitAlive(List.of(waiting, second), 2);
    }

    @Test
    void joinForgetsThoseThatTheClusterDoesNotMiss() throws Exception {
        Cluster other = nodes.start("other");
        Files.writeString(
                file(), "alive: other 127.0.0.1:" + other.self().address().getPort() + "\n# failed: long-ago\n");
        Cluster node = nodes.start(remembering("me"));
        Await.until("it has forgotten one", () -> counted(node).equals("[other]"));
        assertFalse(node.lifecycle().founded());
        stop(node);
        stop(other);
        assertEquals("[other]", counted(nodes.start(remembering("me"))));
    }

    /** A node that has met nobody keeps the addresses, because they may be its only way back. */
    @ParameterizedTest
    @CsvSource({"stays alone, '[b, c]'", "meets another, [other]", "forces b out, [c]"})
    void membersExpire(String story, String remembered) throws Exception {
        Files.writeString(file(), "alive: b 127.0.0.1:1\n# failed: c\nclock: 1\n");
        Cluster first = startAndOutwait();
        if (story.equals("meets another")) {
            first.ready().get(20, TimeUnit.SECONDS);
            Cluster other = nodes.start("other");
            Nodes.join(other, first);
            Nodes.awaitAlive(List.of(first, other), 2);
        } else if (story.equals("forces b out")) {
            assertTrue(first.forceLeave("b", false).get(20, TimeUnit.SECONDS));
        }
        stop(first);
        assertEquals(remembered, counted(nodes.start(remembering("me"))));
    }

    @Test
    void nodeThatWasCutOffForLongRejoinsAfterARestart() throws Exception {
        int port = Ports.free();
        Files.writeString(file(), "alive: b 127.0.0.1:" + port + "\nclock: 1\n");
        stop(startAndOutwait());
        Cluster other = nodes.start(Nodes.builder("b").bind("127.0.0.1", port));
        Nodes.awaitAlive(List.of(other, nodes.start(remembering("me"))), 2);
    }

    /** Starts a node, and returns once it has stopped waiting for the members in its file. */
    private Cluster startAndOutwait() throws Exception {
        Cluster node = nodes.start(remembering("me")
                .config(Nodes.FAST.toBuilder()
                        .reapFailedAfter(Duration.ofMillis(200))
                        .build()));
        Await.until("it has forgotten them", () -> counted(node).equals("[]"));
        return node;
    }

    private static void awaitReason(Cluster node, String words) {
        Await.until("it says: " + words, () -> node.lifecycle().reason().contains(words));
    }

    private Path file() {
        return folder.resolve("snapshot");
    }

    private Hearsay.Builder remembering(String name) {
        return Nodes.builder(name).snapshotFile(file(), false);
    }

    private static Remembered snapshot(Cluster cluster) {
        return cluster.feature(NodeLifecycle.class).remembered();
    }

    private static String counted(Cluster cluster) {
        Remembered snapshot = snapshot(cluster);
        return snapshot.expectsOthers() ? snapshot.members().keySet().toString() : "[]";
    }

    private static void stop(Cluster cluster) throws Exception {
        Crash.now(cluster);
        cluster.closed().get(20, TimeUnit.SECONDS);
    }
}
