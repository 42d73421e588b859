package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.net.snapshot.SnapshotContent;
import dev.hearsay.net.snapshot.SnapshotFile;
import dev.hearsay.node.presence.NodePresence;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whom a snapshot shows that a node has been with. Each start has a new address. */
class FormerCompanyTest {
    @TempDir
    Path folder;

    private final Nodes nodes = new Nodes();

    @AfterEach
    void close() {
        nodes.close();
    }

    @Test
    void aLoneNodeIsNoCompanyForItsSuccessors() throws Exception {
        for (String name : List.of("first", "second", "third")) {
            Cluster lone = nodes.start(remembering(name));
            assertEquals(List.of(), company(lone, true));
            assertFalse(keeper(lone).rejoins());
            lone.tags(Map.of("role", "web")).get(20, TimeUnit.SECONDS);
            stop(lone);
        }
    }

    @Test
    void aSeedWithoutSeedsRemembersWhoJoinedIt() throws Exception {
        Cluster seed = nodes.start(remembering("seed"));
        Cluster other = nodes.start("other");
        Nodes.join(other, seed);
        Nodes.awaitAlive(List.of(seed, other), 2);
        stop(seed);
        stop(other);
        assertEquals(List.of("other"), company(nodes.start(remembering("renamed")), false));
    }

    /** A semicolon ends a line. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            alive: me 127.0.0.1:1;clock: 1                        | []  | []
            alive: me 127.0.0.1:1;leave                           | []  | []
            alive: renamed OWN;clock: 1                           | []  | []
            alive: renamed OWN;leave                              | []  | []
            alive: a 127.0.0.1:1                                  | []  | [a]
            alive: a 127.0.0.1:1;clock: 1                         | [a] | [a]
            alive: a 127.0.0.1:1;not-alive: a;# failed: a         | [a] | [a]
            alive: a 127.0.0.1:1;clock: 1;not-alive: a            | []  | []
            alive: a 127.0.0.1:1;clock: 1;leave                   | []  | [a]
            alive: a 127.0.0.1:1;clock: 1;leave;not-alive: a      | []  | []
            alive: a 127.0.0.1:1;# failed: b;# failed: c;leave    | []  | [a, b, c]
            """)
    void theLinesDecide(String lines, String withoutSeeds, String withSeeds) throws Exception {
        int port = Ports.free();
        Files.writeString(file(), lines.replace("OWN", "127.0.0.1:" + port).replace(';', '\n') + "\n");
        Cluster node = nodes.start(remembering("me").bind("127.0.0.1", port));
        assertEquals(withoutSeeds, company(node, false).toString());
        assertEquals(withSeeds, company(node, true).toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "leave\n"})
    void itRemembersWhoWasInDoubt(String lastLine) throws Exception {
        Files.writeString(file(), "alive: a 127.0.0.1:1\n# failed: b\n# in doubt: b\n# failed: c\n" + lastLine);
        for (int life = 0; life < 2; life++) {
            Cluster node = nodes.start(remembering("me"));
            assertFalse(keeper(node).wasInDoubt("a"));
            assertTrue(keeper(node).wasInDoubt("b"));
            assertFalse(keeper(node).wasInDoubt("c"));
            stop(node);
        }
    }

    /** A node that has met nobody keeps the addresses, because they may be its only way back. */
    @ParameterizedTest
    @CsvSource({"stays alone, [b]", "meets another, [other]", "gives b up, []"})
    void whoIsNotMetInTimeIsForgottenForGood(String story, String remembered) throws Exception {
        Files.writeString(file(), "alive: a 127.0.0.1:1\nleave\nalive: b 127.0.0.1:1\n# failed: c\nclock: 1\n");
        Cluster first = startAndOutwait();
        assertTrue(keeper(first).rejoins());
        if (story.equals("meets another")) {
            Cluster other = nodes.start("other");
            Nodes.join(other, first);
            Nodes.awaitAlive(List.of(first, other), 2);
        } else if (story.equals("gives b up")) {
            assertTrue(keeper(first).giveUp("b"));
        }
        stop(first);
        assertEquals(remembered, company(nodes.start(remembering("me")), true).toString());
    }

    @Test
    void aNodeThatWasCutOffForLongRejoinsAfterARestart() throws Exception {
        int port = Ports.free();
        Files.writeString(file(), "alive: b 127.0.0.1:" + port + "\nclock: 1\n");
        stop(startAndOutwait());
        Cluster other = nodes.start(Nodes.builder("b").bind("127.0.0.1", port));
        Nodes.awaitAlive(List.of(other, nodes.start(remembering("me"))), 2);
    }

