package dev.hearsay.net;

import dev.hearsay.api.Cluster;
import dev.hearsay.node.shutdown.NodeShutdown;
import java.util.Collection;
import java.util.List;

/** Ends members at once, without a handoff or a leave message: to imitate a crash, or to clean up after a test. */
public final class Crash {
    private Crash() {}

    /** Returns when the members' ports and files are free. */
    public static void now(Cluster... members) {
        now(List.of(members));
    }

    public static void now(Collection<? extends Cluster> members) {
        members.forEach(member -> ((NodeShutdown) member.gracefulLeave()).halt());
        members.forEach(Cluster::close);
    }
}
