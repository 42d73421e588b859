package dev.hearsay.api;

import dev.hearsay.api.internal.JsonFields;
import dev.hearsay.core.Bytes;
import java.time.Instant;
import java.util.Map;

/**
 * An entry of shared state that is invalid: the member neither uses it nor passes it on. All its fields may be wrong.
 *
 * @param type the word for its type, or the number of a type that this version does not know
 * @param collection the name of its collection; of a per-member value, the member
 * @param key the key in the collection
 * @param written when it was written, by the writer's clock
 * @param reason what is wrong with it
 */
public record QuarantinedEntry(String type, String collection, Bytes key, Instant written, String reason) {
    /**
     * Returns the same as a map that every JSON library can write: {@code type, collection, key_base64, written, reason}, and {@code key}
     * if it is UTF-8. Immutable.
     */
    public Map<String, Object> toMap() {
        return new JsonFields()
                .with("type", type)
                .with("collection", collection)
                .with("key", key)
                .with("written", written.toString())
                .with("reason", reason)
                .map();
    }
}
