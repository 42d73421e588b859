package dev.hearsay.node.state;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.api.State;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes for all members beside a newcomer, n2, that has no room for the state. */
class SkippedWritesTest implements OneSeed {
    /** Too long for any gap in the newcomer's state. */
    private static final String FLAG = "f".repeat(10_000);

    private SimulatedClusters besideAFullNewcomer() {
        StateConfig small = StateConfig.DEFAULTS.with(b -> b.maxBytes = 1 << 20);
        SimulatedClusters pool = SimulatedClusters.of(3)
                .seed(seed())
                .stateOf(i -> i == 2 ? small : StateConfig.DEFAULTS)
                .start();
        pool.await(pool.cluster(1).join(List.of(pool.address(0))), ofSeconds(10));
        pool.await(pool.cluster(1).ready(), ofSeconds(10));
        fill(pool, "v".repeat(8000));
        var _ = pool.cluster(2).join(List.of(pool.address(1)));
        pool.run(ofSeconds(5));
        assertEquals(Phase.FETCHING, pool.cluster(2).lifecycle().phase());
        return pool;
    }

    private static void fill(SimulatedClusters pool, String value) {
        for (int i = 0; i < 300; i++) {
            pool.await(pool.cluster(1).state().map("bulk", Codec.TEXT).put("k" + i, value), ofSeconds(30));
        }
    }

    private static boolean succeeds(SimulatedClusters pool, State state, String key) {
        CompletableFuture<?> write = state.map("flags", Codec.TEXT).put(key, FLAG);
        pool.await(write::isDone, ofSeconds(30));
        return !write.isCompletedExceptionally();
    }

    @Test
    void newcomerFailsNoWriteButIsNoCopy() {
        try (SimulatedClusters pool = besideAFullNewcomer()) {
            State state = pool.cluster(0).state();

            assertTrue(succeeds(pool, state.confirmedByAll(), "a"));
            assertTrue(succeeds(pool, state.confirmedBy(1).confirmedByAll(), "b"));
            assertFalse(succeeds(pool, state.confirmedBy(2).confirmedByAll(), "c"));
        }
    }

    @Test
    void fullMemberThatIsReadyStillFailsTheWrite() {
        try (SimulatedClusters pool = besideAFullNewcomer()) {
            assertTrue(succeeds(pool, pool.cluster(0).state().confirmedByAll(), "a"));

            pool.cluster(2).lifecycle().bootstrap(Bootstrap.ALWAYS);
            pool.await(pool.cluster(2).ready(), ofSeconds(30));

            assertFalse(succeeds(pool, pool.cluster(0).state().confirmedByAll(), "b"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void firstReadSeesTheSkippedWrite(boolean writerCrashes) {
        try (SimulatedClusters pool = besideAFullNewcomer()) {
            Cluster newcomer = pool.cluster(2);
            assertTrue(succeeds(pool, pool.cluster(0).state().confirmedByAll(), "a"));
            if (writerCrashes) {
                pool.crash(0);
            }

            fill(pool, "");
            pool.await(newcomer.ready(), ofMinutes(1));

            assertEquals(FLAG, newcomer.state().map("flags", Codec.TEXT).get("a"));
        }
    }
}
