package dev.hearsay.agent.tasks;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateType;
import dev.hearsay.api.StateView;
import dev.hearsay.core.Bytes;
import dev.hearsay.node.state.view.KeyText;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A shared map of items. Every read sees the present state, but decodes only what has changed. Not thread-safe. */
final class ItemMap<T> {
    /** How the names of all the board's maps, facts, requests and claims begin. */
    static final String PREFIX = "hearsay.board/";

    private record Decoded<T>(
            String key, Bytes value, @Nullable T item) {}

    private final State state;
    private final String name;
    private final State.SharedMap<byte[]> map;
    private final Function<byte[], @Nullable T> decoder;
    private final Function<T, byte[]> encoder;
    private final Map<Bytes, Decoded<T>> decoded = new ConcurrentHashMap<>();
    private int unreadable;

    ItemMap(State state, String name, Function<byte[], @Nullable T> decoder, Function<T, byte[]> encoder) {
        this.decoder = decoder;
        this.encoder = encoder;
        this.state = state;
        this.name = PREFIX + name;
        this.map = state.map(this.name, Codec.BYTES);
    }

    static ItemMap<Item> of(State state, String name) {
        return new ItemMap<>(state, name, Item::decode, Item::encode);
    }

    @Nullable T get(String key) {
        byte[] bytes = map.get(key);
        return bytes == null ? null : decoder.apply(bytes);
    }

    boolean has(String key) {
        return map.get(key) != null;
    }

    boolean isEmpty() {
        return state.snapshot().page(StateType.MAP, name, Bytes.of(""), null, 1).isEmpty();
    }

    /** Returns all readable items, ordered by key. */
    Map<String, T> all() {
        List<StateView.Item> present = page("");
        Map<String, T> items = new LinkedHashMap<>(2 * present.size());
        for (StateView.Item entry : present) {
            Decoded<T> known = decode(entry.key(), entry.value());
            if (known.item != null) {
                items.put(known.key, known.item);
            }
        }
        if (decoded.size() > present.size()) {
            decoded.values().removeIf(known -> !items.containsKey(known.key));
        }
        unreadable = present.size() - items.size();
        return items;
    }

    /** Decodes an item as it arrives, so that no read has thousands to do. Any thread. */
    void onChange(StateChange change) {
        Bytes value = change.after();
        if (value != null && change.collection().equals(name)) {
            decode(change.key(), value);
        }
    }

    private Decoded<T> decode(Bytes key, Bytes value) {
        Decoded<T> known = decoded.get(key);
        if (known == null || !known.value.equals(value)) {
            known = new Decoded<>(KeyText.text(key), value, decoder.apply(value.toArray()));
            decoded.put(key, known);
        }
        return known;
    }

    private List<StateView.Item> page(String prefix) {
        return state.snapshot().page(StateType.MAP, name, Bytes.of(prefix), null, Integer.MAX_VALUE);
    }

    /** Returns how many items the last {@link #all} skipped. */
    int unreadable() {
        return unreadable;
    }

    /** Returns the keys that begin so, also those of unreadable items. */
    List<String> keys(String prefix) {
        return page(prefix).stream().map(item -> item.key().text()).toList();
    }

    /** Returns the readable items whose keys begin so. */
    List<T> items(String prefix) {
        return keys(prefix).stream().map(this::get).filter(Objects::nonNull).toList();
    }

    /** Writes an item for this time; zero for good. */
    CompletableFuture<Void> put(String key, T item, Duration timeToLive) {
        return map.put(key, encoder.apply(item), timeToLive);
    }

    CompletableFuture<Boolean> remove(String key) {
        return map.remove(key);
    }
}
