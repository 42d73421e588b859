package dev.hearsay.gossipsub.testing;

import static java.util.Objects.requireNonNull;

import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.node.NodeBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;

/**
 * A network of real peers in virtual time: the code of production, with signatures, streams, send queues, limits and
 * discovery, but without sockets, encryption or threads. Equal seeds give equal runs.
 *
 * <pre>{@code
 * SimulatedPeers network = SimulatedPeers.withSeed(17);
 * Peer peer = network.peer().listen("/ip4/0.0.0.0/tcp/4001").start();
 * peer.topic("tx").validate(ledger::check).join().subscribe(ledger::add);
 * Liar liar = network.liar(peer).corrupt("tx", validTransaction);
 * network.await(() -> !liar.isConnectedTo(peer), Duration.ofMinutes(1));
 * }</pre>
 *
 * <p>Time passes only in {@link #run} and {@code await}. Validators, listeners and handlers run on the caller's thread,
 * and must not block. Each peer has a machine of its own, each pair a latency of 10 to 50 ms, and only flow control
 * limits bandwidth. Not thread-safe.
 */
public final class SimulatedPeers {
    final VirtualNetwork network;
    private final long seed;
    private boolean running;

    private SimulatedPeers(long seed) {
        this.seed = seed;
        network = new VirtualNetwork(seed);
    }

    /** Returns an empty network. The seed decides keys, latencies and every other draw. */
    public static SimulatedPeers withSeed(long seed) {
        return new SimulatedPeers(seed);
    }

    /** Returns what {@link Peer#builder()} returns, for a peer of this network. */
    public Peer.Builder peer() {
        return new NodeBuilder(settings -> new VirtualHost(network, settings, null), network::newIdentity);
    }

    /**
     * Returns a builder for a peer whose machine has this IP address. Several peers can share one, on different ports.
     *
     * @throws IllegalArgumentException if the text is not an IP address
     */
    public Peer.Builder peerAt(String ip) {
        String checked = VirtualNetwork.address(ip, 0).host();
        return new NodeBuilder(settings -> new VirtualHost(network, settings, checked), network::newIdentity);
    }

    /** Sets the DNS records of a name: IP addresses, or texts such as {@code dnsaddr=/ip4/10.0.0.1/tcp/4001}. */
    public SimulatedPeers dns(String name, String... records) {
        network.names.put(name.toLowerCase(Locale.ROOT), List.of(records));
        return this;
    }

    /**
     * Connects a new liar to these peers, and runs until it can talk to them. It does nothing until it is told how to lie.
     *
     * @throws IllegalArgumentException if one of them does not listen
     */
    public Liar liar(Peer... victims) {
        Liar liar = new Liar(network, List.of(victims));
        run(Duration.ofNanos(VirtualNetwork.LONGEST_CONNECT_NANOS));
        return liar;
    }

    /** Returns the virtual time since the network was made. */
    public Duration now() {
        return Duration.ofNanos(network.now());
    }

    /** Runs an action after a delay of virtual time. This stands in for the application's scheduler. */
    public SimulatedPeers after(Duration delay, Runnable action) {
        network.after(nanos(delay), requireNonNull(action, "action is null"));
        return this;
    }

    /** Lets this much virtual time pass. */
    public SimulatedPeers run(Duration time) {
        runUntil(() -> false, time);
        return this;
    }

    /**
     * Runs until the condition holds, and returns how long that took.
     *
     * @throws AssertionError if it does not hold in time
     */
    public Duration await(BooleanSupplier condition, Duration within) {
        Duration start = now();
        if (!runUntil(condition, within)) {
            throw new AssertionError("still waiting after " + within + " of virtual time, with seed " + seed);
        }
        return now().minus(start);
    }

    /**
     * Runs until the future is done, and returns its value.
     *
     * @throws CompletionException if it fails
     * @throws AssertionError if it is not done in time
     */
    public <T> T await(CompletableFuture<T> future, Duration within) {
        await(future::isDone, within);
        return future.join();
    }

    private boolean runUntil(BooleanSupplier condition, Duration within) {
        long end = network.now() + nanos(within);
        if (running) {
            throw new IllegalStateException("a validator, listener or action cannot advance the time that it runs in");
        }
        running = true;
        try {
            while (!condition.getAsBoolean()) {
                if (!network.step(end)) {
                    return condition.getAsBoolean();
                }
            }
            return true;
        } finally {
            running = false;
        }
    }

    private static long nanos(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("time " + time + " must not be negative");
        }
        return time.toNanos();
    }
}
