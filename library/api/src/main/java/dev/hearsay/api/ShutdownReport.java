package dev.hearsay.api;

/** What became of a member's data and work at its shutdown. Immutable; {@code toString()} gives one line for people. */
public interface ShutdownReport {
    /**
     * Returns whether the member has failed to hand over shared state or partition states, although the cluster may
     * still be running. The result is false for the {@linkplain #lastMember last member}. It is true even if
     * a state file has the data, which returns only if a member starts with that file. The result is also true if a
     * subscriber may miss this member's messages without a gap.
     */
    boolean lostData();

    /**
     * Returns whether all other members had stopped or were stopping too, so that no member could take the data. The
     * result is false for a member that has missed its cluster: it never became ready, or its seeds have addresses, none
     * of them its own, and it never met another member. {@link Bootstrap#ALWAYS} turns the second case off.
     * It is also false if a seed refuses this member, or a {@code ready=} seed lists a pod that it has never met, and
     * that is ready, or is newer than this member and has neither answered nor refused a connection for a minute.
     * A failed member counts as stopped if its machine refuses connections, or if an authoritative list has dropped it.
     * A restarting member counts as stopped only if this member restarts too, and has no unconfirmed writes.
     */
    boolean lastMember();

    /** Returns how many of this member's writes no other member has confirmed. Some of them may still have arrived. */
    int unconfirmedWrites();

    /** Returns the number of entries in the shared state if the handoff has failed, and otherwise 0. */
    int entriesNotHandedOver();

    /** Returns how many partition states no other member has confirmed by the end of the shutdown. Some of them may still have arrived. */
    int lostPartitionStates();

    /**
     * Returns how many handlers, listeners, jobs, requests, writes, publishers and servers were still running at their
     * deadline. That includes the periodic jobs that were interrupted during the shutdown.
     */
    int abandonedTasks();
}
