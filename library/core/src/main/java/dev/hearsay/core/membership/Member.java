package dev.hearsay.core.membership;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Message;
import dev.hearsay.core.Versions;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What this node believes of a member, at one moment. Immutable: a change makes a new value.
 *
 * <p>It holds the claim as a whole, because every push/pull hands out all claims and most of what comes back is known:
 * so neither side needs a new object per member.
 *
 * @param claim what this node would tell others
 * @param leaving whether the member announced that it is about to leave
 * @param damped whether it has failed and come back so often that it is treated as failed while it lives: see
 *     {@link FlapDamping}. Only this node's view; the claim says what the cluster believes
 * @param since when the state began, on this node's monotonic clock in nanoseconds
 */
public record Member(MemberClaim claim, boolean leaving, boolean damped, long since) {

    /** A member that is not damped. */
    public Member(MemberClaim claim, boolean leaving, long since) {
        this(claim, leaving, false, since);
    }

    /** Returns its name, which is unique in the cluster. */
    public String name() {
        return claim.node();
    }

    /** Returns where the member listens, in the bytes that it announced. */
    public Address address() {
        return claim.address();
    }

    /** Returns its metadata; with Serf, its tags. */
    public Bytes meta() {
        return claim.meta();
    }

    /** Returns the protocol versions it speaks. */
    public Versions versions() {
        return claim.versions();
    }

    /** Returns its incarnation, 0 to 2^32 - 1, which only the member itself raises. */
    public long incarnation() {
        return claim.incarnation();
    }

    /** Returns this node's view: {@link #claimed()}, but DEAD for a live member that is damped. */
    public MemberState state() {
        return damped && claim.state().live() ? MemberState.DEAD : claim.state();
    }

    /**
     * Returns what the cluster believes, as far as this node has heard. Rumors are judged against it, and it is what
     * this node passes on.
     */
    public MemberState claimed() {
        return claim.state();
    }

    /**
     * Returns a member that was known before this node started. A suspicion is dropped: its accuser will repeat it, or
     * has been refuted.
     */
    static Member remembered(MemberClaim claim, long now) {
        Member member = new Member(claim, false, now);
        return claim.state() == MemberState.SUSPECT
                ? member.become(MemberState.ALIVE, claim.incarnation(), now)
                : member;
    }

    /** Returns a copy in another state and incarnation. */
    Member become(MemberState next, long nextIncarnation, long now) {
        return next(
                new MemberClaim(name(), nextIncarnation, address(), meta(), versions(), next), leaving, damped, now);
    }

    /** Returns a copy with or without the mark of a leave intent. */
    Member withLeaving(boolean mark) {
        return new Member(claim, mark, damped, since);
    }

    /** Returns a copy that is damped or not. */
    Member withDamped(boolean mark, long now) {
        return next(claim, leaving, mark, now);
    }

    /** Returns the member after a change. {@code since} moves only if its state has changed. */
    Member next(MemberClaim nextClaim, boolean nextLeaving, boolean nextDamped, long now) {
        Member after = new Member(nextClaim, nextLeaving, nextDamped, since);
        return after.state() == state() ? after : new Member(nextClaim, nextLeaving, nextDamped, now);
    }

    /** Returns the news that this member is alive. */
    public Message.Alive toAlive() {
        return new Message.Alive(name(), incarnation(), address(), meta(), versions());
    }

    // Written out, because linking a record's own methods costs a new JVM dozens of generated classes.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Member that
                && claim.equals(that.claim)
                && leaving == that.leaving
                && damped == that.damped
                && since == that.since;
    }

    @Override
    public int hashCode() {
        return Objects.hash(claim, leaving, damped, since);
    }
}
