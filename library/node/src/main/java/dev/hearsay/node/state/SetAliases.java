package dev.hearsay.node.state;

import dev.hearsay.api.Codec;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.node.state.view.EntriesView;
import dev.hearsay.node.state.view.PublishedEntries;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Finds the <i>aliases</i> of a set's elements: stored bytes that a codec decodes to an element, but no longer writes, as
 * after a new JSON field. Thread-safe. Codecs run on the caller's thread.
 *
 * <p>Only decoding shows an alias. So that a miss does not cost a whole set, each stored element is tried once for each
 * codec, and an index keeps the aliases. Most indexes are empty.
 */
final class SetAliases {
    /** A set that has lost its index is decoded again at its next use. */
    private static final int MAX_INDEXES = 4096;

    private record Reader(String set, Codec<?> codec) {}

    private final PublishedEntries entries;
    private final Supplier<EntriesView> view;

    /** The least recently used first. Guarded by itself. */
    private final Map<Reader, Index> indexes = new LinkedHashMap<>(16, 0.75f, true);

    SetAliases(PublishedEntries entries, Supplier<EntriesView> view) {
        this.entries = entries;
        this.view = view;
    }

    /** Returns the aliases that the set has of the element with these bytes. */
    List<Bytes> of(String set, Codec<?> codec, Bytes element) {
        return hasOneForm(codec) ? List.of() : index(set, codec).aliasesOf(element);
    }

    /** Returns the number of elements. One that is stored in several forms counts once. */
    int size(String set, Codec<?> codec) {
        return hasOneForm(codec)
                ? view.get().size(StateKind.SET, set)
                : index(set, codec).size();
    }

    /** Returns the bytes that the codec writes for an element today, or the stored ones if it only reads. */
    static <E> Bytes presentForm(Codec<E> codec, E element, Bytes stored) {
        try {
            return hasOneForm(codec) ? stored : Bytes.of(codec.encode(element));
        } catch (RuntimeException onlyDecodes) {
            return stored;
        }
    }

    private static <E> Bytes presentForm(Codec<E> codec, Bytes stored) {
        try {
            return presentForm(codec, codec.decode(stored.toArray()), stored);
        } catch (RuntimeException noElementOfThisType) {
            return stored;
        }
    }

    private static boolean hasOneForm(Codec<?> codec) {
        return Codec.TEXT.equals(codec) || Codec.BYTES.equals(codec);
    }

    private Index index(String set, Codec<?> codec) {
        synchronized (indexes) {
            Index index = indexes.computeIfAbsent(new Reader(set, codec), Index::new);
            if (indexes.size() > MAX_INDEXES) {
                indexes.remove(indexes.keySet().iterator().next());
            }
            return index;
        }
    }

    private final class Index {
        private final Reader reader;

        /** By an element's present form. Some may have been removed or have expired since. */
        private final Map<Bytes, List<Bytes>> aliases = new LinkedHashMap<>();

        /** How many of the member's additions to sets it has tried; negative at first. */
        private long tried = -1;

        Index(Reader reader) {
            this.reader = reader;
        }

        synchronized List<Bytes> aliasesOf(Bytes element) {
            EntriesView now = update();
            return held(aliases(element), now);
        }

        synchronized int size() {
            EntriesView now = update();
            int size = now.size(StateKind.SET, reader.set);
            for (Bytes element : aliases.keySet()) {
                int forms = held(aliases(element), now).size() + (now.contains(reader.set, element.toArray()) ? 1 : 0);
                size -= Math.max(0, forms - 1);
            }
            return size;
        }

        private List<Bytes> aliases(Bytes element) {
            return Objects.requireNonNullElse(aliases.get(element), List.of());
        }

        private List<Bytes> held(List<Bytes> forms, EntriesView now) {
            return forms.stream()
                    .filter(form -> now.contains(reader.set, form.toArray()))
                    .toList();
        }

        /** Tries what was added since the last use, and returns a view that has no untried element. */
        private EntriesView update() {
            long published = entries.additions();
            EntriesView now = view.get();
            // Later than the view, which may already have more than was published a moment ago.
            List<EntryId> added = entries.addedAfter(tried);
            boolean mostlyGone = !aliases.isEmpty() && aliases.size() / 2 > now.size(StateKind.SET, reader.set);
            if (added == null || mostlyGone) {
                aliases.clear();
                now.set(reader.set).forEach(stored -> tryOut(Bytes.adopt(stored)));
            } else {
                added.stream().filter(id -> id.collection().equals(reader.set)).forEach(id -> tryOut(id.key()));
            }
            tried = published;
            return now;
        }

        private void tryOut(Bytes stored) {
            Bytes element = presentForm(reader.codec, stored);
            if (!element.equals(stored) && !aliases(element).contains(stored)) {
                aliases.computeIfAbsent(element, any -> new ArrayList<>(1)).add(stored);
            }
        }
    }
}
