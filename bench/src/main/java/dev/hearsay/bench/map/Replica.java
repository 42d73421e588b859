package dev.hearsay.bench.map;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One member's copy of a replicated map. A public constructor takes the member's number, and joins member 0. */
public interface Replica {
    /** Writes a value, and waits as the system's plain call does. A refusal throws. */
    void put(String key, String value);

    /** Writes a value, and waits until a second member has it. */
    default void putWithCopy(String key, String value) {
        throw new UnsupportedOperationException("this system is not measured with a copy");
    }

    /** Writes many values with one call, and waits. */
    void putAll(Map<String, String> values);

    /** Reads this member's copy. */
    @Nullable String get(String key);

    /** Counts the keys of this member's copy. */
    int size();

    /** Counts the members that this one knows. */
    int members();
}
