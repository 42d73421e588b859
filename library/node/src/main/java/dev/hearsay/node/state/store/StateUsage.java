package dev.hearsay.node.state.store;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.StateKind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/**
 * Describes what fills the shared state.
 *
 * @param sample an even sample of the entries
 * @param byBytes whether to weigh entries by their size, or to count them
 * @param isRunning whether the process with that replica number is a live member
 */
record StateUsage(List<Entry> sample, boolean byBytes, long wallMillis, LongPredicate isRunning) {
    private static final int LARGEST_COLLECTIONS = 3;

    /** Returns two sentences: the largest collections, and the shares of live and dead entries. */
    String describe() {
        return "The most " + (byBytes ? "bytes" : "entries") + " are in "
                + largest(entry -> StateLog.collection(entry.id()), LARGEST_COLLECTIONS)
                + ". The state consists of " + largest(this::category, Integer.MAX_VALUE);
    }

    private String category(Entry entry) {
        if (entry.deleted()) {
            return "tombstones of deleted or expired values";
        }
        if (!entry.holds(wallMillis)) {
            return "expired values";
        }
        String entries = StateKind.text(entry.id().kind()) + " entries";
        boolean perProcess = entry.id().owner() != 0 || entry.id().kind() == StateKind.FACT;
        return perProcess && !isRunning.test(entry.writer()) ? entries + " of stopped processes" : "live " + entries;
    }

    private String largest(Function<Entry, String> group, int most) {
        Map<String, Long> sizes = new TreeMap<>();
        sample.forEach(entry -> sizes.merge(group.apply(entry), byBytes ? entry.bytes() : 1L, Long::sum));
        long total = sizes.values().stream().mapToLong(Long::longValue).sum();
        return sizes.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(most)
                .map(each -> each.getKey() + " (" + percent(each.getValue(), total) + " %)")
                .collect(Collectors.joining(", "));
    }

    private static String percent(long part, long total) {
        return 100 * part < total ? "under 1" : String.valueOf(Math.round(100.0 * part / total));
    }
}
