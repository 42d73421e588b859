package dev.hearsay.node.feature;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.Lifecycle;
import dev.hearsay.api.internal.DeferredJoin;
import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.core.Event;
import dev.hearsay.node.callback.ListenerQueue;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a member's life. Any thread.
 *
 * <pre>
 *              finds a ready member,            has their
 *              or only starting ones            state
 *   SEARCHING ----------------------&gt; FETCHING ----------&gt; READY --&gt; DRAINING --&gt; HANDING_OFF --&gt; GONE
 *     ^  |    &lt;----------------------                      ^  |
 *     |  |         they are gone                           |  |
 *     |  +---------- finds nobody, and may bootstrap ------+  |
 *     +------------- gets seeds, joins, or is held -----------+
 * </pre>
 *
 * <p>A member begins ready, as a cluster of one. Whoever has seeds for it gives them or takes a hold before the application
 * can use the member. A departure can begin in any phase, and is final. The package {@code arrival}
 * drives the left half, and {@code shutdown} the right.
 */
public final class NodeLifecycle implements Lifecycle, DeferredJoin, Feature {
    /** The reason of a member that searches. */
    public static final String SEARCHES = "this member is still looking for its cluster";

    /** Far more changes than a life has. */
    private static final int MAX_WAITING = 1024;

    /** How the member's last search has ended. A departure does not change it. */
    private enum Outcome {
        NEVER_SEARCHED,
        OPEN,
        JOINED,
        BOOTSTRAPPED
    }

    private final FeatureContext context;
    private final NodeLoop loop;
    private final Runnable advance;
    private final Serving serving;
    private final ReadGate reads;
    private final List<ListenerQueue<Phase>> watchers = new CopyOnWriteArrayList<>();
    private final List<Consumer<Phase>> observers = new CopyOnWriteArrayList<>();
    private final List<Subscriber> subscribers = new ArrayList<>();

    private volatile @Nullable Framework framework;
    private volatile Phase phase = Phase.READY;
    private String reason = "";
    private @Nullable Obstacle obstacle;
    private volatile Outcome outcome = Outcome.NEVER_SEARCHED;
    private Bootstrap mode = Bootstrap.AUTO;
    private volatile Remembered remembered = Remembered.NOTHING;
    private volatile boolean limitsEarlyWrites;
    private int holds;
    private @Nullable BooleanSupplier lastStep;
    private boolean bootstrappedUnasked;

    /** Completes when this voter may vote. Null until {@link #ready} is called on a voter. */
    private @Nullable CompletableFuture<Void> voting;

    private record Subscriber(BooleanSupplier condition, Runnable action) {}

    /** Makes the life cycle of a node. {@code advance} runs on the loop when the arrival has something new to consider. */
    public NodeLifecycle(FeatureContext context, Runnable advance) {
        this.loop = context.loop();
        this.context = context;
        this.advance = advance;
        this.serving = new Serving(context);
        this.reads = new ReadGate(context, this);
    }

    @Override
    public Phase phase() {
        return phase;
    }

    @Override
    public synchronized Subscription watch(Consumer<? super Phase> listener) {
        ListenerQueue<Phase> queue = new ListenerQueue<>(
                requireNonNull(listener, "listener is null"), MAX_WAITING, context.callbacks(), () -> {});
        watchers.add(queue);
        queue.offer(phase);
        return () -> {
            watchers.remove(queue);
            queue.close();
        };
    }

    @Override
    public CompletableFuture<Void> ready() {
        requireJoin();
        if (context.setup().voters().names().contains(context.name())) {
            awaitVote(context.feature(Leases.class));
        }
        if (isReady()) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> result = context.promises().make(failure -> notifySubscribers());
        loop.command(() -> when(() -> result.isDone() || isReady() || phase.departing(), () -> {
            if (phase.departing()) {
                context.promises().fail(result, new HearsayStateException(Verdict.REFUSED, reason()));
            } else {
                context.promises().complete(result, null);
            }
        }));
        return result;
    }

