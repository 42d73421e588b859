package dev.hearsay.api;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Seeds through which a member searches for others, again and again: see {@link Cluster#seeds(Seeds)}. Immutable.
 *
 * @param addresses in the forms of {@link Cluster#join(java.util.Collection)}; an empty list ends the search
 * @param retry the time between attempts until another member has answered for the first time; more than 0
 * @param replay whether to hear user events from before the join, as far as the cluster remembers them
 * @param onAsked hears the outcome of each attempt, on the application's executor. The outcome has the addresses that
 *     were tried, and none that belongs to a live member already
 */
public record Seeds(List<String> addresses, Duration retry, boolean replay, Consumer<? super JoinResult> onAsked) {
    /** The time between attempts while the member is alone. */
    public static final Duration WHILE_ALONE = Duration.ofSeconds(5);

    /** The time between attempts while the member is not alone. It is shorter after a start that may have missed members. */
    public static final Duration IN_COMPANY = Duration.ofSeconds(60);

    /** Checks the values and copies the list. */
    public Seeds {
        addresses = List.copyOf(requireNonNull(addresses, "addresses is null"));
        requireNonNull(onAsked, "onAsked is null");
        if (requireNonNull(retry, "retry is null").isNegative() || retry.isZero()) {
            throw new IllegalArgumentException("retry is " + retry + ": must be more than 0");
        }
    }

    /** Returns these seeds with the default times, without events from before the join. */
    public static Seeds of(String... addresses) {
        return of(List.of(requireNonNull(addresses, "addresses is null")));
    }

    /** Returns these seeds with the default times, without events from before the join. */
    public static Seeds of(List<String> addresses) {
        return new Seeds(addresses, WHILE_ALONE, false, result -> {});
    }
}