    /** The member restarts beside its neighbor, which has lost two others, and so has a catalog. A semicolon ends a line. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            clock: 1                                        | false | [near]
            alive: old 127.0.0.1:1;leave                    | true  | []
            clock: 1;# failed: far-1;# failed: far-2        | false | [near]
            clock: 1;# failed: far-1;# failed: far-2;leave  | true  | []
            alive: far-1 127.0.0.1:1;# failed: old          | false | [far-1, near]
            """)
    void theFileKeepsTheMembersThatAreInDoubt(String lines, boolean leaves, String rejoined) throws Exception {
        Cluster near = neighborOfLostMembers();
        Files.writeString(file(), lines.replace(';', '\n') + "\n");
        Cluster first = startInDoubt(near);
        if (leaves) {
            first.leave().get(20, TimeUnit.SECONDS);
        }
        stop(first);
        stop(near);

        // The torn line causes a rewrite.
        Files.writeString(file(), "clo", StandardOpenOption.APPEND);
        for (int life = 0; life < 2; life++) {
            SnapshotFile read = SnapshotFile.open(file(), false, Thread::new);
            read.close().get(20, TimeUnit.SECONDS);
            Stream<String> alive = read.remembered().alive().stream().map(SnapshotContent.Known::name);
            assertEquals(rejoined, alive.sorted().toList().toString());
        }
        Cluster second = nodes.start(remembering("me"));
        assertEquals(List.of("far-1", "far-2", "near"), company(second, true));
        assertTrue(keeper(second).wasInDoubt("far-1") && keeper(second).wasInDoubt("far-2"));
    }

    @Test
    void theFileForgetsThemWhenTheDoubtEnds() throws Exception {
        Cluster near = neighborOfLostMembers();
        Cluster first = startInDoubt(near);
        near.forceLeave("far-1", false).get(20, TimeUnit.SECONDS);
        near.forceLeave("far-2", false).get(20, TimeUnit.SECONDS);
        Await.until("the doubt has ended", () -> doubted(first).isEmpty());
        stop(first);
        assertEquals(List.of("near"), company(nodes.start(remembering("me")), true));
    }

    /** Both others fail, and are remembered. They suggest a split only if they had not announced a restart. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyADoubtOutlastsTheRestart(boolean announced) throws Exception {
        Cluster first = nodes.start(remembering("me"));
        List<Cluster> others = List.of(nodes.start("far-1"), nodes.start("far-2"));
        for (Cluster other : others) {
            Nodes.join(other, first);
        }
        Nodes.awaitAlive(List.of(first, others.get(0), others.get(1)), 3);
        for (Cluster other : others) {
            if (announced) {
                other.announceRestart(Duration.ofSeconds(1)).get(20, TimeUnit.SECONDS);
            }
        }
        for (Cluster other : others) {
            stop(other);
        }
        Nodes.awaitStatus(first, "far-1", Status.FAILED);
        Nodes.awaitStatus(first, "far-2", Status.FAILED);
        stop(first);

        Cluster second = nodes.start(remembering("me"));
        assertEquals(List.of("far-1", "far-2"), company(second, false));
        assertEquals(!announced, keeper(second).wasInDoubt("far-1"));
        assertEquals(!announced, keeper(second).wasInDoubt("far-2"));
    }

    private Cluster neighborOfLostMembers() throws Exception {
        List<Cluster> all = List.of(nodes.start("near"), nodes.start("far-1"), nodes.start("far-2"));
        Cluster near = all.get(0);
        Nodes.join(all.get(1), near);
        Nodes.join(all.get(2), near);
        Nodes.awaitAlive(all, 3);
        stop(all.get(1));
        stop(all.get(2));
        Nodes.awaitStatus(near, "far-1", Status.FAILED);
        Nodes.awaitStatus(near, "far-2", Status.FAILED);
        return near;
    }

    private Cluster startInDoubt(Cluster near) throws Exception {
        Cluster node = nodes.start(remembering("me"));
        keeper(node).releaseUnmet();
        Nodes.join(node, near);
        Await.until("it has heard of both", () -> doubted(node).size() == 2);
        return node;
    }

    private static Set<String> doubted(Cluster node) {
        return node.feature(NodePresence.class).doubt().unlisted().keySet();
    }

    /** Starts a node, and returns once it has stopped waiting for the members in its file. */
    private Cluster startAndOutwait() throws Exception {
        Cluster node = nodes.start(remembering("me")
                .config(Nodes.FAST.toBuilder()
                        .reapFailedAfter(Duration.ofMillis(200))
                        .build()));
        Await.until("it has forgotten them", () -> company(node, true).isEmpty());
        return node;
    }

    private Path file() {
        return folder.resolve("snapshot");
    }

    private Hearsay.Builder remembering(String name) {
        return Nodes.builder(name).snapshotFile(file(), false);
    }

    private static SnapshotKeeper keeper(Cluster cluster) {
        return ((NetCluster) cluster).snapshotKeeper();
    }

    private static List<String> company(Cluster cluster, boolean seeksOthers) {
        return keeper(cluster).formerCompany(seeksOthers);
    }

    private static void stop(Cluster cluster) throws Exception {
        cluster.close();
        cluster.closed().get(20, TimeUnit.SECONDS);
    }
}