    private synchronized void awaitVote(Leases leases) {
        if (voting == null) {
            voting = Promises.outcome(leases.ready());
            var _ = voting.thenRun(this::notifySubscribers);
        }
    }

    /** Returns whether {@link #ready} waits until this voter may vote. */
    public synchronized boolean awaitsVote() {
        return voting != null && !voting.isDone();
    }

    private boolean isReady() {
        return phase == Phase.READY && !awaitsVote();
    }

    @Override
    public synchronized String reason() {
        return phase == Phase.READY && awaitsVote() ? "this voter has just started, and does not vote yet" : reason;
    }

    /** Returns what keeps the member from becoming ready; null if it only needs time. */
    public synchronized @Nullable Obstacle obstacle() {
        return obstacle;
    }

    @Override
    public synchronized boolean founded() {
        return outcome == Outcome.NEVER_SEARCHED || outcome == Outcome.BOOTSTRAPPED;
    }

    @Override
    public void addFigures(Map<String, Object> figures) {
        figures.put("hearsay.phase", (long) phase.ordinal());
    }

    // ---- the application's side

    /** Returns whether the application can take work. */
    public Serving serving() {
        return serving;
    }

    @Override
    public void acceptTraffic(boolean accepts) {
        serving.acceptTraffic(accepts);
    }

    @Override
    public void checkReadinessWith(Runnable check) {
        serving.checkReadinessWith(check);
    }

    @Override
    public Gates deferServing(BooleanSupplier isBuilder, String remedy) {
        return serving.beginStart(isBuilder, remedy);
    }

    // ---- a join that a framework has deferred

    @Override
    public void defer(Framework next) {
        framework = next;
    }

    public boolean hasFramework() {
        return framework != null;
    }

    @Override
    public void allowEarlyReads() {
        reads.keepOpen();
        serving.onPhase(phase);
    }

    public ReadGate reads() {
        return reads;
    }

    /** Lets early writes and publishes time out, for an agent, whose remote clients need an answer. */
    public void limitEarlyWrites() {
        limitsEarlyWrites = true;
    }

    /**
     * Returns whether the timeouts of writes and publishes have yet to begin, because the member is looking for its cluster.
     * They do run during a hold, which the waiting caller may be the one to close, and while a cluster refuses
     * the member.
     */
    public synchronized boolean suspendsTimeouts() {
        boolean refused = obstacle != null && obstacle.cause() == Obstacle.Cause.REFUSAL;
        return phase.arriving() && !reads.isOpen() && holds == 0 && !refused && !limitsEarlyWrites;
    }

    /** Comes before each call whose result waits for the join, because the caller may block the thread that would begin it. */
    public void beginJoin() {
        if (phase.arriving()) {
            var _ = askFramework();
        }
    }

    /**
     * Like {@link #beginJoin}, for a call that may wait without a timeout.
     *
     * @throws IllegalStateException if the join cannot begin
     */
    public void requireJoin() {
        askFramework().ifPresent(obstacle -> {
            throw new IllegalStateException(obstacle);
        });
    }

    private Optional<String> askFramework() {
        return frameworkOfCaller().flatMap(Framework::beginJoin);
    }

    /** Comes before a call that has no target until the join. May block for a limited time. */
    public void awaitJoin() {
        if (phase.arriving()) {
            frameworkOfCaller().ifPresent(Framework::awaitJoin);
        }
    }

    Optional<Framework> frameworkOfCaller() {
        return Optional.ofNullable(framework).filter(any -> !loop.onLoop());
    }

    // ---- subscribers

    /**
     * On the loop: runs the action once, as soon as the condition holds. The condition may depend on this life cycle, {@link Serving}, the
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
            for (Subscriber each : due) {
                when(each.condition(), each.action());
            }
        });
    }

    @Override
    public void onEvents(List<Event> events) {
        if (!subscribers.isEmpty()) {
            notifySubscribers();
        }
    }

    // ---- what delays a bootstrap

    @Override
    public synchronized Subscription hold() {
        holds++;
        if (phase == Phase.READY) {
            outcome = Outcome.OPEN;
            enter(Phase.SEARCHING, SEARCHES, null);
        }
        loop.command(advance);
        AtomicBoolean closed = new AtomicBoolean();
        // On the loop, so that seeds which were given just before count.
        return () -> loop.command(() -> change(() -> holds -= closed.getAndSet(true) ? 0 : 1));
    }

    /** Takes what the member's snapshot says, and makes the member search if it had a cluster. */
    public void onSnapshot(Remembered snapshot) {
        remembered = snapshot;
        if (snapshot.expectsOthers()) {
            hold().close();
        }
    }

