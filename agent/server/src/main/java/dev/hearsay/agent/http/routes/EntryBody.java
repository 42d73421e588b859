package dev.hearsay.agent.http.routes;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.JsonBytes;
import dev.hearsay.core.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A key of a map with its value, or a fact. */
record EntryBody(
        @Field(value = "The key, if it is UTF-8", optional = true) @Nullable String key,

        @Field("The key in Base64") String keyBase64,

        @Field(value = "The value, if it is UTF-8", optional = true) @Nullable String value,

        @Field("The value in Base64") String valueBase64) {
    static List<EntryBody> of(StatePage page) {
        return page.items().stream().map(item -> of(item.key(), item.value())).toList();
    }

    static EntryBody of(Bytes key, Bytes value) {
        return new EntryBody(
                JsonBytes.text(key), JsonBytes.base64(key), JsonBytes.text(value), JsonBytes.base64(value));
    }
}
