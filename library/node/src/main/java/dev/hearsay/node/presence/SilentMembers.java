package dev.hearsay.node.presence;

/**
 * Words the advice about a member that does not answer. Only a member that has left is known to be gone: even a refused
 * connection may come from a firewall. An operator who starts a twin of a running member, or forces it out, splits the cluster.
 */
public final class SilentMembers {
    private SilentMembers() {}

    /** Returns a remedy that demands the evidence before the step, such as "restart it". */
    public static String ifStopped(String step) {
        return "check the network, because a member that is not responding may be running beyond a network partition."
                + " Only if its process has stopped, " + step;
    }
}
