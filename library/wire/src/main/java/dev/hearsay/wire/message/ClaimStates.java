package dev.hearsay.wire.message;

import dev.hearsay.core.membership.MemberState;

/** memberlist's numbers for the states of a member. The wire fixes them, whatever the order of our enum. */
public final class ClaimStates {
    private static final MemberState[] BY_NUMBER = {
        MemberState.ALIVE, MemberState.SUSPECT, MemberState.DEAD, MemberState.LEFT
    };

    /** The highest number there is. */
    public static final int LAST = BY_NUMBER.length - 1;

    private ClaimStates() {}

    public static MemberState of(int number) {
        return BY_NUMBER[number];
    }

    public static int number(MemberState state) {
        return switch (state) {
            case ALIVE -> 0;
            case SUSPECT -> 1;
            case DEAD -> 2;
            case LEFT -> 3;
        };
    }
}
