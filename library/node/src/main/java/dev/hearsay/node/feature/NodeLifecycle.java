package dev.hearsay.node.feature;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.Lifecycle;
import dev.hearsay.core.Event;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.node.callback.ListenerQueue;
import dev.hearsay.node.runtime.NodeLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The state machine of a member's life. Any thread.
 *
 * <pre>
 *              finds a ready member,            has their
 *              or only founders                 state
 *   SEARCHING ----------------------&gt; FETCHING ----------&gt; READY --&gt; DRAINING --&gt; HANDING_OFF --&gt; GONE
 *     ^  |    &lt;----------------------                      ^  |
 *     |  |         they are gone                           |  |
 *     |  +---------- finds nobody, and is not refused -----+  |
 *     +------------- gets seeds, joins, or is held -----------+
 * </pre>
 *
 * <p>A node begins ready, as a pool of one. A departure can begin in any phase, and is final. The package {@code arrival}
 * drives the left half, and {@code Departure} the right.
 */
public final class NodeLifecycle implements Lifecycle, Feature {
    /** The reason of a member that searches. */
    public static final String SEARCHES = "this member is still looking for its cluster";

    /** Far more changes than a life has. */
    private static final int MAX_WAITING = 1024;

    private final NodeLoop loop;
    private final Callbacks callbacks;
    private final Runnable advance;
    private final List<ListenerQueue<Phase>> watchers = new CopyOnWriteArrayList<>();
    private final List<Consumer<Phase>> observers = new CopyOnWriteArrayList<>();
    private final List<Subscriber> subscribers = new ArrayList<>();
    private volatile Phase phase = Phase.READY;
    private String reason = "";
    private String refused = "";
    private int holds;
    private boolean searched;
    private boolean joined;
    private boolean arrived = true;
    private boolean heedsRefusals = true;
    private boolean hasWait;
    private boolean waiting;

    private record Subscriber(BooleanSupplier condition, Runnable action) {}

    /** Makes the life cycle of a node. {@code advance} runs on the loop when the arrival has something new to consider. */
    public NodeLifecycle(FeatureContext context, Runnable advance) {
        this.loop = context.loop();
        this.callbacks = context.callbacks();
        this.advance = advance;
    }

    @Override
    public Phase phase() {
        return phase;
    }

    @Override
    public synchronized Subscription watch(Consumer<? super Phase> listener) {
        ListenerQueue<Phase> queue = new ListenerQueue<>(
                requireNonNull(listener, "listener is null"),
                each -> 1,
                MAX_WAITING,
                callbacks,
                new AtomicLong(),
                () -> {});
        watchers.add(queue);
        queue.offer(phase);
        return () -> {
            watchers.remove(queue);
            queue.close();
        };
    }

    @Override
    public synchronized String reason() {
        return reason;
    }

    /** Returns what the pool refuses of this member, such as "key"; empty if no refusal holds it back. */
    public synchronized String refused() {
        return refused;
    }

    @Override
    public synchronized boolean founded() {
        return !joined && arrived;
    }

    @Override
    public void addFigures(Map<String, Object> figures) {
        figures.put("hearsay.phase", (long) phase.ordinal());
    }

    // ---- subscribers

    /**
     * On the loop: runs the action once, as soon as the condition holds. The condition may depend on this life cycle, the
     * joins and the member list, and is tested again after each of their changes.
     */
    public void when(BooleanSupplier condition, Runnable action) {
        if (condition.getAsBoolean()) {
            action.run();
        } else {
            subscribers.add(new Subscriber(condition, action));
        }
    }

    /** Has the subscribers' conditions tested in the loop's next turn. */
    public void notifySubscribers() {
        loop.command(() -> {
            List<Subscriber> due = List.copyOf(subscribers);
            subscribers.clear();
            due.forEach(each -> when(each.condition(), each.action()));
        });
    }

    @Override
    public void onEvents(List<Event> events) {
        if (!subscribers.isEmpty()) {
            notifySubscribers();
        }
    }

    // ---- what delays founding

    @Override
    public synchronized Subscription hold() {
        holds++;
        searched = true;
        if (phase == Phase.READY) {
            enter(Phase.SEARCHING, SEARCHES, "");
        }
        loop.command(advance);
        AtomicBoolean closed = new AtomicBoolean();
        // On the loop, so that seeds which were given just before count.
        return () -> loop.command(() -> change(() -> holds -= closed.getAndSet(true) ? 0 : 1));
    }

    @Override
    public synchronized void ignoreRefusals() {
        heedsRefusals = false;
        loop.command(advance);
    }

    @Override
    public void bootstrap(Bootstrap mode) {
        if (mode == Bootstrap.ALWAYS) {
            ignoreRefusals();
        } else if (mode == Bootstrap.NEVER) {
            hold();
        }
    }

    /** Keeps the member from founding a pool for this long. Unlike a {@link #hold}, it does not delay those that join it. */
    public synchronized void waitForPool(Duration wait) {
        hasWait = true;
        waiting = true;
        loop.command(() -> loop.schedule(() -> change(() -> waiting = false), wait.toNanos()));
    }

    private void change(Runnable change) {
        synchronized (this) {
            change.run();
        }
        advance();
    }

    /** On the loop: has the arrival decide anew. */
    public void advance() {
        advance.run();
        notifySubscribers();
    }

    public synchronized boolean hasSearched() {
        return searched;
    }

    /** Returns whether the member is ready, or was when it began to leave. */
    public synchronized boolean hasArrived() {
        return arrived;
    }

    public synchronized boolean isHeld() {
        return holds > 0;
    }

    public synchronized boolean heedsRefusals() {
        return heedsRefusals;
    }

    public synchronized boolean hasWait() {
        return hasWait;
    }

    public synchronized boolean isWaiting() {
        return waiting;
    }

    // ---- transitions

    /** Moves an arriving member to a phase, with its {@link #reason} and what is {@link #refused}. */
    public synchronized void arrive(Phase next, String why, String subject) {
        if (phase.arriving()) {
            enter(next, why, subject);
        }
    }

    /** Makes an arriving member ready, because it has caught up with a ready one. */
    public synchronized void join() {
        joined = true;
        arrive(Phase.READY, "", "");
    }

    /** Makes an arriving member ready as a founder. Returns false, and changes nothing, if it is held. */
    public synchronized boolean found() {
        if (holds == 0) {
            arrive(Phase.READY, "", "");
        }
        return holds == 0;
    }

    /** Goes on to a phase of the departure. Returns false, and changes nothing, if the member has come that far. */
    public synchronized boolean depart(Phase next) {
        if (!next.departing()) {
            throw new IllegalArgumentException(next + " is not a phase of a departure");
        }
        if (next.compareTo(phase) <= 0) {
            return false;
        }
        enter(next, next == Phase.GONE ? "this member has left or stopped" : "this member is leaving", "");
        return true;
    }

    private void enter(Phase next, String why, String subject) {
        reason = why;
        refused = subject;
        arrived = next.departing() ? arrived : next == Phase.READY;
        if (next != phase) {
            phase = next;
            observers.forEach(observer -> observer.accept(next));
            watchers.forEach(watcher -> watcher.offer(next));
            notifySubscribers();
        }
    }

    /** Tells a part of the node of each new phase, on the thread that enters the phase. The observer must not block. */
    public void observe(Consumer<Phase> observer) {
        observers.add(observer);
    }
}
