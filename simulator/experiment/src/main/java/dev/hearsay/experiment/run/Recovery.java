package dev.hearsay.experiment.run;

import dev.hearsay.experiment.scenario.Scenario;
import dev.hearsay.experiment.workload.Disturbance;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The time after which a cluster owes all progress, whichever faults it has met. The time is generous, so that no checker
 * needs a model of the product's timers. Tests with one fault each measure the documented times.
 */
final class Recovery {
    /** Several times the longest documented wait. */
    private static final Duration AFTER_FAULTS = Duration.ofMinutes(5);

    /** For the first start, if nothing disturbs it. */
    private static final Duration AFTER_FIRST_START = Duration.ofSeconds(40);

    /** Slower timers than the defaults stretch the time to so many protocol periods, or attempts to reconnect. */
    private static final int PERIODS = 300;

    private static final int RECONNECTS = 10;

    /** A network that always loses a greater share of its packets never counts as healed. */
    private static final double MAX_LOSS = 0.02;

    private final Duration time;
    private final Duration firstSettled;
    private final boolean heals;

    Recovery(Scenario scenario) {
        long bandwidth = scenario.network().base().bandwidth();
        Duration transfers = scenario.deployment().orElseThrow().workloads().values().stream()
                .map(plan -> plan.settlingTime(bandwidth))
                .reduce(Duration.ZERO, Duration::plus);
        time = transfers.plus(Collections.max(List.of(
                AFTER_FAULTS,
                Duration.ofNanos(scenario.config().protocolPeriodNanos()).multipliedBy(PERIODS),
                Duration.ofNanos(scenario.config().reconnectIntervalNanos()).multipliedBy(RECONNECTS))));
        firstSettled = time.minus(AFTER_FAULTS).plus(AFTER_FIRST_START);
        heals = scenario.network().base().loss() <= MAX_LOSS;
    }

    /** Returns the time, which includes what a slow link needs for the workloads' data. */
    Duration time() {
        return time;
    }

    /** Returns whether all these disturbances had been over for long enough at that moment. */
    boolean isCompleteAt(Duration moment, List<Disturbance> disturbances) {
        Duration calmSince = moment.minus(time);
        return heals
                && moment.compareTo(firstSettled) >= 0
                && disturbances.stream().noneMatch(each -> each.activeSince(calmSince));
    }
}
