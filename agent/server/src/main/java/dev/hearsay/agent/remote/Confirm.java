package dev.hearsay.agent.remote;

import dev.hearsay.api.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * How many other members a client's writes wait for, and how long.
 *
 * @param members how many at least; -1 for {@link #AUTO}
 * @param all whether the writes also wait for all live members
 */
public record Confirm(int members, boolean all, Duration timeout) {
    /** The default of {@link State}: writes wait for one other member, if one can be expected to take them. */
    public static final Confirm AUTO = new Confirm(-1, false, State.CONFIRM_TIMEOUT);

    /** Well below the time after which the agent gives up any request. */
    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(1);

    /**
     * Parses {@code auto}, a number, {@code all}, or the last two in either order, such as {@code 1,all}.
     *
     * @throws IllegalArgumentException with the rule
     */
    public static Confirm parse(String text) {
        if (text.equalsIgnoreCase("auto")) {
            return AUTO;
        }
        List<String> parts =
                new ArrayList<>(List.of(text.toLowerCase(Locale.ROOT).split(", *", -1)));
        boolean all = parts.remove("all");
        String number = parts.isEmpty() ? "0" : parts.get(0);
        if (parts.size() > 1 || !number.matches("[0-9]{1,9}")) {
            throw new IllegalArgumentException("must be a number of other members, all, or both, such as 1,all");
        }
        return new Confirm(Integer.parseInt(number), all, State.CONFIRM_TIMEOUT);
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
        return new Confirm(members, all, time);
    }

    /** Returns whether the client has asked for a certain number of copies, or for all. */
    public boolean waits() {
        return members > 0 || all;
    }

    /** Returns the view of the state whose writes wait in this way. */
    public State applyTo(State state) {
        if (equals(AUTO)) {
            return state;
        }
        State copied = state.confirmedBy(members, timeout);
        return all ? copied.confirmedByAll(timeout) : copied;
    }

    /** Returns what {@link #parse} reads. */
    @Override
    public String toString() {
        if (!all) {
            return equals(AUTO) ? "auto" : String.valueOf(members);
        }
        return members == 0 ? "all" : members + ",all";
    }
}
