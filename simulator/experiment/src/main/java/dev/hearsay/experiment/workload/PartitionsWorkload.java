package dev.hearsay.experiment.workload;

import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.workload.Disturbance.Kind;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Instances hand partitions over, and send requests to keys. {@link PartitionsRun} is the application. */
public final class PartitionsWorkload implements WorkloadType {
    /**
     * The keys of a scenario file.
     *
     * @param every the time between requests
     * @param service whether members take part by {@code amongService}, and deregister before they stop
     * @param bystander whether the last machine runs another application, without partitions
     * @param closeFirst whether a stopping process closes its partitions before it leaves
     * @param ownExecutor whether the callbacks run on an executor of their own, which starts each task a little late
     * @param merge whether {@code onConflict} merges the states of a split
     */
    record Settings(
            Duration every,
            int count,
            int stateBytes,
            boolean service,
            boolean bystander,
            boolean closeFirst,
            boolean ownExecutor,
            boolean merge)
            implements Plan {
        @Override
        public WorkloadRun begin(Stage stage) {
            return new PartitionsRun(stage, this);
        }

        /** Returns the time in which all states cross one uplink twice, as through a third member. */
        @Override
        public Duration settlingTime(long bytesPerSecond) {
            return bytesPerSecond == 0 ? Duration.ZERO : Duration.ofMillis(2000L * count * stateBytes / bytesPerSecond);
        }
    }

    @Override
    public String key() {
        return "partitions";
    }

    @Override
    public Plan read(Keys keys) {
        return new Settings(
                keys.duration("every", Duration.ofMillis(500)),
                keys.count("count", 16, 1, 4096),
                keys.count("state-bytes", Long.BYTES, Long.BYTES, 16_000_000),
                keys.flag("service", false),
                keys.flag("bystander", false),
                keys.flag("close-first", false),
                keys.flag("own-executor", false),
                keys.flag("merge", false));
    }

    /** These hold up a handoff without splitting the cluster. */
    @Override
    public Set<Kind> favors() {
        return Set.of(Kind.CUT_LINK, Kind.PAUSE, Kind.SLOW_TASKS, Kind.REJECTED_TASKS);
    }

    @Override
    public Map<String, String> draw(Dice dice, long bytesPerSecond) {
        // Large states are dear to simulate, and matter most where each takes seconds.
        boolean large = dice.chance(bytesPerSecond > 0 ? 50 : 4);
        long largeBytes = bytesPerSecond > 0
                ? Math.min(8_000_000, bytesPerSecond * dice.spread(3, 40))
                : dice.spread(500_000, 4_000_000);
        Map<String, String> keys = new LinkedHashMap<>();
        keys.put("every", dice.millis(100, 2000));
        keys.put("count", large ? dice.pick("4", "8") : dice.pick("4", "16", "64", "200"));
        keys.put("state-bytes", String.valueOf(large ? largeBytes : Long.BYTES));
        keys.put("service", String.valueOf(dice.chance(30)));
        keys.put("bystander", String.valueOf(dice.chance(15)));
        keys.put("close-first", String.valueOf(dice.chance(30)));
        keys.put("own-executor", String.valueOf(dice.chance(40)));
        keys.put("merge", String.valueOf(dice.chance(30)));
        return keys;
    }
}
