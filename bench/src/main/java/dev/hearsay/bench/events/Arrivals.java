package dev.hearsay.bench.events;

import dev.hearsay.core.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;

/** When events arrived, by number. Thread-safe. */
final class Arrivals implements Consumer<Bytes> {
    /** {@code -Dbytes} fills payloads up to that length. */
    private static final int LEAST_BYTES = Integer.getInteger("bytes", 0);

    private final int members;
    private long[] last = new long[1024];
    private int[] counts = new int[1024];

    /** Of so many members each hears each event once. */
    Arrivals(int members) {
        this.members = members;
    }

    /** A member hears the event with that payload now. */
    @Override
    public void accept(Bytes payload) {
        heard(payload.text());
    }

    /** A member hears the event with that number now. */
    void heard(String number) {
        long now = System.nanoTime();
        heard(Integer.parseInt(number), now);
    }

    private synchronized void heard(int number, long now) {
        if (number >= last.length) {
            last = Arrays.copyOf(last, 2 * number);
            counts = Arrays.copyOf(counts, 2 * number);
        }
        last[number] = now;
        counts[number]++;
        if (counts[number] == members) {
            notifyAll();
        }
    }

    /** How many members have heard the event with that number. */
    synchronized int count(int number) {
        return number < counts.length ? counts[number] : 0;
    }

    /** Waits until all have heard it; returns when the last one did, or -1 if that takes longer than allowed. */
    synchronized long await(int number, long millis) throws InterruptedException {
        long deadline = System.nanoTime() + millis * 1_000_000;
        while (count(number) < members) {
            long left = (deadline - System.nanoTime()) / 1_000_000;
            if (left <= 0) {
                return -1;
            }
            wait(left);
        }
        return last[number];
    }

    static byte[] payload(long number) {
        String digits = Long.toString(number);
        return ("0".repeat(Math.max(0, LEAST_BYTES - digits.length())) + digits).getBytes(StandardCharsets.US_ASCII);
    }
}
