package dev.hearsay.cache;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.StateView;
import dev.hearsay.wire.Capability;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Notices processes that crash before their first heartbeat arrives: a job joins, invalidates a key and is killed.
 * Nothing tells whether such a process was in the group. To spare the caches the crashes of other applications, a member
 * counts only while it is new here and has stated no fact at all. Not thread-safe.
 */
final class Newcomers {
    private record Seen(ClusterMember member, long sinceNanos, boolean unheard) {}

    private final Group group;
    private Map<String, Seen> seen = Map.of();

    Newcomers(Group group) {
        this.group = group;
    }

    /** Returns whether a process has crashed unheard since the previous call. */
    boolean crashedUnheard(Map<String, Peer> peers, long now) {
        StateView state = group.cluster().state().snapshot();
        String self = group.cluster().self().name();
        Map<String, Seen> next = new HashMap<>();
        boolean crashed = false;
        for (ClusterMember member : group.cluster().members()) {
            if (member.name().equals(self) || !member.capabilities().contains(Capability.STATE)) {
                continue;
            }
            Seen before = seen.get(member.name());
            Peer peer = peers.get(member.name());
            long since = before != null && before.member().status().live() ? before.sinceNanos() : now;
            boolean unheard = peer == null
                    ? now - since < group.giveUpNanos()
                            && state.facts(member.name()).isEmpty()
                    : !peer.awaited();
            crashed |= (unheard && failedSince(before, member)) || replacedUnheard(before, member);
            next.put(member.name(), new Seen(member, since, unheard && peer == null));
        }
        seen = next;
        return crashed;
    }

    private static boolean failedSince(@Nullable Seen before, ClusterMember member) {
        return member.status() == ClusterMember.Status.FAILED
                && (before == null
                        || before.member().status() != ClusterMember.Status.FAILED
                        || before.member().incarnation() != member.incarnation());
    }

    /** A process that restarts quickly never fails. */
    private static boolean replacedUnheard(@Nullable Seen before, ClusterMember member) {
        return before != null
                && before.unheard()
                && before.member().status().live()
                && member.status().live()
                && !member.isSameProcess(before.member());
    }
}
