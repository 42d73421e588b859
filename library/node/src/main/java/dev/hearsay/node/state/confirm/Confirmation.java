package dev.hearsay.node.state.confirm;

import static java.util.Objects.requireNonNull;

import java.time.Duration;

/** What the writes of a {@code NodeState} wait for. */
public record Confirmation(Quorum quorum, Duration timeout) {
    /** The default. */
    public static final Confirmation SECOND_COPY = new Confirmation(new Quorum.SecondCopy(), Duration.ofSeconds(10));

    public Confirmation {
        requireNonNull(timeout, "timeout is null");
        if (timeout.isNegative() || timeout.isZero() || timeout.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException("timeout is " + timeout + ": must be more than zero, and at most a day");
        }
    }

    /** Returns whether the application has not asked for it. */
    public boolean isDefault() {
        return quorum instanceof Quorum.SecondCopy;
    }
}
