package dev.hearsay.net;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.api.Codec;
import dev.hearsay.node.state.store.StateStore;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class HungDiskTest {
    private final CompletableFuture<Void> repaired = new CompletableFuture<>();

    @Test
    void closeDoesNotWaitOutTheTimeoutOfAShutdownThatIsOver(@TempDir Path folder) throws Exception {
        NodeSettings settings = new NodeSettings();
        settings.name = "a";
        settings.stateStore = folder.resolve("state");
        NetCluster member = NetCluster.start(settings, resources -> new NetCluster(withHungDisk(resources)));
        try {
            member.gracefulLeave().drainPeriod(Duration.ZERO);
            member.gracefulLeave().timeout(Duration.ofMinutes(5));
            CompletableFuture<Void> write = member.state().map("m", Codec.TEXT).put("k", "v");
            assertInstanceOf(
                    IOException.class,
                    assertThrows(ExecutionException.class, () -> write.get(30, SECONDS))
                            .getCause());

            CompletableFuture.runAsync(member::close, Thread::startVirtualThread)
                    .get(3L * NetCluster.CLOSE_SECONDS, SECONDS);
            assertFalse(member.closed().isDone(), "the state file is still open");
        } finally {
            repaired.complete(null);
            member.close();
            member.closed().get(30, SECONDS);
        }
    }

    /** The store answers no wait, and closes only when the disk is repaired. */
    private NodeResources withHungDisk(NodeResources real) {
        InvocationHandler hung = (proxy, method, arguments) -> switch (method.getName()) {
            case "whenKept", "whenDeleted" -> null;
            case "close" -> repaired.thenCompose(done -> real.store().close());
            default -> method.invoke(real.store(), arguments);
        };
        StateStore store = (StateStore)
                Proxy.newProxyInstance(StateStore.class.getClassLoader(), new Class<?>[] {StateStore.class}, hung);
        return new NodeResources(
                real.settings(), real.sockets(), real.snapshot(), store, real.workers(), real.runtime(), real.lane());
    }
}
