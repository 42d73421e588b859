package dev.hearsay.node.shutdown;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Translates all timeout settings, including the older ones, into a deadline for each stage.
 *
 * <p>The drain period comes first. The remaining time is divided by {@link Stage#deadline}, so a step can use what earlier steps
 * have left over, but never what later steps need. A time that the application has set is a hard limit. The default is
 * not: a step may be allowed to end late, which postpones the later steps.
 *
 * <p>Times are nanoseconds since the shutdown began. Any thread may change a setting; the rest runs on the loop.
 */
final class Deadlines {
    /** Fits a supervisor that kills after 30 s, as Kubernetes does. */
    private static final long DEFAULT_TIMEOUT = 25_000_000_000L;

    /** The drain period of {@code open()} and Spring. The default timeout includes this much. */
    private static final long DEFAULT_DRAIN = 2_000_000_000;

    private static final long UNSET = -1;

    private volatile long timeout;
    private volatile long budget;
    private volatile long drain = UNSET;
    private volatile boolean drainsByDefault;

    private boolean byFramework;
    private long workTimeout = UNSET;
    private long closeBegan;
    private long closeTimeout;
    private long drainEnded;
    private long postponed;

    /** Checks a setting, and cuts it to a day, so that sums cannot overflow. */
    static long toNanos(String setting, Duration time) {
        if (requireNonNull(time, setting + " is null").isNegative()) {
            throw new IllegalArgumentException(setting + " is " + time + ": must be zero or more");
        }
        return (time.toDays() > 0 ? Duration.ofDays(1) : time).toNanos();
    }

    void setTimeout(Duration time) {
        timeout = toNanos("time", time);
    }

    void setBudget(Duration time) {
        budget = toNanos("time", time);
    }

    void setDrain(Duration time) {
        drain = toNanos("time", time);
    }

    void setWorkTimeout(long time) {
        workTimeout = time;
    }

    void onFrameworkBegun() {
        byFramework = true;
    }

    /** Gives a member that has callers a drain period, unless the application sets one. */
    void drainByDefault() {
        drainsByDefault = true;
    }

    /** Adds the limit of {@code leaveOnClose}, which counts from the close. */
    void closeWithin(long now, long time) {
        closeBegan = now;
        closeTimeout = time;
    }

    /** Counts time that the process has spent before the leave against the default, up to the share of the first step. */
    void startEarlier(long time) {
        postponed = -Math.min(time, Stage.FINISH_WORK.deadline(DEFAULT_TIMEOUT));
    }

    /** Returns the drain period, which leaves half of each hard limit to the later steps. */
    long drain(boolean hasCallers) {
        long wanted = drain != UNSET ? drain : drainsByDefault && hasCallers ? DEFAULT_DRAIN : 0;
        return Math.min(
                timeout > 0 ? Math.min(wanted, timeout / 2) : wanted,
                closeTimeout > 0 ? closeBegan + closeTimeout / 2 : wanted);
    }

    long of(Stage stage) {
        return of(stage, false);
    }

    /** A step may end late if it has a timeout of its own, or protects what is worth more than a punctual leave message. */
    long of(Stage stage, boolean mayEndLate) {
        // A framework closes the cluster late in its shutdown, so the time of leaveOnClose is no measure for the whole.
        boolean explicit = timeout > 0 || budget > 0 || (closeTimeout > 0 && !byFramework);
        return explicit || mayEndLate ? hard(stage) : Math.min(hard(stage), byDefault(stage));
    }

    boolean hasWorkTimeout() {
        return workTimeout != UNSET;
    }

    long ofWork(long began) {
        return hasWorkTimeout() ? began + workTimeout : Long.MAX_VALUE;
    }

    private long afterDrain(Stage stage, long time) {
        return drainEnded + stage.deadline(time);
    }

    /** Returns the step's deadline by the times that the application has set, or {@link Long#MAX_VALUE} for none. */
    long hard(Stage stage) {
        return Math.min(
                within(stage, 0, timeout),
                Math.min(within(stage, drainEnded, budget), within(stage, closeBegan, closeTimeout)));
    }

    /** Returns when the wait for the last callbacks ends, if the application has set the shutdown timeout. */
    OptionalLong lastCallbacks() {
        long time = timeout;
        return time == 0 ? OptionalLong.empty() : OptionalLong.of(Stage.GONE.deadline(time));
    }

    private long within(Stage stage, long began, long time) {
        long start = Math.max(began, drainEnded);
        return time == 0 ? Long.MAX_VALUE : start + stage.deadline(began + time - start);
    }

    private long byDefault(Stage stage) {
        return postponed + afterDrain(stage, DEFAULT_TIMEOUT - Math.min(drainEnded, DEFAULT_DRAIN));
    }

    /** Returns whether a step has been allowed to run so long that the default timeout is out of reach. */
    boolean isOverdue() {
        return postponed > Stage.GOODBYE_NANOS;
    }

    void onEnded(Stage stage, long now) {
        if (stage == Stage.DRAIN) {
            drainEnded = now;
        } else {
            postponed += Math.max(0, now - byDefault(stage));
        }
    }
}
