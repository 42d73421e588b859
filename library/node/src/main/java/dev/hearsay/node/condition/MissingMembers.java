package dev.hearsay.node.condition;

import dev.hearsay.core.Event;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The members that this node has seen fail, and that nobody has replaced. A replacement may have another name, so they
 * count as replaced once the pool has its former size again. The member list bounds them. On the loop.
 */
final class MissingMembers {
    /** How long the former size must last, so that a short job does not pass for a replacement. A guess. */
    private static final long LASTING_NANOS = 30_000_000_000L;

    private final Set<String> names = new TreeSet<>();
    private final Map<String, Replacement> replacements = new TreeMap<>();
    private int formerSize;
    private volatile int count;

    /** The size that the pool must keep, whether the pool has that size, and since when. */
    private record Replacement(int size, boolean present, long since) {
        boolean hasLasted(long now) {
            return present && now - since >= LASTING_NANOS;
        }

        Replacement update(int live, long now) {
            return hasLasted(now) || present == (live >= size) ? this : new Replacement(size, !present, now);
        }
    }

    void onEvents(List<Event> events, int live, long now) {
        boolean wasWhole = names.isEmpty();
        for (Event event : events) {
            if (event instanceof Event.MemberEvent about) {
                replacements.remove(about.member().name());
            }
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
            names.forEach(name -> replacements.put(name, new Replacement(formerSize, true, now)));
            names.clear();
        }
        replacements.replaceAll((name, replacement) -> replacement.update(live, now));
        count = names.size();
    }

    boolean contains(String member) {
        return names.contains(member);
    }

    boolean hasLastingReplacement(String member, long now) {
        Replacement replacement = replacements.get(member);
        return replacement != null && replacement.hasLasted(now);
    }

    /** Any thread. */
    long count() {
        return count;
    }
}
