package dev.hearsay.core.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The entries that a node still tells others of: of each writer the oldest first, and one writer after the other, so that one who
 * writes much does not silence the rest. It holds at most {@value #MOST} entries: when it is full, the one told most often makes room, and
 * an exchange has to find it.
 */
final class HotQueue {
    /** How many entries are told of at a time. */
    static final int MOST = 8192;

    /** An entry that is told of. */
    static final class HotEntry {
        final Entry entry;

        /** Hands it has gone through. */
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

        /** Its size in a message, computed once for all rounds. */
        int bytes(Sending sending) {
            if (bytes == 0) {
                bytes = sending.bytes(entry);
            }
            return bytes;
        }

        /** How often it has been told of here. */
        int rounds() {
            return rounds;
        }
    }

    private final Map<Long, Deque<HotEntry>> byWriter = new LinkedHashMap<>();

    /** In the order in which they came: so the oldest of a writer is found at once when they are dropped. */
    private final Map<EntryId, HotEntry> byId = new LinkedHashMap<>();

    /** Bytes of this node's own entries that have not been told of yet. */
    private long backlog;

    /** Bytes of this node's own entries that have not been told of yet. */
    long backlog() {
        return backlog;
    }

    /** It has been told of once more. */
    void told(HotEntry hot) {
        if (hot.rounds++ == 0 && hot.own) {
            backlog -= hot.entry.bytes();
        }
    }

    int size() {
        return byId.size();
    }

    /** Whether this version is told of. */
    boolean holds(Entry entry) {
        return hops(entry) >= 0;
    }

    /** Hands through which this version has gone; -1 if it is not told of. */
    int hops(Entry entry) {
        HotEntry hot = byId.get(entry.id());
        return hot != null && hot.entry.hash() == entry.hash() ? hot.hops : -1;
    }

    /** Tells of an entry, in place of an older version. Returns whether another had to make room. */
    boolean add(HotEntry hot) {
        HotEntry before = byId.put(hot.entry.id(), hot);
        if (before != null) {
            drop(before);
        }
        backlog += hot.own ? hot.entry.bytes() : 0;
        byWriter.computeIfAbsent(hot.entry.writer(), writer -> new ArrayDeque<>())
                .addLast(hot);
        if (byId.size() <= MOST) {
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

    /** All that is told of: the oldest of each writer, then the second of each, and so on. The writers take turns at being first. */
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
            Deque<HotEntry> queue = byWriter.remove(first);
            if (queue != null) {
                byWriter.put(first, queue);
            }
        }
    }

    /** Drops what has been told of often enough. */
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
