package dev.hearsay.node;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.GracefulLeave;
import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.core.Config;
import dev.hearsay.node.arrival.NodeArrival;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.HandsOver;
import dev.hearsay.node.request.Requests;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.wire.Trailer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a member out of its pool, so that it finishes or hands on whatever it has accepted. Every way to leave takes the
 * same {@linkplain Step steps}, and callers differ only in how far they go and in their goodbye.
 *
 * <p>A step {@linkplain #enter begins}, and ends when it {@linkplain #isDone is done}. At its deadline it is
 * {@linkplain #abandon abandoned}. The application's threads report nothing to the loop, which would cost each callback
 * time, so a step that waits for them is polled. Private methods run on the loop, others on any thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The second future of a thenRun is of no use to anybody.
final class Departure implements GracefulLeave, Feature {
    private static final Logger log = LoggerFactory.getLogger(Departure.class);

    /** How long a leave without a timeout waits for a job that may hold a lock. Kubernetes and Spring allow as much. */
    private static final long LOCKED_JOB_NANOS = 30_000_000_000L;

    /** How long work may take that perhaps waits for the leave, or for a thread that never comes. A guess. */
    private static final long STALLED_NANOS = 1_000_000_000;

    static final long POLL_NANOS = 10_000_000;

    /** The steps, in their order. */
    enum Step {
        /** Withdraws services, tells callers, and keeps serving for the drain period. */
        DRAIN,
        /** Closes the application's servers, or waits until a framework has done so. */
        STOP_SERVERS,
        /** Refuses new calls and interrupts jobs. Waits for handlers, listeners and jobs, which may still use partitions. */
        FINISH_WORK,
        /** Serves partitions until others have taken them. */
        HAND_OVER,
        /** Stops topics, which a partition's holder needs to the end. Waits for the remaining work and this member's own calls. */
        FINISH_LISTENERS,
        /** Waits until a framework has destroyed its components, which may still write. */
        AWAIT_FRAMEWORK,
        /** Runs the actions of {@code beforeLeave}, and then refuses writes. */
        LAST_WRITES,
        /** Waits until a member that stays has the shared state. */
        HAND_OFF,
        /** Tells the others. */
        GOODBYE
    }

    /** A caller, who goes on when a step has ended. */
    private record Waiter(Step after, Runnable action) {}

    private final FeatureContext context;
    private final NodeLoop loop;
    private final Features features;
    private final RunningWork work;
    private final Runnable onLeave;
    private final List<Runnable> beforeLeave = new CopyOnWriteArrayList<>();
    private final Deadlines deadlines;
    private final Servers servers;
    private final Losses losses;

    private final List<Waiter> waiters = new ArrayList<>();
    private @Nullable Long workNanos;
    private boolean begun;
    private boolean cancelled;
    private boolean byFramework;
    /** The last step that a caller has asked for. Later steps wait for a framework's next call until their deadline. */
    private Step requested = Step.DRAIN;

    private Step step = Step.DRAIN;
    private boolean stepEnded;
    private Runnable cancelPoll = () -> {};

    /** The leave's clock, which runs only while somebody waits, and the loop's time at its last reading. */
    private long elapsed;

    private long readAt;
    private long stepBegan;
    private long workBegan;

    // What the steps wait for.
    private RunningWork.Snapshot running;
    private long lastActive;
    private CompletableFuture<Void> handedOver = CompletableFuture.completedFuture(null);
    private boolean hasCallers;
    private @Nullable Handoff handoff;
    private boolean saidGoodbye;

    Departure(FeatureContext context, Features features, Deadlines deadlines, Servers servers, Runnable onLeave) {
        this.context = context;
        this.loop = context.loop();
        this.features = features;
        this.work = context.callbacks().work();
        this.running = work.snapshot();
        this.deadlines = deadlines;
        this.servers = servers;
        this.losses = features.get(Losses.class);
        this.onLeave = onLeave;
    }

    // ---- the ways to leave

    CompletableFuture<Void> leave() {
        return call(Step.GOODBYE, () -> after(Step.HAND_OFF, this::sayGoodbye));
    }

    CompletableFuture<Void> announceRestart(Duration within) {
        int seconds = restartSeconds(within);
        CompletableFuture<Void> result = context.promises().make();
        if (!loop.wire().serf()) {
            context.promises()
                    .fail(
                            result,
                            new IllegalStateException("a restart cannot be announced on bare memberlist: use leave"));
            return result;
        }
        work.markCaller();
        loop.command(() -> after(Step.HAND_OFF, () -> sayRestart(seconds, result)));
        return result;
    }

    /** Leaves within the time (zero for the usual deadlines), even if a slower leave is under way, and then runs the action on the loop. */
    void leaveWithin(long nanos, Runnable then) {
        loop.command(() -> {
            deadlines.closeWithin(readClock(), nanos);
            if (step != Step.GOODBYE) {
                after(Step.HAND_OFF, this::sayGoodbye);
            }
            after(Step.GOODBYE, () -> {
                limitLastCallbacks();
                then.run();
            });
        });
    }

    @Override
    public CompletableFuture<Void> begin(WhenLate whenLate) {
        requireNonNull(whenLate, "whenLate is null");
        return call(Step.DRAIN, () -> {
            byFramework = true;
            if (whenLate == WhenLate.HAND_OVER) {
                proceed(Step.FINISH_LISTENERS, () -> {});
            } else if (whenLate == WhenLate.LEAVE) {
                proceed(Step.HAND_OFF, () -> {
                    if (requested.compareTo(Step.HAND_OFF) < 0) {
                        sayGoodbye();
                        after(Step.GOODBYE, () -> {});
                    }
                });
            }
        });
    }

    @Override
    public CompletableFuture<Void> drain(Duration workTimeout) {
        long nanos = Deadlines.toNanos("workTimeout", workTimeout);
        return call(Step.FINISH_LISTENERS, () -> workNanos = nanos);
    }

    @Override
    public CompletableFuture<Void> drainByDefaultDeadlines(Duration spent) {
        long nanos = Deadlines.toNanos("spent", spent);
        return call(Step.FINISH_LISTENERS, () -> {
            if (!begun) {
                deadlines.startEarlier(nanos);
            }
        });
    }

    @Override
    public CompletableFuture<Void> handOff() {
        return call(Step.HAND_OFF, () -> {});
    }

    /** Any thread: runs the action on the loop, and completes after the step. */
    private CompletableFuture<Void> call(Step last, Runnable first) {
        CompletableFuture<Void> result = context.promises().make();
        work.markCaller();
        loop.command(() -> {
            first.run();
            after(last, () -> context.promises().complete(result, null));
        });
        return result;
    }

    @Override
    public void budget(Duration time) {
        deadlines.setBudget(time);
    }

    @Override
    public void timeout(Duration time) {
        deadlines.setTimeout(time);
    }

    @Override
    public void drainPeriod(Duration time) {
        deadlines.setDrain(time);
    }

    @Override
    public Subscription onShutdown(AutoCloseable server) {
        return servers.add(server);
    }

    @Override
    public Optional<ShutdownReport> report() {
        return losses.report();
    }

    @Override
    public boolean admit(CompletionStage<?> finished) {
        requireNonNull(finished, "finished is null");
        // Before the check, so that a leave that begins meanwhile finds it.
        RunningWork.Task task = work.open(RunningWork.Kind.JOB);
        if (work.isClosed()) {
            task.close();
            return false;
        }
        finished.whenComplete((value, failure) -> task.close());
        return true;
    }

    Subscription beforeLeave(Runnable action) {
        beforeLeave.add(requireNonNull(action, "action is null"));
        return () -> beforeLeave.remove(action);
    }

    /** See {@link RunningWork#markCaller}. */
    void markCaller() {
        work.markCaller();
    }

    /** On the loop: the goodbye has been said. */
    void onLeft() {
        saidGoodbye = true;
        advanceSoon();
    }

    /** On the loop: takes no further step, and returns how many nanoseconds the application's limits leave. */
    long cancel() {
        long now = readClock();
        waiters.clear();
        cancelled = true;
        limitLastCallbacks();
        return Math.max(0, deadlines.hard(Step.GOODBYE) - now);
    }

    private void limitLastCallbacks() {
        long began = loop.nanoTime() - elapsed;
        deadlines.lastCallbacks().ifPresent(end -> features.handing().forEach(feature -> feature.stopBy(began + end)));
    }

    @Override
    public CompletableFuture<Void> stop() {
        work.close();
        servers.stop();
        return Feature.super.stop();
    }

    // ---- the steps

    private void enter(Step next) {
        step = next;
        stepEnded = false;
        stepBegan = elapsed;
        lastActive = elapsed;
        switch (step) {
            case DRAIN -> beginDrain();
            case STOP_SERVERS -> servers.stop();
            case FINISH_WORK -> {
                workBegan = elapsed;
                work.close();
                features.handing().forEach(HandsOver::withdraw);
                running = work.snapshot();
            }
            case HAND_OVER -> {
                losses.onHandoverBegun();
                handedOver = features.all(feature -> feature.beginHandover(Math.max(0, deadline() - elapsed)));
                handedOver.thenRun(this::advanceSoon);
            }
            case FINISH_LISTENERS -> {
                features.handing().forEach(HandsOver::stopDelivery);
                context.promises().trackRequests(work);
                running = work.snapshot();
            }
            case LAST_WRITES -> {
                beforeLeave.forEach(this::runBeforeLeave);
                // The writes so far are in the loop's queue, ahead of this.
                loop.command(() -> context.lifecycle().depart(Phase.HANDING_OFF));
            }
            case HAND_OFF -> handoff = new Handoff(context);
            case AWAIT_FRAMEWORK, GOODBYE -> {} // Each caller has said its own goodbye.
        }
    }

    private void beginDrain() {
        hasCallers = !servers.isEmpty() || features.handing().anyMatch(HandsOver::hasCallers);
        context.lifecycle().depart(Phase.DRAINING);
        context.links().onStopping();
        features.handing().forEach(HandsOver::deregister);
        // Callers of a service or a key have other ways to learn of the leave.
        Requests requests = features.started(Requests.class);
        if (requests != null && requests.hasCallers()) {
            new OwnMetadata(context).announceShutdown(Trailer.DRAINING);
        } else if (deadlines.drain(hasCallers) > 0) {
            new OwnMetadata(context).announceShutdown(Trailer.STOPPING);
        }
    }

    private boolean isDone() {
        return switch (step) {
            case DRAIN -> false;
            case STOP_SERVERS -> servers.isEmpty() && requested.compareTo(step) > 0;
            case FINISH_WORK -> running.isFinished();
            case HAND_OVER -> handedOver.isDone();
            // A handover that was abandoned still calls onRelease.
            case FINISH_LISTENERS -> running.isFinished() && handedOver.isDone();
            case AWAIT_FRAMEWORK -> requested.compareTo(step) > 0;
            case LAST_WRITES -> context.lifecycle().phase() != Phase.DRAINING;
            case HAND_OFF -> requireNonNull(handoff).advance(true, this::advance) && !awaitsOtherStops();
            case GOODBYE -> saidGoodbye;
        };
    }

    /** Partition states that nobody takes are no loss if the whole cluster stops, and the others' signals may be late. */
    private boolean awaitsOtherStops() {
        return elapsed < Handoff.NOTICE_NANOS
                && losses.lostStates() > 0
                && !requireNonNull(handoff).othersHaveStopped();
    }

    /** Returns when the step is abandoned. Handover, handoff and goodbye also have limits of their own. */
    private long deadline() {
        if (step == Step.DRAIN) {
            return deadlines.drain(hasCallers);
        }
        // A framework closes the cluster late in its shutdown, so the time of leaveOnClose is no measure for the whole.
        boolean explicit = deadlines.hasTimeout() || (deadlines.hasCloseTimeout() && !byFramework);
        long deadline =
                Math.min(deadlines.hard(step), explicit || mayEndLate() ? Long.MAX_VALUE : deadlines.byDefault(step));
        return step == Step.FINISH_WORK || step == Step.FINISH_LISTENERS
                ? Math.min(deadline, workDeadline())
                : deadline;
    }

    /** Returns whether the step has a timeout of its own, or protects what is worth more than a punctual leave message. */
    private boolean mayEndLate() {
        return switch (step) {
            case FINISH_WORK -> workNanos != null;
            case HAND_OVER -> features.handing().anyMatch(HandsOver::hasExplicitTimeout);
            case FINISH_LISTENERS ->
                workNanos != null || (running.hasJob() && holdsLock() && elapsed - workBegan < LOCKED_JOB_NANOS);
            case AWAIT_FRAMEWORK -> holdsLock() || deadlines.isOverdue();
            case HAND_OFF -> requireNonNull(handoff).isTransferring();
            case GOODBYE ->
                context.setup().config().leaveTimeoutNanos() > Config.lan().leaveTimeoutNanos();
            case DRAIN, STOP_SERVERS, LAST_WRITES -> false;
        };
    }

    private boolean holdsLock() {
        return features.handing().anyMatch(HandsOver::holdsLock);
    }

    private long workDeadline() {
        if (!running.isStalled(context.callbacks().isShutdown())) {
            lastActive = elapsed;
        }
        return Math.min(lastActive + STALLED_NANOS, workNanos == null ? Long.MAX_VALUE : stepBegan + workNanos);
    }

    private void abandon() {
        switch (step) {
            case STOP_SERVERS ->
                log.warn(
                        "member '{}' still waits for the application's server to stop, and hands its partitions over meanwhile",
                        context.name());
            case FINISH_WORK -> {
                if (elapsed >= workDeadline()) {
                    losses.abandon(running, elapsed);
                } else {
                    log.info(
                            "member '{}' still waits for handlers, listeners or jobs, and hands its partitions over meanwhile",
                            context.name());
                }
            }
            case HAND_OVER -> features.handing().forEach(HandsOver::abandonHandover);
            case FINISH_LISTENERS -> losses.abandon(running, elapsed);
            case AWAIT_FRAMEWORK ->
                log.warn(
                        "member '{}' leaves although the application is still shutting down, so later writes fail. To make the member wait, raise the shutdown timeout",
                        context.name());
            case DRAIN, LAST_WRITES, HAND_OFF, GOODBYE -> {}
        }
    }

    private void runBeforeLeave(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | Error e) {
            context.callbacks().failures().failed("beforeLeave", e);
        }
    }

    private void sayGoodbye() {
        onLeave.run();
        NodeArrival arrival = features.get(NodeArrival.class);
        if (arrival.isNameTaken()) {
            // A leave message has only a name, so the others would remove that name's holder.
            arrival.withdraw(this::onLeft);
        } else {
            loop.redialStalled();
            loop.turn((node, now, out) -> node.leave(now, out));
        }
    }

    private void sayRestart(int seconds, CompletableFuture<Void> result) {
        NodeLoop.Input announce = (node, now, out) ->
                node.updateMeta(Trailer.announceRestart(node.self().meta(), seconds), now, out);
        loop.redialStalled();
        if (context.promises().attempt(result, announce)) {
            loop.publish();
            after(Step.GOODBYE, () -> context.promises().complete(result, null));
        }
    }

    // ---- from step to step

    /** Goes on at least to the end of that step, and then runs the action. */
    private void after(Step last, Runnable action) {
        readClock();
        requested = last.compareTo(requested) > 0 ? last : requested;
        // Listeners have gone on running while the framework had its turn.
        if (step == Step.AWAIT_FRAMEWORK || (step == Step.FINISH_LISTENERS && waiters.isEmpty())) {
            enter(Step.FINISH_LISTENERS);
        }
        proceed(last, action);
    }

    /** Like {@link #after}, but gives a framework time for its own steps. */
    private void proceed(Step last, Runnable action) {
        readClock();
        waiters.add(new Waiter(last, action));
        if (!begun) {
            begun = true;
            enter(Step.DRAIN);
        }
        advanceSoon();
    }

    private void advanceSoon() {
        loop.command(this::advance);
    }

    private void advance() {
        cancelPoll.run();
        if (waiters.isEmpty() || cancelled || loop.stopped()) {
            return;
        }
        readClock();
        if (!stepEnded) {
            stepEnded = tryEndStep();
        }
        List<Waiter> due = waiters.stream()
                .filter(waiter -> waiter.after.compareTo(step) < 0 || (waiter.after == step && stepEnded))
                .toList();
        if (!due.isEmpty()) {
            waiters.removeAll(due);
            due.forEach(waiter -> waiter.action.run());
        }
        if (stepEnded && step != Step.GOODBYE && !waiters.isEmpty()) {
            enter(Step.values()[step.ordinal() + 1]);
            advanceSoon();
        }
    }

    /** Returns whether the step has ended, and otherwise schedules the next look. */
    private boolean tryEndStep() {
        if (!isDone()) {
            long left = deadline() - elapsed;
            if (left > 0) {
                cancelPoll = loop.schedule(this::advance, Math.min(left, POLL_NANOS));
                return false;
            }
            abandon();
        }
        deadlines.onEnded(step, elapsed);
        if (step == Step.HAND_OFF) {
            losses.conclude(requireNonNull(handoff));
        } else if (step == Step.GOODBYE) {
            losses.recount();
            context.lifecycle().depart(Phase.GONE);
        }
        return true;
    }

    private long readClock() {
        long now = loop.nanoTime();
        elapsed += waiters.isEmpty() ? 0 : now - readAt;
        readAt = now;
        return elapsed;
    }

    /** Checks the time, and rounds it up to whole seconds. */
    private static int restartSeconds(Duration within) {
        boolean positive = !requireNonNull(within, "within is null").isNegative() && !within.isZero();
        if (!positive || within.compareTo(Duration.ofSeconds(Trailer.MAX_RESTART_SECONDS)) > 0) {
            throw new IllegalArgumentException("within is " + within + ": must be more than zero, and at most "
                    + Duration.ofSeconds(Trailer.MAX_RESTART_SECONDS));
        }
        return (int) within.plusNanos(999_999_999).toSeconds();
    }
}
