package dev.hearsay.node.lease;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.lease.Grant;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A lock waits at most for what its voters had when they voted. Machines 0 to 2 vote, and machine 0 writes a bulk load. */
@Tag("slow")
class LockBesideLoadTest implements OneSeed {
    private static final int BATCHES = 32;

    /** A quarter of the load's time. */
    private static final Duration LIMIT = ofSeconds(1);

    private SimulatedClusters pool;

    /** The last key of the batches that machine 0 has completed. */
    private String written = "";

    @Test
    void freeClaimDoesNotChaseTheLoad() {
        assertLockIsPrompt(true, 10_000, false);
    }

    @ParameterizedTest
    @CsvSource({"false, 10000, false", "true, 10000, true", "true, 1000, false"})
    void neitherDoesALeaseOrALockBesideOtherLoads(boolean claim, int rowBytes, boolean rewrites) {
        assertLockIsPrompt(claim, rowBytes, rewrites);
    }

    private void assertLockIsPrompt(boolean claim, int rowBytes, boolean rewrites) {
        pool = SimulatedClusters.of(6)
                .seed(seed())
                .voters(0, 1, 2)
                .network(Network.fixed(ofMillis(1)).withBandwidth(12_500_000))
                .together()
                .start()
                .run(ofSeconds(6));
        if (rewrites) {
            pool.await(load(0, rowBytes), ofSeconds(30));
            pool.run(ofSeconds(5));
        }
        CompletableFuture<Void> load = load(0, rowBytes);
        pool.run(ofMillis(500));
        for (int node : new int[] {5, 2, 4}) {
            String before = written;
            Leases leases = pool.cluster(node).leases();
            CompletableFuture<? extends Optional<? extends Grant>> lock =
                    claim ? leases.tryClaim("free" + node) : leases.tryHold("free" + node);
            assertTrue(pool.await(lock, LIMIT).isPresent());
            if (claim) {
                assertNotNull(rows(node).get(before), "the loader has voted, so its rows must be here");
            }
        }
        assertFalse(load.isDone(), "the load was too short to delay a lock");
    }

    private State.SharedMap<byte[]> rows(int node) {
        return pool.cluster(node).state().map("rows", Codec.BYTES);
    }

    /** Writes rising keys, in batches of 1 MB and at up to 8 MB/s. */
    private CompletableFuture<Void> load(int batch, int rowBytes) {
        byte[] row = new byte[rowBytes];
        SplittableRandom random = new SplittableRandom(pool.now().toNanos());
        TreeMap<String, byte[]> rows = new TreeMap<>();
        for (int i = 0; i < 1_000_000 / rowBytes; i++) {
            random.nextBytes(row);
            rows.put("%03d-%04d".formatted(batch, i), row.clone());
        }
        CompletableFuture<Void> due = new CompletableFuture<>();
        pool.after(ofMillis(125), () -> due.complete(null));
        return rows(0).putAll(rows)
                .thenRun(() -> written = rows.lastKey())
                .thenCompose(done -> due)
                .thenCompose(done -> batch + 1 < BATCHES ? load(batch + 1, rowBytes) : due);
    }
}
