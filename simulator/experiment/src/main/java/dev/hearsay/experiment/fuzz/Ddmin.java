package dev.hearsay.experiment.fuzz;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Shrinks a list while it still causes a failure: ddmin (Zeller and Hildebrandt, Simplifying and Isolating
 * Failure-Inducing Input, IEEE TSE 28(2), 2002, section 3.2). In the end no single item can be removed.
 */
final class Ddmin {
    private Ddmin() {}

    /**
     * Returns a sublist that still fails, in the original order.
     *
     * @param fails tests a sublist. The whole list is known to fail
     */
    static <T> List<T> minimum(List<T> items, Predicate<List<T>> fails) {
        List<T> left = items;
        int parts = 2;
        while (!left.isEmpty()) {
            List<T> smaller = smaller(left, parts, fails);
            if (smaller.size() < left.size()) {
                boolean isPart = smaller.size() <= (left.size() + parts - 1) / parts;
                parts = isPart ? 2 : Math.max(2, parts - 1);
                left = smaller;
            } else if (parts >= left.size()) {
                return left;
            } else {
                parts = Math.min(left.size(), parts * 2);
            }
        }
        return left;
    }

    /** Splits the items into parts, and returns the first part or complement that fails; all items if none does. */
    private static <T> List<T> smaller(List<T> items, int parts, Predicate<List<T>> fails) {
        if (items.size() == 1) {
            return fails.test(List.of()) ? List.of() : items;
        }
        for (int part = 0; part < parts; part++) {
            List<T> one = items.subList(begin(items, part, parts), begin(items, part + 1, parts));
            if (fails.test(one)) {
                return List.copyOf(one);
            }
        }
        for (int part = 0; parts > 2 && part < parts; part++) {
            List<T> rest = new ArrayList<>(items);
            rest.subList(begin(items, part, parts), begin(items, part + 1, parts))
                    .clear();
            if (fails.test(rest)) {
                return List.copyOf(rest);
            }
        }
        return items;
    }

    private static int begin(List<?> items, int part, int parts) {
        return (int) ((long) items.size() * part / parts);
    }
}
