package dev.hearsay.examples.coin;

import dev.hearsay.gossipsub.Peer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Plays the {@link Story} on loopback sockets. */
public final class Coin {
    private Coin() {}

    /** Takes no arguments. */
    public static void main(String[] args) {
        if (args.length > 0) {
            System.err.println("Usage: examples/coin/run");
            System.err.println("Runs twelve nodes of a toy coin and two liars on loopback, and tells what happens.");
            System.exit(args[0].matches("--?h(elp)?") ? 0 : 1);
        }
        Consumer<String> out = System.out::println;
        try (Story story = new Story(new Sockets(), out)) {
            story.tell();
        }
    }

    static final class Sockets implements Stage {
        @Override
        public Peer.Builder peer() {
            return Peer.builder().listen("/ip4/127.0.0.1/tcp/0");
        }

        @Override
        public void after(Duration delay, Runnable task) {
            CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS)
                    .execute(task);
        }

        @Override
        public void await(String what, BooleanSupplier condition) {
            long start = System.nanoTime();
            while (!condition.getAsBoolean()) {
                if (System.nanoTime() - start > TimeUnit.MINUTES.toNanos(1)) {
                    throw new IllegalStateException("still waiting for " + what + " after a minute");
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            }
        }
    }
}
