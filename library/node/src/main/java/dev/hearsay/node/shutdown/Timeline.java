package dev.hearsay.node.shutdown;

import dev.hearsay.node.feature.Stage;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.function.BooleanSupplier;

/**
 * The clock of a shutdown, and its current {@link Plan}. On the loop.
 *
 * <p>A pause of the process uses up the shutdown's time, as it uses up the supervisor's. But a member that has just resumed
 * has had no chance to reach a successor. So under the default deadlines, each stage keeps a few seconds.
 */
final class Timeline {
    /** A longer gap between two readings of the clock is a pause of the process. */
    private static final long PAUSE_NANOS = 1_000_000_000;

    /** Lets a member refute its failure and reach a successor. Pauses get this much back in all. */
    private static final long GRACE_NANOS = 3_000_000_000L;

    /** When the default deadlines expect SIGKILL. A process that resumes later has no such supervisor, so its pause does not count. */
    private static final long KILL_NANOS = 30_000_000_000L;

    private final NodeLoop loop;
    private final Intent intent;
    private final BooleanSupplier isRunning;
    private long elapsed;
    private long readAt;

    /** When the drain period ended. */
    private long drained;

    /** How much later than usual the default deadlines are. It is negative after {@link #startEarlier}. */
    private long delay;

    /** No default deadline is earlier. */
    private long floor;

    private long graceLeft = GRACE_NANOS;

    /** The stage that began last. */
    private Stage stage = Stage.DRAIN;

    /** The clock stands still unless {@code isRunning} holds. Call {@link #elapsed} before that changes. */
    Timeline(NodeLoop loop, Intent intent, BooleanSupplier isRunning) {
        this.loop = loop;
        this.intent = intent;
        this.isRunning = isRunning;
    }

    /** Updates the clock, and returns the nanoseconds since the shutdown began. */
    long elapsed() {
        long now = loop.nanoTime();
        long passed = isRunning.getAsBoolean() ? now - readAt : 0;
        readAt = now;
        if (passed <= PAUSE_NANOS || !plan().isDefault()) {
            elapsed += passed;
        } else if (elapsed + passed <= KILL_NANOS) {
            long had = plan().deadline(stage, false) - elapsed;
            elapsed += passed;
            graceLeft -= leaveAtLeast(Math.min(had, graceLeft));
        }
        return elapsed;
    }

    Plan plan() {
        return Plan.of(intent, drained, delay, floor);
    }

    /** A stage that begins late still gets the first seconds of its share. */
    void onBegin(Stage next) {
        long now = elapsed();
        Stage previous = stage;
        stage = next;
        if (previous == Stage.DRAIN) {
            drained = now;
        } else if (plan().isDefault()) {
            Plan.Span span = plan().span();
            var _ = leaveAtLeast(Math.min(span.deadline(next) - span.deadline(previous), GRACE_NANOS));
        }
    }

    /** Leaves the current stage that much time from now on, and returns how much it has gained. */
    private long leaveAtLeast(long nanos) {
        long gain = nanos - Math.max(0, plan().deadline(stage, false) - elapsed);
        if (gain <= 0) {
            return 0;
        }
        floor = elapsed + nanos;
        return gain;
    }

    /** Postpones the default deadlines, because a step has been allowed to overrun that stage's. */
    void onEndedLate(Stage late) {
        long now = elapsed();
        delay += plan().overrun(late, now);
    }

    /** Counts time that the process has spent before the shutdown against the default, up to the share of its work. */
    void startEarlier(long nanos) {
        delay = -Math.min(nanos, Plan.DEFAULT.deadline(Stage.FINISH_WORK));
    }

    /** Returns whether a step has been allowed to run so long that the default timeout is out of reach. */
    boolean isOverdue() {
        return delay > Plan.GOODBYE_NANOS;
    }
}
