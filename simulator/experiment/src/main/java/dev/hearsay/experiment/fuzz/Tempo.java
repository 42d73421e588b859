package dev.hearsay.experiment.fuzz;

import dev.hearsay.experiment.Dice;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The time scale of a random scenario on the library. A run costs as much as it has protocol periods, so long absences come in
 * two cheap forms: with short memories, or with slow timers.
 */
enum Tempo {
    /** Members meet again within seconds, and in some runs they drop tombstones within a minute. */
    SECONDS(Duration.ofSeconds(90)),
    /** Default settings, and faults of up to minutes. */
    MINUTES(Duration.ofMinutes(3)),
    /** Default timers, but deletions and failed members are forgotten within minutes. */
    SHORT_MEMORY(Duration.ofMinutes(30)),
    /** Default settings, and faults of up to half an hour. */
    HALF_HOUR(Duration.ofMinutes(30)),
    /** Default settings, and faults of up to hours. The most expensive. */
    HOURS(Duration.ofHours(4)),
    /** Timers that are sixty times slower, and faults of up to days. */
    DAYS(Duration.ofDays(2));

    /** The longest fault, and the longest time between two. */
    final long longestMillis;

    Tempo(Duration longest) {
        this.longestMillis = longest.toMillis();
    }

    /** Returns the scenario's {@code config} section. */
    Map<String, Object> config(Dice dice) {
        Map<String, Object> config = new LinkedHashMap<>();
        switch (this) {
            case SECONDS -> {
                config.put("pushPullInterval", "5s");
                config.put("reconnectInterval", "5s");
                config.put("flapThreshold", "0");
                if (dice.chance(40)) {
                    config.put("reapFailedAfter", "3s");
                    config.put("state", RandomOperations.keys("grace", "3s", "skew", "2s"));
                }
            }
            case SHORT_MEMORY -> {
                String memory = dice.spread(2, 20) * 60 + "s";
                config.put("reapFailedAfter", memory);
                config.put("reapLeftAfter", memory);
                ScenarioTree.section(config, "state").put("grace", dice.between(1, 3) * 60 + "s");
            }
            case DAYS -> {
                config.put("protocolPeriod", "60s");
                config.put("gossipInterval", "30s");
                config.put("pushPullInterval", "600s");
                config.put("reconnectInterval", "600s");
                config.put("leaveTimeout", "300s");
                ScenarioTree.section(config, "state").put("exchange", "60s");
                if (dice.chance(30)) {
                    config.put("reapFailedAfter", "3h");
                }
            }
            default -> {}
        }
        return config;
    }

    /** Draws the length of a fault or of a gap, in milliseconds. Where absence is what counts, half are long. */
    long span(Dice dice) {
        return this != MINUTES && this != HALF_HOUR && dice.chance(50) ? longSpan(dice) : from(dice, 200);
    }

    /** Draws a length near the longest, in milliseconds. */
    long longSpan(Dice dice) {
        return from(dice, longestMillis / (this == HALF_HOUR ? 3 : 16));
    }

    private long from(Dice dice, long shortestMillis) {
        long millis = dice.spread(shortestMillis, longestMillis);
        return millis < 10_000 ? millis : millis / 1_000 * 1_000;
    }
}
