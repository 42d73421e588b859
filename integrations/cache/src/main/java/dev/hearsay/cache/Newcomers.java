package dev.hearsay.cache;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.StateView;
import dev.hearsay.wire.Capability;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Notices processes that crash before their first heartbeat arrives: a job joins, invalidates a key and is killed.
 * Nothing tells whether such a process was in the group. To spare the caches the crashes of other applications, a member
 * counts only while it is new here and has stated no fact at all. Not thread-safe.
 */
final class Newcomers {
    private record Seen(ClusterMember member, long sinceNanos, boolean unheard) {}

    private final Group group;
    private final String self;
    private final Map<String, Seen> seen = new TreeMap<>();
    private @Nullable String unreported;

    Newcomers(Group group) {
        this.group = group;
        this.self = group.cluster().self().name();
    }

    /** Returns a member whose process has crashed unheard since the previous call, or null. */
    @Nullable String crashedUnheard(Map<String, Peer> peers, long now) {
        StateView state = group.snapshot();
        Set<String> listed = new HashSet<>();
        for (ClusterMember member : group.cluster().members()) {
            listed.add(member.name());
            observe(member, peers.get(member.name()), state, now);
        }
        seen.keySet().retainAll(listed);
        String crashed = unreported;
        unreported = null;
        return crashed;
    }

    /** Takes the member of an event, because a process may come and go between two calls of {@link #crashedUnheard}. */
    void onLive(ClusterMember member, @Nullable Peer peer, long now) {
        Seen before = seen.get(member.name());
        // An event about a known process may be older than what the list has shown.
        if (before == null || !member.isSameProcess(before.member())) {
            observe(member, peer, group.snapshot(), now);
        }
    }

    private void observe(ClusterMember member, @Nullable Peer peer, StateView state, long now) {
        if (member.name().equals(self) || !member.capabilities().contains(Capability.STATE)) {
            seen.remove(member.name());
            return;
        }
        Seen before = seen.get(member.name());
        long since = before != null && before.member().status().live() ? before.sinceNanos() : now;
        boolean unheard = peer == null
                ? now - since < group.giveUpNanos()
                        && state.facts(member.name()).keySet().stream().allMatch(key -> key.startsWith(Wills.PREFIX))
                : !peer.awaited();
        if ((unheard && failedSince(before, member)) || replacedUnheard(before, member, peer)) {
            unreported = member.name();
        }
        seen.put(member.name(), new Seen(member, since, unheard && peer == null));
    }

    private static boolean failedSince(@Nullable Seen before, ClusterMember member) {
        return member.status() == ClusterMember.Status.FAILED
                && (before == null
                        || before.member().status() != ClusterMember.Status.FAILED
                        || before.member().incarnation() != member.incarnation());
    }

    /** A process that restarts quickly never fails. */
    private static boolean replacedUnheard(@Nullable Seen before, ClusterMember member, @Nullable Peer peer) {
        return before != null
                && before.unheard()
                && (peer == null || !peer.hasHeard(before.member()))
                && before.member().status().live()
                && member.status().live()
                && !member.isSameProcess(before.member());
    }
}
