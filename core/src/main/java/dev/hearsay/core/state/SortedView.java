package dev.hearsay.core.state;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A sorted set of keys and an unsorted map of their values, read as one sorted map. It follows their changes. */
final class SortedView<K, V> extends AbstractMap<K, V> implements NavigableMap<K, V> {
    private final NavigableSet<K> keys;
    private final Map<K, V> values;

    SortedView(NavigableSet<K> keys, Map<K, V> values) {
        this.keys = keys;
        this.values = values;
    }

    @Override
    public int size() {
        return keys.size();
    }

    @Override
    public boolean isEmpty() {
        return keys.isEmpty();
    }

    @Override
    public boolean containsKey(Object key) {
        return keys.contains(key);
    }

    @Override
    public @Nullable V get(Object key) {
        return keys.contains(key) ? values.get(key) : null;
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return keys.size();
            }

            @Override
            public Iterator<Map.Entry<K, V>> iterator() {
                Iterator<K> each = keys.iterator();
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
        return keys.comparator();
    }

    @Override
    public @Nullable K lowerKey(K key) {
        return keys.lower(key);
    }

    @Override
    public Map.@Nullable Entry<K, V> lowerEntry(K key) {
        return entryOrNull(keys.lower(key));
    }

    @Override
    public @Nullable K floorKey(K key) {
        return keys.floor(key);
    }

    @Override
    public Map.@Nullable Entry<K, V> floorEntry(K key) {
        return entryOrNull(keys.floor(key));
    }

    @Override
    public @Nullable K ceilingKey(K key) {
        return keys.ceiling(key);
    }

    @Override
    public Map.@Nullable Entry<K, V> ceilingEntry(K key) {
        return entryOrNull(keys.ceiling(key));
    }

    @Override
    public @Nullable K higherKey(K key) {
        return keys.higher(key);
    }

    @Override
    public Map.@Nullable Entry<K, V> higherEntry(K key) {
        return entryOrNull(keys.higher(key));
    }

    @Override
    public K firstKey() {
        return keys.first();
    }

    @Override
    public Map.@Nullable Entry<K, V> firstEntry() {
        return isEmpty() ? null : entry(keys.first());
    }

    @Override
    public Map.Entry<K, V> pollFirstEntry() {
        throw new UnsupportedOperationException("read only");
    }

    @Override
    public K lastKey() {
        return keys.last();
    }

    @Override
    public Map.@Nullable Entry<K, V> lastEntry() {
        return isEmpty() ? null : entry(keys.last());
    }

    @Override
    public Map.Entry<K, V> pollLastEntry() {
        throw new UnsupportedOperationException("read only");
    }

    @Override
    public NavigableSet<K> navigableKeySet() {
        return keys;
    }

    @Override
    public NavigableSet<K> descendingKeySet() {
        return keys.descendingSet();
    }

    @Override
    public NavigableMap<K, V> descendingMap() {
        return new SortedView<>(keys.descendingSet(), values);
    }

    @Override
    public NavigableMap<K, V> subMap(K from, boolean withFrom, K to, boolean withTo) {
        return new SortedView<>(keys.subSet(from, withFrom, to, withTo), values);
    }

    @Override
    public NavigableMap<K, V> subMap(K from, K to) {
        return subMap(from, true, to, false);
    }

    @Override
    public NavigableMap<K, V> headMap(K to, boolean inclusive) {
        return new SortedView<>(keys.headSet(to, inclusive), values);
    }

    @Override
    public NavigableMap<K, V> headMap(K to) {
        return headMap(to, false);
    }

    @Override
    public NavigableMap<K, V> tailMap(K from, boolean inclusive) {
        return new SortedView<>(keys.tailSet(from, inclusive), values);
    }

    @Override
    public NavigableMap<K, V> tailMap(K from) {
        return tailMap(from, true);
    }

    private Map.Entry<K, V> entry(K key) {
        return new SimpleImmutableEntry<>(key, values.get(key));
    }

    private Map.@Nullable Entry<K, V> entryOrNull(@Nullable K key) {
        return key == null ? null : entry(key);
    }
}
