package dev.hearsay.net.callback;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class SpinningStrategyTest {
    @Test
    @Timeout(60)
    void spinningWriterReadsItsOwnWritesAndRunsChainedFunctions() {
        try (Cluster cluster = Hearsay.builder().name("a").bind("127.0.0.1", 0).start()) {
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
