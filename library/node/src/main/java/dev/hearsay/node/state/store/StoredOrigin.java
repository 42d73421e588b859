package dev.hearsay.node.state.store;

import dev.hearsay.core.membership.OwnLineage;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Where a store's entries come from. The store keeps it as one set of numbers. A writer is odd, and the lowest three bits
 * tell the even numbers apart. Files of releases up to 0.9.0 have only writers.
 *
 * @param writers the processes of this node whose writes may exist nowhere else
 * @param horizon the stamp up to which tombstones were dropped, rounded down
 * @param downSince the stamp from which the entries may have missed deletions, despite later syncs; 0 if none
 */
public record StoredOrigin(Set<Long> writers, OwnLineage.Stored lineage, long horizon, long downSince) {
    private static final long KIND = 7;
    private static final long ID = 0;
    private static final long SEED = 2;
    private static final long HORIZON = 4;
    private static final long DOWN_SINCE = 6;

    public static StoredOrigin of(Set<Long> numbers) {
        Set<Long> writers = new LinkedHashSet<>();
        List<Long> ids = new ArrayList<>();
        List<Long> seeds = new ArrayList<>();
        long horizon = 0;
        long downSince = 0;
        for (long number : numbers) {
            if (number % 2 != 0) {
                writers.add(number);
            } else if ((number & KIND) == ID) {
                ids.add(number);
            } else if ((number & KIND) == SEED) {
                seeds.add(number & ~KIND);
            } else if ((number & KIND) == HORIZON) {
                horizon = number & ~KIND;
            } else {
                downSince = number & ~KIND;
            }
        }
        return new StoredOrigin(writers, new OwnLineage.Stored(ids, seeds), horizon, downSince);
    }

    Set<Long> numbers() {
        Set<Long> numbers = new LinkedHashSet<>(writers);
        numbers.addAll(lineage.ids());
        lineage.seeds().forEach(seed -> numbers.add(seed | SEED));
        if (horizon > 0) {
            numbers.add((horizon & ~KIND) | HORIZON);
        }
        if (downSince > 0) {
            numbers.add((downSince & ~KIND) | DOWN_SINCE);
        }
        return numbers;
    }
}
