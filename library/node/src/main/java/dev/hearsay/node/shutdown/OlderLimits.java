package dev.hearsay.node.shutdown;

import dev.hearsay.node.feature.Stage;
import dev.hearsay.node.shutdown.Plan.Span;

/**
 * The two limits from before the shutdown timeout, which programs may still set. Each scales the stages like a timeout,
 * and the earliest deadline applies.
 *
 * @param budget counts from the end of the drain period
 * @param leaveOnClose counts from the call of {@code close}
 */
record OlderLimits(Span budget, Span leaveOnClose) {
    static final OlderLimits NONE = new OlderLimits(Span.UNLIMITED, Span.UNLIMITED);

    static OlderLimits of(Intent intent, long drained) {
        Span close = intent.leaveOnClose;
        return new OlderLimits(
                intent.budget > 0 ? new Span(drained, drained + intent.budget) : Span.UNLIMITED,
                new Span(Math.max(drained, close.begin()), close.end()));
    }

    /** A framework closes the cluster late in its shutdown, so the time of {@code leaveOnClose} is no measure for the whole. */
    static boolean replaceDefault(Intent intent) {
        return intent.budget > 0 || (!intent.leaveOnClose.equals(Span.UNLIMITED) && !intent.byFramework);
    }

    static long longestDrain(Intent intent) {
        Span close = intent.leaveOnClose;
        return close.begin() + (close.end() - close.begin()) / 2;
    }

    long deadline(Stage stage) {
        return Math.min(budget.deadline(stage), leaveOnClose.deadline(stage));
    }
}
