package dev.hearsay.node.state;

import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.ConditionList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the condition for entries that may have been deleted, and are back. Other members pass such entries on, so the
 * sender says nothing about their source. But they follow the join of the member that was away. On the loop.
 */
final class ReturnedEntries {
    /** How many entries and members the condition names. */
    private static final int NAMED = 20;

    /** A join that precedes the latest by so long has brought its entries already. A guess. */
    private static final long JOIN_NANOS = 60_000_000_000L;

    private final ConditionList conditions;

    /** The times of the latest joins, the oldest first. */
    private final Map<String, Long> joins = new LinkedHashMap<>();

    private final Set<String> sources = new LinkedHashSet<>();
    private final List<String> entries = new ArrayList<>();
    private long count;

    ReturnedEntries(ConditionList conditions) {
        this.conditions = conditions;
    }

    void onJoin(String member, long now) {
        joins.remove(member);
        joins.values().removeIf(at -> now - at > JOIN_NANOS);
        if (joins.size() == NAMED) {
            joins.remove(joins.keySet().iterator().next());
        }
        joins.put(member, now);
    }

    /** Adds the names of entries to the condition. */
    void add(List<String> names) {
        if (!conditions.has(ConditionKind.ENTRIES_RETURNED)) {
            sources.clear();
            entries.clear();
            count = 0;
        }
        count += names.size();
        names.stream().limit(NAMED - entries.size()).forEach(entries::add);
        joins.keySet().stream().limit(NAMED - sources.size()).forEach(sources::add);
        conditions.raiseUntilSeen(
                ConditionKind.ENTRIES_RETURNED,
                count + " entries that are older than its tombstones arrived after the join of "
                        + sources.stream().map(name -> "'" + name + "'").collect(Collectors.joining(" or "))
                        + ". Any that were deleted meanwhile are back: " + String.join(", ", entries)
                        + (count > entries.size() ? ", and " + (count - entries.size()) + " more" : ""),
                "delete the unwanted entries again. Remove the state file of a member that has been away for long before you start it");
    }
}
