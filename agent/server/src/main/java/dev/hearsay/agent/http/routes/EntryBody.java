package dev.hearsay.agent.http.routes;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.JsonBytes;
import dev.hearsay.agent.remote.StateService.Place;
import dev.hearsay.api.StateType;
import dev.hearsay.api.StateView;
import dev.hearsay.core.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A key of a map with its value, or a fact. */
record EntryBody(
        @Field(value = "The key, if it is UTF-8", optional = true) @Nullable String key,

        @Field("The key in Base64") String keyBase64,

        @Field(value = "The value, if it is UTF-8", optional = true) @Nullable String value,

        @Field("The value in Base64") String valueBase64,

        @Field(value = StateCall.TTL_SECONDS, optional = true) @Nullable Double ttlSeconds) {
    static List<EntryBody> of(StateView view, StateType type, String collection, StatePage page) {
        return page.items().stream()
                .map(item -> of(view, new Place(type, collection, item.key()), item.value()))
                .toList();
    }

    static EntryBody of(StateView view, Place at, Bytes value) {
        return new EntryBody(
                JsonBytes.text(at.key()),
                JsonBytes.base64(at.key()),
                JsonBytes.text(value),
                JsonBytes.base64(value),
                StateCall.ttlSeconds(view, at));
    }
}
