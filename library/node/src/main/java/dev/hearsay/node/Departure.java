package dev.hearsay.node;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.GracefulLeave;
import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.core.Config;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.HandsOver;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.state.NodeSharedState;
import dev.hearsay.wire.Trailer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a member out of its pool, so that it finishes or hands on whatever it has accepted. Every way to leave takes the
 * same {@linkplain Step steps}, and callers differ only in how far they go and in their goodbye.
 *
 * <p>A step {@linkplain #begin begins}, and ends when it {@linkplain #isDone is done}. At its deadline it is
 * {@linkplain #abandon abandoned}. The application's threads report nothing to the loop, which would cost each callback
 * time, so a step that waits for them is polled. Private methods run on the loop, others on any thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The second future of a thenRun is of no use to anybody.
final class Departure implements GracefulLeave, Feature {
    private static final Logger log = LoggerFactory.getLogger(Departure.class);

    /** How long a leave without a budget waits for a job that may hold a lock. Kubernetes and Spring allow as much. */
    private static final long LOCKED_JOB_NANOS = 30_000_000_000L;

    /** How long a leave waits for a join. A silent seed takes 10 s, but a failing seed source never answers. */
    private static final long JOIN_NANOS = 15_000_000_000L;

    /** How long work may take that perhaps waits for the leave, or for a thread that never comes. A guess. */
    private static final long STALLED_NANOS = 1_000_000_000;

    private static final long POLL_NANOS = 10_000_000;

    /** The steps, in their order. */
    enum Step {
        /** Withdraws services, refuses new calls, and interrupts jobs. */
        WITHDRAW,
        /** Waits for handlers, listeners and jobs, which may still use partitions. */
        FINISH_WORK,
        /** Serves partitions until others have taken them. */
        HAND_OVER,
        /** Stops topics, which a partition's holder needs to the end. Waits for the work that remains or has begun since. */
        FINISH_LISTENERS,
        /** Runs the actions of {@code beforeLeave}. */
        LAST_WRITES,
        /** Refuses writes. A newcomer with data finishes its join: those it has met so far may be leaving too. */
        FINISH_JOIN,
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
    private volatile LeaveBudget budget = LeaveBudget.NONE;

    private final List<Waiter> waiters = new ArrayList<>();
    private final Map<String, Integer> abandoned = new LinkedHashMap<>();
    private final DefaultDeadlines defaults = new DefaultDeadlines();
    private LeaveBudget closeBudget = LeaveBudget.NONE;
    private @Nullable Long workNanos;
    private Step step = Step.WITHDRAW;
    private boolean stepEnded;
    private Runnable cancelPoll = () -> {};

    /** The leave's clock, which runs only while somebody waits, and the loop's time at its last reading. */
    private long elapsed;

    private long readAt;
    private long stepBegan;

    // What the steps wait for.
    private RunningWork.Snapshot running;
    private long lastActive;
    private CompletableFuture<Void> handedOver = CompletableFuture.completedFuture(null);
    private boolean handedOff;
    private boolean saidGoodbye;

    Departure(FeatureContext context, Features features, Runnable onLeave) {
        this.context = context;
        this.loop = context.loop();
        this.features = features;
        this.work = context.callbacks().work();
        this.running = work.snapshot();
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

    /** Leaves within the time, even if a slower leave is under way, and then runs the action on the loop. */
    void leaveWithin(long nanos, Runnable then) {
        loop.command(() -> {
            closeBudget = new LeaveBudget(readClock(), nanos);
            if (step != Step.GOODBYE) {
                after(Step.HAND_OFF, this::sayGoodbye);
            }
            after(Step.GOODBYE, then);
        });
    }

    @Override
    public CompletableFuture<Void> drain(Duration workTimeout) {
        long nanos = LeaveBudget.toNanos("workTimeout", workTimeout);
        return call(Step.FINISH_LISTENERS, () -> workNanos = nanos);
    }

    @Override
    public CompletableFuture<Void> drainByDefaultDeadlines(Duration spent) {
        long nanos = LeaveBudget.toNanos("spent", spent);
        return call(Step.FINISH_LISTENERS, () -> {
            if (step == Step.WITHDRAW) {
                defaults.startEarlier(nanos);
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
        budget = new LeaveBudget(0, LeaveBudget.toNanos("time", time));
    }

    @Override
    public boolean admit(CompletionStage<?> finished) {
        requireNonNull(finished, "finished is null");
        // Before the check, so that a leave that begins meanwhile finds it.
        RunningWork.Task task = work.open(RunningWork.Kind.JOB);
        if (context.lifecycle().phase().departing()) {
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

    // ---- the steps

    private void begin(Step next) {
        step = next;
        stepEnded = false;
        stepBegan = elapsed;
        lastActive = elapsed;
        switch (step) {
            case WITHDRAW -> {
                context.lifecycle().depart(Phase.DRAINING);
                features.handing().forEach(HandsOver::withdraw);
            }
            case FINISH_WORK -> running = work.snapshot();
            case HAND_OVER -> {
                handedOver = features.all(feature -> feature.beginHandover(Math.max(0, deadline() - elapsed)));
                handedOver.thenRun(this::advanceSoon);
            }
            case FINISH_LISTENERS -> {
                features.handing().forEach(HandsOver::stopDelivery);
                running = work.snapshot();
            }
            case LAST_WRITES -> {
                beforeLeave.forEach(this::runBeforeLeave);
                // The writes so far are in the loop's queue, ahead of this.
                loop.command(() -> context.lifecycle().depart(Phase.HANDING_OFF));
            }
            case FINISH_JOIN -> {}
            case HAND_OFF ->
                features.get(NodeSharedState.class).handOff(Long.MAX_VALUE, () -> {
                    handedOff = true;
                    advance();
                });
            case GOODBYE -> {} // Each caller has said its own.
        }
    }

    private boolean isDone() {
        return switch (step) {
            case WITHDRAW -> true;
            case FINISH_WORK -> running.isFinished();
            case HAND_OVER -> handedOver.isDone();
            // A handover that was abandoned still calls onRelease.
            case FINISH_LISTENERS -> running.isFinished() && handedOver.isDone();
            case LAST_WRITES -> context.lifecycle().phase() != Phase.DRAINING;
            case FINISH_JOIN ->
                context.lifecycle().hasArrived() || !context.joining() || !testState(Departure::hasData);
            case HAND_OFF -> handedOff;
            case GOODBYE -> saidGoodbye;
        };
    }

    /** Returns when the step is abandoned. Handover, handoff and goodbye also have limits of their own. */
    private long deadline() {
        long deadline =
                hasExplicitLimit() ? Math.min(budget.deadline(step), closeBudget.deadline(step)) : defaultDeadline();
        return switch (step) {
            case FINISH_WORK, FINISH_LISTENERS -> Math.min(deadline, workDeadline());
            case FINISH_JOIN -> Math.min(deadline, stepBegan + JOIN_NANOS);
            case WITHDRAW, HAND_OVER, LAST_WRITES, HAND_OFF, GOODBYE -> deadline;
        };
    }

    /** Returns whether the application has set a time for this step, which then replaces the default. */
    private boolean hasExplicitLimit() {
        if (budget.nanos() > 0 || closeBudget.nanos() > 0) {
            return true;
        }
        return switch (step) {
            case FINISH_WORK, FINISH_LISTENERS -> workNanos != null;
            case HAND_OVER -> features.handing().anyMatch(HandsOver::hasExplicitTimeout);
            case GOODBYE ->
                context.setup().config().leaveTimeoutNanos() > Config.lan().leaveTimeoutNanos();
            case WITHDRAW, LAST_WRITES, FINISH_JOIN, HAND_OFF -> false;
        };
    }

    /** A punctual goodbye is worth neither the lock of a running job nor the writes that are on their way. */
    private long defaultDeadline() {
        if (step == Step.FINISH_LISTENERS
                && running.hasJob()
                && features.handing().anyMatch(HandsOver::holdsLock)) {
            return Math.max(defaults.of(step), LOCKED_JOB_NANOS);
        }
        return step == Step.HAND_OFF && testState(SharedState::isTransferringToHeir)
                ? Long.MAX_VALUE
                : defaults.of(step);
    }

    private long workDeadline() {
        if (!running.isStalled(context.callbacks().isShutdown())) {
            lastActive = elapsed;
        }
        return Math.min(lastActive + STALLED_NANOS, workNanos == null ? Long.MAX_VALUE : stepBegan + workNanos);
    }

    private static boolean hasData(SharedState state) {
        return state.entries().values().stream()
                .anyMatch(entry -> StateKind.isData(entry.id().kind()));
    }

    private boolean testState(Predicate<SharedState> condition) {
        AtomicBoolean holds = new AtomicBoolean();
        loop.turn((node, now, out) -> holds.set(condition.test(node.state())));
        return holds.get();
    }

    private void abandon() {
        if (step == Step.FINISH_WORK && !hasExplicitLimit() && elapsed >= defaults.of(step)) {
            log.info(
                    "node '{}' still waits for handlers, listeners or jobs, and hands its partitions over meanwhile",
                    context.name());
            return;
        }
        switch (step) {
            case FINISH_WORK, FINISH_LISTENERS ->
                running.abandon().forEach(kind -> count(kind.name().toLowerCase(Locale.ROOT), 1));
            case HAND_OVER ->
                count(
                        "partition",
                        features.handing().mapToInt(HandsOver::abandonHandover).sum());
            case HAND_OFF ->
                loop.turn((node, now, out) ->
                        count("unconfirmed write", node.state().vitals().alone()));
            case WITHDRAW, LAST_WRITES, FINISH_JOIN, GOODBYE -> {}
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
        loop.turn((node, now, out) -> node.leave(now, out));
    }

    private void sayRestart(int seconds, CompletableFuture<Void> result) {
        NodeLoop.Input announce = (node, now, out) ->
                node.updateMeta(Trailer.announceRestart(node.self().meta(), seconds), now, out);
        if (context.promises().attempt(result, announce)) {
            loop.publish();
            after(Step.GOODBYE, () -> context.promises().complete(result, null));
        }
    }

    // ---- from step to step

    /** Goes on at least to the end of that step, and then runs the action. */
    private void after(Step last, Runnable action) {
        readClock();
        boolean resting = waiters.isEmpty();
        waiters.add(new Waiter(last, action));
        // Listeners have gone on running since a drain.
        if (resting && (step == Step.WITHDRAW || step == Step.FINISH_LISTENERS)) {
            begin(step);
        }
        advanceSoon();
    }

    private void advanceSoon() {
        loop.command(this::advance);
    }

    private void advance() {
        cancelPoll.run();
        if (waiters.isEmpty() || loop.stopped()) {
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
            warnOfAbandoned();
            waiters.removeAll(due);
            due.forEach(waiter -> waiter.action.run());
        }
        if (stepEnded && step != Step.GOODBYE && !waiters.isEmpty()) {
            begin(Step.values()[step.ordinal() + 1]);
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
        defaults.onEnded(step, elapsed);
        if (step == Step.GOODBYE) {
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

    private void count(String what, int number) {
        abandoned.merge(what, number, Integer::sum);
    }

    private void warnOfAbandoned() {
        if (!abandoned.isEmpty()) {
            log.warn(
                    "node '{}' has run out of time to leave after {} ms, and abandons {}. Shorten that work, or allow the leave more time",
                    context.name(),
                    elapsed / 1_000_000,
                    abandoned.entrySet().stream()
                            .map(each -> each.getValue() + " " + each.getKey() + (each.getValue() == 1 ? "" : "s"))
                            .collect(Collectors.joining(", ")));
            abandoned.clear();
        }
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
