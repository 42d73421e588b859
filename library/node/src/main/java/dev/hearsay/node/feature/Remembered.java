package dev.hearsay.node.feature;

import dev.hearsay.core.Address;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;

/** What a member's snapshot says of the members that it was with before this start. Any thread. */
public interface Remembered {
    /** A member without a snapshot. */
    Remembered NOTHING = new Remembered() {};

    /** Returns whether the member is known to have had no cluster. */
    default boolean wasAlone() {
        return false;
    }

    /** Returns whether the member has stopped without leaving its cluster, and so expects to meet it again. */
    default boolean expectsOthers() {
        return false;
    }

    /** Returns those members in the order of their names, failed ones too, until they leave or expire. */
    default Map<String, Optional<Address>> members() {
        return Collections.emptyMap();
    }

    /** Forgets a member, and returns whether it was remembered. */
    default boolean forget(String name) {
        return false;
    }
}
