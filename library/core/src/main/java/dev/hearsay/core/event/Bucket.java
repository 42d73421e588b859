package dev.hearsay.core.event;

import dev.hearsay.core.Message;
import dev.hearsay.core.Prng;
import dev.hearsay.core.SlotIndex;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The events of one Lamport time, with their totals, so that forgetting them needs no look at each. A member fires at most one event at each
 * time, and most buckets have a few. So a search through an array of hashes is cheaper than a set. Only a large bucket gets an index.
 */
final class Bucket {
    /** The bytes that an event is charged beside its name and payload. */
    static final int EVENT_COST = 32;

    /** Up to this many events are searched without an index. */
    static final int FEW = 64;

    private final List<Message.UserEvent> events = new ArrayList<>(1);
    private long[] hashes = new long[1];
    private @Nullable SlotIndex index;
    private long sum;
    private long bytes;

    /** Adds an event of this time; false if it is there. */
    boolean add(Message.UserEvent event) {
        long hash = hash(event);
        if (contains(event, hash)) {
            return false;
        }
        int size = events.size();
        if (size == hashes.length) {
            hashes = Arrays.copyOf(hashes, 4 * size);
        }
        hashes[size] = hash;
        if (size >= FEW) {
            index(size);
        }
        // Push/pulls do not carry the coalesce flag, so it must not distinguish events.
        events.add(
                event.coalesce() ? new Message.UserEvent(event.time(), event.name(), event.payload(), false) : event);
        sum += hash;
        bytes += EVENT_COST + event.name().length() + event.payload().length();
        return true;
    }

    private boolean contains(Message.UserEvent event, long hash) {
        SlotIndex byHash = index;
        if (byHash == null) {
            for (int i = 0; i < events.size(); i++) {
                if (hashes[i] == hash && same(events.get(i), event)) {
                    return true;
                }
            }
            return false;
        }
        for (int cell = byHash.first((int) hash); cell != SlotIndex.NONE; cell = byHash.next(cell)) {
            if (same(events.get(byHash.slot(cell)), event)) {
                return true;
            }
        }
        return false;
    }

    /** Adds the event with that number to the index, and on the first call all earlier ones. */
    private void index(int last) {
        int first = index == null ? 0 : last;
        if (index == null) {
            index = new SlotIndex();
        }
        for (int i = first; i <= last; i++) {
            index.add((int) hashes[i], i);
        }
    }

    /** Returns the events in order of arrival. */
    List<Message.UserEvent> events() {
        return events;
    }

    /** Returns the sum of their hashes. */
    long sum() {
        return sum;
    }

    long bytes() {
        return bytes;
    }

    private static boolean same(Message.UserEvent one, Message.UserEvent other) {
        return one.name().equals(other.name()) && one.payload().equals(other.payload());
    }

    private static long hash(Message.UserEvent event) {
        return Prng.mix(Prng.mix(event.time())
                ^ (long) event.name().hashCode() << 32
                ^ event.payload().hashCode());
    }
}
