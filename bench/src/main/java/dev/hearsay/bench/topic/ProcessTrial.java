package dev.hearsay.bench.topic;

import dev.hearsay.bench.Machine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;

/** One publisher and two subscribers, each in its own process. Prints the rates of two floods, and the delay of single messages. */
public final class ProcessTrial {
    private static final int SMALL_BYTES = 100;
    private static final int LARGE_BYTES = 10_000;
    private static final int MAX_MESSAGES_AHEAD = 4096;
    private static final int MAX_BYTES_AHEAD = 2_000_000;
    private static final int FLOOD_WARM_UP_SECONDS = 6;
    private static final int PACED_WARM_UP_SECONDS = 4;
    private static final int MEASURED_SECONDS = 3;
    private static final int PATIENCE_SECONDS = 20;
    private static final long PAUSE_NANOS = 1_000_000;

    private final PubSub system;
    private final List<SubscriberProcess> subscribers;
    private long published;

    private ProcessTrial(PubSub system, List<SubscriberProcess> subscribers) {
        this.system = system;
        this.subscribers = subscribers;
    }

    /** Takes the system and the number of rounds. */
    public static void main(String[] args) throws IOException {
        try (PubSub system = PubSub.start(args[0]);
                SubscriberProcess first = SubscriberProcess.start(args[0], 1);
                SubscriberProcess second = SubscriberProcess.start(args[0], 2)) {
            ProcessTrial trial = new ProcessTrial(system, List.of(first, second));
            for (int round = 0; round < Integer.parseInt(args[1]); round++) {
                trial.measure(args[0]);
            }
        }
    }

    private void measure(String name) throws IOException {
        double small = rate(SMALL_BYTES);
        long[] delays = sortedDelays();
        double large = rate(LARGE_BYTES);
        System.out.printf(
                Locale.ROOT,
                "%-8s 100 B: %,9.0f a second   10 kB: %,7.0f a second   delay: median %.2f ms, p99 %.2f ms%n",
                name,
                small,
                large,
                delays[delays.length / 2] / 1e6,
                delays[delays.length * 99 / 100] / 1e6);
    }

    private double rate(int bytes) throws IOException {
        flood(bytes, FLOOD_WARM_UP_SECONDS);
        long before = published;
        long start = System.nanoTime();
        flood(bytes, MEASURED_SECONDS);
        return (published - before) / Machine.seconds(start);
    }

    private void flood(int bytes, int seconds) throws IOException {
        byte[] payload = new byte[bytes];
        int window = Math.min(MAX_MESSAGES_AHEAD, MAX_BYTES_AHEAD / bytes);
        long start = System.nanoTime();
        while (Machine.seconds(start) < seconds) {
            send(payload, window / 4);
            await(published - window);
        }
        await(published);
    }

    private long[] sortedDelays() throws IOException {
        pace(PAUSE_NANOS / 8, PACED_WARM_UP_SECONDS);
        long before = published;
        pace(PAUSE_NANOS, MEASURED_SECONDS);
        return subscribers.stream()
                .flatMapToLong(each -> LongStream.range(before, published).map(each::delayNanos))
                .sorted()
                .toArray();
    }

    private void pace(long pauseNanos, int seconds) throws IOException {
        ByteBuffer payload = ByteBuffer.allocate(SMALL_BYTES);
        long start = System.nanoTime();
        while (Machine.seconds(start) < seconds) {
            send(payload.putLong(0, System.nanoTime()).array(), 1);
            LockSupport.parkNanos(pauseNanos);
            await(published - MAX_MESSAGES_AHEAD);
        }
        await(published);
    }

    private void send(byte[] payload, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            system.pipeline(payload);
        }
        published += count;
        system.flush();
    }

    private void await(long count) throws IOException {
        long start = System.nanoTime();
        for (SubscriberProcess subscriber : subscribers) {
            while (subscriber.received() < count) {
                if (Machine.seconds(start) > PATIENCE_SECONDS) {
                    throw new IOException(
                            "a subscriber has only " + subscriber.received() + " of " + count + " messages");
                }
                LockSupport.parkNanos(PAUSE_NANOS / 2);
            }
        }
    }
}
