package dev.hearsay.node.state;

import dev.hearsay.api.Codec;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.node.state.view.EntriesView;
import dev.hearsay.node.state.view.PublishedEntries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the <i>aliases</i> of a set's elements: other bytes that a codec decodes to {@linkplain SetElement the same element}, as after a
 * new JSON field. Thread-safe. Codecs run on the caller's thread.
 *
 * <p>Only decoding shows an alias. So that a miss does not cost a whole set, each stored element is tried once for each codec, and an
 * index keeps those that may be aliases. The loop tells an index what is added to its set. It drops an index that has grown to twice the
 * set's size, so memory follows the live elements, and the changes since the last look at the whole set have paid for the next.
 */
final class SetAliases implements PublishedEntries.SetFollower {
    /** A program has one or two codecs for a set. More are made anew for each call, and never come back. */
    private static final int MAX_CODECS = 4;

    private final PublishedEntries entries;
    private final Supplier<EntriesView> view;

    /** By set, and then by codec, the least recently used first. Guarded by {@link #entries}. */
    private final Map<String, SequencedMap<Codec<?>, Index>> indexes = new HashMap<>();

    SetAliases(PublishedEntries entries, Supplier<EntriesView> view) {
        this.entries = entries;
        this.view = view;
    }

    /** Returns the aliases that the set has of the element with these bytes. */
    List<Bytes> of(String set, Codec<?> codec, Bytes element) {
        return SetElement.hasOneForm(codec) ? List.of() : index(set, codec).aliasesOf(element);
    }

    /** Returns the number of elements. One that is stored in several forms counts once. */
    int size(String set, Codec<?> codec) {
        return SetElement.hasOneForm(codec)
                ? view.get().size(StateKind.SET, set)
                : index(set, codec).size();
    }

    private Index index(String set, Codec<?> codec) {
        synchronized (entries) {
            if (entries.follow(this, set) == 0) {
                // No later change would drop it.
                return new Index(set, codec);
            }
            var ofSet = indexes.computeIfAbsent(set, _ -> new LinkedHashMap<>(MAX_CODECS, 1, true));
            Index index = ofSet.computeIfAbsent(codec, _ -> new Index(set, codec));
            if (ofSet.size() > MAX_CODECS) {
                ofSet.pollFirstEntry().getValue().added = null;
            }
            return index;
        }
    }

    @Override
    public void onChanged(String set, @Nullable Bytes added, int size) {
        indexes.computeIfPresent(set, (_, ofSet) -> {
            ofSet.values().removeIf(index -> !index.follow(added, size));
            return ofSet.isEmpty() ? null : ofSet;
        });
    }

    private final class Index {
        private final String set;
        private final Codec<?> codec;

        /** The bytes in which each element may be stored, if those can be others than a caller's. Some may be gone since. */
        private final Map<SetElement, List<Bytes>> forms = new HashMap<>();

        /** The elements with several forms. */
        private final Set<SetElement> ambiguous = new LinkedHashSet<>();

        /** What it has not tried yet. Null if it has to look at the whole set. Guarded by {@link #entries}. */
        private @Nullable List<Bytes> added;

        /** The size of {@link #forms}, for the loop. */
        private volatile int kept;

        Index(String set, Codec<?> codec) {
            this.set = set;
            this.codec = codec;
        }

        /** Notes a change, or returns false if the index is to be dropped. */
        boolean follow(@Nullable Bytes element, int size) {
            if (size == 0 || (added != null && added.size() + kept > 2L * size)) {
                added = null;
                return false;
            }
            if (added != null && element != null) {
                added.add(element);
            }
            return true;
        }

        synchronized List<Bytes> aliasesOf(Bytes element) {
            EntriesView now = update();
            return forms.isEmpty()
                    ? List.of()
                    : held(SetElement.of(codec, element), now)
                            .filter(form -> !form.equals(element))
                            .toList();
        }

        synchronized int size() {
            EntriesView now = update();
            int size = now.size(StateKind.SET, set);
            for (SetElement element : ambiguous) {
                size -= (int) held(element, now).skip(1).count();
            }
            return size;
        }

        private Stream<Bytes> held(SetElement element, EntriesView now) {
            return forms.getOrDefault(element, List.of()).stream().filter(form -> now.contains(set, form.toArray()));
        }

        /** Tries what was added since the last use, and returns a view that has no untried element. */
        private EntriesView update() {
            // First, so that the view has nothing that was added later than these.
            EntriesView now = view.get();
            List<Bytes> untried;
            synchronized (entries) {
                untried = added;
                added = new ArrayList<>();
            }
            if (untried == null) {
                // Again, so that nothing is missed that was added before this index began to note it.
                now = view.get();
                untried = now.elements(set);
            }
            untried.forEach(this::tryOut);
            return now;
        }

        private void tryOut(Bytes stored) {
            SetElement element = SetElement.of(codec, stored);
            Bytes present = element.presentForm();
            List<Bytes> known = forms.getOrDefault(element, present == null ? List.of() : List.of(present));
            if (!known.contains(stored)) {
                forms.put(
                        element,
                        List.copyOf(
                                Stream.concat(known.stream(), Stream.of(stored)).toList()));
                kept = forms.size();
                if (!known.isEmpty()) {
                    ambiguous.add(element);
                }
            }
        }
    }
}
