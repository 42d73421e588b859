package dev.hearsay.experiment.run;

import static dev.hearsay.experiment.run.ScenarioCluster.only;

import dev.hearsay.api.Lifecycle;
import dev.hearsay.experiment.workload.Disturbance.Kind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;

/** Restarts members with a wrong key, each when the one before is ready, until the operator rolls it back. */
final class WrongKeyRollout {
    private static final long PROBE_NANOS = 1_000_000_000;

    private final ScenarioCluster cluster;
    private final BitSet members;
    private final IntFunction<Runnable> disturb;
    private final BitSet changed = new BitSet();
    private final List<Runnable> ends = new ArrayList<>();
    private boolean over;

    /** The function records that a member has a wrong key, and returns the action that records the end. */
    WrongKeyRollout(ScenarioCluster cluster, BitSet members, IntFunction<Runnable> disturb) {
        this.cluster = cluster;
        this.members = members;
        this.disturb = disturb;
    }

    /** Begins, and returns the rollback. */
    Runnable begin() {
        restart(members.nextSetBit(0));
        return () -> {
            over = true;
            cluster.kill(changed, false);
            changed.stream().forEach(member -> cluster.library().fixture.wrongKey(member, false));
            ends.forEach(Runnable::run);
            cluster.start(changed, false);
        };
    }

    private void restart(int member) {
        if (member < 0) {
            return;
        }
        cluster.stop(only(member), true);
        cluster.whenDown(only(member), down -> {
            if (!over && cluster.library().isUndisturbed(member, Kind.WRONG_KEY)) {
                changed.set(member);
                cluster.library().fixture.wrongKey(member, true);
                ends.add(disturb.apply(member));
                probe(member);
            }
            cluster.start(only(member), false);
        });
    }

    private void probe(int member) {
        cluster.processes.at(cluster.now() + PROBE_NANOS, () -> {
            if (over) {
                return;
            }
            if (cluster.library().fixture.cluster(member).lifecycle().phase() == Lifecycle.Phase.READY) {
                restart(members.nextSetBit(member + 1));
            } else {
                probe(member);
            }
        });
    }
}
