package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.core.Event;
import dev.hearsay.core.Node;
import dev.hearsay.node.NodeHost;
import dev.hearsay.node.link.Connection;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A broken invariant stops the node it is in, and no other. */
class BrokenNodeTest {

    @Test
    void a_node_that_throws_is_stopped_with_its_ports_freed_and_its_neighbours_unharmed() throws Exception {
        HearsayRuntime runtime = HearsayRuntime.create();
        NodeSettings settings = new NodeSettings();
        settings.name = "broken";
        settings.bindHost = "127.0.0.1";
        settings.bindPort = Ports.free();
        settings.config = Nodes.FAST;
        settings.runtime = runtime;
        NodeResources resources = NodeResources.take(settings);
        int port = resources.sockets().local().getPort();
        CompletableFuture<@Nullable Throwable> stopped = new CompletableFuture<>();
        NodeDriver driver = new NodeDriver(resources, new NodeHost() {
            @Override
            public Connection.Listener onLink(Connection connection) {
                throw new AssertionError("no member opens a link here");
            }

            @Override
            public void onEvents(List<Event> events) {}

            @Override
            public void onStopped(@Nullable Throwable cause) {
                stopped.complete(cause);
            }
        });
        try (Nodes nodes = new Nodes()) {
            // Round robin: the first of these two is on the other loop, the second on the same.
            List<Cluster> pair = List.of(
                    nodes.start(Nodes.builder("next").runtime(runtime)),
                    nodes.start(Nodes.builder("same").runtime(runtime)));
            driver.execute(() -> driver.start(Node::start));
            driver.execute(() -> driver.turn((node, now, out) -> {
                throw new IllegalStateException("thrown on purpose by a test");
            }));

            Throwable cause = stopped.get(20, TimeUnit.SECONDS);

            assertTrue(cause.getMessage().contains("'broken'"), cause::getMessage);
            Sockets again = Sockets.bind(InetAddress.getLoopbackAddress(), port);
            assertEquals(port, again.local().getPort());
            again.close();
            Nodes.join(pair.get(0), pair.get(1));
            Nodes.awaitAlive(pair, 2);
        } finally {
            resources.release().join();
            runtime.close();
        }
    }

    @Test
    void errorInATaskOfTheLoopFailsClosed() {
        try (Nodes nodes = new Nodes()) {
            NetCluster node = (NetCluster) nodes.start("a");
            node.execute(() -> {
                throw new NoClassDefFoundError("thrown on purpose by a test");
            });
            assertBroken(node, "on purpose");
        }
    }

    @Test
    void endOfTheLoopFailsClosedAndLaterCalls() throws Exception {
        try (Nodes nodes = Nodes.onOneLoop()) {
            Cluster node = nodes.cluster("n", 2).get(0);
            node.request("n1", "hearsay.echo", new byte[1]).join();
            var _ = nodes.loop().shutdownGracefully(0, 0, TimeUnit.SECONDS);
            assertBroken(node, "is broken");
            assertThrows(ExecutionException.class, () -> node.tag("k", "v").get(20, TimeUnit.SECONDS));
        }
    }

    private static void assertBroken(Cluster node, String reason) {
        Exception failure =
                assertThrows(ExecutionException.class, () -> node.closed().get(20, TimeUnit.SECONDS));
        assertTrue(failure.getMessage().contains(reason), failure::toString);
        assertEquals("broken", node.conditions().current().get(0).name());
    }
}
