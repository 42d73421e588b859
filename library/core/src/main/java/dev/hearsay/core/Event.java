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
     * The member lives, but has failed and come back so often that this node treats it as failed until it has held still
     * for a while. If it was not taken for failed before, {@link MemberFailed} has come first; {@link MemberJoined} ends it.
     * Until then, this event also tells when the member stops or resumes answering, or changes its metadata.
     */
    record MemberDamped(Member member) implements MemberEvent {}

    /** The member announced that it is about to leave, or an operator asked it to go (Serf's leave intent). */
    record MemberLeaving(Member member) implements MemberEvent {}

    /** The member left on purpose. */
    record MemberLeft(Member member) implements MemberEvent {}

    /** The member was gone for long enough, or was pruned: forgotten. */
    record MemberReaped(Member member) implements MemberEvent {}

    /** Somebody else claims the member's name from another address; {@code member} keeps it. */
    record NameConflict(Member member, Address claimant) implements MemberEvent {}

    /** Most members say that this node's name belongs to a process at that address. Said by a driver, which has asked them. */
    record NameLost(Member member, Address holder) implements MemberEvent {}

    /** The join with that number reached its seed and merged what the seed knew: {@code members} live ones, both included. */
    record SeedJoined(long join, int members) implements Event {}

    /** The join with that number failed. */
    record SeedFailed(long join, StreamFailure failure, String detail) implements Event {}

    /** Somebody, perhaps this node, told everybody something. Each is told once. */
    record UserEvent(long time, String name, Bytes payload, boolean coalesce) implements Event {}

    /**
     * Somebody, perhaps this node, asks this node something. It may {@link Node#answer} for so many nanoseconds. Queries whose
     * name begins with {@value dev.hearsay.core.query.Replies#INTERNAL} are Serf's own.
     *
     * @param source the asker's name; empty if it did not say
     */
    record QueryAsked(long time, int id, String name, Bytes payload, String source, long nanos) implements Event {}

    /** The query of this node with that number has arrived at that member. */
    record QueryAcked(long number, String from) implements Event {}

    /** That member answers the query of this node with that number. */
    record QueryAnswered(long number, String from, Bytes payload) implements Event {}

    /**
     * The query of this node with that number is over.
     *
     * @param silent live members that were meant and have not answered (or acked, where nothing else can come), by name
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
     * This node has not merged with another cluster that somebody tried to join it to, or that a member now belongs to.
     * Whoever did try learns the same from the other side's versions.
     *
     * @param node a member there
     * @param address where that member listens
     * @param reason for a person
     */
    record MergeRefused(String node, Address address, String reason) implements Event {}

    /**
     * This node was away: it did not run for so long that it cannot judge who was silent meanwhile.
     *
     * @param nanos for how long, at least
     * @param collectionNanos how much of that was garbage collection, as far as the driver knows
     */
    record LocalPause(long nanos, long collectionNanos) implements Event {}

    /** Others do not reach this node as it announces, or do so again: {@code self} has the address. */
    record ReachChanged(Member self, Reach reach) implements Event {}

    /**
     * The shared state has changed here: this node has written, or heard of it.
     *
     * @param before what was there; null if nothing
     * @param after what is there now; null if it was dropped, because it has been over for long
     * @param slot a small number that this entry's id, and no other, has from its arrival until it is dropped
     */
    record StateChanged(@Nullable Entry before, @Nullable Entry after, int slot) implements Event {}

    /** This node is fetching more state than one chunk holds: so many entries of so many have come. */
    record StateProgress(int entries, int total, boolean complete) implements Event {}

    /** This node is in step with another member; what it has written up to that stamp does not hang on it alone. */
    record StateSynced(long stamp) implements Event {}

    /**
     * This node's clock is further apart from those of most members than clocks may be, or agrees with them again. Who is ahead writes what
     * they do not take; who is behind does not take what they write.
     *
     * @param aheadMillis by how many milliseconds it is ahead, below 0 if it is behind, 0 if it is right again
     */
    record StateClockApart(long aheadMillis) implements Event {}

    /**
     * This node's clock was ahead and has been set back. What it wrote meanwhile, and only it has, is written anew, with stamps that others take.
     *
     * @param entries how many
     * @param aheadMillis by how many milliseconds the last stamp was ahead
     */
    record StateStampsSet(int entries, long aheadMillis) implements Event {}

    /** Somebody has sent an entry that cannot be right, or it was damaged here. */
    record StateQuarantined(Quarantine.Quarantined what) implements Event {}

    /** This node is about to drop an entry that no tombstone deletes and that has not expired. */
    record StateSetAside(Entry entry, String reason) implements Event {}

    /** An entry has come that is older than tombstones that were dropped. If it was deleted, it is back. */
    record StateReturned(Entry entry) implements Event {}

    /** This node has no room for an entry of another member. */
    record StateFull(Entry entry) implements Event {}

    /** Tombstones of that age were dropped for want of room here or at another member, before the promised time. */
    record StateTombstonesCut(long ageMillis) implements Event {}

    /** So many fetches of shared state in a row have broken off, the last one from that member. */
    record StateFetchFailed(String member, StreamFailure failure, int times) implements Event {}

    /**
     * A comparison that was asked for is over.
     *
     * @param complete whether this node has all that the member had; false if the member is gone, or entries were refused
     */
    record StateCompared(String member, boolean complete) implements Event {}

    /**
     * The handoff of shared state before a leave is over.
     *
     * @param complete whether a member that stays has everything, or there was nothing to lose
     * @param writes this node's own writes that no other member has confirmed; 0 if it is complete
     */
    record StateHandedOff(boolean complete, int writes) implements Event {}

    /** This node has told the others that it leaves; the driver may stop it. */
    record LeaveCompleted() implements Event {}
}
