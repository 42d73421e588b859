package dev.hearsay.agent.consul.routes;

import dev.hearsay.agent.consul.http.Lookup;
import dev.hearsay.agent.remote.StateService;
import dev.hearsay.api.StateType;
import dev.hearsay.api.StateView;
import dev.hearsay.api.StateView.Item;
import dev.hearsay.core.Bytes;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The keys below some prefixes at one moment. Two trees with the same keys and values are equal. */
interface KvTree {
    /** A tree with more keys is not copied. A guess. */
    int MAX_COPIED = 4096;

    /** Returns the items in the order of their keys. */
    Stream<Item> items();

    default boolean isEmpty() {
        return items().findAny().isEmpty();
    }

    /** The prefixes are in order, and none begins with another. */
    static KvTree of(StateView view, List<Bytes> prefixes) {
        List<Item> first = new ArrayList<>();
        for (Bytes prefix : prefixes) {
            first.addAll(view.page(StateType.MAP, KvStore.MAP, prefix, null, MAX_COPIED + 1));
            if (first.size() > MAX_COPIED) {
                return new Paged(view, prefixes);
            }
        }
        return new Copied(first);
    }

    /** A small tree. */
    record Copied(List<Item> list) implements KvTree {
        @Override
        public Stream<Item> items() {
            return list.stream();
        }
    }

    /** A large tree, which is read from its snapshot page by page. */
    record Paged(StateView view, List<Bytes> prefixes) implements KvTree, Lookup.Heavy {
        @Override
        public Stream<Item> items() {
            // The iterator of a flatMap would copy all items of a prefix.
            return prefixes.stream()
                    .map(prefix -> StateService.items(view, StateType.MAP, KvStore.MAP, prefix))
                    .reduce(Stream::concat)
                    .orElseThrow();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            if (!(other instanceof Paged tree) || !prefixes.equals(tree.prefixes)) {
                return false;
            }
            Iterator<Item> theirs = tree.items().iterator();
            return items().allMatch(item -> theirs.hasNext() && item.equals(theirs.next())) && !theirs.hasNext();
        }

        @Override
        public int hashCode() {
            return prefixes.hashCode();
        }
    }
}
