package dev.hearsay.api.node.partition;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.node.LogLimit;
import dev.hearsay.api.partition.PartitionMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats {@link Round}s until a node holds exactly its partitions, and answers the rounds of others. It has no timer
 * and sends nothing after that. Runs on the loop, unless stated otherwise.
 */
final class Handover {
    private static final Logger log = LoggerFactory.getLogger(Handover.class);
    private static final long FIRST_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LAST_RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long WARN_AFTER_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final Host host;
    private final HandoverSettings settings;
    private final Holdings holdings;
    private final Peers peers;
    private final List<Cluster.Subscription> handlers = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final LogLimit warnings = new LogLimit();
    private PartitionMap map;
    private @Nullable Round round;
    private Runnable cancelRetry = () -> {};
    private long beganNanos;
    private boolean leaving;

    Handover(Host host, HandoverSettings settings, PartitionMap map) {
        this.host = host;
        this.settings = settings;
        this.holdings = new Holdings(host, settings);
        this.peers = new Peers(host, settings.name());
        this.map = map;
    }

    /** Begins to answer; any thread. */
    void register() {
        try {
            handle(peers.inventoryType, request -> CompletableFuture.completedFuture(onInventory(request)));
        } catch (IllegalStateException e) {
            throw new IllegalStateException(
                    "partitions named '" + settings.name()
                            + "' hand over on this node already: each map must have its own name(...)",
                    e);
        }
        handle(peers.takeType, request -> onTake(request.payload()));
    }

    private <R> void handle(
            RequestType<Inventory, R> type, Function<Request<Inventory>, CompletableFuture<R>> handler) {
        handlers.add(host.cluster()
                .onRequestAsync(
                        type,
                        request -> CompletableFuture.completedFuture(request)
                                .thenComposeAsync(handler, host.loop()::execute)));
    }

    /** Frees the name; any thread. */
    void unregister() {
        handlers.forEach(Cluster.Subscription::close);
        handlers.clear();
    }

    /** The members have changed, and perhaps the map. */
    void follow(PartitionMap next) {
        boolean changed = round == null || next.version() != map.version();
        map = next;
        peers.follow(next);
        if (host.cluster().self().restarting()) {
            stop();
        } else if (changed) {
            restart();
        }
    }

    private void restart() {
        beganNanos = host.loop().nanoTime();
        attempt(FIRST_RETRY_NANOS);
    }

    private void attempt(long retryNanos) {
        cancelRound();
        if (stopped.isDone()) {
            return;
        }
        Round started = new Round(host, map, holdings, peers);
        round = started;
        var unused = started.run().whenComplete((done, failure) -> {
            if (started.equals(round)) {
                onRoundEnd(failure, retryNanos);
            }
        });
    }

    private void onRoundEnd(@Nullable Throwable failure, long retryNanos) {
        if (leaving && hasNothingToGive()) {
            stop();
        } else if (failure != null) {
            long now = host.loop().nanoTime();
            if (now - beganNanos > WARN_AFTER_NANOS && warnings.pass(now)) {
                Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
                log.warn(
                        "{}: the handover of partitions '{}' waits: {}",
                        host.name(),
                        settings.name(),
                        cause.getMessage());
            }
            cancelRetry = host.loop().schedule(() -> attempt(Math.min(2 * retryNanos, LAST_RETRY_NANOS)), retryNanos);
        }
    }

    private void cancelRound() {
        cancelRetry.run();
        if (round != null) {
            round.cancel();
            round = null;
        }
    }

    private Inventory onInventory(Request<Inventory> request) {
        Inventory asked = request.payload();
        if (asked.keyspace() != Inventory.keyspace(map) || peers.awaitsNewsOf(request.from())) {
            // This node could not tell later askers about an unknown one, so that one has to wait.
            return new Inventory(
                    map,
                    asked.items().stream()
                            .map(item -> new Inventory.Item(item.partition(), Lineage.NONE, false).reserve())
                            .toList());
        }
        peers.add(request.from());
        List<Inventory.Item> items = new ArrayList<>();
        boolean reachable = peers.running(request.from());
        boolean outdated = false;
        for (Inventory.Item theirs : asked.items()) {
            int partition = theirs.partition();
            Inventory.Item ours = holdings.item(partition);
            boolean owned = map.owns(host.name(), partition);
            if (ours.active() && owned && reachable && theirs.lineage().beats(ours.lineage())) {
                // Two sides have met, and the other has the state that counts.
                var unused = holdings.release(partition);
                outdated = true;
            }
            if (owned) {
                items.add(holdings.item(partition).reserve());
            } else if (holdings.has(partition)) {
                items.add(holdings.item(partition));
            }
        }
        if (outdated) {
            restart();
        }
        List<String> others = asked.version() == map.version() ? peers.outside(map) : peers.names();
        return new Inventory(asked.keyspace(), map.version(), items, others);
    }

    private CompletableFuture<Optional<byte[]>> onTake(Inventory request) {
        if (request.keyspace() == Inventory.keyspace(map) && request.items().size() == 1) {
            Inventory.Item wanted = request.items().get(0);
            int partition = wanted.partition();
            if (holdings.item(partition).lineage().equals(wanted.lineage()) && !map.owns(host.name(), partition)) {
                return holdings.release(partition).thenApply(Optional::of);
            }
        }
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /** Completes when others have this node's partitions, or when the time is up. */
    CompletableFuture<Void> leave(long atMostNanos) {
        leaving = true;
        if (hasNothingToGive()) {
            stop();
        }
        long nanos = Math.min(atMostNanos, settings.leaveTimeout().toNanos());
        return stopped.thenRun(host.loop().schedule(() -> giveUp(nanos), nanos));
    }

    private boolean hasNothingToGive() {
        return holdings.partitions().isEmpty() || map.members().isEmpty();
    }

    private void giveUp(long nanos) {
        log.warn(
                "{}: leaves with {} partitions of '{}' that nobody took within {} ms. Their state is lost",
                host.name(),
                holdings.partitions().size(),
                settings.name(),
                TimeUnit.NANOSECONDS.toMillis(nanos));
        stop();
    }

    /** Releases everything. */
    void stop() {
        cancelRound();
        for (int partition : holdings.partitions()) {
            var unused = holdings.discard(holdings.item(partition));
        }
        stopped.complete(null);
    }
}
