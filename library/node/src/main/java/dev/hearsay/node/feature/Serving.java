package dev.hearsay.node.feature;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.api.internal.DeferredJoin.Start;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.wire.Trailer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Whether the application can take work. This is independent of the member's phase: a member may have its cluster's data
 * long before a framework has built the application. Any thread, unless stated otherwise.
 *
 * <p><b>A starting application gets only the calls, jobs and partitions that a start waits for.</b> Nobody can see what a thread waits for, so the
 * evidence is the step of the start in which it stands still: one that has registered a job or uses what has, or has sent a call.
 * Without that evidence, the work runs only after a long wait, so that no start hangs.
 *
 * <p>The other members see one fact, which this class publishes: the member serves if it is ready and its application is.
 *
 * <p>Listeners are never held, because later beans and runners read what they write.
 */
public final class Serving {
    /** The request that asks a caller whether its application is starting. A failure counts as no. */
    public static final String IS_STARTING = "hearsay.starting";

    private static final byte[] YES = {1};

    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** How long a start stands still before a job that this step can use runs. A guess at the longest unrelated wait. */
    private static final long OWN_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The same for any other job, or for a busy step. A guess between a slow part of the application and a supervisor's patience. */
    private static final long NO_EVIDENCE_NANOS = TimeUnit.SECONDS.toNanos(20);

    /** How long a call that a start may need waits for the end of this start: half of the default timeout of a request. */
    private static final long CALLER_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The least time between two doubts, so that handlers which keep failing cannot flood the database with checks. */
    private static final long TRUST_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A member without callers leaves within this time, so its goodbye is the only news. With callers, it says so at once. */
    private static final long BRIEF_SHUTDOWN_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** From best to worst. */
    public enum State {
        /** The application takes all work. */
        READY,
        /** It is built, but leaves its entities to ready members. */
        UNREADY,
        /** A framework is still building it. */
        STARTING
    }

    private final FeatureContext context;
    private final List<Runnable> observers = new CopyOnWriteArrayList<>();
    private final List<Start> starts = new CopyOnWriteArrayList<>();

    /** The last step that was seen, and for how long it has stood still or been busy. On the loop, like the fields about calls. */
    private long seenStep;

    private long stillNanos;
    private long busyNanos;

    /** The last step in which a starting member has held a call of this one. */
    private long callHeldAt = -1;

    private boolean callerHasWaited;
    private volatile boolean acceptsTraffic = true;
    private volatile @Nullable Runnable check;
    private volatile boolean inDoubt;

    /** When the doubt began, or when the next one may begin. Guarded by this. */
    private long doubtNanos;

    Serving(FeatureContext context) {
        this.context = context;
    }

    public State state() {
        if (isStarting()) {
            return State.STARTING;
        }
        return acceptsTraffic ? State.READY : State.UNREADY;
    }

    public boolean isStarting() {
        return !starts.isEmpty();
    }

    /** Runs the observer on the loop after each change. No other task of the loop comes between a start's end and its observers. */
    public void observe(Runnable observer) {
        observers.add(observer);
    }

    // ---- the start

    Subscription beginStart(Start start) {
        starts.add(start);
        context.loop().command(() -> {
            onChange();
            watch(start);
        });
        return () -> context.loop().command(() -> {
            if (starts.remove(start)) {
                onChange();
            }
        });
    }

    private void watch(Start start) {
        if (starts.contains(start)) {
            long step = step();
            if (step != seenStep) {
                seenStep = step;
                stillNanos = 0;
                busyNanos = 0;
            }
            stillNanos += start.isWaiting() ? TICK_NANOS : 0;
            busyNanos += start.isBusy() ? TICK_NANOS : 0;
            context.lifecycle().notifySubscribers();
            context.loop().schedule(() -> watch(start), TICK_NANOS);
        }
    }

    private long step() {
        return starts.stream().mapToLong(Start::step).sum();
    }

    private boolean runsEarly(boolean awaited) {
        boolean runs = awaited && !context.lifecycle().phase().departing();
        if (runs) {
            starts.forEach(Start::onEarlyWork);
        }
        return runs;
    }

    /** Returns the condition, to be tested on the loop, on which a job, leader or {@code onAcquire} that is registered now may run. */
    public BooleanSupplier mayRun() {
        List<BooleanSupplier> users = starts.stream().map(Start::usersOfStep).toList();
        return () -> !isStarting() || runsEarly(seemsToWait(users) && seenStep == step());
    }

