package dev.hearsay.examples.dynamo;

import com.google.gson.Gson;
import dev.hearsay.api.Codec;
import dev.hearsay.api.message.RequestType;
import java.time.Duration;

/** Sends records as JSON. */
record Json<T>(Class<T> type) implements Codec<T> {
    static final Gson GSON = new Gson();

    static <Q, R> RequestType<Q, R> request(String name, Class<Q> request, Class<R> reply) {
        return RequestType.of(name, new Json<>(request), new Json<>(reply)).withTimeout(Duration.ofSeconds(1));
    }

    @Override
    public byte[] encode(T value) {
        return TEXT.encode(GSON.toJson(value));
    }

    @Override
    public T decode(byte[] bytes) {
        return GSON.fromJson(TEXT.decode(bytes), type);
    }
}
