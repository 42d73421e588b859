package dev.hearsay.agent.http.stream;

import dev.hearsay.agent.http.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A ring of recent events for any number of readers. A reader holds only its position, so a slow one costs no memory. If the ring
 * has overwritten its next events, it learns how many it lost. Thread-safe.
 */
public final class Feed {
    /** How many events a feed keeps by default. A guess. */
    public static final int RING = 1024;
    /** How many events a reader gets at once. A guess. */
    private static final int BATCH = 64;

    private final String epoch;
    private final Entry[] ring;
    private long newest;
    private boolean ended;

    /** One event. It becomes JSON when it is first read, which most never are. */
    public static final class Entry {
        private final long number;
        private final String kind;
        private final String about;
        private final Supplier<? extends Record> value;
        private @Nullable String data;

        private Entry(long number, String kind, String about, Supplier<? extends Record> value) {
            this.number = number;
            this.kind = kind;
            this.about = about;
            this.value = value;
        }

        /** Returns its number. Numbers begin at 1 and have no gaps. */
        public long number() {
            return number;
        }

        /** Returns its name in the stream. */
        public String kind() {
            return kind;
        }

        /** Returns the subject by which readers filter; empty for none. */
        public String about() {
            return about;
        }

        /** Returns its JSON. */
        public synchronized String data() {
            if (data == null) {
                data = Json.text(value.get());
            }
            return data;
        }
    }

    /**
     * A reader's next events.
     *
     * @param lost how many events before these were overwritten
     * @param place the position at which to continue
     * @param ended whether the feed has ended
     */
    record Batch(List<Entry> entries, long lost, long place, boolean ended) {}

    /**
     * Makes an empty feed.
     *
     * @param epoch distinguishes its ids from those of other feeds and other runs; has no hyphen
     */
    public Feed(String epoch) {
        this(epoch, RING);
    }

    /** Makes an empty feed that keeps this many events. */
    public Feed(String epoch, int kept) {
        this.epoch = epoch;
        this.ring = new Entry[kept];
    }

    /** Adds an event, whose data must not change afterwards; no effect once the feed has ended. */
    public void publish(String kind, Record data) {
        publish(kind, "", data);
    }

    /** Adds an event with a subject by which readers can filter. */
    public void publish(String kind, String about, Record data) {
        add(kind, about, () -> data);
    }

    /** Adds an event whose data is made when it is first read. */
    public void publishLazily(String kind, Supplier<? extends Record> data) {
        add(kind, "", data);
    }

    private synchronized void add(String kind, String about, Supplier<? extends Record> data) {
        if (!ended) {
            newest++;
            ring[(int) (newest % ring.length)] = new Entry(newest, kind, about, data);
            notifyAll();
        }
    }

    /** Ends the feed and wakes its readers. */
    public synchronized void end() {
        ended = true;
        notifyAll();
    }

    /** Returns the position after the newest event. */
    public synchronized long newest() {
        return newest;
    }

    /** Returns a position as the id that clients see. */
    public String id(long place) {
        return epoch + "-" + place;
    }

    /** Returns the position that an id names; -1 if it is null or comes from another feed. */
    public synchronized long place(@Nullable String id) {
        if (id != null && id.matches(Pattern.quote(epoch) + "-[0-9]{1,18}")) {
            long place = Long.parseLong(id.substring(epoch.length() + 1));
            return place <= newest ? place : -1;
        }
        return -1;
    }

    /** Waits at most this long for events after a position. The batch is empty if none came. */
    public synchronized Batch next(long place, long waitMillis) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
        while (newest == place && !ended) {
            long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            if (left <= 0) {
                break;
            }
            wait(left);
        }
        long first = Math.max(place + 1, newest - ring.length + 1);
        long last = Math.min(newest, first + BATCH - 1);
        List<Entry> entries = new ArrayList<>();
        for (long number = first; number <= last; number++) {
            entries.add(ring[(int) (number % ring.length)]);
        }
        return new Batch(entries, first - place - 1, last, ended && last == newest);
    }
}
