package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.net.host.HostName;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whoever is interrupted starts a node like anybody else: its files open, and it has its name. The thread stays interrupted. */
class InterruptedStartTest {
    private Cluster start(Path directory) {
        Thread.currentThread().interrupt();
        try {
            Cluster node = Hearsay.builder()
                    .bind("127.0.0.1", 0)
                    .stateStore(directory.resolve("state"))
                    .snapshotFile(directory.resolve("snapshot"), false)
                    .start();
            assertTrue(Thread.currentThread().isInterrupted());
            return node;
        } finally {
            Thread.interrupted();
        }
    }

    @Test
    void a_node_starts_on_its_files_from_an_interrupted_thread(@TempDir Path directory) throws Exception {
        try (Cluster first = start(directory)) {
            assertEquals(HostName.get(), first.self().name());
            first.state().map("m", Codec.TEXT).put("key", "value").get(20, TimeUnit.SECONDS);
        }
        try (Cluster again = start(directory)) {
            assertEquals("value", again.state().map("m", Codec.TEXT).get("key"));
        }
    }
}
