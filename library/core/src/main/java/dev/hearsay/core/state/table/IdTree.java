package dev.hearsay.core.state.table;

import dev.hearsay.core.state.EntryId;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sorted set of ids: a B+ tree whose changes copy their path. It takes about 7 bytes for each id, where a
 * binary tree takes 40. A node is dropped when it is empty, and never merged with another.
 */
final class IdTree {
    static final IdTree EMPTY = new IdTree(new EntryId[0], null);

    /** A node with more ids is split. */
    private static final int WIDTH = 32;

    /** In a leaf, the elements. Otherwise the least id of each child. */
    private final EntryId[] ids;

    /** Null in a leaf. */
    private final IdTree @Nullable [] children;

    private IdTree(EntryId[] ids, IdTree @Nullable [] children) {
        this.ids = ids;
        this.children = children;
    }

    /** Returns the set with an id that this one lacks. */
    IdTree plus(EntryId id) {
        IdTree[] roots = insert(id).split();
        return roots.length == 1 ? roots[0] : new IdTree(leastIds(roots), roots);
    }

    private IdTree insert(EntryId id) {
        int before = countBefore(id, true);
        if (children == null) {
            return new IdTree(splice(ids, before, 0, new EntryId[] {id}), null);
        }
        int child = Math.max(0, before - 1);
        return replaceChild(child, children[child].insert(id).split());
    }

    /** Returns the set without an id that this one has. */
    IdTree minus(EntryId id) {
        int at = countBefore(id, true) - 1;
        if (children == null) {
            return new IdTree(splice(ids, at, 1, EMPTY.ids), null);
        }
        IdTree rest = children[at].minus(id);
        if (rest.ids.length > 0) {
            return replaceChild(at, rest);
        }
        return ids.length == 1 ? EMPTY : replaceChild(at);
    }

    /** Returns the ids that follow a bound, up to the end of their leaf; none if no id follows. */
    List<EntryId> runAfter(EntryId bound, boolean inclusive) {
        int before = countBefore(bound, !inclusive);
        if (children == null) {
            return Arrays.asList(ids).subList(before, ids.length);
        }
        List<EntryId> run = before == 0 ? List.of() : children[before - 1].runAfter(bound, inclusive);
        return run.isEmpty() && before < ids.length ? children[before].runAfter(bound, inclusive) : run;
    }

    /** Returns the greatest id before a bound; null if there is none. */
    @Nullable EntryId lastBefore(EntryId bound, boolean inclusive) {
        int at = countBefore(bound, inclusive) - 1;
        if (at < 0) {
            return null;
        }
        return children == null ? ids[at] : children[at].lastBefore(bound, inclusive);
    }

    private int countBefore(EntryId bound, boolean inclusive) {
        int found = Arrays.binarySearch(ids, bound);
        return found < 0 ? -found - 1 : found + (inclusive ? 1 : 0);
    }

    /** Returns this node, or its halves if it is too wide. */
    private IdTree[] split() {
        return ids.length <= WIDTH
                ? new IdTree[] {this}
                : new IdTree[] {slice(0, WIDTH / 2), slice(WIDTH / 2, ids.length)};
    }

    private IdTree slice(int from, int to) {
        return new IdTree(
                Arrays.copyOfRange(ids, from, to), children == null ? null : Arrays.copyOfRange(children, from, to));
    }

    private IdTree replaceChild(int at, IdTree... nodes) {
        return new IdTree(splice(ids, at, 1, leastIds(nodes)), splice(Objects.requireNonNull(children), at, 1, nodes));
    }

    private static EntryId[] leastIds(IdTree[] nodes) {
        EntryId[] least = new EntryId[nodes.length];
        for (int i = 0; i < nodes.length; i++) {
            least[i] = nodes[i].ids[0];
        }
        return least;
    }

    /** Returns a copy in which {@code added} replaces {@code removed} elements from {@code at} on. */
    private static <T> T[] splice(T[] array, int at, int removed, T[] added) {
        T[] copy = Arrays.copyOf(array, array.length - removed + added.length);
        System.arraycopy(added, 0, copy, at, added.length);
        System.arraycopy(array, at + removed, copy, at + added.length, array.length - at - removed);
        return copy;
    }
}
