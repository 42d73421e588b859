package dev.hearsay.node.partition;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.message.Refusal;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Handlers that reply later. All keys are in one partition. */
class KeyTurnsTest implements OneSeed {
    private static final RequestType<String, String> ADD = RequestType.of("add", Codec.TEXT, Codec.TEXT);
    private static final RequestType<String, String> HANG = RequestType.of("hang", Codec.TEXT, Codec.TEXT);
    private static final RequestType<String, String> WHO = RequestType.of("who", Codec.TEXT, Codec.TEXT);

    private final SimulatedClusters clusters =
            SimulatedClusters.of(3).seed(seed()).seeds(0, 1, 2).start().run(ofSeconds(10));
    private final CompletableFuture<String> hung = new CompletableFuture<>();
    private final List<String> ran = new ArrayList<>();
    private final Partitions sender =
            clusters.cluster(2).partitions().amongHolders().count(1).build();
    private int balance;

    @AfterEach
    void close() {
        clusters.close();
    }

    @Test
    void handlersThatReadWaitAndWriteLoseNoUpdate() {
        start(holder(0));
        assertEquals(10, addTenTimes());
    }

    @Test
    void theSettingLetsThemOverlap() {
        start(holder(0).allowOverlappingHandlers());
        assertEquals(1, addTenTimes());
    }

    @Test
    void aFailedStageEndsItsTurn() {
        start(holder(0));
        var _ = sender.request("a", HANG, "");
        CompletableFuture<String> next = sender.request("a", WHO, "");
        clusters.run(ofSeconds(1));
        assertFalse(next.isDone());
        hung.completeExceptionally(new Refusal("no", "not now"));
        assertEquals("n0", clusters.await(next, ofSeconds(1)));
    }

    @Test
    void aStageThatHangsBlocksOnlyItsKeyAndRaisesACondition() {
        start(holder(0));
        var _ = sender.request("a", HANG, "");
        CompletableFuture<String> blocked = sender.request("a", WHO, "a");
        assertEquals("n0", clusters.await(sender.request("b", WHO, "b"), ofSeconds(1)));
        clusters.run(ofSeconds(25));
        assertTrue(blocked.isCompletedExceptionally());
        assertEquals(
                List.of("1", "0"),
                List.of(figure("condition_partition_handler_stuck"), figure("partition_requests_waiting")));

        hung.complete("");
        clusters.run(ofSeconds(2));
        assertEquals("0", figure("condition_partition_handler_stuck"));
        assertEquals("n0", clusters.await(sender.request("a", WHO, "again"), ofSeconds(1)));
        assertEquals(List.of("b", "again"), ran);
    }

    @Test
    void waitingRequestsFollowThePartition() {
        Partitions first = start(holder(0));
        var _ = sender.request("a", HANG, "");
        CompletableFuture<String> waiting = sender.request("a", WHO, "a");
        start(holder(1));
        first.close();
        clusters.run(ofSeconds(1));
        assertFalse(waiting.isDone());
        hung.complete("");
        assertEquals("n1", clusters.await(waiting, ofSeconds(5)));
        assertEquals(List.of("a"), ran);
    }

    @Test
    void noHandlerRunsAfterAReleaseThatGaveUpWaiting() {
        Partitions only = start(holder(0));
        var _ = sender.request("a", HANG, "");
        var _ = sender.request("a", WHO.withTimeout(ofMinutes(5)), "a");
        clusters.run(ofSeconds(1));
        only.close();
        clusters.await(only.closed(), ofSeconds(30));
        hung.complete("");
        clusters.run(ofSeconds(5));
        assertEquals(List.of(), ran);
    }

    @Test
    void aHandlerThatEndsAfterItsDataHasMovedFails() {
        Partitions first = start(holder(0).onConflictKeepOlder().onRelease(partition -> new byte[1]));
        CompletableFuture<String> late = sender.request("a", HANG.withTimeout(ofMinutes(5)), "");
        start(holder(1).onConflictKeepOlder().onRelease(partition -> new byte[1]));
        first.close();
        clusters.await(first.closed(), ofSeconds(30));
        hung.complete("saved");
        clusters.run(ofSeconds(1));
        assertTrue(late.isCompletedExceptionally());
    }

    private int addTenTimes() {
        clusters.await(
                CompletableFuture.allOf(IntStream.range(0, 10)
                        .mapToObj(i -> sender.request("a", ADD, ""))
                        .toArray(CompletableFuture<?>[]::new)),
                ofSeconds(5));
        return balance;
    }

    private Partitions.Builder holder(int member) {
        return clusters.cluster(member)
                .partitions()
                .amongHolders()
                .count(1)
                .onRequestAsync(HANG, request -> hung)
                .onRequestAsync(ADD, request -> {
                    int read = balance;
                    CompletableFuture<String> saved = new CompletableFuture<>();
                    clusters.after(ofMillis(50), () -> {
                        balance = read + 1;
                        saved.complete("");
                    });
                    return saved;
                })
                .onRequest(WHO, request -> {
                    ran.add(request.payload());
                    return clusters.name(member);
                });
    }

    private Partitions start(Partitions.Builder builder) {
        Partitions partitions = builder.build();
        clusters.run(ofSeconds(2));
        return partitions;
    }

    private String figure(String name) {
        return clusters.cluster(0).stats().getOrDefault("hearsay." + name, "0");
    }
}
