package dev.hearsay.node;

import static java.util.Objects.requireNonNull;

import dev.hearsay.node.Departure.Step;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * The one table of a shutdown's deadlines, and the settings that feed it.
 *
 * <p>The drain period comes first. The remaining time is divided by {@link #share}, so a step can use what earlier steps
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

    /** Reserved for the leave message, or a quarter of the time if that is less. On a LAN the leave message takes 0.3 s. */
    private static final long GOODBYE = 1_000_000_000;

    private static final long UNSET = -1;

    private volatile long timeout;
    private volatile long budget;
    private volatile long drain = UNSET;
    private volatile boolean drainsByDefault;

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

    /** Returns the step's deadline within that time. For 25 s, the factors below are seconds. */
    static long share(Step step, long time) {
        long goodbye = Math.min(time / 4, GOODBYE);
        long unit = (time - goodbye) / 24;
        return switch (step) {
            case DRAIN -> 0;
            // The default timeout of a request.
            case STOP_SERVERS, FINISH_WORK -> 10 * unit;
            // The partitions' default leaveTimeout.
            case HAND_OVER -> 20 * unit;
            case FINISH_LISTENERS -> 21 * unit;
            case AWAIT_FRAMEWORK, LAST_WRITES -> 22 * unit;
            case HAND_OFF -> 24 * unit;
            // The rest is for closing ports and files.
            case GOODBYE -> time - goodbye / 10;
        };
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
        postponed = -Math.min(time, share(Step.FINISH_WORK, DEFAULT_TIMEOUT));
    }

    /** Returns the drain period, which leaves half of each hard limit to the later steps. */
    long drain(boolean hasCallers) {
        long wanted = drain != UNSET ? drain : drainsByDefault && hasCallers ? DEFAULT_DRAIN : 0;
        return Math.min(
                timeout > 0 ? Math.min(wanted, timeout / 2) : wanted,
                closeTimeout > 0 ? closeBegan + closeTimeout / 2 : wanted);
    }

    /** Returns whether the application has set a timeout or a budget. */
    boolean hasTimeout() {
        return timeout > 0 || budget > 0;
    }

    boolean hasCloseTimeout() {
        return closeTimeout > 0;
    }

    /** Returns the step's deadline by the times that the application has set, or {@link Long#MAX_VALUE} for none. */
    long hard(Step step) {
        return Math.min(
                within(step, 0, timeout),
                Math.min(within(step, drainEnded, budget), within(step, closeBegan, closeTimeout)));
    }

    /** Returns when the wait for the last callbacks ends, if the application has set the shutdown timeout. */
    OptionalLong lastCallbacks() {
        long time = timeout;
        return time == 0 ? OptionalLong.empty() : OptionalLong.of(within(Step.GOODBYE, 0, time));
    }

    private long within(Step step, long began, long time) {
        long start = Math.max(began, drainEnded);
        return time == 0 ? Long.MAX_VALUE : start + share(step, began + time - start);
    }

    /** Returns the step's default deadline. */
    long byDefault(Step step) {
        return postponed + drainEnded + share(step, DEFAULT_TIMEOUT - Math.min(drainEnded, DEFAULT_DRAIN));
    }

    /** Returns whether a step has been allowed to run so long that the default timeout is out of reach. */
    boolean isOverdue() {
        return postponed > GOODBYE;
    }

    void onEnded(Step step, long now) {
        if (step == Step.DRAIN) {
            drainEnded = now;
        } else {
            postponed += Math.max(0, now - byDefault(step));
        }
    }
}
