package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.Hearsay;
import dev.hearsay.HearsayException;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.MemberEvent.Kind;
import dev.hearsay.api.internal.LocalState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is free when a node has been closed, and who may close it. */
@Tag("slow")
class CloseTest {
    private static final int RESTARTS = 30;

    private final Nodes nodes = new Nodes();

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        nodes.close();
    }

    private Hearsay.Builder keeping(String name) {
        return Nodes.builder(name).stateStore(folder.resolve("state")).snapshotFile(folder.resolve("snapshot"), true);
    }

    @Test
    void whoever_closes_a_node_can_start_another_on_its_port_and_files_at_once() throws Exception {
        Cluster peer = nodes.start("peer");
        int port = Ports.free();
        Cluster node = nodes.start(keeping("node").bind("127.0.0.1", port));
        for (int i = 1; i <= RESTARTS; i++) {
            Nodes.join(node, peer);
            node.state().counter("restarts").add(1).get(20, TimeUnit.SECONDS);
            node.close();
            node = nodes.start(keeping("node").bind("127.0.0.1", port));
            assertEquals(i, LocalState.of(node).snapshot().counter("restarts"));
        }
    }

    @Test
    void a_listener_may_close_its_node_and_start_the_next() throws Exception {
        Cluster peer = nodes.start("peer");
        int port = Ports.free();
        Cluster node = nodes.start(keeping("node").bind("127.0.0.1", port));
        CompletableFuture<Cluster> next = new CompletableFuture<>();
        node.listen(event -> {
            if (event.kind() == Kind.JOINED) {
                node.close();
                next.complete(keeping("node").bind("127.0.0.1", port).start());
            }
        });

        var _ = node.join(Nodes.address(peer));

        next.get(20, TimeUnit.SECONDS).close();
        next.join().closed().get(20, TimeUnit.SECONDS);
    }

    @Test
    void code_that_runs_on_the_threads_of_the_node_itself_may_close_it() throws Exception {
        Cluster peer = nodes.start("peer");
        Cluster node = nodes.start(keeping("direct").executor(Runnable::run));
        CompletableFuture<Boolean> free = new CompletableFuture<>();
        // The thread that writes the state store completes this; the node's loop calls the listener.
        node.listen(event -> {
            var _ = node.state().counter("x").add(1).whenComplete((value, failure) -> {
                node.close();
                free.complete(node.closed().isDone());
            });
        });

        var _ = node.join(Nodes.address(peer));

        assertEquals(false, free.get(5, TimeUnit.SECONDS), "it did not wait for itself");
        node.closed().get(20, TimeUnit.SECONDS);
    }

    @Test
    void closed_completes_inside_a_listener_too() throws Exception {
        Cluster node = nodes.start("waiting");
        CompletableFuture<Void> over = new CompletableFuture<>();
        node.listen(event -> {
            node.close();
            node.closed().join();
            over.complete(null);
        });

        node.tags(Map.of("a", "1")).get(20, TimeUnit.SECONDS);

        over.get(20, TimeUnit.SECONDS);
    }

    @Test
    void no_thread_is_left_when_closed_completes() throws Exception {
        Cluster other = nodes.start("other");
        Cluster node = nodes.start(keeping("node"));
        Nodes.join(node, other);
        node.close();
        node.closed().get(20, TimeUnit.SECONDS);
        assertEquals(List.of(), threads("hearsay-s"), "those that wrote its files");

        other.close();
        other.closed().get(20, TimeUnit.SECONDS);
        assertEquals(List.of(), threads("hearsay-"));
        assertEquals(List.of(), threads("globalEventExecutor"), "Netty's");
    }

    private static List<String> threads(String prefix) {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith(prefix))
                .sorted()
                .toList();
    }

    @Test
    void a_start_that_fails_leaves_nothing_behind() throws Exception {
        Path folderInTheWay = Files.createDirectory(folder.resolve("folder"));
        int port = Ports.free();
        Cluster taken = nodes.start(Nodes.builder("taken").bind("127.0.0.1", port));
        assertThrows(
                HearsayException.class,
                () -> keeping("node").bind("127.0.0.1", port).start());
        taken.close();
        taken.closed().get(20, TimeUnit.SECONDS);

        assertThrows(
                HearsayException.class,
                () -> keeping("node")
                        .bind("127.0.0.1", port)
                        .stateStore(folderInTheWay)
                        .start());
        assertThrows(
                IllegalArgumentException.class,
                () -> keeping("").bind("127.0.0.1", port).start());

        assertEquals(List.of(), threads("hearsay-"));
        assertDoesNotThrow(() -> nodes.start(keeping("node").bind("127.0.0.1", port)));
    }
}
