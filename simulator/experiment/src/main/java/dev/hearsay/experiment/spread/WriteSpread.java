package dev.hearsay.experiment.spread;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Event;
import dev.hearsay.core.Prng;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.Write;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Simulation;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** One simulated cluster in which one member after the other writes: when each write is visible at all members, and what it costs. */
public final class WriteSpread implements Simulation.Listener {
    private static final Duration WARM_UP = Duration.ofSeconds(2);
    private static final Duration GIVE_UP = Duration.ofMinutes(1);

    /** The wait after the last member has a write, until all its rounds and requests are over. */
    private static final Duration REST = Duration.ofMillis(100);

    private static final int VALUE_BYTES = 200;

    private final Simulation sim;
    private final int members;
    private final Prng random;
    private final Figures figures = new Figures();
    private Bytes key = Bytes.EMPTY;
    private int heard;
    private long began;

    /** The measurements. */
    public static final class Figures {
        /** Until the last member has a write. */
        public final Delays all = new Delays();

        /** The copies that members have received, summed over all writes. */
        public long received;

        public void add(Figures other) {
            all.addAll(other.all);
            received += other.received;
        }
    }

    private WriteSpread(int members, StateConfig config, double loss, long seed) {
        this.members = members;
        random = new Prng(Prng.mix(seed));
        sim = Simulation.of(members)
                .seed(seed)
                .warm()
                .unchecked()
                .network(Network.fixed(Duration.ofMillis(1)).withLoss(loss))
                .delegates(node -> new SharingDelegate(config))
                .start()
                .listen(this);
    }

    /** Measures that many writes, one after the other. */
    public static Figures run(int members, StateConfig config, double loss, long seed, int writes) {
        WriteSpread spread = new WriteSpread(members, config, loss, seed);
        spread.sim.run(WARM_UP);
        for (int i = 0; i < writes; i++) {
            spread.write(i);
        }
        return spread.figures;
    }

    private void write(int number) {
        long before = received();
        heard = 0;
        key = Bytes.of(("key-" + number).getBytes(StandardCharsets.US_ASCII));
        began = sim.now().toNanos();
        Write write = new Write.MapPut("settings", key, Bytes.of(new byte[VALUE_BYTES]), 0);
        sim.command(
                random.below(members),
                "write " + number,
                (core, now, out) -> core.state().write(write, now, out));
        sim.runUntil(() -> heard == members, GIVE_UP);
        sim.run(REST);
        figures.received += received() - before;
    }

    private long received() {
        return sim.nodes().stream()
                .mapToLong(node -> node.core().counters().get(Counter.STATE_COPIES))
                .sum();
    }

    @Override
    public void onEvent(SimNode node, Event event) {
        if (event instanceof Event.StateChanged change) {
            Entry after = change.after();
            if (after != null && after.id().key().equals(key)) {
                heard++;
                if (heard == members) {
                    figures.all.add(sim.now().toNanos() - began);
                }
            }
        }
    }
}
