package dev.hearsay.node.partition;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.sim.cluster.SimulatedClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Measures both sides of the failover delay, for the table in library/node/design/sharding.md. */
class FailoverCostTest {
    private static final int SEEDS = 10;

    @ParameterizedTest
    @ValueSource(ints = {0, 15})
    void theManualHasTheMeasuredRow(int delay) throws IOException {
        String row = String.format(
                Locale.ROOT,
                "| %d s | %d | %d | %d | %d s | %d s |",
                delay,
                takeovers(delay, 6),
                takeovers(delay, 15),
                takeovers(delay, 30),
                outage(delay, clusters -> clusters.crash(4)),
                outage(delay, clusters -> clusters.powerOff(4)));
        assertTrue(
                Files.readAllLines(Path.of("../../library/node/design/sharding.md"))
                        .contains(row),
                "measured " + row);
    }

    /** Returns in how many runs another member began to work on a partition of the paused one. */
    private static long takeovers(int delay, int pause) {
        return LongStream.rangeClosed(1, SEEDS)
                .filter(seed -> {
                    Shards shards = begin(delay, seed);
                    shards.clusters.pause(4).run(ofSeconds(pause)).resume(4).run(ofSeconds(20));
                    return !shards.faults.isEmpty();
                })
                .count();
    }

    /** Returns the longest time without a holder, in seconds rounded up. */
    private static long outage(int delay, Consumer<SimulatedClusters> fault) {
        return LongStream.rangeClosed(1, SEEDS)
                .map(seed -> {
                    Shards shards = begin(delay, seed);
                    fault.accept(shards.clusters);
                    shards.lose(4);
                    return shards.awaitSettled(Shards.LONG).plusMillis(999).toSeconds();
                })
                .max()
                .orElseThrow();
    }

    private static Shards begin(int delay, long seed) {
        return new Shards(SimulatedClusters.of(5).seed(seed))
                .begin(5, settings -> settings.failoverDelay(Duration.ofSeconds(delay)));
    }
}
