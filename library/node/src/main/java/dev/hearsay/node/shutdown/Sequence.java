package dev.hearsay.node.shutdown;

import dev.hearsay.node.runtime.NodeLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Runs a list of steps, as far as callers have asked. On the loop.
 *
 * <p>Steps are polled, because reporting to the loop would cost each of the application's callbacks time. The clock
 * stands still while no caller waits, so a framework's own work between two calls does not count.
 */
final class Sequence {
    private static final long POLL_NANOS = 10_000_000;

    /**
     * One step of a shutdown.
     *
     * @param deadline by {@link #elapsed}; read at each poll
     * @param abandon runs if the step is not done by its deadline, and accounts for what is lost
     */
    record Step(Stage stage, Runnable begin, BooleanSupplier isDone, LongSupplier deadline, Runnable abandon) {
        Step(Stage stage, Runnable begin, BooleanSupplier isDone, LongSupplier deadline) {
            this(stage, begin, isDone, deadline, () -> {});
        }

        /** Returns a step that waits for nothing. */
        static Step of(Stage stage, Runnable action) {
            return new Step(stage, action, () -> true, () -> 0);
        }
    }

    private record Waiter(Stage last, Runnable action) {}

    private final NodeLoop loop;
    private final Deadlines deadlines;
    private final List<Waiter> waiters = new ArrayList<>();
    private final AtomicLong polls = new AtomicLong();
    private List<Step> steps = List.of();
    private Executor pace = Runnable::run;
    private int index;
    private boolean stepEnded;
    private Runnable cancelPoll = () -> {};
    private long elapsed;
    private long readAt;

    Sequence(NodeLoop loop, Deadlines deadlines) {
        this.loop = loop;
        this.deadlines = deadlines;
    }

    /** Begins the first step, and drops any earlier list with its callers. The executor leads from one step to the next. */
    void start(List<Step> list, Executor betweenSteps) {
        elapsed();
        waiters.clear();
        steps = list;
        pace = betweenSteps;
        enter(0);
    }

    /** Goes on at least to the end of that stage, and then runs the action. */
    void runThrough(Stage last, Runnable action) {
        elapsed();
        waiters.add(new Waiter(last, action));
        pace.execute(this::advance);
    }

    /** Goes back to the beginning of that stage. */
    void repeat(Stage stage) {
        enter(steps.stream().map(Step::stage).toList().indexOf(stage));
    }

    boolean hasBegun(Stage stage) {
        return !steps.isEmpty() && !steps.get(index).stage.isBefore(stage);
    }

    boolean hasEnded(Stage stage) {
        return hasBegun(stage) && (stepEnded || steps.get(index).stage != stage);
    }

    /** Updates the clock, and returns the nanoseconds since the shutdown began. */
    long elapsed() {
        long now = loop.nanoTime();
        elapsed += waiters.isEmpty() ? 0 : now - readAt;
        readAt = now;
        return elapsed;
    }

    /** Any thread. */
    long polls() {
        return polls.get();
    }

    /** Looks at the step without waiting for the next poll. */
    void wake() {
        loop.command(this::advance);
    }

    private void advance() {
        cancelPoll.run();
        if (waiters.isEmpty() || loop.stopped()) {
            return;
        }
        polls.incrementAndGet();
        stepEnded = stepEnded || tryEnd(steps.get(index));
        List<Waiter> due = waiters.stream().filter(each -> hasEnded(each.last)).toList();
        waiters.removeAll(due);
        due.forEach(each -> each.action.run());
        if (stepEnded && !waiters.isEmpty() && index + 1 < steps.size()) {
            enter(index + 1);
            pace.execute(this::advance);
        }
    }

    private void enter(int next) {
        index = next;
        stepEnded = false;
        steps.get(next).begin.run();
    }

    private boolean tryEnd(Step step) {
        if (!step.isDone.getAsBoolean()) {
            long left = step.deadline.getAsLong() - elapsed();
            if (left > 0) {
                cancelPoll = loop.schedule(this::advance, Math.min(left, POLL_NANOS));
                return false;
            }
            step.abandon.run();
        }
        deadlines.onEnded(step.stage, elapsed());
        return true;
    }
}
