package dev.hearsay.node.shutdown;

import dev.hearsay.node.feature.Stage;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The clock of a shutdown, and its current {@link Plan}. On the loop.
 *
 * <p>A pause of the process uses up the supervisor's time, so it can postpone the default deadlines only by a few seconds. But
 * a member that resumes beyond them has had no chance to reach a successor. So its remaining stages keep a little time each.
 */
final class Timeline {
    /** A longer gap between two readings of the clock is a pause of the process. */
    private static final long PAUSE_NANOS = 1_000_000_000;

    /** How far pauses postpone the default deadlines in all. The shutdown still ends before {@link #KILL_NANOS}. */
    private static final long MAX_POSTPONED_NANOS = 3_000_000_000L;

    /** Lets a member refute its failure and reach a successor. */
    private static final long GRACE_NANOS = 3_000_000_000L;

    /** When the default deadlines expect SIGKILL. A process that resumes later has no such supervisor, so its pause does not count. */
    private static final long KILL_NANOS = 30_000_000_000L;

    /** The stages that wait for other members. Grace for the application's own waits would come out of their time. */
    private static final Set<Stage> AWAITING_OTHERS =
            EnumSet.of(Stage.MOVE_PARTITIONS, Stage.HAND_OFF, Stage.LATE_MOVE, Stage.GOODBYE);

    private final NodeLoop loop;
    private final Intent intent;
    private final BooleanSupplier isRunning;
    private long elapsed;
    private long readAt;

    /** When the drain period ended. */
    private long drained;

    /** How much later than usual the default deadlines are. It is negative after {@link #startEarlier}. */
    private long delay;

    /** How far pauses have postponed them besides. */
    private long postponed;

    /** No default deadline is earlier. */
    private long floor;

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
            countPause(passed);
        }
        return elapsed;
    }

    private void countPause(long nanos) {
        long had = plan().deadline(stage, false) - elapsed;
        elapsed += nanos;
        postponed = Math.min(postponed + nanos, MAX_POSTPONED_NANOS);
        // A series of short pauses must not hold the member in one stage.
        if (nanos > MAX_POSTPONED_NANOS && AWAITING_OTHERS.contains(stage)) {
            grantGrace(had);
        }
    }

    Plan plan() {
        return Plan.of(intent, drained, delay + postponed, floor);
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
            grantGrace(span.deadline(next) - span.deadline(previous));
        }
    }

    /** Lets the current stage run that long from now on, up to {@link #GRACE_NANOS}. */
    private void grantGrace(long nanos) {
        long until = elapsed + Math.min(nanos, GRACE_NANOS);
        if (until > plan().deadline(stage, false)) {
            floor = until;
        }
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
