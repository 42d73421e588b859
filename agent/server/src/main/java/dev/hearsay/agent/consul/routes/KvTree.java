package dev.hearsay.agent.consul.routes;

import dev.hearsay.agent.consul.http.Lookup;
import dev.hearsay.agent.consul.routes.KvIndex.Revision;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys below some prefixes at one moment. Two trees with the same revisions are equal.
 *
 * @param ranges immutable parts of the {@link KvIndex}, in order
 */
record KvTree(List<NavigableMap<String, Revision>> ranges) {
    /** Returns the keys and their revisions, in order. */
    Stream<Map.Entry<String, Revision>> items() {
        // The iterator of a flatMap would copy a whole range.
        return ranges.stream()
                .map(range -> range.entrySet().stream())
                .reduce(Stream::concat)
                .orElseGet(Stream::empty);
    }

    int size() {
        return ranges.stream().mapToInt(Map::size).sum();
    }

    boolean isEmpty() {
        return size() == 0;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KvTree tree && size() == tree.size() && same(indexes(), tree.indexes());
    }

    @Override
    public int hashCode() {
        return size();
    }

    private Stream<Long> indexes() {
        return items().map(item -> item.getValue().modified());
    }

    private static boolean same(Stream<?> some, Stream<?> others) {
        Iterator<?> theirs = others.iterator();
        return some.allMatch(each -> theirs.hasNext() && each.equals(theirs.next())) && !theirs.hasNext();
    }

    /**
     * The names in a tree. Two listings with the same names are equal.
     *
     * @param from where in a key the search for the separator begins
     * @param separator ends the name of a folder, which stands for all its keys; empty for none
     */
    record Listing(KvTree tree, int from, String separator) implements Lookup.Heavy {
        /** Costs what it returns, because it seeks past each folder. */
        Stream<String> names() {
            return Stream.iterate(nameFrom(""), Objects::nonNull, this::nameAfter);
        }

        private @Nullable String nameAfter(String name) {
            return nameFrom(name + (endOfFolder(name) < 0 ? '\0' : KvIndex.BEHIND));
        }

        private @Nullable String nameFrom(String least) {
            for (NavigableMap<String, Revision> range : tree.ranges) {
                String key = range.ceilingKey(least);
                if (key != null) {
                    return endOfFolder(key) < 0 ? key : key.substring(0, endOfFolder(key));
                }
            }
            return null;
        }

        private int endOfFolder(String key) {
            int at = separator.isEmpty() ? -1 : key.indexOf(separator, from);
            return at < 0 ? -1 : at + separator.length();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Listing listing && same(names(), listing.names());
        }

        @Override
        public int hashCode() {
            return separator.hashCode();
        }
    }
}
