package dev.hearsay.core.state;

/** What a member does with the entries that it confirms for their writer. The order is that of the codes on the wire. */
public enum Onward {
    /** Nothing, because the others get them in another way. */
    KEEP,
    /** Treats them like mail: the writer gossips them, and may not reach everybody. */
    REPAIR,
    /** Announces them in the writer's place. */
    ANNOUNCE,
    /** Sends them through the pool in the writer's place, in batches, because they belong to a bulk load. */
    RELAY;

    /** Returns whether the writer has left the spreading to that member. */
    public boolean replacesWriter() {
        return this == ANNOUNCE || this == RELAY;
    }
}
