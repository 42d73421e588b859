package dev.hearsay.agent.tasks;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.StateType;
import dev.hearsay.core.Bytes;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A shared map of items. Every read sees the present state, but decodes only what has changed. Not thread-safe. */
final class ItemMap {
    /** How the names of all the board's maps, facts, requests and claims begin. */
    static final String PREFIX = "hearsay.board/";

    @SuppressWarnings("ArrayRecordComponent") // It is never compared or handed out.
    private record Decoded(byte[] bytes, @Nullable Item item) {}

    private final State state;
    private final String name;
    private final State.SharedMap<byte[]> map;
    private final Map<String, Decoded> decoded = new HashMap<>();
    private int unreadable;

    ItemMap(State state, String name) {
        this.state = state;
        this.name = PREFIX + name;
        this.map = state.map(this.name, Codec.BYTES);
    }

    @Nullable Item get(String key) {
        byte[] bytes = map.get(key);
        return bytes == null ? null : Item.decode(bytes);
    }

    /** Returns all readable items, ordered by key. */
    Map<String, Item> all() {
        Map<String, byte[]> present = state.snapshot().map(name);
        Map<String, Item> items = new LinkedHashMap<>();
        present.forEach((key, bytes) -> {
            Decoded known = decoded.get(key);
            if (known == null || !Arrays.equals(known.bytes, bytes)) {
                known = new Decoded(bytes, Item.decode(bytes));
                decoded.put(key, known);
            }
            if (known.item != null) {
                items.put(key, known.item);
            }
        });
        if (decoded.size() > present.size()) {
            decoded.keySet().retainAll(present.keySet());
        }
        unreadable = present.size() - items.size();
        return items;
    }

    /** Returns how many items the last {@link #all} skipped. */
    int unreadable() {
        return unreadable;
    }

    /** Returns the keys that begin so, also those of unreadable items. */
    List<String> keys(String prefix) {
        return state.snapshot().page(StateType.MAP, name, Bytes.of(prefix), null, Integer.MAX_VALUE).stream()
                .map(item -> item.key().text())
                .toList();
    }

    /** Returns the readable items whose keys begin so. */
    List<Item> items(String prefix) {
        return keys(prefix).stream().map(this::get).filter(Objects::nonNull).toList();
    }

    /** Writes an item for this time; zero for good. */
    CompletableFuture<Void> put(String key, Item item, Duration timeToLive) {
        return map.put(key, item.encode(), timeToLive);
    }

    CompletableFuture<Boolean> remove(String key) {
        return map.remove(key);
    }
}
