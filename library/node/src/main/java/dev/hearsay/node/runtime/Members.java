package dev.hearsay.node.runtime;

import dev.hearsay.api.ClusterMember;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The members that a node has last published, as the application sees them. Any thread. */
public final class Members {
    private final NodeLoop loop;
    private volatile @Nullable MemberView view;
    private volatile boolean retagged;

    public Members(NodeLoop loop) {
        this.loop = loop;
    }

    /** Returns this node. */
    public ClusterMember self() {
        return ApiConversion.toApi(loop.snapshot().self());
    }

    /** Notes that the application is about to change this node's tags. */
    public void onRetag() {
        retagged = true;
    }

    /** Returns whether other members may list this node with tags that the application has since changed. */
    public boolean isRetagged() {
        return retagged;
    }

    /** Returns all members, ordered by name. */
    public List<ClusterMember> all() {
        return current().ordered();
    }

    /** Returns the member with this name. */
    public Optional<ClusterMember> find(String name) {
        return current().find(name);
    }

    private MemberView current() {
        // Two readers may both convert a new snapshot: harmless, and cheaper than a lock for all.
        MemberView current = MemberView.of(loop.snapshot(), view);
        view = current;
        return current;
    }
}
