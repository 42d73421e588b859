package dev.hearsay.experiment.workload;

import dev.hearsay.experiment.Dice;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** Writes and deletes in maps, sets, counters and registers. {@link DataModel} and {@link HandoffChecks} judge. */
public final class SharedDataWorkload implements WorkloadType {
    static final int LARGE_BYTES = 60_000;
    static final int BURST_BYTES = 200;

    /** So many stopping processes write a burst. */
    static final int BURSTS = 3;

    /** Slower links get enough values to outlast a stream's timeout several times. */
    private static final long SLOW_BYTES_PER_SECOND = 80_000;

    /**
     * The settings.
     *
     * @param writes operations in all, most of them close to the beginnings and ends of faults
     * @param expiring the share of writes that have a time to live
     * @param large values of {@value #LARGE_BYTES} bytes that are written at the start
     * @param small values of {@value #BURST_BYTES} bytes that are written at the start
     * @param burst keys that a process writes just before it leaves
     */
    record Settings(int writes, double expiring, int large, int small, int burst) implements Plan {
        @Override
        public WorkloadRun begin(Stage stage) {
            return new SharedDataRun(this, stage);
        }

        @Override
        public Duration settlingTime(long bytesPerSecond) {
            long bytes = (long) large * LARGE_BYTES + 2L * (small + BURSTS * burst) * BURST_BYTES;
            return Duration.ofSeconds(bytesPerSecond == 0 ? 0 : 20 * bytes / bytesPerSecond);
        }
    }

    @Override
    public String key() {
        return "shared-data";
    }

    @Override
    public Plan read(Keys keys) {
        return new Settings(
                keys.count("writes", 200, 0, 100_000),
                keys.share("expiring", 0),
                keys.count("large", 0, 0, 4_000),
                keys.count("small", 0, 0, 50_000),
                keys.count("burst", 0, 0, 10_000));
    }

    @Override
    public Map<String, String> draw(Dice dice, long bytesPerSecond) {
        Map<String, String> keys = new TreeMap<>();
        keys.put("writes", dice.spread(50, 500) + "");
        if (dice.chance(50)) {
            keys.put("expiring", dice.between(5, 40) + " %");
        }
        if (bytesPerSecond > 0 && bytesPerSecond <= SLOW_BYTES_PER_SECOND && dice.chance(80)) {
            long bytes = dice.between(40, 80) * bytesPerSecond;
            // A newcomer asks for a few entries by their hashes. Only thousands make it fetch the whole state.
            if (dice.chance(50)) {
                keys.put("large", bytes / LARGE_BYTES + "");
            } else {
                keys.put("small", bytes / BURST_BYTES + "");
            }
        } else if (dice.chance(10)) {
            keys.put("large", dice.between(1, 10) + "");
        }
        if (dice.chance(40)) {
            keys.put("burst", dice.spread(500, 3_000) + "");
        }
        return keys;
    }

    @Override
    public boolean runsForDays() {
        return true;
    }
}
