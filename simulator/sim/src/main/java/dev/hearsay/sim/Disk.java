package dev.hearsay.sim;

import dev.hearsay.core.Event;
import dev.hearsay.core.Node;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;

/** The shared state that a machine keeps when its process ends: everything, as it was at the last moment. */
final class Disk {
    private final TreeMap<EntryId, Entry> entries = new TreeMap<>();
    private long inStep;
    private long mark = 1;
    private final Set<Long> replicas = new HashSet<>();

    /** Stores what an event says about shared state. */
    void keep(Event event) {
        if (event instanceof Event.StateChanged changed) {
            Entry after = changed.after();
            Entry before = changed.before();
            if (after != null) {
                entries.put(after.id(), after);
            } else if (before != null) {
                entries.remove(before.id());
                mark = before.intact() ? Math.max(mark, before.height()) : mark;
            }
        } else if (event instanceof Event.StateSynced synced) {
            inStep = synced.stamp();
        }
    }

    /** Loads the stored state into a new process. */
    void restore(Node core, long now, Outbox out) {
        core.state().restore(new TreeMap<>(entries).values(), inStep, replicas, now, out);
        core.state().restoreMark(mark, inStep);
        replicas.add(core.state().replica());
    }
}
