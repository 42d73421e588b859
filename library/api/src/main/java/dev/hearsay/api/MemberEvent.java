package dev.hearsay.api;

import dev.hearsay.api.internal.JsonFields;
import java.util.Locale;
import java.util.Map;

/**
 * A change in the state of a member.
 *
 * @param kind what has happened
 * @param member the member just after the change
 * @param by who caused the change: the accuser's name, or the address that claims a name; empty if nobody did
 */
public record MemberEvent(Kind kind, ClusterMember member, String by) {
    /**
     * Returns the same as texts, numbers, booleans, lists and maps, which every JSON library can write: {@code kind} in
     * lower case, {@code member} as in {@link ClusterMember#toMap()}, and {@code by}. Immutable.
     */
    public Map<String, Object> toMap() {
        return new JsonFields()
                .with("kind", kind.name().toLowerCase(Locale.ROOT))
                .with("member", member.toMap())
                .with("by", by)
                .map();
    }

    /** What can happen to a member. */
    public enum Kind {
        /** It is new, or has come back. */
        JOINED,
        /** Its tags or its address have changed, or it is not leaving after all. */
        UPDATED,
        /** Another member could not reach it. Unless it refutes that, it fails. */
        SUSPECTED,
        /** It has refuted a suspicion. */
        REFUTED,
        /** It has neither answered nor refuted the suspicion. */
        FAILED,
        /**
         * It answers, but has failed and come back so often that it counts as failed here until it stays up for a
         * while. {@link #FAILED} comes before, unless it had failed already. {@link #JOINED} ends it. Until
         * then, this event repeats when the member changes; {@link ClusterMember#damped()} is false while it is not
         * responding.
         */
        DAMPED,
        /** It has announced that it is about to leave or to restart; see {@link ClusterMember#restarting}. */
        LEAVING,
        /** It has left on purpose. */
        LEFT,
        /** This member has forgotten it, because it was gone for long enough or was pruned. */
        REAPED,
        /** Another process claims its name. */
        NAME_CONFLICT,
        /**
         * This member's name belongs to the process at the address in {@link MemberEvent#by}, according to most members
         * that answered. If this member is ready, it shuts down.
         */
        NAME_LOST
    }
}
