package dev.hearsay.bench.topic;

import dev.hearsay.bench.Machine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Publishes small messages as fast as the slowest subscriber takes them, and prints one line. The publisher sends bursts
 * without waiting for confirmations, and stays a fixed number of bursts ahead at most. A lost or misplaced message fails the trial.
 */
public final class RateTrial {
    private static final int BYTES = 64;
    private static final int BURST = 1000;
    private static final int BURSTS_IN_FLIGHT = 16;
    private static final Duration WARM_UP = Duration.ofSeconds(5);
    private static final Duration MEASURED = Duration.ofSeconds(3);

    /** Has a permit for each burst that the publisher may send to it. */
    private static final class Subscriber implements Consumer<byte[]> {
        private final Semaphore room = new Semaphore(BURSTS_IN_FLIGHT);
        private long next;

        @Override
        public void accept(byte[] payload) {
            if (ByteBuffer.wrap(payload).getLong() == next && ++next % BURST == 0) {
                room.release();
            }
        }
    }

    private final PubSub system;
    private final List<Subscriber> subscribers = new ArrayList<>();
    private long published;

    private RateTrial(PubSub system) {
        this.system = system;
    }

    /** Takes the system. */
    public static void main(String[] args) throws Exception {
        try (PubSub system = PubSub.start(args[0])) {
            System.out.printf(Locale.ROOT, "%-8s %,9.0f messages a second%n", args[0], new RateTrial(system).run());
        }
    }

    private double run() throws Exception {
        for (int i = 0; i < TopicTrial.SUBSCRIBERS; i++) {
            Subscriber subscriber = new Subscriber();
            subscribers.add(subscriber);
            system.subscribe(subscriber);
        }
        rateOver(WARM_UP);
        return rateOver(MEASURED);
    }

    /** The time ends when every subscriber has the last message. */
    private double rateOver(Duration time) throws IOException, InterruptedException {
        ByteBuffer payload = ByteBuffer.allocate(BYTES);
        long before = published;
        long start = System.nanoTime();
        while (System.nanoTime() - start < time.toNanos()) {
            awaitRoom(1);
            for (int i = 0; i < BURST; i++) {
                system.pipeline(payload.putLong(0, published++).array());
            }
            system.flush();
        }
        awaitRoom(BURSTS_IN_FLIGHT);
        subscribers.forEach(subscriber -> subscriber.room.release(BURSTS_IN_FLIGHT));
        return (published - before) / Machine.seconds(start);
    }

    private void awaitRoom(int bursts) throws IOException, InterruptedException {
        for (Subscriber subscriber : subscribers) {
            if (!subscriber.room.tryAcquire(bursts, 30, TimeUnit.SECONDS)) {
                throw new IOException("a subscriber did not get message " + subscriber.next);
            }
        }
    }
}
