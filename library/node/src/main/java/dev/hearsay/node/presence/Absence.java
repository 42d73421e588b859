package dev.hearsay.node.presence;

import dev.hearsay.core.Address;

/**
 * One member's silence, and the progress of its replacement. A replacement may have another name, so the member counts as
 * replaced once the cluster has kept its former size for a while. On the loop.
 */
final class Absence {
    /** How long the size must last, so that a short job does not pass for a replacement. A guess. */
    private static final long LASTING_NANOS = 30_000_000_000L;

    enum Stage {
        /** Another member has named it, and this one still lists it as alive. */
        REPORTED,
        /** Not yet declared failed. */
        SUSPECT,
        /** The cluster has not regained its size. */
        MISSING,
        /** The cluster has its size again, for less than {@link #LASTING_NANOS} so far. */
        REGAINED,
        /** The cluster has regained its size and shrunk again. */
        RELAPSED,
        /** Another member has seen the replacement last. */
        REPLACED
    }

    final Address address;

    /** When this member learned of the silence. */
    final long since;

    /** How many live members the cluster needs. */
    int size;

    /** When an unlisted member is forgotten. */
    long until;

    private Stage stage;
    private long regainedAt;

    Absence(Address address, Stage stage, int size, long now) {
        this.address = address;
        this.stage = stage;
        this.size = size;
        since = now;
        until = now;
    }

    boolean is(Stage expected) {
        return stage == expected;
    }

    boolean isReplaced(long now) {
        return stage == Stage.REPLACED || (stage == Stage.REGAINED && now - regainedAt >= LASTING_NANOS);
    }

    /** Follows the number of live members. */
    void update(int live, long now) {
        if (stage == Stage.REGAINED && live < size && !isReplaced(now)) {
            stage = Stage.RELAPSED;
        } else if ((stage == Stage.MISSING || stage == Stage.RELAPSED) && live >= size) {
            stage = Stage.REGAINED;
            regainedAt = now;
        }
    }
}
