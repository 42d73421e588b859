package dev.hearsay.node.feature;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/** Something that a {@link Stage} of a shutdown waits for. The shutdown polls it on the loop. */
public record Step(
        BooleanSupplier isDone, BooleanSupplier mayEndLate, Runnable abandon, Map<Loss, IntSupplier> losses) {
    public static final Step DONE = until(() -> true);

    public static Step until(BooleanSupplier isDone) {
        return new Step(isDone, () -> false, () -> {}, Collections.emptyMap());
    }

    /** Lets the step overrun the default deadline while the condition holds. The application's timeouts still apply. */
    public Step lateIf(BooleanSupplier condition) {
        return new Step(isDone, condition, abandon, losses);
    }

    /** Runs the action if the step misses its deadline. */
    public Step orElse(Runnable action) {
        return new Step(isDone, mayEndLate, action, losses);
    }

    /** Counts a loss, also after the step's end. If several steps name the same kind, the first one counts it. */
    public Step losing(Loss kind, IntSupplier count) {
        Map<Loss, IntSupplier> all = new EnumMap<>(Loss.class);
        all.put(kind, count);
        all.putAll(losses);
        return new Step(isDone, mayEndLate, abandon, all);
    }
}
