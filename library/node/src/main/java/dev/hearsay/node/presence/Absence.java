package dev.hearsay.node.presence;

import dev.hearsay.core.Address;
import org.jspecify.annotations.Nullable;

/**
 * One member's silence. {@link Absences} has the transitions.
 *
 * @param openUntil until when a further silence belongs to a failed member's loss
 * @param loss null if the member has announced its stop, answers, or is dropped
 * @param omittedAt when a complete list first omitted the failed member; null while none does
 */
record Absence(
        Address address,
        State state,
        long openUntil,
        @Nullable Loss loss,
        @Nullable Long omittedAt) {
    enum State {
        SUSPECTED,
        FAILED,
        /** It has failed, and a complete list no longer has it, or another member has its address. */
        DROPPED
    }

    /**
     * What the members that fell silent together have in common.
     *
     * @param size how many members were live before
     */
    record Loss(long began, int size) {}

    Absence in(@Nullable Loss other) {
        return new Absence(address, state, openUntil, other, omittedAt);
    }

    Absence closedAt(long now) {
        return new Absence(address, state, now - 1, loss, omittedAt);
    }

    Absence omittedSince(@Nullable Long time) {
        return new Absence(address, state, openUntil, loss, time);
    }
}
