package dev.hearsay.api;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.internal.JsonFields;
import dev.hearsay.core.Bytes;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A change of the shared state, as one member has learnt of it. An expiry is reported as a deletion.
 *
 * @param type the type of the collection
 * @param collection its name; of a per-member value, the member's
 * @param key the key in a map or of a per-member value, or the element of a set; empty for counters and registers
 * @param before the bytes that were there, from the same writer where each has a value of its own; null if there were
 *     none
 * @param after the bytes that are there now; null if deleted. For a set, empty bytes mean that the element is there
 * @param written when it was written, by the writer's clock
 * @param own whether this process has written it
 */
public record StateChange(
        StateType type,
        String collection,
        Bytes key,
        @Nullable Bytes before,
        @Nullable Bytes after,
        Instant written,
        boolean own) {
    /** Returns the value that was there, decoded; null if there was none. */
    public <V> @Nullable V before(Codec<V> codec) {
        requireNonNull(codec, "codec is null");
        return before == null ? null : codec.decode(before.toArray());
    }

    /** Returns the value that is there, decoded; null if it is deleted. */
    public <V> @Nullable V after(Codec<V> codec) {
        requireNonNull(codec, "codec is null");
        return after == null ? null : codec.decode(after.toArray());
    }

    /**
     * Returns the same as texts, numbers, booleans, lists and maps, which every JSON library can write:
     * {@code type, collection, key_base64, value_base64, deleted, written, own}, and {@code key} and {@code value} if
     * they are UTF-8. Immutable.
     */
    public Map<String, Object> toMap() {
        JsonFields fields = new JsonFields()
                .with("type", type.text())
                .with("collection", collection)
                .with("key", key)
                .with("deleted", after == null);
        if (after != null) {
            fields.with("value", after);
        }
        return fields.with("written", written.toString()).with("own", own).map();
    }
}
