package dev.hearsay.core.membership;

/**
 * Tells the processes of one member apart. Each announces a random number in its metadata.
 *
 * <p>Serf and memberlist announce none. For those, this class alone guesses from the incarnation, which also rises at a
 * refutation and at a change of tags.
 *
 * @param number what the process announces; 0 for none
 * @param incarnation at which it was seen
 */
public record ProcessId(int number, long incarnation) {
    /** Returns the id of the process that a claim is about. */
    static ProcessId of(MemberClaim claim, Peers peers) {
        return new ProcessId(peers.process(claim.meta()), claim.incarnation());
    }

    /** Returns the number of the process that writes shared state under this replica id. */
    public static int ofReplica(long replica) {
        return (int) (replica >>> Integer.SIZE);
    }

    /** Returns whether the process has a number, so that nothing is guessed. */
    public boolean isAnnounced() {
        return number != 0;
    }

    /** Returns whether the member has restarted since it had the earlier id. A guess misses a quick restart. */
    public boolean restartedSince(ProcessId earlier) {
        return (isAnnounced() && earlier.isAnnounced())
                ? number != earlier.number
                : (int) (incarnation - earlier.incarnation) >= Incarnation.RESTARTED_AHEAD;
    }

    /** Returns whether both are certain to be one process. A guess takes each new incarnation for another. */
    public boolean isSame(ProcessId other) {
        return (isAnnounced() && other.isAnnounced()) ? number == other.number : incarnation == other.incarnation;
    }

    /** Returns whether this process may be the writer with that replica id. */
    public boolean mayBeReplica(long replica) {
        return !isAnnounced() || number == ofReplica(replica);
    }
}
