package dev.hearsay.agent.remote;

import dev.hearsay.api.State;
import java.time.Duration;

/**
 * How many other members a client's writes wait for, and how long.
 *
 * @param members a number, or -1 for all live members
 */
public record Confirm(int members, Duration timeout) {
    /** Writes wait for nobody. */
    public static final Confirm NONE = new Confirm(0, State.CONFIRM_TIMEOUT);

    private static final int ALL = -1;

    /** Well below the time after which the agent gives up any request. */
    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(1);

    /**
     * Parses a number or {@code all}.
     *
     * @throws IllegalArgumentException with the rule
     */
    public static Confirm parse(String text) {
        if (text.equalsIgnoreCase("all")) {
            return new Confirm(ALL, State.CONFIRM_TIMEOUT);
        }
        if (!text.matches("[0-9]{1,9}")) {
            throw new IllegalArgumentException("must be a number of other members, such as 1, or all");
        }
        return new Confirm(Integer.parseInt(text), State.CONFIRM_TIMEOUT);
    }

    /**
     * Returns a copy with another timeout.
     *
     * @throws IllegalArgumentException with the rule
     */
    public Confirm within(Duration time) {
        if (!waits()) {
            throw new IllegalArgumentException("needs confirm to be 1 or more, or all");
        }
        if (time.isNegative() || time.isZero() || time.compareTo(MAX_TIMEOUT) > 0) {
            throw new IllegalArgumentException("must be more than zero, and at most 1m");
        }
        return new Confirm(members, time);
    }

    public boolean waits() {
        return members != 0;
    }

    /** Returns the view of the state whose writes wait in this way. */
    public State applyTo(State state) {
        if (!waits()) {
            return state;
        }
        return members == ALL ? state.confirmedByAll(timeout) : state.confirmedBy(members, timeout);
    }

    /** Returns what {@link #parse} reads. */
    @Override
    public String toString() {
        return members == ALL ? "all" : String.valueOf(members);
    }
}
