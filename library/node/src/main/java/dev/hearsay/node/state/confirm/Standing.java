package dev.hearsay.node.state.confirm;

/** How far a member is in confirming some entries. */
public enum Standing {
    /** Its readers see the entries or later versions, and its store, if any, has them. */
    CONFIRMED("has answered"),
    NOT_YET("has not received the state yet"),
    REFUSED("has a full state or a failing store"),
    /** It has the entries, but is too far into its shutdown to hand them to another member. */
    LEAVING("is leaving"),
    UNREACHABLE("cannot be reached"),
    NOT_LIVE("is not live"),
    ASKED("does not answer"),
    KNOWS_OTHERS("lists live members that this member does not"),
    NO_ROOM_HERE("has a version for which this member's full state has no room");

    final String text;

    Standing(String text) {
        this.text = text;
    }

    /** Returns whether a later request may get a better answer. */
    boolean isTemporary() {
        return this == NOT_YET || this == UNREACHABLE || this == KNOWS_OTHERS;
    }

    /** Returns whether the member cannot confirm. */
    public boolean isRefusal() {
        return this != CONFIRMED && this != ASKED && !isTemporary();
    }
}
