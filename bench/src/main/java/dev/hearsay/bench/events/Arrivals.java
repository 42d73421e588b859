package dev.hearsay.bench.events;

import java.util.Arrays;

/** When events arrived, by number. Thread-safe. */
final class Arrivals {
    private final int members;
    private long[] last = new long[1024];
    private int[] counts = new int[1024];

    /** Of so many members each hears each event once. */
    Arrivals(int members) {
        this.members = members;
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
}
