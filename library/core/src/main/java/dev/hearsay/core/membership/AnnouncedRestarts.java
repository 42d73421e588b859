package dev.hearsay.core.membership;

import dev.hearsay.core.Bytes;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks members that have announced that they stop and will be back soon, like a router's graceful restart (BGP, RFC
 * 4724).
 *
 * <pre>
 *   the member                             others
 *     |--- alive, "back within 60 s" -----&gt;|   at once: it is not there, and nobody uses it
 *     stops                                |   nobody probes it, and accusations are ignored
 *     starts                               |
 *     |--- alive -------------------------&gt;|   in time: it has never failed, and nothing is held against it
 *                                          |   otherwise: it is probed like any other, and fails
 * </pre>
 *
 * <p>The announcement is a mark in the member's own metadata, under a new incarnation ({@link Peers#restartNanos}). So
 * it spreads like any news, and newcomers get it in a push/pull. Members of Serf and memberlist pass
 * it on without understanding it. They see new metadata, and then a failure. This node ignores their accusations until
 * the time is over, and then probes the member itself.
 *
 * <p>The new process removes the mark by announcing itself: its incarnation is higher, or it raises it on hearing of
 * its predecessor. It may have another address, because the old process has given up the name.
 */
public final class AnnouncedRestarts {
    private final Peers peers;

    /** The deadline of each member that has announced a restart. */
    private final Map<String, Long> deadlines = new HashMap<>();

    private long count;

    AnnouncedRestarts(Peers peers) {
        this.peers = peers;
    }

    /** Returns whether the metadata announces a restart. */
    public boolean announced(Bytes meta) {
        return peers.restartNanos(meta) > 0;
    }

    /** Notes a member's new metadata. Repeating the announcement, as in a refutation, does not extend the deadline. */
    void heard(Member member, long now) {
        long within = peers.restartNanos(member.meta());
        if (within == 0) {
            over(member.name());
        } else if (deadlines.putIfAbsent(member.name(), now + within) == null) {
            count++;
        }
    }

    /** Returns how many restarts have been announced so far. */
    public long count() {
        return count;
    }

    /** Returns whether the member has stopped and still has time to come back. */
    public boolean awaited(Member member, long now) {
        Long deadline = deadlines.isEmpty() ? null : deadlines.get(member.name());
        return deadline != null && now - deadline < 0;
    }

    /** Returns whether an accusation or verdict is to be ignored. The announcement does not cover a later incarnation. */
    boolean excuses(Member member, long accusedIncarnation, long now) {
        return awaited(member, now) && !Incarnation.newer(accusedIncarnation, member.incarnation());
    }

    /** Stops waiting for a member. */
    void over(String member) {
        if (!deadlines.isEmpty()) {
            deadlines.remove(member);
        }
    }
}
