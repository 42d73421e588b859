package dev.hearsay.core.event;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Event;
import dev.hearsay.core.LamportClock;
import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.SerfConfig;
import dev.hearsay.core.Sizes;
import dev.hearsay.core.dissemination.Dissemination;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * User events: spread by gossip, remembered for {@value #BUFFER} Lamport times, and handed over in push/pulls to
 * whoever missed one (Serf {@code handleUserEvent}).
 *
 * <p>An event is new if it is not remembered. Older times cannot be judged, so their events are dropped. Members that
 * have heard the same events remember the same, in whatever order they came. One sum therefore tells two members that
 * there is nothing to exchange.
 */
public final class UserEvents {
    /** For how many Lamport times events are remembered (Serf {@code EventBuffer}). */
    public static final int BUFFER = 512;

    /**
     * Most characters of names and bytes of payloads that are remembered, with {@value Bucket#EVENT_COST} more for each event. Beyond that the
     * oldest times are forgotten, and what they held counts as too old.
     */
    public static final int MAX_BYTES = 1 << 20;

    private final LamportClock clock;
    private final SerfConfig config;
    private final Sizes sizes;
    private final IntSupplier longest;
    private final Dissemination dissemination;
    private final Counters counters;

    /** The events of each time from {@link #first} on, at that time modulo {@value #BUFFER}. Grows on demand: most nodes hear few events. */
    private final List<@Nullable Bucket> remembered = new ArrayList<>();

    private long bytes;
    private long sum;

    /** Events before this time have been forgotten, for their age or for want of room. */
    private long first;

    /**
     * Makes the events of a node; the clock starts at 1.
     *
     * @param longest how many bytes of a message fit into a packet at the moment
     */
    public UserEvents(
            SerfConfig config, Sizes sizes, IntSupplier longest, Dissemination dissemination, Counters counters) {
        this.config = config;
        this.sizes = sizes;
        this.longest = longest;
        this.dissemination = dissemination;
        this.clock = new LamportClock(counters);
        this.counters = counters;
    }

    /** Lamport time of the next event. */
    public long time() {
        return clock.time();
    }

    /** Returns the clock of events. Events that it marks as old are still remembered for other members. */
    public LamportClock clock() {
        return clock;
    }

    /**
     * Sends a user event to all members, including this node.
     *
     * @return its message
     * @throws IllegalArgumentException above a limit, in Serf's words
     */
    public Message.UserEvent fire(String name, Bytes payload, boolean coalesce, Outbox out) {
        int plain = name.getBytes(StandardCharsets.UTF_8).length + payload.length();
        check(plain, config.userEventBytes(), "user event exceeds configured limit of %d bytes before encoding");
        Message.UserEvent event = new Message.UserEvent(clock.time(), name, payload, coalesce);
        int encoded = sizes.of(event) - 1;
        check(
                encoded,
                config.userEventBytes(),
                "encoded user event exceeds configured limit of %d bytes after encoding");
        check(encoded, longest.getAsInt(), "encoded user event exceeds the %d bytes that fit into a packet");
        clock.tick();
        hear(event, true, out);
        return event;
    }

    private static void check(int bytes, int most, String otherwise) {
        if (bytes > most) {
            throw new IllegalArgumentException(otherwise.replace("%d", Integer.toString(most)));
        }
    }

    /** Handles a gossiped event, and repeats it if it is new. */
    public void onEvent(Message.UserEvent event, Outbox out) {
        if (clock.witness(event.time())) {
            hear(event, true, out);
        }
    }

    /** Merges the events of a push/pull. They are not repeated, because the exchanges reach everybody in time. */
    public void merge(long remoteTime, List<Message.UserEvent> events, Outbox out) {
        clock.witnessClock(remoteTime);
        for (Message.UserEvent event : events) {
            if (clock.witness(event.time())) {
                hear(event, false, out);
            }
        }
    }

    /** Returns the remembered events, in the order of their times. */
    public List<Message.UserEvent> remembered() {
        forgetOld();
        if (bytes == 0) {
            return List.of();
        }
        List<Message.UserEvent> all = new ArrayList<>();
        for (long time = first; time < clock.time(); time++) {
            Bucket bucket = find(time);
            if (bucket != null) {
                all.addAll(bucket.events());
            }
        }
        return List.copyOf(all);
    }

    /**
     * Returns the sum of the remembered events' hashes. Nodes that remember different events hardly ever have the same.
     */
    public long sum() {
        forgetOld();
        return sum;
    }

    private void hear(Message.UserEvent event, boolean repeat, Outbox out) {
        forgetOld();
        if (event.time() < first) {
            counters.count(Counter.USER_EVENTS_STALE);
            return;
        }
        Bucket bucket = at(event.time());
        long sumBefore = bucket.sum();
        long bytesBefore = bucket.bytes();
        if (!bucket.add(event)) {
            counters.count(Counter.USER_EVENTS_REPEATED);
            return;
        }
        sum += bucket.sum() - sumBefore;
        bytes += bucket.bytes() - bytesBefore;
        counters.count(Counter.USER_EVENTS);
        if (event.time() >= clock.newsFrom()) {
            out.emit(new Event.UserEvent(event.time(), event.name(), event.payload(), event.coalesce()));
        }
        if (repeat) {
            dissemination.spreadUpper(event);
        }
        while (bytes > MAX_BYTES) {
            forgetFirst();
        }
    }

    private @Nullable Bucket find(long time) {
        return slot(time) < remembered.size() ? remembered.get(slot(time)) : null;
    }

    private Bucket at(long time) {
        Bucket bucket = find(time);
        if (bucket == null) {
            while (remembered.size() <= slot(time)) {
                remembered.add(null);
            }
            bucket = new Bucket();
            remembered.set(slot(time), bucket);
        }
        return bucket;
    }

    private static int slot(long time) {
        return (int) (time % BUFFER);
    }

    private void forgetOld() {
        long oldest = clock.time() - BUFFER;
        // However far the clock has jumped, nothing is left after one lap.
        while (first < oldest && bytes > 0) {
            forgetFirst();
        }
        first = Math.max(first, oldest);
    }

    private void forgetFirst() {
        Bucket bucket = find(first);
        if (bucket != null) {
            sum -= bucket.sum();
            bytes -= bucket.bytes();
            remembered.set(slot(first), null);
        }
        first++;
    }
}
