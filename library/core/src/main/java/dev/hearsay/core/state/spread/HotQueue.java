package dev.hearsay.core.state.spread;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The entries that a node is still spreading. Writers take turns, each with its oldest entry first, so that a busy
 * writer does not starve the rest.
 *
 * <p>The queue holds at most {@value #MAX_ENTRIES} entries. When it is full, it drops the one that has had the most
 * rounds, and leaves that to an exchange.
 */
final class HotQueue {
    static final int MAX_ENTRIES = 8192;

    /** An entry that is being spread. */
    static final class HotEntry {
        final Entry entry;

        /** How many hops it has travelled. */
        final int hops;

        /** Whether this node has written it. */
        final boolean own;

        /** Whether this node has sent it to all members. */
        boolean mailed;

        private int rounds;
        private int bytes;

        HotEntry(Entry entry, int hops, boolean own) {
            this.entry = entry;
            this.hops = hops;
            this.own = own;
        }

        /** Returns its size in a message, computed once for all rounds. */
        int bytes(Sending sending) {
            if (bytes == 0) {
                bytes = sending.bytes(entry);
            }
            return bytes;
        }

        /** Returns in how many rounds this node has pushed or announced it. */
        int rounds() {
            return rounds;
        }
    }

    private final Map<Long, Deque<HotEntry>> byWriter = new LinkedHashMap<>();

    /** In order of arrival, so that dropping entries finds each at the head of its writer's queue. */
    private final Map<EntryId, HotEntry> byId = new LinkedHashMap<>();

    private long backlog;

    /** Returns the bytes of this node's own entries that have not had their first round. */
    long backlog() {
        return backlog;
    }

    /** Counts a round for the entry. */
    void told(HotEntry hot) {
        if (hot.rounds++ == 0 && hot.own) {
            backlog -= hot.entry.bytes();
        }
    }

    int size() {
        return byId.size();
    }

    /** Returns whether this version is in the queue. */
    boolean holds(Entry entry) {
        return hops(entry) >= 0;
    }

    /** Returns how many hops this version has travelled; -1 if it is not in the queue. */
    int hops(Entry entry) {
        HotEntry hot = byId.get(entry.id());
        return hot != null && hot.entry.hash() == entry.hash() ? hot.hops : -1;
    }

    /** Adds an entry in place of any older version. Returns whether another entry was dropped to make room. */
    boolean add(HotEntry hot) {
        HotEntry before = byId.put(hot.entry.id(), hot);
        if (before != null) {
            drop(before);
        }
        backlog += hot.own ? hot.entry.bytes() : 0;
        byWriter.computeIfAbsent(hot.entry.writer(), writer -> new ArrayDeque<>())
                .addLast(hot);
        if (byId.size() <= MAX_ENTRIES) {
            return false;
        }
        HotEntry most = null;
        for (Deque<HotEntry> queue : byWriter.values()) {
            HotEntry oldest = queue.getFirst();
            most = most == null || oldest.rounds > most.rounds ? oldest : most;
        }
        if (most != null) {
            remove(most.entry.id());
        }
        return true;
    }

    /**
     * Returns all entries: the oldest of each writer, then the second of each, and so on. Each call starts with the
     * next writer.
     */
    List<HotEntry> inTurn() {
        List<Iterator<HotEntry>> queues = new ArrayList<>();
        for (Deque<HotEntry> queue : byWriter.values()) {
            queues.add(queue.iterator());
        }
        List<HotEntry> all = new ArrayList<>(byId.size());
        while (all.size() < byId.size()) {
            for (Iterator<HotEntry> queue : queues) {
                if (queue.hasNext()) {
                    all.add(queue.next());
                }
            }
        }
        turn();
        return all;
    }

    /** Puts the first writer behind the others. */
    private void turn() {
        if (byWriter.size() > 1) {
            long first = byWriter.keySet().iterator().next();
            byWriter.put(first, byWriter.remove(first));
        }
    }

    /** Drops the entries that have had enough rounds. */
    void removeIf(Predicate<HotEntry> enough) {
        for (Iterator<HotEntry> all = byId.values().iterator(); all.hasNext(); ) {
            HotEntry hot = all.next();
            if (enough.test(hot)) {
                all.remove();
                drop(hot);
            }
        }
    }

    private void remove(EntryId id) {
        HotEntry hot = byId.remove(id);
        if (hot != null) {
            drop(hot);
        }
    }

    private void drop(HotEntry hot) {
        backlog -= hot.own && hot.rounds == 0 ? hot.entry.bytes() : 0;
        Deque<HotEntry> queue = byWriter.get(hot.entry.writer());
        if (queue != null) {
            queue.remove(hot);
            if (queue.isEmpty()) {
                byWriter.remove(hot.entry.writer());
            }
        }
    }
}
