package dev.hearsay.bench.topic;

import dev.hearsay.bench.Machine;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/** Publishes at a steady pace, and prints one line. Delays and losses are those of the subscribers that stay. */
public final class TopicTrial {
    static final int SUBSCRIBERS = 20;
    private static final int BYTES = 1_000_000;
    private static final int MESSAGES_PER_KILL = 10;
    private static final int MAX_VICTIMS = 5;

    private final PubSub system;
    private final int victims;
    private final AtomicLongArray delays;
    private final CountDownLatch outstanding;
    private final Deque<AutoCloseable> doomed = new ArrayDeque<>();

    private TopicTrial(PubSub system, int messages, boolean faults) {
        this.system = system;
        this.victims = faults ? Math.min(MAX_VICTIMS, messages / MESSAGES_PER_KILL) : 0;
        this.delays = new AtomicLongArray(messages);
        this.outstanding = new CountDownLatch(messages * (SUBSCRIBERS - victims));
    }

    /** Takes the system, the number of messages, and whether there are faults. */
    public static void main(String[] args) throws Exception {
        boolean faults = Boolean.parseBoolean(args[2]);
        try (PubSub system = PubSub.start(args[0])) {
            String result = new TopicTrial(system, Integer.parseInt(args[1]), faults)
                    .run(Duration.ofMillis(faults ? 1000 : 300));
            System.out.printf("%-8s %-15s %s%n", args[0], faults ? "5 % loss, kills" : "no faults", result);
        }
    }

    private String run(Duration pace) throws Exception {
        for (int i = 0; i < SUBSCRIBERS; i++) {
            if (i < victims) {
                doomed.add(system.subscribe(payload -> {}));
            } else {
                system.subscribe(this::arrived);
            }
        }
        Thread.sleep(2000);
        byte[] payload = new byte[BYTES];
        new Random(1).nextBytes(payload);
        long before = Machine.loopbackBytes();
        long start = System.nanoTime();
        for (int i = 0; i < delays.length(); i++) {
            TimeUnit.NANOSECONDS.sleep(start + i * pace.toNanos() - System.nanoTime());
            system.publish(ByteBuffer.wrap(payload)
                    .putInt(i)
                    .putLong(System.nanoTime())
                    .array());
            if (victims > 0 && i % MESSAGES_PER_KILL == MESSAGES_PER_KILL / 2) {
                doomed.remove().close();
                doomed.add(system.subscribe(ignored -> {}));
            }
        }
        long missing = outstanding.await(30, TimeUnit.SECONDS) ? 0 : outstanding.getCount();
        // Duplicates may still be under way.
        Thread.sleep(pace.toMillis());
        double ratio = (Machine.loopbackBytes() - before) / ((double) BYTES * SUBSCRIBERS * delays.length());
        long[] sorted = IntStream.range(0, delays.length())
                .mapToLong(delays::get)
                .sorted()
                .toArray();
        return String.format(
                Locale.ROOT,
                "first %5.0f ms, median %5.0f ms, worst %5.0f ms, bytes %.3f, missing %d",
                delays.get(0) / 1e6,
                sorted[sorted.length / 2] / 1e6,
                sorted[sorted.length - 1] / 1e6,
                ratio,
                missing);
    }

    private void arrived(byte[] payload) {
        ByteBuffer header = ByteBuffer.wrap(payload);
        delays.accumulateAndGet(header.getInt(), System.nanoTime() - header.getLong(), Math::max);
        outstanding.countDown();
    }
}
