package dev.hearsay.wire.message;

import dev.hearsay.core.membership.MemberState;
import java.util.List;

/** memberlist's numbers for the states of a member. The wire fixes them, whatever the order of our enum. */
public final class ClaimStates {
    private static final List<MemberState> BY_NUMBER =
            List.of(MemberState.ALIVE, MemberState.SUSPECT, MemberState.DEAD, MemberState.LEFT);

    /** The highest number there is. */
    public static final int LAST = BY_NUMBER.size() - 1;

    private ClaimStates() {}

    public static MemberState of(int number) {
        return BY_NUMBER.get(number);
    }

    public static int number(MemberState state) {
        return BY_NUMBER.indexOf(state);
    }
}