    private boolean seemsToWait(List<BooleanSupplier> users) {
        return stillNanos >= NO_EVIDENCE_NANOS
                || ((stillNanos >= OWN_STEP_NANOS || busyNanos >= NO_EVIDENCE_NANOS)
                        && users.stream().allMatch(BooleanSupplier::getAsBoolean));
    }

    /** On the loop: returns the answer to {@link #IS_STARTING}. Whoever asks holds a call of this member. */
    public byte[] answer() {
        callHeldAt = step();
        return isStarting() ? YES.clone() : new byte[0];
    }

    /** Tells the action in a later turn of the loop whether that caller's application is starting. */
    public void askIfStarting(String caller, Consumer<Boolean> action) {
        context.whenDone(context.request(caller, RequestType.of(IS_STARTING), new byte[0]), (answer, failure) -> {
            boolean starting = Arrays.equals(answer, YES);
            if (starting) {
                context.loop().schedule(() -> callerHasWaited = true, CALLER_NANOS);
            }
            action.accept(starting);
        });
    }

    /** On the loop: returns whether a call from a start must be served, because it cannot wait for the end of this start. */
    public boolean servesStarts() {
        return !isStarting() || runsEarly(callHeldAt == step() || callerHasWaited);
    }

    /** On the loop: serves a member that leaves these calls of the start unanswered, because their handler may have called back. */
    public void serveIfStillOpen(List<CompletableFuture<?>> calls, Runnable serve) {
        if (!calls.isEmpty()) {
            Runnable look = () -> {
                if (runsEarly(!calls.stream().allMatch(CompletableFuture::isDone))) {
                    serve.run();
                }
            };
            context.loop().schedule(look, CALLER_NANOS);
        }
    }

    // ---- readiness

    synchronized void checkReadinessWith(Runnable next) {
        doubtNanos = context.loop().nanoTime();
        check = next;
    }

    /** An entity's code has failed, perhaps for want of a database. Has a framework check the readiness at once. */
    public synchronized void recheckReadiness() {
        Runnable asked = check;
        long now = context.loop().nanoTime();
        if (asked != null && state() == State.READY && !inDoubt && now - doubtNanos >= 0) {
            inDoubt = true;
            doubtNanos = now;
            asked.run();
        }
    }

    /** Returns whether that check is under way. A request that does not start meanwhile can still go to another member. */
    public boolean isInDoubt() {
        return inDoubt;
    }

    synchronized void acceptTraffic(boolean accepts) {
        if (inDoubt) {
            // Needless doubts take at most a tenth of the time.
            long now = context.loop().nanoTime();
            doubtNanos = accepts ? now + Math.max(TRUST_NANOS, 9 * (now - doubtNanos)) : now;
        }
        if (accepts != acceptsTraffic || inDoubt) {
            acceptsTraffic = accepts;
            inDoubt = false;
            context.loop().command(this::onChange);
        }
    }

    // ---- what the other members see

    /** The member has entered that phase. */
    void onPhase(Phase phase) {
        if (phase == Phase.DRAINING) {
            context.loop().schedule(this::publish, BRIEF_SHUTDOWN_NANOS);
        } else if (!phase.departing()) {
            context.loop().command(this::publish);
        }
    }

    /** Makes {@link dev.hearsay.api.ClusterMember#serving} true or false at all members. */
    private void publish() {
        Phase phase = context.lifecycle().phase();
        if (context.setup().bare() || context.loop().stopped() || phase.compareTo(Phase.DRAINING) > 0) {
            return;
        }
        // An agent that has been ready goes on answering while a later join searches.
        boolean serves = !phase.departing() && context.lifecycle().reads().isOpen() && state() == State.READY;
        context.loop().turn((node, now, out) -> {
            int flags = Trailer.shutdown(node.self().meta());
            int next = serves ? 0 : Trailer.NOT_SERVING;
            // A flag of the shutdown says it all.
            if (flags != next && (flags & ~Trailer.NOT_SERVING) == 0) {
                node.updateMeta(Trailer.withFlags(node.self().meta(), next), now, out);
            }
        });
        context.loop().publish();
    }

    private void onChange() {
        publish();
        observers.forEach(Runnable::run);
        context.lifecycle().notifySubscribers();
    }
}
