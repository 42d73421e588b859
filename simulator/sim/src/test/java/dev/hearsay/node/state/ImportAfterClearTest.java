package dev.hearsay.node.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.HearsayFailure;
import dev.hearsay.api.State;
import dev.hearsay.api.StateBackup.Existing;
import dev.hearsay.core.Config;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An import either gives a counter its exact value, or fails with the counter's name. */
class ImportAfterClearTest implements OneSeed {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private SimulatedClusters clusters;

    private void start(long seed) {
        clusters = SimulatedClusters.of(3)
                .seed(seed)
                .config(Config.lan().toBuilder().reapFailedAfter(MINUTE).build())
                .start()
                .joinAll(MINUTE);
    }

    private State state(int node) {
        return clusters.cluster(node).state();
    }

    private State.SharedCounter paid(int node) {
        return state(node).counter("paid");
    }

    private void settle(CompletableFuture<?> write) {
        clusters.await(write, MINUTE);
        clusters.run(Duration.ofSeconds(2));
    }

    private byte[] export() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        state(1).backup().exportTo(out);
        clusters.run(Duration.ofSeconds(2));
        return out.toByteArray();
    }

    /** Returns whether the import has succeeded. Otherwise it must have named the counter, and only that. */
    private boolean restore(byte[] backup) throws IOException {
        try {
            settle(state(1).backup().importFrom(new ByteArrayInputStream(backup), Existing.OVERWRITE));
            return true;
        } catch (CompletionException e) {
            assertTrue(e.getMessage().endsWith("(1): [paid]"), e.getMessage());
            HearsayFailure failure = HearsayFailure.of(e).orElseThrow();
            assertTrue(failure.mayHaveTakenEffect());
            assertFalse(failure.retryMayHelp());
            clusters.run(Duration.ofSeconds(2));
            return false;
        }
    }

    @ParameterizedTest
    @CsvSource({"0, true, 100", "99, true, 199", "100, false, 100", "500, false, 500"})
    void importRestoresEverythingElseAndNamesAnInexactCounter(int added, boolean exact, int value) throws IOException {
        start(seed());
        settle(paid(0).add(100));
        settle(state(0).counter("other").add(7));
        settle(state(0).map("m", Codec.TEXT).put("key", "value"));
        byte[] backup = export();
        settle(paid(2).clear());
        settle(state(2).counter("other").clear());
        settle(state(0).map("m", Codec.TEXT).remove("key"));
        if (added > 0) {
            settle(paid(0).add(added));
        }
        for (int time = 0; time < 2; time++) {
            assertEquals(exact, restore(backup));
            assertEquals(value, paid(2).value());
            assertEquals(7, state(2).counter("other").value());
            assertEquals("value", state(2).map("m", Codec.TEXT).get("key"));
        }
    }

    @Test
    void clearThatTheClusterHasForgottenIsNamedToo() throws IOException {
        start(seed());
        settle(paid(0).add(100));
        byte[] backup = export();
        settle(paid(2).clear());
        clusters.run(Duration.ofMinutes(70));
        settle(paid(0).add(3));
        assertFalse(restore(backup));
    }

    /** One clear comes before the export, after it, or never. */
    @Seeded(30)
    void importThatSucceedsIsExactAndOneWithoutAClearSucceeds(long seed) throws IOException {
        start(seed);
        SplittableRandom random = new SplittableRandom(seed);
        int exportAt = random.nextInt(1, 6);
        int clearAt = random.nextInt(9);
        byte[] backup = {};
        long saved = 0;
        long lost = 0;
        for (int step = 0; step < 6; step++) {
            if (step == clearAt) {
                lost = saved;
                settle(paid(random.nextInt(3)).clear());
            }
            if (step == exportAt) {
                saved = paid(1).value();
                backup = export();
            }
            settle(paid(random.nextInt(2)).add(random.nextInt(-1, 4) * 50L));
        }
        long exact = paid(2).value() + lost;
        if (restore(backup)) {
            assertEquals(exact, paid(2).value());
        } else {
            assertTrue(clearAt < 6, "nothing was cleared");
        }
    }
}
