package dev.hearsay.node.shutdown;

import dev.hearsay.node.feature.Loss;
import dev.hearsay.node.feature.Stage;
import dev.hearsay.node.feature.Step;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the stages, as far as callers have asked. A stage ends when each of its steps is done or abandoned. On the loop.
 *
 * <p>Steps are polled, because reporting to the loop would cost each of the application's callbacks time. The clock
 * stands still while no caller waits, so a framework's own work between two calls does not count.
 */
final class Sequence {
    private static final long POLL_NANOS = 10_000_000;

    private record Waiter(Stage last, Runnable action) {}

    private final NodeLoop loop;
    private final Intent intent;
    private final Consumer<Stage> onBegin;
    private final List<Waiter> waiters = new ArrayList<>();
    private final Map<Loss, IntSupplier> losses = new ConcurrentHashMap<>();
    private final List<Step> open = new ArrayList<>();
    private final AtomicLong polls = new AtomicLong();
    private Executor betweenStages;
    private @Nullable Stage current;
    private boolean stageEnded;
    private Runnable cancelPoll = () -> {};
    private long elapsed;
    private long readAt;
    private long drained;
    private long delay;

    /** {@code onBegin} {@linkplain #add adds} the steps of a stage. */
    Sequence(NodeLoop loop, Intent intent, Consumer<Stage> onBegin) {
        this.loop = loop;
        this.intent = intent;
        this.onBegin = onBegin;
        this.betweenStages = loop::command;
    }

    /** Goes on at least to the end of that stage, and then runs the action. */
    void runThrough(Stage last, Runnable action) {
        elapsed();
        waiters.add(new Waiter(last, action));
        if (current == null) {
            enter(Stage.DRAIN);
        }
        betweenStages.execute(this::advance);
    }

    /** Drops the earlier callers, and lets nothing else run on the loop between two stages. */
    void hurry() {
        elapsed();
        waiters.clear();
        betweenStages = Runnable::run;
    }

    void enter(Stage stage) {
        current = stage;
        stageEnded = false;
        open.clear();
        onBegin.accept(stage);
    }

    void add(Step step) {
        step.losses().forEach(losses::putIfAbsent);
        open.add(step);
    }

    boolean hasBegun(Stage stage) {
        return current != null && !current.isBefore(stage);
    }

    boolean hasEnded(Stage stage) {
        return hasBegun(stage) && (stageEnded || current != stage);
    }

    /** Returns what the steps have lost so far. Any thread may ask for partition states. */
    int lost(Loss kind) {
        return losses.getOrDefault(kind, () -> 0).getAsInt();
    }

    /** Any thread. */
    long polls() {
        return polls.get();
    }

    Plan plan() {
        return Plan.of(intent, drained, delay);
    }

    /** Counts time that the process has spent before the shutdown against the default, up to the share of its work. */
    void startEarlier(long nanos) {
        delay = -Math.min(nanos, Plan.DEFAULT.deadline(Stage.FINISH_WORK));
    }

    /** Returns whether a step has been allowed to run so long that the default timeout is out of reach. */
    boolean isOverdue() {
        return delay > Plan.GOODBYE_NANOS;
    }

    /** Updates the clock, and returns the nanoseconds since the shutdown began. */
    long elapsed() {
        long now = loop.nanoTime();
        elapsed += waiters.isEmpty() ? 0 : now - readAt;
        readAt = now;
        return elapsed;
    }

    /** Looks at the steps without waiting for the next poll. */
    void wake() {
        loop.command(this::advance);
    }

    private void advance() {
        cancelPoll.run();
        Stage stage = current;
        if (stage == null || waiters.isEmpty() || loop.stopped()) {
            return;
        }
        polls.incrementAndGet();
        stageEnded = stageEnded || tryEnd(stage);
        List<Waiter> due = waiters.stream().filter(each -> hasEnded(each.last)).toList();
        waiters.removeAll(due);
        due.forEach(each -> each.action.run());
        if (stageEnded && !waiters.isEmpty() && stage != Stage.CLOSE) {
            enter(Stage.values()[stage.ordinal() + 1]);
            betweenStages.execute(this::advance);
        }
    }

    private boolean tryEnd(Stage stage) {
        Plan plan = plan();
        long pause = POLL_NANOS;
        for (Step step : List.copyOf(open)) {
            long left = plan.deadline(stage, step.mayEndLate().getAsBoolean()) - elapsed();
            if (step.isDone().getAsBoolean()) {
                open.remove(step);
            } else if (left > 0) {
                pause = Math.min(pause, left);
            } else {
                open.remove(step);
                step.abandon().run();
            }
        }
        if (!open.isEmpty()) {
            cancelPoll = loop.schedule(this::advance, pause);
        } else if (stage == Stage.DRAIN) {
            drained = elapsed();
        } else {
            delay += plan.overrun(stage, elapsed());
        }
        return open.isEmpty();
    }
}
