package dev.hearsay.examples.dynamo;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A key's concurrent values. The clock is a version vector of all writes seen, including replaced ones. */
record Versions(Map<String, Long> clock, List<Sibling> siblings) {
    static final Versions NONE = new Versions(new TreeMap<>(), List.of());

    record Sibling(String writer, long counter, String value) {}

    /** Replaces what the client has read. A write without values deletes. */
    Versions write(String writer, Map<String, Long> context, List<String> values) {
        Versions rest = merge(new Versions(context, List.of()));
        long counter = rest.clock.getOrDefault(writer, 0L) + 1;
        var added = values.stream().map(value -> new Sibling(writer, counter, value));
        var all = Stream.concat(rest.siblings.stream(), added);
        return rest.merge(new Versions(new TreeMap<>(Map.of(writer, counter)), all.toList()));
    }

    /** Commutative, associative and idempotent, so replicas converge in any order. */
    Versions merge(Versions other) {
        Map<String, Long> both = new TreeMap<>(clock);
        other.clock.forEach((writer, counter) -> both.merge(writer, counter, Math::max));
        var kept = Stream.concat(siblings.stream(), other.siblings.stream())
                .filter(sibling -> !hasReplaced(sibling) && !other.hasReplaced(sibling))
                .sorted(Comparator.comparing(Sibling::writer).thenComparingLong(Sibling::counter));
        return new Versions(both, kept.distinct().toList());
    }

    private boolean hasReplaced(Sibling sibling) {
        return clock.getOrDefault(sibling.writer(), 0L) >= sibling.counter() && !siblings.contains(sibling);
    }

    List<String> values() {
        return siblings.stream().map(Sibling::value).distinct().sorted().toList();
    }
}
