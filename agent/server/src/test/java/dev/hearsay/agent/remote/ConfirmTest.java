package dev.hearsay.agent.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Codec;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands, HTTP and Consul's keys all choose their view of the state through {@link Confirm}. */
class ConfirmTest {
    @ParameterizedTest
    @CsvSource({"auto, 1, true", "auto, 3, false", "0, 3, true", "1, 1, false", "all, 1, true", "all, 3, false"})
    void onlyZeroCompletesAWriteAtAMemberThatIsCutOff(String text, int members, boolean completes) {
        SimulatedClusters pool =
                SimulatedClusters.of(members).together().start().isolate(0);
        Confirm confirm = Confirm.parse(text);

        CompletableFuture<Void> write =
                confirm.applyTo(pool.cluster(0).state()).map("m", Codec.TEXT).put("k", "v");

        pool.await(write::isDone, Duration.ofMinutes(1));
        assertEquals(completes, !write.isCompletedExceptionally());
        assertEquals(text, confirm.toString());
    }
}
