package dev.hearsay.experiment.run;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Prng;
import dev.hearsay.core.state.StateOverrun;
import dev.hearsay.core.state.Write;
import dev.hearsay.experiment.scenario.Workload;
import dev.hearsay.experiment.scenario.Workload.Load;
import java.util.BitSet;
import java.util.function.IntConsumer;

/** What applications do: user events and writes to shared state, each time by one of those that run. */
final class LoadGenerator {
    private final ScenarioCluster cluster;
    private final EventSpread events;
    private final StateSpread state;
    private final long seed;
    private int written;

    LoadGenerator(ScenarioCluster cluster, EventSpread events, StateSpread state, long seed) {
        this.cluster = cluster;
        this.events = events;
        this.state = state;
        this.seed = seed;
    }

    /** Puts all work on the schedule. */
    void schedule() {
        Workload workload = cluster.scenario.workload();
        workload.events().ifPresent(load -> schedule(load, 1, member -> fire(member, load.bytes())));
        workload.state().ifPresent(load -> schedule(load, 2, this::write));
    }

    private void schedule(Load load, int kind, IntConsumer action) {
        Prng random = new Prng(Prng.mix(seed + kind * 0x9E37L));
        int[] from = load.from().choose(cluster.scenario.members(), new BitSet(), random).stream()
                .toArray();
        next(load, load.start().toNanos(), from, random, action);
    }

    private void next(Load load, long at, int[] from, Prng random, IntConsumer action) {
        if (at <= load.until().toNanos()) {
            cluster.processes.at(at, () -> {
                someone(from, random, action);
                next(load, at + load.every().toNanos(), from, random, action);
            });
        }
    }

    /** Runs the action on one of these members that is running, if any is. */
    private void someone(int[] from, Prng random, IntConsumer action) {
        int first = random.below(from.length);
        for (int i = 0; i < from.length; i++) {
            int member = from[(first + i) % from.length];
            if (cluster.node(member).isUp() && !cluster.node(member).isPaused()) {
                action.accept(member);
                return;
            }
        }
    }

    private void fire(int member, int bytes) {
        String name = events.fires(member, cluster.now());
        Bytes payload = EventSpread.payload(bytes);
        cluster.sim.command(member, "event " + name, (core, now, out) -> core.fire(name, payload, false, now, out));
    }

    private void write(int member) {
        int number = written++;
        Write write = state.writes(number, member, cluster.now());
        try {
            cluster.sim.command(
                    member, "write " + number, (core, now, out) -> core.state().write(write, now, out));
            state.taken();
        } catch (StateOverrun e) {
            state.refused();
        }
    }
}
