package dev.hearsay.core;

import dev.hearsay.core.membership.Member;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.Quarantine;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a node tells its application. A member carried by an event is as it was when the event happened. */
public sealed interface Event {

    /** An event about a member, this node itself included. */
    sealed interface MemberEvent extends Event {
        /** The member as it is now. */
        Member member();
    }

    /** The member came, or came back after it had failed or left. */
    record MemberJoined(Member member) implements MemberEvent {}

    /** The member's metadata, address or versions changed, or it is not leaving after all. */
    record MemberUpdated(Member member) implements MemberEvent {}

    /** The accuser could not reach the member; unless it refutes, it will be declared failed. */
    record MemberSuspected(Member member, String accuser) implements MemberEvent {}

    /** A suspicion turned out wrong: the member refuted it. */
    record MemberRefuted(Member member) implements MemberEvent {}

    /** The member is dead: it did not answer and did not refute. */
    record MemberFailed(Member member, String accuser) implements MemberEvent {}

    /**
     * The member is alive, but has failed and come back so often that this node treats it as failed until it is stable.
     * {@link MemberFailed} comes first, unless the member already counted as failed, and {@link MemberJoined} ends the
     * damping. Until then, this event also tells when the member stops or resumes answering, or changes its metadata.
     */
    record MemberDamped(Member member) implements MemberEvent {}

    /** The member announced that it is about to leave, or an operator asked it to go (Serf's leave intent). */
    record MemberLeaving(Member member) implements MemberEvent {}

    /** The member left on purpose. */
    record MemberLeft(Member member) implements MemberEvent {}

    /** The member was forgotten, because it was gone for long enough or was pruned. */
    record MemberReaped(Member member) implements MemberEvent {}

    /** Somebody else claims the member's name from another address; {@code member} keeps it. */
    record NameConflict(Member member, Address claimant) implements MemberEvent {}

    /**
     * Most members say that this node's name belongs to a process at that address. The driver asks them, and emits
     * this.
     */
    record NameLost(Member member, Address holder) implements MemberEvent {}

    /**
     * The join with that number has reached its seed and merged its list. {@code members} are live, this node and the
     * seed included.
     */
    record SeedJoined(long join, int members) implements Event {}

    /** The join with that number failed. */
    record SeedFailed(long join, StreamFailure failure, String detail) implements Event {}

    /** A user event from any member, including this node. Each is delivered once. */
    record UserEvent(long time, String name, Bytes payload, boolean coalesce) implements Event {}

    /**
     * A query from any member, including this node. The application has {@code nanos} to {@link Node#answer} it.
     * Queries whose name begins with {@value dev.hearsay.core.query.Replies#INTERNAL} are Serf's own.
     *
     * @param source the asker's name; empty if it did not say
     */
    record QueryAsked(long time, int id, String name, Bytes payload, String source, long nanos) implements Event {}

    /** That member has acknowledged this node's query with that number. */
    record QueryAcked(long number, String from) implements Event {}

    /** That member has answered this node's query with that number. */
    record QueryAnswered(long number, String from, Bytes payload) implements Event {}

    /**
     * This node's query with that number is over.
     *
     * @param silent the live members that match its filters and have not answered, sorted by name. For a query that
     *     expects only acks, an ack counts as the answer
     */
    record QueryEnded(long number, List<String> silent) implements Event {}

    /** A user message, in a cluster on bare memberlist. The same may come again: gossip repeats. */
    record UserMessage(Bytes content) implements Event {}

    /** The other side's state of a push/pull, in a cluster on bare memberlist. */
    record RemoteState(Bytes content, boolean join) implements Event {}

    /** The user message with that number was handed over to its receiver's machine. */
    record UserMessageSent(long number) implements Event {}

    /** The user message with that number may not have arrived. */
    record UserMessageFailed(long number, StreamFailure failure, String detail) implements Event {}

    /**
     * This node has refused to merge with an incompatible cluster, at a join or because a known member now belongs to
     * it. The other side learns the same from this node's versions.
     *
     * @param node a member there
     * @param address where that member listens
     * @param reason for a person
     * @param unrelated see {@link StreamFailure#UNRELATED}
     */
    record MergeRefused(String node, Address address, String reason, boolean unrelated) implements Event {
        /** Makes a refusal of members that may be this node's cluster. */
        public MergeRefused(String node, Address address, String reason) {
            this(node, address, reason, false);
        }
    }

    /**
     * This node has paused for so long that it cannot judge who was silent meanwhile.
     *
     * @param nanos the least that the pause has lasted
     * @param collectionNanos how much of that was garbage collection, as far as the driver knows
     */
    record LocalPause(long nanos, long collectionNanos) implements Event {}

    /** Others have stopped or resumed reaching this node at the address that {@code self} announces. */
    record ReachChanged(Member self, Reach reach) implements Event {}

    /**
     * The shared state has changed here: this node has written, or heard of it.
     *
     * @param before what was there; null if nothing
     * @param after what is there now; null if it was dropped, usually long after its deletion or expiry
     * @param slot a small number that belongs to this entry's id alone, from its arrival until it is dropped
     */
    record StateChanged(@Nullable Entry before, @Nullable Entry after, int slot) implements Event {}

    /** This node is fetching more state than one chunk holds, and has received {@code entries} of {@code total}. */
    record StateProgress(int entries, int total, boolean complete) implements Event {}

    /** This node is in sync with another member. Its own writes up to that stamp exist elsewhere, too. */
    record StateSynced(long stamp) implements Event {}

    /**
     * This machine's clock differs by more than the allowed skew from those of at least half of the members, or no
     * longer does.
     *
     * @param aheadMillis how far it is ahead; negative if it is behind, 0 if it is right again
     */
    record StateClockApart(long aheadMillis) implements Event {}

    /** An entry has failed a check, on arrival or because it was damaged here. */
    record StateQuarantined(Quarantine.Quarantined what) implements Event {}

    /** This node is about to drop an entry that no tombstone deletes and that has not expired. */
    record StateSetAside(Entry entry, String reason) implements Event {}

    /** An entry has come that is older than tombstones that were dropped. If it was deleted, it is back. */
    record StateReturned(Entry entry) implements Event {}

    /** This node has no room for an entry, its own or another member's. */
    record StateFull(Entry entry) implements Event {}

    /** Tombstones of that age were dropped for want of room here or at another member, before the promised time. */
    record StateTombstonesCut(long ageMillis) implements Event {}

    /** Fetches of shared state have broken off {@code times} in a row, the last one from that member. */
    record StateFetchFailed(String member, StreamFailure failure, int times) implements Event {}

    /**
     * A comparison that was asked for is over.
     *
     * @param complete whether this node has all that the member had; false if the member is gone, or entries were refused
     */
    record StateCompared(String member, boolean complete) implements Event {}

    /** The handoff of shared state before a leave is over, whether or not a member has taken everything. */
    record StateHandedOff() implements Event {}

    /** This node has told the others that it leaves; the driver may stop it. */
    record LeaveCompleted() implements Event {}
}
