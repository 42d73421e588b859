package dev.hearsay.node.shutdown;

import dev.hearsay.node.feature.HandsOver.TimeLeft;
import dev.hearsay.node.feature.Stage;

/**
 * The deadlines of a shutdown, in nanoseconds since it began.
 *
 * <p>Each limit is a span of time after the drain period, in which each stage has a {@linkplain #secondsOf25 fixed
 * place}. A stage can therefore use what earlier stages have left over, but never what later ones need. The earliest
 * deadline applies. Only {@code byDefault} may be overrun.
 */
record Plan(Span byDefault, Span timeout, Span budget, Span leaveOnClose) {
    /** Fits a supervisor that kills after 30 s, as Kubernetes does. */
    static final Span DEFAULT = new Span(0, 25_000_000_000L);

    /** The drain period of {@code open()} and Spring. The default timeout includes this much. */
    private static final long DEFAULT_DRAIN_NANOS = 2_000_000_000;

    /** Reserved for the leave message, or a quarter of the time if that is less. On a LAN the leave message takes 0.3 s. */
    static final long GOODBYE_NANOS = 1_000_000_000;

    /** A quarter of the partitions' default {@code leaveTimeout}, which applies however long the shutdown may take. */
    private static final long MAX_PUBLISH_NANOS = 5_000_000_000L;

    /** Lets a healthy subscriber confirm, even if the shutdown is late. A guess. */
    private static final long MIN_PUBLISH_NANOS = 250_000_000;

    /** A request's default timeout is 10 s, and the partitions' default {@code leaveTimeout} is 20 s. */
    private static int secondsOf25(Stage stage) {
        return switch (stage) {
            case DRAIN -> 0;
            case STOP_SERVERS, FINISH_WORK -> 10;
            case MOVE_PARTITIONS -> 20;
            case FINISH_LISTENERS -> 21;
            case AWAIT_FRAMEWORK, LAST_WRITES -> 22;
            case HAND_OFF, REPORT -> 24;
            case GOODBYE, GONE, CLOSE -> 25;
        };
    }

    record Span(long begin, long end) {
        static final Span UNLIMITED = new Span(0, Long.MAX_VALUE);

        /** Scales the stage's place to this span. The last tenth of the goodbye is for closing ports and files. */
        long deadline(Stage stage) {
            // The drain period ends by itself, before the span begins.
            if (end == Long.MAX_VALUE || stage == Stage.DRAIN) {
                return Long.MAX_VALUE;
            }
            long goodbye = Math.min((end - begin) / 4, GOODBYE_NANOS);
            return stage.isBefore(Stage.GOODBYE)
                    ? begin + (end - begin - goodbye) / secondsOf25(Stage.REPORT) * secondsOf25(stage)
                    : end - goodbye / 10;
        }
    }

    /** Returns the drain period, which leaves half of each limit to the later stages. */
    static long drainPeriod(Intent intent, boolean hasCallers) {
        long byDefault = intent.drainsByDefault && hasCallers ? DEFAULT_DRAIN_NANOS : 0;
        long wanted = intent.drain == Intent.UNSET ? byDefault : intent.drain;
        Span close = intent.leaveOnClose;
        long halfOfClose = close.begin + (close.end - close.begin) / 2;
        return Math.min(intent.timeout > 0 ? Math.min(wanted, intent.timeout / 2) : wanted, halfOfClose);
    }

    /**
     * @param drained when the drain period ended
     * @param delay by how much earlier steps have overrun the default deadlines
     */
    static Plan of(Intent intent, long drained, long delay) {
        Span close = intent.leaveOnClose;
        // A framework closes the cluster late in its shutdown, so the time of leaveOnClose is no measure for the whole.
        boolean explicit =
                intent.timeout > 0 || intent.budget > 0 || (!close.equals(Span.UNLIMITED) && !intent.byFramework);
        long defaultEnd = DEFAULT.end + Math.max(0, drained - DEFAULT_DRAIN_NANOS);
        return new Plan(
                explicit ? Span.UNLIMITED : new Span(drained + delay, defaultEnd + delay),
                intent.timeout > 0 ? new Span(drained, intent.timeout) : Span.UNLIMITED,
                intent.budget > 0 ? new Span(drained, drained + intent.budget) : Span.UNLIMITED,
                new Span(Math.max(drained, close.begin), close.end));
    }

    long deadline(Stage stage, boolean mayEndLate) {
        long hard = Math.min(timeout.deadline(stage), Math.min(budget.deadline(stage), leaveOnClose.deadline(stage)));
        return mayEndLate ? hard : Math.min(hard, byDefault.deadline(stage));
    }

    Plan onlyTimeout() {
        return new Plan(Span.UNLIMITED, timeout, Span.UNLIMITED, Span.UNLIMITED);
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
