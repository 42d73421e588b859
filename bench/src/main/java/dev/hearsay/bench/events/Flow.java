package dev.hearsay.bench.events;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A steady flow on a fixed schedule. Its gaps are random, and the same for every system. An item's time counts from the
 * schedule, so a system that holds its callers up gains nothing.
 *
 * @param fromAll whether random members send, instead of one
 * @param seconds how long the timed part lasts. It follows {@value #LEAD_SECONDS} s that are not timed
 */
public record Flow(Carrier carrier, int perSecond, boolean fromAll, int seconds) {
    private static final int LEAD_SECONDS = 2;

    /** Each thread waits for its own item, so a call that blocks delays no other. */
    private static final int THREADS = 16;

    /** An item that has not reached all members this long after the flow counts as lost. */
    private static final long DRAIN_NANOS = TimeUnit.SECONDS.toNanos(5);

    private record Item(int number, int member, long due) {}

    /** Reads what {@link #line} has written. */
    static Flow parse(String line) {
        String[] words = line.split(" ", -1);
        return new Flow(
                Carrier.valueOf(words[0]),
                Integer.parseInt(words[1]),
                Boolean.parseBoolean(words[2]),
                Integer.parseInt(words[3]));
    }

    /** Returns the line that has a {@link Stopwatch} run this flow. */
    public String line() {
        return carrier + " " + perSecond + " " + fromAll + " " + seconds;
    }

    int items() {
        return perSecond * (LEAD_SECONDS + seconds);
    }

    /** Sends the items, numbered from {@code first}. Returns the milliseconds of each timed one; infinite if it was lost. */
    List<Double> run(Stopwatch.Sender sender, int members, Arrivals arrivals, int first)
            throws InterruptedException, ExecutionException {
        List<Item> schedule = schedule(members, first);
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            List<Callable<Item>> sends = schedule.stream()
                    .<Callable<Item>>map(item -> () -> send(item, sender))
                    .toList();
            for (Future<Item> sent : threads.invokeAll(sends)) {
                sent.get();
            }
        }
        long deadline = System.nanoTime() + DRAIN_NANOS;
        List<Double> millis = new ArrayList<>();
        for (Item item : schedule.subList(perSecond * LEAD_SECONDS, schedule.size())) {
            long last = arrivals.await(item.number, TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime()));
            millis.add(last == -1 ? Double.POSITIVE_INFINITY : (last - item.due) / 1e6);
        }
        return millis;
    }

    private List<Item> schedule(int members, int first) {
        Random random = new Random(1);
        List<Item> schedule = new ArrayList<>();
        long due = System.nanoTime();
        for (int i = 0; i < items(); i++) {
            due += (long) (random.nextExponential() * 1e9 / perSecond);
            // The first member is the seed, and other systems' coordinator.
            schedule.add(new Item(first + i, fromAll ? random.nextInt(members) : 1, due));
        }
        return schedule;
    }

    private Item send(Item item, Stopwatch.Sender sender) throws Exception {
        while (item.due - System.nanoTime() > 0) {
            LockSupport.parkNanos(item.due - System.nanoTime());
        }
        sender.send(carrier, item.member, item.number);
        return item;
    }
}
