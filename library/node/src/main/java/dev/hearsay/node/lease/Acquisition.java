package dev.hearsay.node.lease;

import dev.hearsay.node.state.transfer.StateFetches.Mark;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The marks of the members that have voted for one attempt. An attempt that has won reaches the application only when this
 * member has their state, and so the {@link ReleasedWrites} of earlier holders.
 */
final class Acquisition {
    final long attempt;

    private final Map<String, Mark> behind = new LinkedHashMap<>();
    private final Set<String> fetching = new HashSet<>();
    private final Set<String> current = new HashSet<>();

    Acquisition(long attempt) {
        this.attempt = attempt;
    }

    /** Any mark that a voter has given to this attempt will do. */
    void onVote(String voter, Mark mark) {
        if (!current.contains(voter)) {
            behind.merge(voter, mark, (earlier, later) -> later.equals(Mark.PENDING) ? earlier : later);
        }
    }

    /** Counts the voters whose marks need no fetch. */
    void compare(Predicate<Mark> included) {
        behind.forEach((voter, mark) -> {
            if (!fetching.contains(voter) && included.test(mark)) {
                current.add(voter);
            }
        });
        behind.keySet().removeIf(current::contains);
    }

    /** Begins the fetches that are possible and not under way. Each must end with {@link #onFetchEnded}. */
    void fetch(BiConsumer<String, Mark> begin) {
        behind.forEach((voter, mark) -> {
            if (!mark.equals(Mark.PENDING) && fetching.add(voter)) {
                begin.accept(voter, mark);
            }
        });
    }

    void onFetchEnded(String voter, boolean fetched) {
        fetching.remove(voter);
        if (fetched) {
            current.add(voter);
            behind.remove(voter);
        } else {
            behind.put(voter, Mark.PENDING);
        }
    }

    /** The rule for a lease. */
    boolean hasStateOf(int majority) {
        return current.size() >= majority;
    }

    /** The rule for a claim. */
    boolean hasStateOfAll(Predicate<String> live) {
        return behind.keySet().stream().noneMatch(live);
    }
}
