package dev.hearsay.lab.spread;

import dev.hearsay.core.Bounds;
import dev.hearsay.core.Prng;
import dev.hearsay.lab.spread.SpreadListener.ProcessState;
import dev.hearsay.lab.spread.SpreadListener.Standing;
import dev.hearsay.sim.Latency;
import dev.hearsay.sim.SimNode;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * Simulates how an entry spreads from node 0, which has it at virtual time 0. Faults take effect at once, and time
 * passes only in {@link #step} and {@link #advance}. Not thread-safe.
 *
 * <p>A restarted process has lost its state. A paused one takes its waiting inputs in order when it resumes, but only the
 * first {@value SimNode#SOCKET_PACKETS} packets.
 */
public abstract class SpreadRun {
    static final long STEP = 0x9E3779B97F4A7C15L;

    private final SpreadListener listener;
    private final EventHeap events = new EventHeap();
    private final SpreadLinks links;

    // By node.
    private final ProcessState[] processes;
    private final Standing[] standings;
    private final int[] starts;

    /** The inputs that wait for each paused process. Never iterated. */
    private final Map<Integer, Waiting> waiting = new HashMap<>();

    private double now;
    private final TraceHash hash = new TraceHash();
    private long inputs;
    private long packets;
    private long bytes;
    private long copies;
    private long lost;
    private long arrived;
    private long missed;
    private long overflowed;
    private int informed;
    private int running;

    /** The inputs that wait for one paused process. */
    private static final class Waiting {
        final Deque<Runnable> inputs = new ArrayDeque<>();
        int packets;
    }

    SpreadRun(long seed, int nodes, Latency latency, double loss, SpreadListener listener) {
        this.listener = listener;
        links = new SpreadLinks(Prng.mix(seed + STEP), nodes, latency, loss);
        processes = new ProcessState[nodes];
        Arrays.fill(processes, ProcessState.DOWN);
        standings = new Standing[nodes];
        Arrays.fill(standings, Standing.HAS_NOT);
        starts = new int[nodes];
    }

    // ---- what the nodes do

    /** Starts a process without any state. */
    abstract void begin(int node);

    /** Discards an ended process. */
    abstract void end(int node);

    /** Gives a process a packet from another node, or a timer if the source is negative. */
    abstract void take(int node, int source, Object what);

    /** Returns a hash of a packet's or timer's content, for the trace. */
    abstract int digest(Object what);

    /** Returns whether any process has work to do before its next exchange. */
    abstract boolean works();

    /** Returns whether no exchange begins within this time. */
    abstract boolean idles(Duration patience);

    /** Starts all processes at time 0, without telling the listener. */
    final void beginAll() {
        for (int node = 0; node < processes.length; node++) {
            processes[node] = ProcessState.UP;
            start(node);
        }
    }

    private void start(int node) {
        starts[node]++;
        running++;
        begin(node);
    }

    /** Returns how many processes have started on this node. */
    final int starts(int node) {
        return starts[node];
    }

    /** Sends a packet of this length. */
    final void send(int from, int to, Object what, int length, boolean entry) {
        packets++;
        bytes += length;
        copies += entry ? 1 : 0;
        double takes = links.nanos(from, to);
        if (takes < 0) {
            lost++;
            listener.onPacket(from, to, now, SpreadListener.LOST, entry);
        } else {
            events.add(now + takes, to, from, what);
            listener.onPacket(from, to, now, now + takes, entry);
        }
    }

    /**
     * Sends a message over a stream. It never arrives across a partition.
     *
     * @param legs how many links between the two it takes: three for a request, with the handshake, one for a reply
     */
    final void stream(int from, int to, Object what, long length, int legs, boolean entry) {
        packets++;
        bytes += length;
        copies += entry ? 1 : 0;
        double takes = 0;
        for (int leg = 0; leg < legs; leg++) {
            long nanos = links.streamNanos(from, to);
            if (nanos < 0) {
                lost++;
                listener.onStream(from, to, now, SpreadListener.LOST, entry);
                return;
            }
            takes += nanos;
        }
        events.add(now + takes, to, from, what);
        listener.onStream(from, to, now, now + takes, entry);
    }

    /** Sets a timer, in nanoseconds. It is dropped if the process ends first. */
    final void schedule(int node, double delay, Object what) {
        events.add(now + delay, node, -1 - starts[node], what);
    }

    /** Records a node's standing, and its source if it has just got the entry. */
    final void stands(int node, Standing after, int source) {
        Standing before = standings[node];
        if (after != before) {
            standings[node] = after;
            boolean got = before == Standing.HAS_NOT;
            informed += got ? 1 : after == Standing.HAS_NOT ? -1 : 0;
            listener.onEntry(node, now, after, got ? source : SpreadListener.NOBODY);
        }
    }

    // ---- time

    /** Returns the virtual nanoseconds since the start. */
    public final long now() {
        return (long) now;
    }

    /**
     * Runs the next event if it is due by {@code until}, and returns whether it did. Otherwise time advances to {@code
     * until}.
     *
     * @param until virtual nanoseconds, a whole number
     */
    public final boolean step(double until) {
        if (!events.take(until)) {
            now = Math.max(now, until);
            return false;
        }
        now = events.time();
        int node = events.node();
        int source = events.source();
        Object what = events.what();
        boolean packet = source >= 0;
        arrived += packet ? 1 : 0;
        boolean earlier = !packet && starts[node] != -1 - source;
        if (processes[node] == ProcessState.DOWN || earlier) {
            // The node is down, or the timer belongs to an earlier process.
            missed += packet ? 1 : 0;
        } else if (processes[node] == ProcessState.UP) {
            give(node, source, what);
        } else {
            keep(node, source, what);
        }
        return true;
    }

    /** Lets that time pass. */
    public final SpreadRun advance(Duration time) {
        double until = now + time.toNanos();
        while (step(until)) {
            // Until nothing more happens in that time.
        }
        return this;
    }

    private void give(int node, int source, Object what) {
        inputs++;
        hash.time(now);
        hash.add(node);
        hash.add(source);
        hash.add(digest(what));
        take(node, source, what);
    }

    private void keep(int node, int source, Object what) {
        Waiting all = waiting.computeIfAbsent(node, any -> new Waiting());
        if (source >= 0 && ++all.packets > SimNode.SOCKET_PACKETS) {
            overflowed++;
        } else {
            all.inputs.add(() -> give(node, source, what));
        }
    }

    // ---- faults

    /**
     * Kills the process: it answers nothing and forgets everything.
     *
     * @throws IllegalArgumentException if there is no such node
     * @throws IllegalStateException if its process is down
     */
    public final void crash(int node) {
        running(node);
        note("crash", node);
        waiting.remove(node);
        running--;
        end(node);
        become(node, ProcessState.DOWN);
        stands(node, Standing.HAS_NOT, SpreadListener.NOBODY);
    }

    /**
     * Starts a process that has ended; it knows nothing.
     *
     * @throws IllegalArgumentException if there is no such node
     * @throws IllegalStateException if its process runs
     */
    public final void restart(int node) {
        check(node);
        if (processes[node] != ProcessState.DOWN) {
            throw new IllegalStateException(
                    "node " + node + " runs: only a process that has ended can be started again");
        }
        note("restart", node);
        become(node, ProcessState.UP);
        start(node);
    }

    /**
     * Pauses the process, as a long garbage collection does.
     *
     * @throws IllegalArgumentException if there is no such node
     * @throws IllegalStateException if its process is down or stands still already
     */
    public final void pause(int node) {
        if (running(node) == ProcessState.PAUSED) {
            throw new IllegalStateException("node " + node + " stands still already");
        }
        note("pause", node);
        become(node, ProcessState.PAUSED);
    }

    /**
     * Resumes the process. It takes all waiting inputs at once.
     *
     * @throws IllegalArgumentException if there is no such node
     * @throws IllegalStateException if its process does not stand still
     */
    public final void resume(int node) {
        check(node);
        if (processes[node] != ProcessState.PAUSED) {
            throw new IllegalStateException("node " + node + " does not stand still: only a paused process can go on");
        }
        note("resume", node);
        become(node, ProcessState.UP);
        Waiting all = waiting.remove(node);
        if (all != null) {
            all.inputs.forEach(Runnable::run);
        }
    }

    /**
     * Cuts these nodes off from the rest, in both directions. Earlier partitions stay.
     *
     * @throws IllegalArgumentException if there is no such node
     * @throws IllegalStateException if there are {@value SpreadLinks#MAX_PARTITIONS} partitions already
     */
    public final void partition(int... some) {
        for (int node : some) {
            check(node);
        }
        if (links.partitions() == SpreadLinks.MAX_PARTITIONS) {
            throw new IllegalStateException(
                    "there are " + links.partitions() + " partitions already: heal before there is another");
        }
        note("partition", some);
        links.partition(some);
    }

    /** Ends all partitions. */
    public final void heal() {
        note("heal");
        links.heal();
    }

    /**
     * Sets the share of packets that are lost.
     *
     * @throws IllegalArgumentException if it is not 0 to 1
     */
    public final void loss(double share) {
        Bounds.share("loss", share);
        note("loss");
        hash.add((int) (share * 0x1p30));
        links.loss(share);
    }

    private void note(String what, int... some) {
        hash.time(now);
        hash.add(what.hashCode());
        for (int node : some) {
            hash.add(node);
        }
    }

    private ProcessState running(int node) {
        check(node);
        if (processes[node] == ProcessState.DOWN) {
            throw new IllegalStateException("node " + node + " is down");
        }
        return processes[node];
    }

    private void check(int node) {
        if (node < 0 || node >= processes.length) {
            throw new IllegalArgumentException(
                    "node " + node + " is not there: the nodes are 0 to " + (processes.length - 1));
        }
    }

    private void become(int node, ProcessState process) {
        processes[node] = process;
        listener.onProcess(node, now, process);
    }

    // ---- what happened

    /** Returns the state of a node's process. */
    public final ProcessState process(int node) {
        check(node);
        return processes[node];
    }

    /** Returns whether a node has the entry, and spreads it. */
    public final Standing standing(int node) {
        check(node);
        return standings[node];
    }

    /**
     * Returns whether the run has come to rest. No process may be spreading or fetching the entry. Either all have it,
     * or no packet is under way and the next exchange is more than {@code patience} away.
     */
    public final boolean settled(Duration patience) {
        return !works() && (informed == running || (packets - lost == arrived && waiting.isEmpty() && idles(patience)));
    }

    /**
     * Returns a hash of all inputs and faults so far, with time, node, source and content. Equal hashes mean equal
     * runs.
     */
    public final long traceHash() {
        return hash.value();
    }

    /** Returns the counters of all nodes together. */
    public final SpreadTotals totals() {
        return new SpreadTotals(inputs, packets, bytes, copies, lost, missed, overflowed, informed, running);
    }
}
