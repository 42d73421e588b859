package dev.hearsay.node.callback;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member whose processor needs 10 ms for each call. */
class FloodedMemberTest implements OneSeed {
    private final SimulatedClusters pool = SimulatedClusters.of(3)
            .seed(seed())
            .voters(0, 1, 2)
            .start()
            .joinAll(ofSeconds(10))
            .run(ofSeconds(30));
    private final Cluster flooded = pool.cluster(0);
    private final Cluster other = pool.cluster(1);

    @AfterEach
    void close() {
        pool.close();
    }

    /** Returns the future of the last write. */
    private CompletableFuture<?> flood(int writes) {
        pool.simulation().slow(0, ofMillis(10));
        for (int i = 1; i < writes; i++) {
            var _ = flooded.state().map("rows", Codec.TEXT).put("key", "early");
        }
        return flooded.state().map("rows", Codec.TEXT).put("key", "last");
    }

    private String valueElsewhere() {
        return other.state().map("rows", Codec.TEXT).get("key");
    }

    @Test
    void memberAnswersAndKeepsItsLeaseWhileCallsWait() {
        List<MemberEvent.Kind> events = new ArrayList<>();
        other.listen(event -> events.add(event.kind()));
        Lease lease = pool.await(flooded.leases().hold("job"), ofSeconds(10));
        CompletableFuture<?> last = flood(5_000);

        for (int second = 0; second < 40; second++) {
            pool.await(other.request("n0", RequestType.ECHO, new byte[1]), ofSeconds(1));
            pool.run(ofSeconds(1));
        }

        assertFalse(last.isDone(), "the flood has ended too early");
        assertTrue(lease.isHeld());
        assertFalse(events.contains(MemberEvent.Kind.SUSPECTED));
    }

    @Test
    void releaseFollowsEarlierWrites() {
        Lease lease = pool.await(flooded.leases().hold("job"), ofSeconds(10));
        var _ = flood(500);
        lease.close();

        pool.await(other.leases().hold("job"), ofMinutes(1));
        assertEquals("last", valueElsewhere());
    }

    @Test
    void shutdownFollowsEarlierWrites() {
        var _ = flood(500);

        assertFalse(pool.await(flooded.shutdown(), ofMinutes(1)).lostData());
        assertEquals("last", valueElsewhere());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void surplusRequestsToKeysNeverWaitForTheLoop(boolean toEntities) {
        RequestType<byte[], byte[]> work = RequestType.of("work");
        other.entities("rows", key -> key)
                .onRequest(work, (row, payload) -> payload)
                .build();
        other.partitions()
                .amongHolders()
                .onRequest(work, request -> request.payload())
                .build();
        var entities = flooded.entities("rows");
        var partitions = flooded.partitions().amongHolders().build();
        pool.run(ofSeconds(5));

        List<CompletableFuture<byte[]>> open = new ArrayList<>();
        for (int i = 0; i < 20_000; i++) {
            byte[] payload = {1};
            open.add(
                    toEntities ? entities.request("k" + i, work, payload) : partitions.request("k" + i, work, payload));
        }
        open.removeIf(CompletableFuture::isCompletedExceptionally);

        assertEquals(15_360, open.size());
        assertFalse(pool.await(flooded.shutdown(), ofSeconds(5)).lostData());
        open.forEach(CompletableFuture::join);
    }
}
