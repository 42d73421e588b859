package dev.hearsay.agent.consul.routes;

import dev.hearsay.agent.consul.http.Lookup;
import dev.hearsay.agent.remote.StateService;
import dev.hearsay.api.StateType;
import dev.hearsay.api.StateView;
import dev.hearsay.api.StateView.Item;
import dev.hearsay.core.Bytes;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The keys below a prefix at one moment. Two trees with the same keys and values are equal. */
interface KvTree {
    /** A tree with more keys is not copied. A guess. */
    int MAX_COPIED = 4096;

    /** Returns the items in the order of their keys. */
    Stream<Item> items();

    default boolean isEmpty() {
        return items().findAny().isEmpty();
    }

    static KvTree of(StateView view, Bytes prefix) {
        List<Item> first = view.page(StateType.MAP, KvStore.MAP, prefix, null, MAX_COPIED + 1);
        return first.size() <= MAX_COPIED ? new Copied(first) : new Paged(view, prefix);
    }

    /** A small tree. */
    record Copied(List<Item> list) implements KvTree {
        @Override
        public Stream<Item> items() {
            return list.stream();
        }
    }

    /** A large tree, which is read from its snapshot page by page. */
    record Paged(StateView view, Bytes prefix) implements KvTree, Lookup.Heavy {
        @Override
        public Stream<Item> items() {
            return StateService.items(view, StateType.MAP, KvStore.MAP, prefix);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            if (!(other instanceof Paged tree) || !prefix.equals(tree.prefix)) {
                return false;
            }
            Iterator<Item> theirs = tree.items().iterator();
            return items().allMatch(item -> theirs.hasNext() && item.equals(theirs.next())) && !theirs.hasNext();
        }

        @Override
        public int hashCode() {
            return prefix.hashCode();
        }
    }
}