    public Remembered remembered() {
        return remembered;
    }

    @Override
    public synchronized void ignoreRefusals() {
        bootstrap(mode == Bootstrap.NEVER ? mode : Bootstrap.ALWAYS);
    }

    @Override
    public synchronized void bootstrap(Bootstrap next) {
        mode = requireNonNull(next, "mode is null");
        if (next == Bootstrap.NEVER && founded() && !context.setup().bare()) {
            hold().close();
        } else if (isSearching()) {
            loop.command(advance);
        }
    }

    @Override
    public synchronized Bootstrap bootstrap() {
        return mode;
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
        return outcome != Outcome.NEVER_SEARCHED;
    }

    /** Returns whether the member has joined or bootstrapped its cluster, even if it is leaving. */
    public boolean hasArrived() {
        return outcome != Outcome.OPEN;
    }

    /** Returns whether the member has ever bootstrapped without {@link Bootstrap#ALWAYS}. */
    public synchronized boolean hasBootstrappedUnasked() {
        return bootstrappedUnasked;
    }

    /** Returns whether the search goes on. It does while the member drains, because accepted work may need the cluster. */
    public synchronized boolean isSearching() {
        return outcome == Outcome.OPEN && phase.compareTo(Phase.DRAINING) <= 0;
    }

    public synchronized boolean isHeld() {
        return holds > 0;
    }

    // ---- transitions

    /** Moves an arriving member to a phase, with its {@link #reason} and {@link #obstacle}. */
    public synchronized void arrive(Phase next, String why, @Nullable Obstacle cause) {
        if (phase.arriving()) {
            enter(next, why, cause);
        }
    }

    /** Ends the search, because the member has caught up with a ready one. */
    public synchronized void onJoined() {
        if (mayArrive()) {
            endSearch(Outcome.JOINED);
        }
    }

    /** On the loop: makes the end of a search wait for a last step, which the test begins. Call {@link #advance} after it. */
    public void arriveOnlyIf(BooleanSupplier test) {
        lastStep = test;
    }

    private boolean mayArrive() {
        return lastStep == null || lastStep.getAsBoolean();
    }

    /** Ends the search with a new cluster, unless another thread has just taken a hold. */
    public synchronized void onBootstrapped() {
        if (holds == 0 && mayArrive()) {
            bootstrappedUnasked |= mode != Bootstrap.ALWAYS;
            endSearch(Outcome.BOOTSTRAPPED);
        }
    }

    private void endSearch(Outcome end) {
        outcome = end;
        arrive(Phase.READY, "", null);
        notifySubscribers();
    }

    /** Goes on to a phase of the departure. Returns false, and changes nothing, if the member has come that far. */
    public synchronized boolean depart(Phase next) {
        if (!next.departing()) {
            throw new IllegalArgumentException(next + " is not a phase of a departure");
        }
        if (next.compareTo(phase) <= 0) {
            return false;
        }
        enter(next, next == Phase.GONE ? "this member has left or stopped" : "this member is leaving", null);
        return true;
    }

    private void enter(Phase next, String why, @Nullable Obstacle cause) {
        reason = why;
        obstacle = cause;
        if (next != phase) {
            phase = next;
            serving.onPhase(next);
            observers.forEach(observer -> observer.accept(next));
            watchers.forEach(watcher -> watcher.offer(next));
            notifySubscribers();
        }
    }

    /** Tells a part of the member of each new phase, on the thread that enters the phase. The observer must not block. */
    public void observe(Consumer<Phase> observer) {
        observers.add(observer);
    }
}
