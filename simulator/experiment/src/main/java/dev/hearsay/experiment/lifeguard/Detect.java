package dev.hearsay.experiment.lifeguard;

import dev.hearsay.core.membership.MemberState;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** How long healthy members need to notice one that stays silent, as if it were paused for ever. That is the paper's failure. */
public final class Detect {
    private static final int VICTIMS = 8;
    private static final Duration BOUND = Duration.ofMinutes(5);

    private Detect() {}

    /** Loses some members, one after the other. Returns for each the seconds until everybody listed it as failed. */
    public static List<Double> run(int members, Variant variant, long seed) {
        Simulation sim = Anomaly.cluster(members, variant, seed);
        List<Double> seconds = new ArrayList<>();
        for (int i = 1; i <= VICTIMS; i++) {
            SimNode victim = sim.node(members - i);
            sim.pause(victim.index());
            seconds.add(sim.runUntil(() -> allSeeDead(sim, victim), BOUND).toNanos() / 1e9);
            // Another phase of everybody's periods each time.
            sim.run(Duration.ofMillis(10_000 + 137 * i));
        }
        return seconds;
    }

    private static boolean allSeeDead(Simulation sim, SimNode victim) {
        for (SimNode node : sim.nodes()) {
            if (node.isUp() && !node.isPaused()) {
                var seen = node.sees(victim.name());
                if (seen != null && seen.state() != MemberState.DEAD) {
                    return false;
                }
            }
        }
        return true;
    }
}
