package dev.hearsay.bench.state;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Config;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.Write;
import dev.hearsay.experiment.spread.SharingDelegate;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Simulation;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * How long a single input keeps the core busy while two simulated nodes hold a large shared state. It counts the
 * thread's processor time, which leaves out the garbage collector. That is reported beside it.
 */
public final class StatePause implements Simulation.Listener {
    /** So many writes make one input, and one such input comes in each {@link #GAP}. */
    private static final int WRITES = 20;

    private static final Duration GAP = Duration.ofMillis(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** All entries expire within one second, at this virtual time. */
    private static final Duration END = Duration.ofMinutes(10);

    private static final int[] DIFFERENT = {10, 100, 1_000, 5_000};
    private static final Bytes VALUE = Bytes.of(new byte[16]);
    private static final long GOAL_NANOS = 10_000_000;

    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();
    private final Simulation sim;
    private final int entries;
    private long written;

    /** The processor's and the collector's time at the end of the last input. */
    private long cpuNanos;

    private long gcMillis;

    private long inputs;
    private long slowInputs;
    private long longestNanos;
    private long longestGcMillis;

    private StatePause(int entries) {
        this.entries = entries;
        StateConfig state = StateConfig.DEFAULTS.with(c -> c.graceNanos = MINUTE.toNanos());
        sim = Simulation.of(2)
                .unchecked()
                .config(Config.lan().toBuilder().reapFailedAfter(MINUTE).build())
                .network(Network.fixed(GAP))
                .delegates(node -> new SharingDelegate(state))
                .start()
                .listen(this);
    }

    /** Runs the benchmark; see {@code --help}. */
    public static void main(String[] args) {
        int entries = new Options("state-pause", "two simulated nodes: the longest input to the core")
                .option("entries", 1_000_000, "entries of the second run; the first has a twentieth, and a cold JVM")
                .parse(args)
                .get("entries");
        System.out.println(" entries phase        |   inputs  longest, ms  above 10 ms | longest collection, ms");
        new StatePause(entries / 20).run();
        new StatePause(entries).run();
    }

    private void run() {
        phase("growth", () -> write(entries));
        phase("churn", () -> write(entries + entries / 10));
        phase("full fetch", () -> awaitEqual(sim.join(1, 0)));
        phase("comparisons", this::compare);
        phase("spreading", () -> write(entries / 20));
        phase("tombstones", () -> sim.runUntil(this::empty, END.multipliedBy(3)));
    }

    private void phase(String name, Runnable work) {
        inputs = 0;
        slowInputs = 0;
        longestNanos = 0;
        longestGcMillis = 0;
        cpuNanos = threads.getCurrentThreadCpuTime();
        work.run();
        System.out.println(String.format(
                Locale.ROOT,
                "%8d %-12s | %8d %12.1f %12d | %22d",
                entries,
                name,
                inputs,
                longestNanos / 1e6,
                slowInputs,
                longestGcMillis));
    }

    @Override
    public void onActed(SimNode node) {
        long took = threads.getCurrentThreadCpuTime() - cpuNanos;
        long collected = 0;
        for (GarbageCollectorMXBean collector : collectors) {
            collected += collector.getCollectionTime();
        }
        inputs++;
        slowInputs += took > GOAL_NANOS ? 1 : 0;
        longestNanos = Math.max(longestNanos, took);
        longestGcMillis = Math.max(longestGcMillis, collected - gcMillis);
        cpuNanos += took;
        gcMillis = collected;
    }

    /** The first node writes to so many keys. */
    private void write(int count) {
        for (int done = 0; done < count; done += WRITES) {
            sim.command(0, "writes", (core, now, out) -> {
                for (int i = 0; i < WRITES; i++) {
                    core.state().write(new Write.MapPut("m", nextKey(), VALUE, ttlMillis()), now, out);
                }
            });
            sim.run(GAP);
        }
    }

    /** The second node gets newer versions that nobody announces. */
    private void compare() {
        for (int different : DIFFERENT) {
            sim.run(Duration.ofSeconds(2));
            for (int i = 0; i < different; i++) {
                sim.command(1, "has", (core, now, out) -> {
                    long wall = core.state().wallMillis(now);
                    EntryId id = EntryId.first(StateKind.MAP, "m", nextKey());
                    Entry entry = Entry.of(id, HybridClock.at(wall), 1, wall + ttlMillis(), VALUE);
                    core.state().restore(List.of(entry), 0, Set.of(), now, out);
                });
            }
            awaitEqual(sim.run(GAP));
        }
    }

    private long ttlMillis() {
        return END.minus(sim.now()).toMillis() + written % 1000;
    }

    /** Goes through all keys in a scattered order, since 7,919 is prime. */
    private Bytes nextKey() {
        return Bytes.of("key-" + written++ * 7_919 % entries);
    }

    private static void awaitEqual(Simulation sim) {
        sim.runUntil(() -> state(sim, 0).sum() == state(sim, 1).sum(), MINUTE);
    }

    private boolean empty() {
        return state(sim, 0).entries().isEmpty() && state(sim, 1).entries().isEmpty();
    }

    private static SharedState state(Simulation sim, int node) {
        return sim.node(node).core().state();
    }
}
