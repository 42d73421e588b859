package dev.hearsay.node;

import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.node.Departure.Step;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.HandsOver;
import dev.hearsay.node.runtime.NodeLoop;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Closes a member. The member leaves first if it was asked to. Otherwise it only finishes what would be lost in silence: its
 * own calls and its unconfirmed writes. Private methods run on the loop, others on any thread.
 */
final class Shutdown {
    /** The time of a close without a leave. The API promises 10 s, including the closing of files. */
    private static final long CLOSE_NANOS = 9_000_000_000L;

    private final FeatureContext context;
    private final NodeLoop loop;
    private final Servers servers;
    private final AtomicBoolean closing = new AtomicBoolean();

    private volatile boolean refusesCalls;
    private volatile boolean graceful;
    private volatile long goodbyeNanos;
    private long began;
    private long timeout;

    Shutdown(FeatureContext context, Servers servers) {
        this.context = context;
        this.loop = context.loop();
        this.servers = servers;
    }

    /** Sets how long a closing member may take to leave. With zero only a {@linkplain #beGraceful graceful} member leaves. */
    void goodbyeWithin(Duration time) {
        goodbyeNanos = Deadlines.toNanos("leaveOnClose", time);
    }

    /** Makes a closing member leave by the usual deadlines. */
    void beGraceful() {
        graceful = true;
    }

    /** Returns how long a caller should wait for the leave. The usual deadlines can be postponed, and end it by themselves. */
    long goodbyeNanos() {
        return graceful && goodbyeNanos == 0 ? TimeUnit.DAYS.toNanos(1) : goodbyeNanos;
    }

    /** Returns whether the node stops or has stopped. Until then, its last handlers and handovers need it. */
    boolean refusesCalls() {
        return refusesCalls;
    }

    /** Ends the node, once. */
    void begin(Departure departure, Features features) {
        departure.markCaller();
        if (!closing.compareAndSet(false, true)) {
            return;
        }
        if (graceful || goodbyeNanos > 0) {
            departure.leaveWithin(goodbyeNanos, this::stopSoon);
        } else if (features.closingNanos() > 0) {
            loop.command(() -> {
                var unused = features.all(HandsOver::closing)
                        .thenRun(() -> loop.command(() -> closeWithoutLeave(departure, features)));
            });
        } else {
            loop.command(() -> closeWithoutLeave(departure, features));
        }
    }

    /** With nothing to finish, the member stops within this call. */
    private void closeWithoutLeave(Departure departure, Features features) {
        began = loop.nanoTime();
        timeout = Math.min(CLOSE_NANOS, departure.cancel());
        context.links().onStopping();
        if (departure.report().isPresent()) {
            stop();
            return;
        }
        servers.stop();
        await(Step.STOP_SERVERS, servers::isEmpty, () -> finishCalls(features));
    }

    private void finishCalls(Features features) {
        RunningWork work = context.callbacks().work();
        work.close();
        features.handing().forEach(HandsOver::stopDelivery);
        context.promises().trackRequests(work);
        RunningWork.Snapshot calls = work.snapshot().withoutCallbacks();
        await(Step.FINISH_WORK, calls::isFinished, () -> {
            Losses losses = features.get(Losses.class);
            losses.abandon(calls, loop.nanoTime() - began);
            handOff(losses);
        });
    }

    private void handOff(Losses losses) {
        Handoff handoff = new Handoff(context);
        boolean needed = handoff.isNeeded();
        if (needed) {
            context.lifecycle().depart(Phase.HANDING_OFF);
        }
        await(Step.HAND_OFF, () -> !needed || handoff.advance(false, () -> {}), () -> {
            losses.onHandoverBegun();
            losses.conclude(handoff);
            stop();
        });
    }

    private void await(Step step, BooleanSupplier done, Runnable next) {
        if (loop.stopped()) {
            return;
        }
        if (done.getAsBoolean() || loop.nanoTime() - began >= Deadlines.share(step, timeout)) {
            next.run();
        } else {
            loop.schedule(() -> await(step, done, next), Departure.POLL_NANOS);
        }
    }

    private void stopSoon() {
        refusesCalls = true;
        loop.execute(this::stop);
    }

    private void stop() {
        refusesCalls = true;
        loop.stop(null);
    }

    /** On the loop: the node has stopped, for whatever reason. */
    void onStopped() {
        refusesCalls = true;
    }
}
