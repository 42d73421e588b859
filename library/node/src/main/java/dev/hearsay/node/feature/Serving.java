package dev.hearsay.node.feature;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.message.RequestType;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Whether the application can take work. This is independent of the member's phase: a member may have its cluster's data
 * long before a framework has built the application. Any thread, unless stated otherwise.
 *
 * <p>A starting application gets no jobs, and no calls except those of a start, its own or another member's. Such a call
 * cannot wait for the end of this start, because the two may be waiting for each other.
 */
public final class Serving {
    /** The request that asks a caller whether its application is starting. Releases up to 0.8 have no handler, which counts as no. */
    public static final String IS_STARTING = "hearsay.starting";

    private static final byte[] YES = {1};

    /** The least time between two doubts, so that handlers which keep failing cannot flood the database with checks. */
    private static final long TRUST_NANOS = TimeUnit.SECONDS.toNanos(1);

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
    private final AtomicInteger starts = new AtomicInteger();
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
        return starts.get() > 0;
    }

    /** Returns the answer to {@link #IS_STARTING}. */
    public byte[] answer() {
        return isStarting() ? YES.clone() : new byte[0];
    }

    /** Tells the action in a later turn of the loop whether this starting application must serve that member's call. */
    public void decideEarlyCall(String caller, Consumer<Boolean> action) {
        context.whenDone(
                context.request(caller, RequestType.of(IS_STARTING), new byte[0]),
                (answer, failure) -> action.accept(Arrays.equals(answer, YES)));
    }

    /** Runs the observer on the loop after each change. No other task of the loop comes between a start's end and its observers. */
    public void observe(Runnable observer) {
        observers.add(observer);
    }

    Subscription beginStart() {
        starts.incrementAndGet();
        context.loop().command(this::onChange);
        AtomicBoolean closed = new AtomicBoolean();
        return () -> context.loop().command(() -> {
            if (!closed.getAndSet(true)) {
                starts.decrementAndGet();
                onChange();
            }
        });
    }

    synchronized void checkReadinessWith(Runnable next) {
        doubtNanos = context.loop().nanoTime();
        check = next;
    }

    /** An entity's code has failed, perhaps for want of a database. Has a framework check the readiness at once. */
    public synchronized void doubt() {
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

    private void onChange() {
        observers.forEach(Runnable::run);
        context.lifecycle().notifySubscribers();
    }
}
