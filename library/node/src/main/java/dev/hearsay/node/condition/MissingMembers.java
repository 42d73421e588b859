package dev.hearsay.node.condition;

import dev.hearsay.core.Event;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The members that this node has seen fail, and that nobody has replaced. A replacement may have another name, so they
 * count as replaced once the pool has its former size again. The member list bounds them. On the loop.
 */
final class MissingMembers {
    private final Set<String> names = new TreeSet<>();
    private int formerSize;
    private volatile int count;

    void onEvents(List<Event> events, int live) {
        boolean wasWhole = names.isEmpty();
        for (Event event : events) {
            if (event instanceof Event.MemberFailed failed) {
                names.add(failed.member().name());
            } else if (event instanceof Event.MemberJoined joined) {
                names.remove(joined.member().name());
            } else if (event instanceof Event.MemberLeft || event instanceof Event.MemberReaped) {
                // One that was given up needs no replacement.
                formerSize -= names.remove(((Event.MemberEvent) event).member().name()) ? 1 : 0;
            }
        }
        if (wasWhole) {
            formerSize = live + names.size();
        } else if (live >= formerSize) {
            names.clear();
        }
        count = names.size();
    }

    boolean contains(String member) {
        return names.contains(member);
    }

    /** Any thread. */
    long count() {
        return count;
    }
}
