package dev.hearsay.core.event;

import dev.hearsay.core.Message;
import dev.hearsay.core.Prng;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The events of one Lamport time, with their totals, so that forgetting them needs no look at each. A member fires at most one event at each
 * time, and most buckets have a few. So a search through an array of hashes is cheaper than a set.
 */
final class Bucket {
    /** What an event counts beside its name and payload. */
    static final int EVENT_COST = 32;

    private final List<Message.UserEvent> events = new ArrayList<>(1);
    private long[] hashes = new long[1];
    private long sum;
    private long bytes;

    /** Adds an event of this time; false if it is there. */
    boolean add(Message.UserEvent event) {
        long hash = hash(event);
        int size = events.size();
        for (int i = 0; i < size; i++) {
            if (hashes[i] == hash && same(events.get(i), event)) {
                return false;
            }
        }
        if (size == hashes.length) {
            hashes = Arrays.copyOf(hashes, 4 * size);
        }
        hashes[size] = hash;
        // Whether to coalesce is not told in push/pulls: it makes no other event of it.
        events.add(
                event.coalesce() ? new Message.UserEvent(event.time(), event.name(), event.payload(), false) : event);
        sum += hash;
        bytes += EVENT_COST + event.name().length() + event.payload().length();
        return true;
    }

    /** In the order in which they came. */
    List<Message.UserEvent> events() {
        return events;
    }

    /** Of their hashes. */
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
