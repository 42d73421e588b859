package dev.hearsay.core.membership;

import dev.hearsay.core.Bytes;
import java.util.HashMap;
import java.util.Map;

/**
 * Members that have said that they stop and will be back soon: a graceful restart, as routers have it (BGP, RFC 4724).
 *
 * <pre>
 *   the member                             others
 *     |--- alive, "back within 60 s" -----&gt;|   at once: it is not there, and nobody uses it
 *     stops                                |   nobody probes it, and nobody's word against it counts
 *     starts                               |
 *     |--- alive -------------------------&gt;|   in time: it has never failed, and nothing is held against it
 *                                          |   otherwise: it is probed again as anybody is, and fails
 * </pre>
 *
 * <p>The announcement is a mark in the member's own metadata, under a new incarnation ({@link Peers#restartNanos}). So it spreads
 * as all news does, and whoever comes later has it from a push/pull. Members of Serf and memberlist, and older ones of ours, pass it
 * on without understanding it: they see other metadata, then a member that fails. They say so, and only to each other: here their
 * accusations are old news until the time is over, and then this node looks for itself.
 *
 * <p>The new process takes the mark away by being there: its incarnation is higher, or becomes so when it hears of itself. It may
 * have another address, because the old one has given up the name.
 */
public final class Restarts {
    private final Peers peers;

    /** Until when those are awaited that have announced it; at most as many as there are members. Looked up only. */
    private final Map<String, Long> deadlines = new HashMap<>();

    private long count;

    /** Awaits nobody; the peers know what members announce. */
    Restarts(Peers peers) {
        this.peers = peers;
    }

    /** Whether metadata say that their member stops. */
    public boolean announced(Bytes meta) {
        return peers.restartNanos(meta) > 0;
    }

    /** The member has said something new. Whoever repeats the announcement, to refute, gets no more time by it. */
    void heard(Member member, long now) {
        long within = peers.restartNanos(member.meta());
        if (within == 0) {
            over(member.name());
        } else if (deadlines.putIfAbsent(member.name(), now + within) == null) {
            count++;
        }
    }

    /** How many restarts have been announced so far. */
    public long count() {
        return count;
    }

    /** Whether the member has stopped and still has time to come back. */
    public boolean awaited(Member member, long now) {
        Long deadline = deadlines.isEmpty() ? null : deadlines.get(member.name());
        return deadline != null && now - deadline < 0;
    }

    /** The member has failed or left, or is known no more. */
    void over(String member) {
        if (!deadlines.isEmpty()) {
            deadlines.remove(member);
        }
    }
}
