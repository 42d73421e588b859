package dev.hearsay.api.internal;

import java.time.Duration;

/** The feature behind the agent's {@code leave_budget} and Spring's {@code hearsay.leave-budget}. Any thread. */
public interface LeaveBudget {
    /**
     * Like {@link dev.hearsay.api.GracefulLeave#timeout}, but the time counts from the end of the drain period. The time
     * between the end of {@link dev.hearsay.api.GracefulLeave#drain} and the rest of the leave does not count.
     *
     * @param time zero, the default, for no budget
     * @throws IllegalArgumentException if it is negative
     */
    void budget(Duration time);
}
