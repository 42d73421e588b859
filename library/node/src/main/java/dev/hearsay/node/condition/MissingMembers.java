package dev.hearsay.node.condition;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.wire.Trailer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The members that this node has seen fail, and that nobody has replaced. A replacement may have another name, so they
 * count as replaced once the pool has its former size again. The member list bounds them. On the loop.
 *
 * <p>A rollout starts the replacement first. That looks like a scale-up and a failure, unless the old member has announced its shutdown.
 */
final class MissingMembers {
    /** How long before a failure the replacement may have joined: time to become ready, and a grace period. A guess. */
    private static final long SURGE_NANOS = 300_000_000_000L;

    private final Set<String> names = new TreeSet<>();
    private final Map<String, Replacement> replacements = new TreeMap<>();
    private int formerSize;
    private @Nullable Long grownAt;
    private volatile int count;

    void onEvents(List<Event> events, int live, long now) {
        boolean wasWhole = names.isEmpty();
        for (Event event : events) {
            if (event instanceof Event.MemberEvent about) {
                replacements.remove(about.member().name());
            }
            if (event instanceof Event.MemberFailed failed) {
                if (grownAt != null
                        && now - grownAt < SURGE_NANOS
                        && wasStopping(failed.member().meta())) {
                    replacements.put(failed.member().name(), new Replacement(0, true, now));
                } else {
                    names.add(failed.member().name());
                }
            } else if (event instanceof Event.MemberJoined joined) {
                if (wasWhole) {
                    grownAt = now;
                }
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

    /** Returns whether the member had announced its shutdown, and no restart. */
    private static boolean wasStopping(Bytes meta) {
        return (Trailer.shutdown(meta) & (Trailer.DRAINING | Trailer.STOPPING)) != 0
                && Trailer.decode(meta).restartSeconds() == 0;
    }

    /** Returns the size that the pool has yet to keep to replace a silent member. A suspect is still among the live. */
    int neededSize(String member, int live, long now) {
        Replacement replacement = replacements.get(member);
        if (replacement != null) {
            return replacement.neededSize(now);
        }
        return names.isEmpty() ? live : formerSize;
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
