package dev.hearsay.node.presence;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.wire.Trailer;

/** Whether a member runs. The package's description has the transitions. */
public enum Presence {
    /** Includes a suspect until its verdict, and a damped member that answers. */
    RUNNING,
    /** Still answers, and has announced its shutdown. */
    STOPPING,
    /** Has announced a restart, and its process may be gone for the moment. */
    RESTARTING,
    /** Is declared failed, and may be paused or cut off. */
    SILENT,
    /** Has left, or has failed and either its machine refuses connections or a complete list has dropped it. */
    ENDED;

    /** Returns what the member list alone shows. {@link NodePresence#of} adds dials and complete lists. */
    public static Presence of(ClusterMember member) {
        if (member.status() == Status.LEFT) {
            return ENDED;
        }
        if (member.status() == Status.FAILED && !member.damped()) {
            return SILENT;
        }
        if (member.restarting()) {
            return RESTARTING;
        }
        boolean stopping = member.status() == Status.LEAVING
                || member.tags().containsKey(Partitions.LEAVING_TAG)
                || (Trailer.shutdown(member.meta()) & Trailer.STOPPING) != 0;
        return stopping ? STOPPING : RUNNING;
    }

    /** Returns whether the member takes part. A restarting one does until its verdict. */
    public boolean isLive() {
        return answers() || this == RESTARTING;
    }

    /** Returns whether the member can be asked. */
    public boolean answers() {
        return this == RUNNING || this == STOPPING;
    }
}
