package dev.hearsay.core.state;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A read-only sorted map whose values are kept outside its tree, so that replacing one costs no walk through the tree. It follows the
 * changes of both.
 *
 * @param <P> the place of a value
 */
public final class SortedView<K, P, V> extends AbstractMap<K, V> implements NavigableMap<K, V> {
    private final NavigableMap<K, P> places;
    private final Function<P, V> values;

    /** Reads each key's value from its place. */
    public SortedView(NavigableMap<K, P> places, Function<P, V> values) {
        this.places = places;
        this.values = values;
    }

    @Override
    public int size() {
        return places.size();
    }

    @Override
    public boolean isEmpty() {
        return places.isEmpty();
    }

    @Override
    public boolean containsKey(Object key) {
        return places.containsKey(key);
    }

    @Override
    public @Nullable V get(Object key) {
        P place = places.get(key);
        return place == null ? null : values.apply(place);
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return places.size();
            }

            @Override
            public Iterator<Map.Entry<K, V>> iterator() {
                Iterator<Map.Entry<K, P>> each = places.entrySet().iterator();
                return new Iterator<>() {
                    @Override
                    public boolean hasNext() {
                        return each.hasNext();
                    }

                    @Override
                    public Map.Entry<K, V> next() {
                        return entry(each.next());
                    }
                };
            }
        };
    }

    @Override
    public @Nullable Comparator<? super K> comparator() {
        return places.comparator();
    }

    @Override
    public @Nullable K lowerKey(K key) {
        return places.lowerKey(key);
    }

    @Override
    public Map.@Nullable Entry<K, V> lowerEntry(K key) {
        return entryOrNull(places.lowerEntry(key));
    }

    @Override
    public @Nullable K floorKey(K key) {
        return places.floorKey(key);
    }

    @Override
    public Map.@Nullable Entry<K, V> floorEntry(K key) {
        return entryOrNull(places.floorEntry(key));
    }

    @Override
    public @Nullable K ceilingKey(K key) {
        return places.ceilingKey(key);
    }

    @Override
    public Map.@Nullable Entry<K, V> ceilingEntry(K key) {
        return entryOrNull(places.ceilingEntry(key));
    }

    @Override
    public @Nullable K higherKey(K key) {
        return places.higherKey(key);
    }

    @Override
    public Map.@Nullable Entry<K, V> higherEntry(K key) {
        return entryOrNull(places.higherEntry(key));
    }

    @Override
    public K firstKey() {
        return places.firstKey();
    }

    @Override
    public Map.@Nullable Entry<K, V> firstEntry() {
        return entryOrNull(places.firstEntry());
    }

    @Override
    public Map.Entry<K, V> pollFirstEntry() {
        throw new UnsupportedOperationException("read only");
    }

    @Override
    public K lastKey() {
        return places.lastKey();
    }

    @Override
    public Map.@Nullable Entry<K, V> lastEntry() {
        return entryOrNull(places.lastEntry());
    }

    @Override
    public Map.Entry<K, V> pollLastEntry() {
        throw new UnsupportedOperationException("read only");
    }

    @Override
    public NavigableSet<K> navigableKeySet() {
        return places.navigableKeySet();
    }

    @Override
    public NavigableSet<K> descendingKeySet() {
        return places.descendingKeySet();
    }

    @Override
    public NavigableMap<K, V> descendingMap() {
        return new SortedView<>(places.descendingMap(), values);
    }

    @Override
    public NavigableMap<K, V> subMap(K from, boolean withFrom, K to, boolean withTo) {
        return new SortedView<>(places.subMap(from, withFrom, to, withTo), values);
    }

    @Override
    public NavigableMap<K, V> subMap(K from, K to) {
        return subMap(from, true, to, false);
    }

    @Override
    public NavigableMap<K, V> headMap(K to, boolean inclusive) {
        return new SortedView<>(places.headMap(to, inclusive), values);
    }

    @Override
    public NavigableMap<K, V> headMap(K to) {
        return headMap(to, false);
    }

    @Override
    public NavigableMap<K, V> tailMap(K from, boolean inclusive) {
        return new SortedView<>(places.tailMap(from, inclusive), values);
    }

    @Override
    public NavigableMap<K, V> tailMap(K from) {
        return tailMap(from, true);
    }

    private Map.Entry<K, V> entry(Map.Entry<K, P> place) {
        return new SimpleImmutableEntry<>(place.getKey(), values.apply(place.getValue()));
    }

    private Map.@Nullable Entry<K, V> entryOrNull(Map.@Nullable Entry<K, P> place) {
        return place == null ? null : entry(place);
    }
}
