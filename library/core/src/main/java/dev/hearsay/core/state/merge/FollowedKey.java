package dev.hearsay.core.state.merge;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds out whether any recent version of one key has reached another member. The latest version of a busy key is
 * unconfirmed in a healthy cluster too, but comparisons then show an earlier version on the other side.
 */
public final class FollowedKey {
    /** Beyond this many versions, the key is no longer followed. */
    private static final int MAX_VERSIONS = 8192;

    private final EntryId id;

    /** The hashes of the versions; empty once one of them may have arrived. */
    private final Set<Long> versions = new HashSet<>();

    private int misses;

    FollowedKey(Entry first) {
        id = first.id();
        versions.add(first.hash());
    }

    void onWrite(Entry write) {
        if (versions.size() == MAX_VERSIONS) {
            versions.clear();
        } else if (!versions.isEmpty() && write.id().equals(id)) {
            versions.add(write.hash());
        }
    }

    void onDifference(List<Long> onlyHere, List<Long> onlyThere) {
        if (onlyHere.stream().anyMatch(versions::contains) && onlyThere.stream().noneMatch(versions::contains)) {
            misses++;
        } else {
            versions.clear();
        }
    }

    /** Returns whether all comparisons, and at least that many, have found the other member without any of the versions. */
    public boolean wasMissingIn(long comparisons) {
        return !versions.isEmpty() && misses >= comparisons;
    }
}
