package dev.hearsay.net;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.message.RequestType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Entities on the default executor. The simulator's executor never runs out of threads. */
@Tag("slow")
class EntityThreadsTest {
    private static final RequestType<String, String> ASK =
            RequestType.of("ask", Codec.TEXT, Codec.TEXT).withTimeout(Duration.ofSeconds(60));
    private static final int TYPES = 5;
    private static final int CONCURRENCY = 64;

    @Test
    void busyTypesWhoseHandlersWaitForAnotherKeyLeaveThreadsForThatKey() throws Exception {
        try (Cluster member = Nodes.builder("member").start()) {
            Entities<String> accounts = member.<String>entities("accounts", key -> key)
                    .onRequest(ASK, (account, request) -> "paid")
                    .build();
            CountDownLatch allRun = new CountDownLatch(TYPES * CONCURRENCY);
            List<CompletableFuture<String>> replies = new ArrayList<>();
            for (int type = 0; type < TYPES; type++) {
                Entities<String> orders = member.<String>entities("orders-" + type, key -> key)
                        .onRequest(ASK, (order, request) -> {
                            allRun.countDown();
                            assertTrue(allRun.await(30, SECONDS));
                            return accounts.request(order, ASK, "").join();
                        })
                        .build();
                for (int key = 0; key < CONCURRENCY; key++) {
                    replies.add(orders.request("key-" + key, ASK, ""));
                }
            }

            for (CompletableFuture<String> reply : replies) {
                assertEquals("paid", reply.get(60, SECONDS));
            }
        }
    }
}
