package dev.hearsay.agent;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.IncomingQuery;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.UserEvent;
import dev.hearsay.core.Reach;
import java.util.HashSet;
import java.util.Set;

/**
 * A subscription that begins with a join for each member that is there already. A node accepts joins, and rejoins from its snapshot,
 * before the agent can subscribe.
 */
public final class ReplayedJoins implements Cluster.Listener {
    private final Cluster.Listener listener;

    /** Members whose real join may still be on its way: a node publishes its list before its events. */
    private final Set<String> replayed = new HashSet<>();

    private ReplayedJoins(Cluster.Listener listener) {
        this.listener = listener;
    }

    /** Reports this node and then the other live members as joined, on the calling thread. Later events follow, one at a time. */
    public static Cluster.Subscription listen(Cluster cluster, Cluster.Listener listener) {
        return new ReplayedJoins(listener).subscribe(cluster);
    }

    private synchronized Cluster.Subscription subscribe(Cluster cluster) {
        Cluster.Subscription subscription = cluster.listen(this);
        replay(cluster.self());
        cluster.members().stream().filter(member -> member.status().live()).forEach(this::replay);
        return subscription;
    }

    private void replay(ClusterMember member) {
        if (replayed.add(member.name())) {
            listener.onEvent(new MemberEvent(MemberEvent.Kind.JOINED, member, ""));
        }
    }

    @Override
    public synchronized void onEvent(MemberEvent event) {
        boolean repeated = replayed.remove(event.member().name()) && event.kind() == MemberEvent.Kind.JOINED;
        if (!repeated) {
            listener.onEvent(event);
        }
    }

    @Override
    public synchronized void onUserEvent(UserEvent event) {
        listener.onUserEvent(event);
    }

    @Override
    public synchronized void onQuery(IncomingQuery query) {
        listener.onQuery(query);
    }

    @Override
    public synchronized void onReach(Reach reach) {
        listener.onReach(reach);
    }

    @Override
    public synchronized void onMissed(long events) {
        listener.onMissed(events);
    }
}
