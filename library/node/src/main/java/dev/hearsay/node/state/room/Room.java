package dev.hearsay.node.state.room;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.node.feature.ReservedMaps;
import org.jspecify.annotations.Nullable;

/** An amount of room in the state, in the units of both limits. */
record Room(long entries, long bytes) {
    static final Room NONE = new Room(0, 0);

    /** Returns the room that a version of the application's data takes beyond the one that it replaces. */
    static Room takenBy(Entry after, @Nullable Entry before) {
        if (after.deleted() || !StateKind.isData(after.id().kind()) || ReservedMaps.contains(after.id())) {
            return NONE;
        }
        return before == null ? new Room(1, after.bytes()) : new Room(0, Math.max(0, after.bytes() - before.bytes()));
    }

    Room plus(Room other) {
        return new Room(entries + other.entries, bytes + other.bytes);
    }

    Room minus(Room other) {
        return new Room(entries - other.entries, bytes - other.bytes);
    }

    Room dividedBy(long divisor) {
        return new Room(entries / divisor, bytes / divisor);
    }

    Room orNone() {
        return new Room(Math.max(0, entries), Math.max(0, bytes));
    }

    boolean fitsInto(Room other) {
        return entries <= other.entries && bytes <= other.bytes;
    }
}
