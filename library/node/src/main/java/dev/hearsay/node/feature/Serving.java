package dev.hearsay.node.feature;

import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.api.internal.DeferredJoin.Gates;
import dev.hearsay.wire.Trailer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Whether the application can take work. This is independent of the member's phase: a member may have its cluster's data
 * long before a framework has built the application. Any thread, unless stated otherwise.
 *
 * <p>A starting application gets its work in two steps; see {@link ApplicationStart}.
 *
 * <p>The other members see one fact, which this class publishes: the member serves if it is ready and its application is.
 *
 * <p>Listeners are never held, because later beans and runners read what they write.
 */
public final class Serving {
    /** The least time between two doubts, so that handlers which keep failing cannot flood the database with checks. */
    private static final long TRUST_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A member without callers leaves within this time, so its goodbye is the only news. With callers, it says so at once. */
    private static final long BRIEF_SHUTDOWN_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** From best to worst. */
    public enum State {
        /** The application takes all work. */
        READY,
        /** It has started, but leaves its entities to ready members. */
        UNREADY,
        /** It takes calls, but has not finished its start. */
        BUILT,
        /** A framework is still building it. */
        STARTING;

        public boolean isStarting() {
            return this == BUILT || this == STARTING;
        }
    }

    private final FeatureContext context;
    private final List<Runnable> observers = new CopyOnWriteArrayList<>();
    private final List<ApplicationStart> starts = new CopyOnWriteArrayList<>();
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
            return takesCalls() ? State.BUILT : State.STARTING;
        }
        return acceptsTraffic ? State.READY : State.UNREADY;
    }

    public boolean isStarting() {
        return !starts.isEmpty();
    }

    /** Returns whether the application's handlers may run. */
    public boolean takesCalls() {
        return !isStarting() || starts.stream().allMatch(ApplicationStart::isBuilt);
    }

    /** Runs the observer on the loop after each change. No other task of the loop comes between a start's end and its observers. */
    public void observe(Runnable observer) {
        observers.add(observer);
    }

    // ---- the start

    Gates beginStart(BooleanSupplier isBuilder, String remedy) {
        return ApplicationStart.begin(context, starts, isBuilder, remedy, this::onChange);
    }

    /** Returns the condition, to be tested on the loop, on which a job or leader may run. */
    public BooleanSupplier mayRun() {
        return () -> !isStarting();
    }

    /** Returns the refusal of a call to this member's own handlers, if the calling thread is the one that builds them. */
    public Optional<IllegalStateException> refusalOfBuilder(Supplier<String> call) {
        for (ApplicationStart start : starts) {
            if (start.isBuiltByCaller()) {
                return Optional.of(start.refusal(call.get()));
            }
        }
        return Optional.empty();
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
