package dev.hearsay.node.presence;

import dev.hearsay.core.Address;
import org.jspecify.annotations.Nullable;

/** One member's silence. {@link Absences} has the transitions. Any thread may read the volatile fields. */
final class Absence {
    enum State {
        SUSPECTED,
        FAILED,
        /** It has failed, and its machine has refused a dial since then, by this member or by an older one. */
        REFUSED,
        /** It has failed, and a complete list no longer has it, or another member has its address. */
        DROPPED
    }

    /**
     * What the members that fell silent together have in common.
     *
     * @param size how many members were live before
     */
    record Loss(long began, int size) {}

    final Address address;
    volatile State state;

    /** Until when a further silence belongs to a failed member's loss. */
    long openUntil;

    /** Null if the member has announced its stop, answers, or is dropped. */
    @Nullable Loss loss;

    /** When a complete list first omitted the failed member; null while none does. */
    @Nullable Long omittedAt;

    /** What older members have said of the member; null if this one lists it. */
    volatile @Nullable Absentee told;

    /** When this member forgets an unlisted one. */
    volatile long forgetAt;

    Absence(Address address, State state, long openUntil, @Nullable Loss loss) {
        this.address = address;
        this.state = state;
        this.openUntil = openUntil;
        this.loss = loss;
    }

    /** Returns whether the member has failed, and may still have its address. */
    boolean isMissing() {
        return state == State.FAILED || state == State.REFUSED;
    }
}
