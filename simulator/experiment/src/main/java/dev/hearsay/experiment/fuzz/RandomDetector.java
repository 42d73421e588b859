package dev.hearsay.experiment.fuzz;

import static dev.hearsay.experiment.fuzz.RandomOperations.keys;

import dev.hearsay.core.Config;
import dev.hearsay.core.HeartbeatConfig;
import dev.hearsay.core.Prng;
import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.scenario.ScenarioFile;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Makes scenarios in which one member dies, and all must notice, whatever the detector's settings. Many of these suspect healthy
 * members all the time, so that the agreement which other scenarios demand never comes.
 */
final class RandomDetector {
    private static final int MAX_MEMBERS = 12;

    private RandomDetector() {}

    static boolean isDrawn(long number) {
        return new Dice(Prng.mix(number ^ "detector".hashCode())).chance(10);
    }

    static String text(long number, int most) {
        Dice dice = new Dice(number);
        int members = dice.between(2, Math.min(most, MAX_MEMBERS));
        long period = dice.spread(500, 2_000);
        long death = dice.between(1, 60);
        ScenarioTree tree = ScenarioTree.empty();
        Map<String, Object> root = tree.root();
        root.put("name", String.format("fuzz-%016x", number));
        root.put("seed", (dice.nextLong() >>> 33) + "");
        root.put("duration", ConvergenceBound.LONG);
        root.put("cluster", keys("members", members + ""));
        root.put("config", config(dice, period));
        root.put("network", keys("latency", "1ms.." + Dice.millis(period * dice.between(1, 49) / 100)));
        root.put("faults", List.of(keys("at", death + "s", dice.chance(80) ? "power-off" : "crash", "n0")));
        long limit = limit(ScenarioFile.read("random", tree.text()).config(), members)
                .toSeconds();
        root.put("duration", death + limit + "s");
        root.put("expect", keys("undetected", "0"));
        return tree.text();
    }

    private static Map<String, Object> config(Dice dice, long period) {
        Map<String, Object> config = keys(
                "protocolPeriod", Dice.millis(period),
                "probeTimeout", Dice.millis(period * dice.between(1, 99) / 100),
                "probeTimeoutFloor", dice.pick("0", "50ms"),
                "indirectProbes", dice.pick("0", "0", "1", "3"),
                "streamProbes", dice.pick("true", "false"),
                "guards", dice.pick("0", "2"),
                "healthMax", dice.pick("1", "1", "3", "8"),
                "confirmations", dice.between(0, 5) + "",
                // Long enough for each of thousands of false suspicions to be refuted.
                "suspicionMult", "6",
                "suspicionMaxMult", "3",
                "goneTimeout", dice.pick("0", "300ms"),
                // Members that are suspected all the time would be damped, and so shown as failed.
                "flapThreshold", "1000000",
                "flapHalfLife", dice.pick("10s", "2m", "1h"));
        if (dice.chance(60)) {
            config.put(
                    "heartbeats",
                    keys(
                            "detector", "heartbeat",
                            "interval", dice.millis(500, 2_000),
                            "fanout", dice.between(1, 6) + "",
                            "subsetBytes", dice.pick("0", "24", "1200"),
                            "threshold", dice.pick("0.5", "2", "8"),
                            "window", dice.spread(2, HeartbeatConfig.MAX_WINDOW) + "",
                            "leastDeviation", dice.millis(1, 500),
                            "acceptablePause", dice.pick("0", "3s"),
                            "timeout", dice.pick("0", "0", "1ms", dice.millis(200, 5_000))));
        }
        return config;
    }

    /** The first silence in the worst health, the probes of a node that distrusts itself, and a suspicion without confirmations. */
    private static Duration limit(Config config, int members) {
        Duration period = Duration.ofNanos(config.protocolPeriodNanos());
        HeartbeatConfig beats = config.heartbeats();
        Duration silence = period.multipliedBy(2L * members);
        if (beats.selected()) {
            long intervals = (long) Math.ceil((3 * beats.threshold() + 1) * members / beats.fanout());
            silence = silence.plus(
                    beats.timeout().isZero()
                            ? beats.interval().multipliedBy(intervals).plus(beats.acceptablePause())
                            : beats.timeout());
        }
        return silence.plus(period.multipliedBy(8))
                .multipliedBy(config.healthMax())
                .plus(period.multipliedBy(3L * config.suspicionMult() * config.suspicionMaxMult()));
    }
}
