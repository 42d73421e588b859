package dev.hearsay.node.callback;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.HearsayFailure;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A simulated member admits calls that count as 4 GiB. These calls count as much without taking that memory. */
class AdmissionTest {
    private static final int MORE_THAN_FIT = 70_000;

    @Seeded
    void requestsToAHolderAreRefusedUntilEarlierOnesEnd(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(1).seed(seed).voters(0).start().run(ofSeconds(10));
        byte[] payload = new byte[1 << 20];

        assertRefusedUntilEnded(
                clusters, () -> clusters.cluster(0).leases().requestHolder("leader", RequestType.ECHO, payload));
    }

    @Seeded
    void updatesOfARegisterAreRefusedUntilEarlierOnesEnd(long seed) {
        SimulatedClusters clusters = SimulatedClusters.of(1).seed(seed).start().run(ofSeconds(1));
        Cluster member = clusters.cluster(0);

        assertRefusedUntilEnded(
                clusters, () -> member.state().register("row", Codec.TEXT).update(values -> "v"));
    }

    private static void assertRefusedUntilEnded(SimulatedClusters clusters, Supplier<CompletableFuture<?>> call) {
        int admitted = flood(call);
        clusters.run(ofSeconds(10));

        assertEquals(admitted, flood(call), "ended calls still count");
    }

    /** Makes calls while the loop stands still, up to the first refusal. Cancels the admitted ones, and returns their number. */
    private static int flood(Supplier<CompletableFuture<?>> call) {
        List<CompletableFuture<?>> admitted = new ArrayList<>();
        CompletableFuture<?> next = call.get();
        for (; !next.isDone() && admitted.size() < MORE_THAN_FIT; next = call.get()) {
            admitted.add(next);
        }
        Throwable refusal =
                next.handle((value, failure) -> Promises.cause(failure)).getNow(null);
        assertNotNull(refusal, "no call is refused");
        HearsayFailure verdict = assertInstanceOf(HearsayFailure.class, refusal);
        assertFalse(verdict.mayHaveTakenEffect());
        assertTrue(verdict.retryMayHelp());
        admitted.forEach(each -> each.cancel(false));
        return admitted.size();
    }
}
