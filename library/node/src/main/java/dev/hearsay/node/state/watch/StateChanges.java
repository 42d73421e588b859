package dev.hearsay.node.state.watch;

import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateType;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.FactVisibility;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.Views;
import dev.hearsay.node.feature.ReservedFacts;
import dev.hearsay.node.feature.ReservedMaps;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Turns changes of entries into the changes that an application would see between two reads.
 *
 * @param replica this process's id as a writer
 * @param visible whether an entry is neither deleted nor expired
 */
public record StateChanges(long replica, Predicate<Entry> visible) {
    private static final StateType[] TYPES = StateType.values();

    /** Reports the values in a part of the entries, as if they had just been written. */
    void tellContents(Iterable<Entry> part, NavigableMap<EntryId, Entry> entries, Consumer<StateChange> told) {
        EntryId lastElement = null;
        for (Entry entry : part) {
            EntryId id = entry.id();
            if (id.kind() == StateKind.SET) {
                EntryId element = EntryId.first(id.kind(), id.collection(), id.key());
                if (visible.test(entry) && !element.equals(lastElement)) {
                    lastElement = element;
                    tell(entry, null, entry.value(), told);
                }
            } else if (id.kind() != StateKind.FACT || id.key().length() > 0) {
                tell(new Event.StateChanged(null, entry, 0), entries, told);
            }
        }
    }

    /**
     * Reports the changes that an event makes.
     *
     * @param entries as they are after it
     */
    public void tell(Event.StateChanged event, NavigableMap<EntryId, Entry> entries, Consumer<StateChange> told) {
        Entry subject = event.after() != null ? event.after() : event.before();
        if (subject == null || ReservedMaps.contains(subject.id())) {
            return;
        }
        switch (subject.id().kind()) {
            case StateKind.FACT -> tellFacts(event, subject, entries, told);
            case StateKind.SET -> tellElement(event, subject, entries, told);
            case StateKind.MAP, StateKind.COUNTER, StateKind.REGISTER -> {
                // Pinning a version is no write, and neither is prolonging a counter's share.
                if (event.before() != null
                        && (event.before().isSameWrite(subject)
                                || (subject.id().kind() == StateKind.COUNTER
                                        && event.before().stamp() == subject.stamp()))) {
                    tellIfOther(subject, value(event.before()), value(event.after()), told);
                } else {
                    tell(subject, value(event.before()), value(event.after()), told);
                }
            }
            default -> {
                // A kind of a later release, which nobody here can read.
            }
        }
    }

    /** Reports changes of facts. A new boot entry changes {@linkplain FactVisibility which of them count}. */
    private void tellFacts(
            Event.StateChanged event, Entry subject, NavigableMap<EntryId, Entry> entries, Consumer<StateChange> told) {
        String member = subject.id().collection();
        Entry boot = entries.get(EntryId.first(StateKind.FACT, member));
        if (subject.id().key().length() > 0) {
            tellIfOther(subject, fact(event.before(), boot), fact(event.after(), boot), told);
            return;
        }
        for (Entry fact : Views.collection(entries, StateKind.FACT, member)) {
            if (fact.id().key().length() > 0) {
                tellIfOther(fact, fact(fact, event.before()), fact(fact, event.after()), told);
            }
        }
    }

    private @Nullable Bytes fact(@Nullable Entry entry, @Nullable Entry boot) {
        return boot != null
                        && visible.test(boot)
                        && entry != null
                        && FactVisibility.counts(entry, boot)
                        && !ReservedFacts.contains(entry.id().key())
                ? value(entry)
                : null;
    }

    /** Reports a change of a set. An element is in it as long as any member's addition stands. */
    private void tellElement(
            Event.StateChanged event, Entry subject, NavigableMap<EntryId, Entry> entries, Consumer<StateChange> told) {
        EntryId id = subject.id();
        for (Entry other : Views.key(entries, id.kind(), id.collection(), id.key())) {
            if (visible.test(other) && !other.id().equals(id)) {
                return;
            }
        }
        tellIfOther(subject, value(event.before()), value(event.after()), told);
    }

    private void tellIfOther(Entry subject, @Nullable Bytes before, @Nullable Bytes after, Consumer<StateChange> told) {
        if (!Objects.equals(before, after)) {
            tell(subject, before, after, told);
        }
    }

    /** Reports a change, unless it is invisible, like the dropping of a tombstone. */
    private void tell(Entry subject, @Nullable Bytes before, @Nullable Bytes after, Consumer<StateChange> told) {
        if (before == null && after == null) {
            return;
        }
        told.accept(new StateChange(
                type(subject.id().kind()),
                subject.id().collection(),
                subject.id().key(),
                before,
                after,
                Instant.ofEpochMilli(HybridClock.millis(subject.time())),
                subject.writer() == replica));
    }

    private @Nullable Bytes value(@Nullable Entry entry) {
        return entry == null || !visible.test(entry) ? null : entry.value();
    }

    private static StateType type(int kind) {
        for (StateType type : TYPES) {
            if (type.kind() == kind) {
                return type;
            }
        }
        throw new IllegalArgumentException("kind " + kind + " has no type");
    }
}
