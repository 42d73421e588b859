package dev.hearsay.cache;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.ClusterMember.Status;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Notices that this instance may have missed a whole process. While this instance is paused or cut off, a job can join,
 * invalidate a key and leave. The job's next run then replaces the heartbeat, and nothing shows the first run. So a
 * reconnection costs one clear if a new session appears during the outage or soon afterwards. Not thread-safe.
 *
 * <p>Releases up to 0.6 need this, because they write no {@link Wills} and delete those of their predecessors.
 */
final class Reconnections {
    private record Unreachable(ClusterMember member, long sessionsBefore) {}

    private record Reconnection(long nanos, long sessionsBefore) {}

    private final Group group;
    private Map<String, Unreachable> unreachable = Map.of();
    private @Nullable Reconnection pending;
    private @Nullable String latestSender;
    private long sessions;
    private long reviewedSessions;
    private long reviewedNanos;

    Reconnections(Group group) {
        this.group = group;
        this.reviewedNanos = group.ticker().read();
    }

    void onNewSession(String member) {
        sessions++;
        latestSender = member;
    }

    /** Returns a member whose new session may hide an earlier one, or null. Must be called in every interval. */
    @Nullable String review(long now) {
        if (now - reviewedNanos >= group.stalenessNanos()) {
            onReconnection(reviewedSessions, now);
        }
        reviewMembers(now);
        reviewedNanos = now;
        reviewedSessions = sessions;
        if (pending != null && sessions > pending.sessionsBefore() && latestSender != null) {
            String sender = latestSender;
            latestSender = null;
            pending = null;
            return sender;
        }
        if (pending != null && now - pending.nanos() >= group.giveUpNanos()) {
            pending = null;
        }
        return null;
    }

    private void reviewMembers(long now) {
        Map<String, Unreachable> next = new HashMap<>();
        for (ClusterMember member : group.cluster().members()) {
            Unreachable before = unreachable.get(member.name());
            if (member.status() == Status.SUSPECT || member.status() == Status.FAILED) {
                next.put(
                        member.name(),
                        new Unreachable(member, before == null ? reviewedSessions : before.sessionsBefore()));
            } else if (before != null
                    && member.status().live()
                    && member.processId() == before.member().processId()) {
                onReconnection(before.sessionsBefore(), now);
            }
        }
        unreachable = next;
    }

    private void onReconnection(long sessionsBefore, long now) {
        pending = new Reconnection(
                now, pending == null ? sessionsBefore : Math.min(sessionsBefore, pending.sessionsBefore()));
    }
}
