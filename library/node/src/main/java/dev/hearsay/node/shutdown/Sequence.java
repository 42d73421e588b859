package dev.hearsay.node.shutdown;

import dev.hearsay.node.feature.Loss;
import dev.hearsay.node.feature.Stage;
import dev.hearsay.node.feature.Step;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the stages forward, as far as callers have asked. A stage ends when each of its steps is done, or is abandoned at its
 * deadline. On the loop.
 *
 * <p>Steps are polled, because reporting to the loop would cost each of the application's callbacks time. The clock
 * stands still while no caller waits, so a framework's own work between two calls does not count.
 */
final class Sequence {
    private static final long POLL_NANOS = 10_000_000;

    private record Waiter(Stage last, Runnable action) {}

    private final NodeLoop loop;
    private final Timeline timeline;
    private final Function<Stage, List<Step>> onBegin;
    private final List<Waiter> waiters = new ArrayList<>();
    private final Map<Loss, IntSupplier> losses = new ConcurrentHashMap<>();
    private final AtomicLong polls = new AtomicLong();
    private Runnable cancelPoll = () -> {};

    private @Nullable Stage current;
    private boolean stageEnded;

    /** The unfinished steps of the current stage. */
    private final List<Step> open = new ArrayList<>();

    /** The unfinished steps of {@link Stages#finishNewWork}. The current stage and its callers wait behind them. */
    private final List<Step> newWork = new ArrayList<>();

    /** Whether one of the awaited steps has been allowed to overrun its default deadline. */
    private boolean late;

    /** {@code onBegin} begins a stage, and returns its steps. */
    Sequence(NodeLoop loop, Intent intent, Function<Stage, List<Step>> onBegin) {
        this.loop = loop;
        this.timeline = new Timeline(loop, intent, () -> !waiters.isEmpty());
        this.onBegin = onBegin;
    }

    // ---- what callers ask for

    /** Goes on at least to the end of that stage, and then runs the action. */
    void runThrough(Stage last, Runnable action) {
        timeline.elapsed();
        waiters.add(new Waiter(last, action));
        if (current == null) {
            beginNextStage();
        }
        wake();
    }

    /** Drops the actions of earlier callers. */
    void dropWaiters() {
        timeline.elapsed();
        waiters.clear();
    }

    void addToStage(List<Step> steps) {
        add(open, steps);
    }

    void addNewWork(List<Step> steps) {
        add(newWork, steps);
    }

    private void add(List<Step> unfinished, List<Step> steps) {
        steps.forEach(step -> step.losses().forEach(losses::putIfAbsent));
        unfinished.addAll(steps);
    }

    /** Looks at the steps without waiting for the next poll. */
    void wake() {
        loop.command(this::advance);
    }

    // ---- progress

    private void advance() {
        cancelPoll.run();
        Stage stage = current;
        if (stage == null || waiters.isEmpty() || loop.stopped()) {
            return;
        }
        polls.incrementAndGet();
        boolean waitIsOver;
        if (awaitsNewWork()) {
            waitIsOver = poll(newWork, Stage.FINISH_LISTENERS);
        } else {
            stageEnded = stageEnded || poll(open, stage);
            waitIsOver = stageEnded;
        }
        List<Waiter> due = waiters.stream().filter(this::isDue).toList();
        waiters.removeAll(due);
        due.forEach(each -> each.action.run());
        if (waitIsOver && !waiters.isEmpty() && stage != Stage.CLOSE) {
            if (stageEnded) {
                beginNextStage();
            }
            wake();
        }
    }

    private boolean isDue(Waiter waiter) {
        return hasEnded(waiter.last) && (waiter.last.isBefore(Stage.FINISH_LISTENERS) || !awaitsNewWork());
    }

    private void beginNextStage() {
        current = current == null ? Stage.DRAIN : Stage.values()[current.ordinal() + 1];
        stageEnded = false;
        open.clear();
        timeline.onBegin(current);
        addToStage(onBegin.apply(current));
    }

    /** Removes the steps that are done, abandons those that have missed the stage's deadline, and returns whether none is left. */
    private boolean poll(List<Step> steps, Stage stage) {
        long now = timeline.elapsed();
        Plan plan = timeline.plan();
        long pause = POLL_NANOS;
        for (Step step : List.copyOf(steps)) {
            long left = plan.deadline(stage, step.mayEndLate().getAsBoolean()) - now;
            if (step.isDone().getAsBoolean()) {
                steps.remove(step);
            } else if (left > 0) {
                pause = Math.min(pause, left);
                late |= now >= plan.deadline(stage, false);
            } else {
                steps.remove(step);
                step.abandon().run();
            }
        }
        if (!steps.isEmpty()) {
            cancelPoll = loop.schedule(this::advance, pause);
        } else if (late) {
            late = false;
            timeline.onEndedLate(stage);
        }
        return steps.isEmpty();
    }

    boolean hasBegun(Stage stage) {
        return current != null && !current.isBefore(stage);
    }

    boolean hasEnded(Stage stage) {
        return hasBegun(stage) && (stageEnded || current != stage);
    }

    boolean awaitsNewWork() {
        return !newWork.isEmpty();
    }

    /** Returns what the steps have lost so far. Any thread may ask for partition states. */
    int lost(Loss kind) {
        return losses.getOrDefault(kind, () -> 0).getAsInt();
    }

    /** Any thread. */
    long polls() {
        return polls.get();
    }

    Timeline timeline() {
        return timeline;
    }
}
