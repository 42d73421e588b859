package dev.hearsay.sim;

import dev.hearsay.core.Address;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.sim.time.Occurrence;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs application code on simulated machines, in the virtual time of their nodes. Higher-level drivers build on it. It
 * observes the run from the first start. A process runs until its application ends it, even after leaving.
 *
 * <p>Not thread-safe, like the simulation that it is given to ({@link SimulationBuilder#timeline}).
 */
public final class Timeline {
    /** The detail of {@code SeedFailed} for a join that has timed out although it had a connection. */
    public static final String UNANSWERED = "connected, but no answer";

    /** The most actions at one instant. More are treated as an endless loop. */
    public static final int MAX_AT_ONCE = 1_000_000;

    /** A source index that sorts applications before the nodes at the same moment. */
    private static final int FROM_APPLICATIONS = -1;

    private static final int NO_MACHINE = -1;

    private final Simulation.Listener listener;
    private final Function<SimNode, Command> preparation;
    // The actions that wait for a paused process, by the machine's index.
    private final Map<Integer, Deque<Runnable>> waiting = new TreeMap<>();
    private @Nullable Engine engine;
    private @Nullable SimulationBuilder settings;
    private long sequence;
    private long busySince;
    private int atOnce;

    /** @param listener hears of everything, from the first start of a process on */
    public Timeline(Simulation.Listener listener) {
        this(listener, node -> (core, now, out) -> {});
    }

    /**
     * Creates a timeline whose applications prepare each node before it starts.
     *
     * @param listener hears of everything, from the first start of a process on
     * @param preparation what to do with the machine's new node, such as restoring its shared state
     */
    public Timeline(Simulation.Listener listener, Function<SimNode, Command> preparation) {
        this.listener = listener;
        this.preparation = preparation;
    }

    Command prepare(SimNode node) {
        return preparation.apply(node);
    }

    void attach(Engine attached, SimulationBuilder with) {
        if (engine != null) {
            throw new IllegalStateException("a timeline belongs to one simulation");
        }
        engine = attached;
        settings = with;
        attached.letProcessesOutliveLeaving();
        attached.listen(listener);
        attached.listen(new Simulation.Listener() {
            @Override
            public void onActed(SimNode node) {
                release(node);
            }
        });
    }

    Engine engine() {
        if (engine == null) {
            throw new IllegalStateException("the timeline belongs to no simulation yet");
        }
        return engine;
    }

    /** Returns virtual nanoseconds since the start. */
    public long now() {
        return engine().now();
    }

    /** Returns what the wall clock of that machine shows, in milliseconds since 1970. */
    public long wallMillis(SimNode node) {
        SimulationBuilder known = settings;
        return known == null ? 0 : known.wallMillis(node, now());
    }

    /**
     * Returns what that machine's own clock has counted since the start, in nanoseconds: virtual time, unless it
     * drifts.
     */
    public long elapsed(SimNode node) {
        return node.clock().elapsed(now());
    }

    /** Returns that machine's monotonic clock, which is also its node's, in nanoseconds. */
    public long nanoTime(SimNode node) {
        return node.localTime(now());
    }

    /** Gives a machine a wrong gossip key, or the right one again. */
    public void wrongKey(SimNode node, boolean wrong) {
        engine().links().wrongKey(node.index(), wrong);
    }

    /** The reply on a stream, and whether the process that opened the stream has sent it itself. */
    public record Reply(StreamMessage message, boolean own) {}

    /** Returns the reply that the machine's member is taking in this turn, or null. */
    public @Nullable Reply reply(SimNode node) {
        SimProcess process = node.process();
        return process == null ? null : process.reply;
    }

    /** Returns whether the machine's process has a connection to that seed, and waits for the reply to its join. */
    public boolean awaitsJoinReply(SimNode node, Address seed) {
        SimProcess process = node.process();
        return process != null && process.joins.stream().anyMatch(join -> join.awaitsReplyFrom(seed));
    }

    /** Adds a TCP load balancer that passes each stream to the chosen machine, and returns its address. */
    public Address addBalancer(Supplier<SimNode> choice) {
        return engine().addBalancer(choice);
    }

    /** Gives the next processes of a machine the name of another machine. */
    public void rename(SimNode node, SimNode namesake) {
        node.rename(namesake.name());
        Invariants invariants = engine().invariants();
        if (invariants != null) {
            invariants.share(namesake.name());
        }
    }

    /** Returns whether two machines reach each other in both directions, as far as cuts and blocks go. */
    public boolean connected(SimNode one, SimNode other) {
        Links links = engine().links();
        return !one.isBlocked()
                && !other.isBlocked()
                && !links.stopsStream(one.index(), other.index(), true)
                && !links.stopsStream(other.index(), one.index(), true);
    }

    /** Returns how many processes that machine has had. */
    public int starts(SimNode node) {
        return node.starts;
    }

    /**
     * Schedules an action after a delay on the machine's clock. It runs even if the process is down, but waits during a
     * pause. Simultaneous actions on one machine run in the order they were scheduled.
     */
    public void schedule(SimNode node, long delayNanos, Runnable action) {
        engine().add(new Action(engine().after(node, Math.max(0, delayNanos)), node, sequence++, action));
    }

    /** Schedules an action after a delay in virtual time. It belongs to no machine, so no fault delays it. */
    public void schedule(long delayNanos, Runnable action) {
        engine().add(new Occurrence(now() + Math.max(0, delayNanos), NO_MACHINE, FROM_APPLICATIONS, sequence++) {
            @Override
            public void arrive() {
                action.run();
            }
        });
    }

    /**
     * Runs work of the machine's driver, such as reading from a connection: at once, or as one more input if the
     * machine is slow.
     */
    public void charge(SimNode node, Runnable work) {
        SimProcess process = node.process();
        if (process == null || !node.isSlow()) {
            work.run();
        } else {
            engine().input(new DriverWork(now(), process, true, work));
        }
    }

    /** Runs a timer of the machine's driver. As on an event loop, it waits for the inputs that a slow machine has yet to read. */
    public void afterReading(SimNode node, Runnable work) {
        SimProcess process = node.process();
        if (process == null || !node.isSlow() || node.isBlocked()) {
            work.run();
        } else {
            engine().input(new DriverWork(now(), process, false, work));
        }
    }

    /** Schedules the actions that have waited for a paused process. */
    private void release(SimNode node) {
        Deque<Runnable> held = node.isPaused() ? null : waiting.remove(node.index());
        if (held != null) {
            held.forEach(action -> schedule(node, 0, action));
        }
    }

    /**
     * Runs the next event and returns true if one is due by the given time, inclusive. Otherwise advances to that time
     * and returns false.
     */
    public boolean step(long until) {
        return engine().step(until);
    }

    /** Records an application's action in the trace. */
    public void note(SimNode node, String what) {
        engine().trace().command(now(), node.index(), what);
    }

    /** Calls the node on behalf of an application. Only the effects appear in the trace. */
    public void act(SimNode node, Command action) {
        engine().act(node, action);
    }

    /** Declares that the node is about to leave, so others may report it as left. */
    public void leaving(SimNode node) {
        node.startLeaving();
    }

    /** Stops the node on behalf of its application. */
    public void end(SimNode node) {
        note(node, "close");
        Invariants checked = engine().invariants();
        if (checked != null) {
            checked.excuse(node);
        }
        node.end(node.isLeaving());
    }

    /** Creates a violation that names the seed, the time and the last inputs. */
    public InvariantViolation violation(@Nullable SimNode node, String what) {
        return engine().violated(node, what);
    }

    private final class Action extends Occurrence {
        private final SimNode node;
        private final Runnable action;

        Action(long time, SimNode node, long sequence, Runnable action) {
            super(time, node.index(), FROM_APPLICATIONS, sequence);
            this.node = node;
            this.action = action;
        }

        @Override
        public void arrive() {
            atOnce = busySince == time ? atOnce + 1 : 0;
            busySince = time;
            if (atOnce > MAX_AT_ONCE) {
                throw violation(node, "the application has done " + MAX_AT_ONCE + " things and no time has passed");
            }
            if (node.isPaused()) {
                waiting.computeIfAbsent(node.index(), index -> new ArrayDeque<>())
                        .add(action);
            } else {
                action.run();
            }
        }
    }
}
