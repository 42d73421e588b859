package dev.hearsay.experiment.fuzz;

import dev.hearsay.core.Config;
import dev.hearsay.experiment.scenario.Fault;
import dev.hearsay.experiment.scenario.NetworkPlan;
import dev.hearsay.experiment.scenario.Scenario;
import dev.hearsay.experiment.scenario.Workload.Load;
import dev.hearsay.experiment.workload.WorkloadType;
import dev.hearsay.sim.Network;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Computes what must hold in any scenario: after the last fault, all running members agree on the membership within a
 * time that follows from the configuration, and a while later on shared state. That is promised only if the faults end
 * and the network itself does little harm.
 */
final class ConvergenceBound {
    /** The greatest share of packets that the network may permanently lose, corrupt or delay, each. */
    static final double MAX_HARM = 0.02;

    /** Any one chance to meet again may fail, but not this many in a row. */
    private static final int CHANCES = 20;

    private static final int STRETCHED_ABOVE = 32;
    private static final int SAMPLES = 256;
    private static final long SECOND = 1_000_000_000L;

    /** Largest deviation of a clock that may stay, in millionths. */
    private static final double LASTING_PPM = 10_000;

    /** A provisional duration, until the needed one is known. */
    static final String LONG = "600s";

    /** The provisional duration of a scenario that runs the library. */
    static final String LONGEST = "30d";

    /** How long workloads go on after the last fault, in seconds. */
    private static final int WORK_AFTER_FAULTS = 30;

    /** How many comparisons of shared state it takes at most until all have the same. */
    private static final int COMPARISONS = 60;

    private ConvergenceBound() {}

    /** Returns whether anything is promised. */
    static boolean exists(Scenario scenario) {
        Config config = scenario.config();
        NetworkPlan network = scenario.network();
        boolean calm = calm(network.base(), config)
                && network.between().stream()
                        .allMatch(each -> calm(each.change().apply(network.base()), config));
        return calm
                && config.reconnectIntervalNanos() > 0
                && config.pushPullIntervalNanos() > 0
                && scenario.faults().stream().allMatch(ConvergenceBound::over);
    }

    private static boolean calm(Network network, Config config) {
        long longest = 0;
        for (long i = 0; i < SAMPLES; i++) {
            longest = Math.max(longest, network.latency().nanos(i * (-1L >>> 8)));
        }
        return network.loss() <= MAX_HARM
                && network.corruption() <= MAX_HARM
                && network.reordering() <= MAX_HARM
                && 3 * longest < config.probeTimeoutNanos();
    }

    private static boolean over(Fault fault) {
        if (fault.action() instanceof Fault.Drift drift) {
            return fault.when().ends() || Math.abs(drift.ppm()) <= LASTING_PPM;
        }
        boolean ends = fault.when().ends();
        return ends || (fault.action().heals() && !(fault.action() instanceof Fault.ChangeNetwork));
    }

    /** Returns how long after the last fault all agree at the latest. */
    static Duration agreement(Scenario scenario) {
        Config config = scenario.config();
        int members = scenario.members().count();
        int digits = Integer.toString(members).length();
        long suspicion = config.protocolPeriodNanos() * config.suspicionMult() * config.suspicionMaxMult() * digits;
        long health = config.protocolPeriodNanos() * config.healthMax();
        long damped = config.flapThreshold() == 0 ? 0 : config.flapMaxHoldNanos() + config.flapHalfLifeNanos();
        long meeting = Math.max(config.reconnectIntervalNanos(), pushPull(config, members));
        long nanos = 2 * suspicion
                + 3 * health
                + damped
                + config.gossipToTheDeadNanos()
                + 2 * config.streamTimeoutNanos()
                + CHANCES * meeting;
        return Duration.ofSeconds(nanos / SECOND + 1);
    }

    private static long pushPull(Config config, int members) {
        int doublings = members <= STRETCHED_ABOVE ? 0 : 32 - Integer.numberOfLeadingZeros(members - 1) - 5;
        return config.pushPullIntervalNanos() * (doublings + 1);
    }

    /** Writes into the file what is promised, and gives it the time for it. */
    static void write(Scenario scenario, Map<String, Object> root) {
        Duration within = agreement(scenario);
        Map<String, Object> expect = ScenarioTree.section(root, "expect");
        expect.put("agreement", "within " + within.toSeconds() + "s");
        long last = scenario.lastFault().toSeconds() + 1;
        long end = last + within.toSeconds() + 1;
        if (scenario.workload().state().isPresent()) {
            Load writes = scenario.workload().state().get();
            long until = Math.max(last, writes.start().toSeconds() + 1);
            ScenarioTree.section(ScenarioTree.section(root, "workload"), "state")
                    .put("until", until + "s");
            end = Math.max(end, until) + COMPARISONS * scenario.state().exchangeNanos() / SECOND;
            // None at all, if nobody runs any more.
            expect.put("state-versions", "at most 1");
        }
        Collection<WorkloadType.Plan> plans =
                scenario.deployment().map(each -> each.workloads().values()).orElse(List.of());
        if (!plans.isEmpty()) {
            ScenarioTree.section(root, "workload").put("until", last + WORK_AFTER_FAULTS + "s");
            long bandwidth = scenario.network().base().bandwidth();
            end += WORK_AFTER_FAULTS
                    + plans.stream()
                            .mapToLong(plan -> plan.settlingTime(bandwidth).toSeconds())
                            .sum();
        }
        root.put("duration", end + "s");
    }
}
