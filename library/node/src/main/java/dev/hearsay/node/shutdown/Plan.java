package dev.hearsay.node.shutdown;

import dev.hearsay.node.feature.HandsOver.TimeLeft;
import dev.hearsay.node.feature.Stage;
import dev.hearsay.node.feature.Step;

/**
 * The deadlines of a shutdown, in nanoseconds since it began.
 *
 * <p>The last second before the timeout is for the goodbye. The other {@link Stages} share the time between the drain period
 * and that second in 24ths, so each can use what earlier stages have left over, but never what later ones need:
 *
 * <pre>
 *   deadline = drain + (timeout - 1 s - drain) × the stage's second / 24
 *
 *   timeout   drain   work (10)   partitions (20)   shared state (24)   goodbye (25)
 *   25 s      0       10 s        20 s              24 s                24.9 s
 *   49 s      0       20 s        40 s              48 s                48.9 s
 *   30 s      5 s     15 s        25 s              29 s                29.9 s
 * </pre>
 *
 * <p>A timeout that the application has set is strict. The default of 25 s gives way twice: a drain period above 2 s adds
 * its excess, and a step that {@linkplain Step#lateIf may end late} postpones the later deadlines by its overrun.
 * The {@link Timeline} keeps a pause of the process from taking all of a stage's time.
 *
 * @param span from the end of the drain period to the timeout
 * @param isDefault whether the application has set no timeout
 * @param budget from the end of the drain period to that of the leave budget. The earlier deadline applies
 * @param floor no deadline of the span is earlier
 */
record Plan(Span span, boolean isDefault, Span budget, long floor) {
    /** Stands in the table for the drain period, which ends by itself. */
    static final int NO_DEADLINE = -1;

    /** The table's seconds before the goodbye. */
    private static final int SHARED_SECONDS = 24;

    /** Fits a supervisor that kills after 30 s, as Kubernetes does. */
    static final Span DEFAULT = new Span(0, 25_000_000_000L);

    /** The drain period of a member with callers. The default timeout includes this much. */
    private static final long DEFAULT_DRAIN_NANOS = 2_000_000_000;

    /** Reserved for the leave message, or a quarter of the time if that is less. On a LAN the leave message takes 0.3 s. */
    static final long GOODBYE_NANOS = 1_000_000_000;

    /** A quarter of the partitions' default {@code leaveTimeout}, which applies however long the shutdown may take. */
    private static final long MAX_PUBLISH_NANOS = 5_000_000_000L;

    /** Lets a healthy subscriber confirm, even if the shutdown is late. A guess. */
    private static final long MIN_PUBLISH_NANOS = 250_000_000;

    record Span(long begin, long end) {
        static final Span UNLIMITED = new Span(0, Long.MAX_VALUE);

        /** The last tenth of the goodbye's time is for closing ports and files. */
        long deadline(Stage stage) {
            int second = Stages.secondOf(stage);
            if (end == Long.MAX_VALUE || second == NO_DEADLINE) {
                return Long.MAX_VALUE;
            }
            long goodbye = Math.min((end - begin) / 4, GOODBYE_NANOS);
            long shared = end - goodbye - begin;
            return second <= SHARED_SECONDS ? begin + shared / SHARED_SECONDS * second : end - goodbye / 10;
        }
    }

    /** Returns the drain period, which leaves half of each limit to the later stages. */
    static long drainPeriod(Intent intent, boolean hasCallers) {
        long byDefault = hasCallers ? DEFAULT_DRAIN_NANOS : 0;
        long wanted = intent.drain == Intent.UNSET ? byDefault : intent.drain;
        return intent.timeout > 0 ? Math.min(wanted, intent.timeout / 2) : wanted;
    }

    /**
     * @param drained when the drain period ended
     * @param delay by how much pauses and late steps have postponed the default deadlines
     * @param floor no default deadline is earlier
     */
    static Plan of(Intent intent, long drained, long delay, long floor) {
        Span budget = intent.budget > 0 ? new Span(drained, drained + intent.budget) : Span.UNLIMITED;
        if (intent.timeout > 0) {
            return new Plan(new Span(drained, intent.timeout), false, budget, 0);
        } else if (intent.budget > 0) {
            return new Plan(Span.UNLIMITED, false, budget, 0);
        }
        // A pause may have prolonged the drain period.
        long begin = Math.min(drained, drainPeriod(intent, true));
        long end = DEFAULT.end + Math.max(0, begin - DEFAULT_DRAIN_NANOS);
        return new Plan(new Span(begin + delay, end + delay), true, budget, floor);
    }

    long deadline(Stage stage, boolean mayEndLate) {
        long own = isDefault && mayEndLate ? Long.MAX_VALUE : Math.max(span.deadline(stage), floor);
        return Math.min(own, budget.deadline(stage));
    }

    /** Returns by how much a stage that ends at that time postpones the default deadlines. */
    long overrun(Stage stage, long endedAt) {
        return isDefault ? Math.max(0, endedAt - span.deadline(stage)) : 0;
    }

    /** Returns this plan without the default and the budget. */
    Plan onlyTimeout() {
        return new Plan(isDefault ? Span.UNLIMITED : span, false, Span.UNLIMITED, 0);
    }

    /** A publish gets a quarter of the partitions' time while they move, and then half of what they have left over. */
    TimeLeft timeLeft(Stage stage, long now) {
        long move = Math.max(0, deadline(Stage.MOVE_PARTITIONS, false) - now);
        long publish = stage == Stage.MOVE_PARTITIONS ? Math.min(MAX_PUBLISH_NANOS, move / 4) : move / 2;
        return new TimeLeft(
                Math.max(0, deadline(stage, false) - now),
                Math.max(0, deadline(stage, true) - now),
                Math.max(MIN_PUBLISH_NANOS, publish));
    }
}
