package dev.hearsay.net.callback;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class SpinningStrategyTest {
    @Test
    @Timeout(60)
    void spinningWriterReadsItsOwnWritesAndRunsChainedFunctions() {
        writeAndRead(Hearsay.builder());
    }

    @Test
    @Timeout(60)
    void spinningStoreAnswersEachWrite(@TempDir Path folder) {
        writeAndRead(Hearsay.builder().stateStore(folder.resolve("state"), false));
    }

    private static void writeAndRead(Hearsay.Builder builder) {
        try (Cluster cluster = builder.name("a").bind("127.0.0.1", 0).start()) {
            var map = cluster.state().map("m", Codec.TEXT);
            for (int i = 0; i < 2_000; i++) {
                CompletableFuture<?> put = map.put("key", "value" + i);
                put.join();

                assertEquals("value" + i, map.get("key"));
                CompletableFuture.allOf(put).join();
            }
        }
    }
}
