package dev.hearsay.node.state;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.Views;
import dev.hearsay.core.state.Write;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Finds the entries that another member needs in order to read a write's result. They can be more than the write has made.
 * A repeated deletion makes none, but has to deliver the first one's tombstone, and a fact counts only beside the entry
 * that names its process.
 */
final class WriteFootprint {
    private WriteFootprint() {}

    /** @param entries the table, after the write */
    static Collection<Entry> of(Write write, List<Entry> written, String self, NavigableMap<EntryId, Entry> entries) {
        return switch (write) {
            case Write.MapRemove remove -> Views.key(entries, StateKind.MAP, remove.map(), remove.key());
            case Write.SetRemove remove -> Views.key(entries, StateKind.SET, remove.set(), remove.element());
            case Write.RegisterSet set -> Views.collection(entries, StateKind.REGISTER, set.register());
            case Write.RegisterReplace replace -> Views.collection(entries, StateKind.REGISTER, replace.register());
            case Write.RegisterClear clear -> Views.collection(entries, StateKind.REGISTER, clear.register());
            case Write.Delete delete -> find(entries, delete.version().id());
            case Write.Fact fact ->
                find(entries, EntryId.first(StateKind.FACT, self), EntryId.first(StateKind.FACT, self, fact.key()));
            default -> written;
        };
    }

    private static List<Entry> find(NavigableMap<EntryId, Entry> entries, EntryId... ids) {
        return Stream.of(ids).map(entries::get).filter(Objects::nonNull).toList();
    }
}
