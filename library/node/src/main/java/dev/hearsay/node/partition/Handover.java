package dev.hearsay.node.partition;

import dev.hearsay.api.message.Request;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.runtime.LogLimit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats {@link Round}s until a node holds exactly its partitions, and answers the rounds of others. It has no timer
 * and sends nothing after that. Runs on the loop, unless stated otherwise.
 */
final class Handover {
    private static final Logger log = LoggerFactory.getLogger(Handover.class);

    /** The pause after a failed round doubles from the first time to the last. These three are guesses. */
    private static final long FIRST_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final long LAST_RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long WARN_AFTER_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** How long the last calls of {@code onRelease} may delay the end of a node: half of what {@code close()} waits. */
    private static final long LAST_RELEASES_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A member that returns from a silence is in the catalog again by then. A guess: it takes one round of gossip. */
    private static final long RETURN_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * RUNNING becomes LEAVING with {@link #leave}. Both become STOPPED when nothing is left to give, when the time is up,
     * or when the node stops or announces a restart.
     */
    private enum Phase {
        RUNNING,
        LEAVING,
        STOPPED
    }

    private final Host host;
    private final HandoverSettings settings;
    private final boolean amongService;
    private final Holdings holdings;
    private final Silences silences;
    private final Absentees absentees;
    private final Peers peers;
    private final Transfers transfers;

    /** Completes when the handover has stopped, and every {@code onRelease} has returned. */
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    private final LogLimit warnings = new LogLimit();
    private PartitionMap map;
    private Phase phase = Phase.RUNNING;
    private Arrival.@Nullable Stage arrival;
    private @Nullable Round round;
    private Runnable cancelRetry = () -> {};
    private long beganNanos;

    /** How many members have just returned, and may be missing from the map only because their services are not listed yet. */
    private int returning;

    Handover(Host host, HandoverSettings settings, PartitionMap map, boolean amongService) {
        Routes routes = new Routes(host);
        this.host = host;
        this.settings = settings;
        this.amongService = amongService;
        this.map = map;
        this.holdings = new Holdings(host, settings);
        this.silences = new Silences(host, settings, this::restart);
        this.absentees = new Absentees(host, settings.name(), map, this::greet);
        this.peers = new Peers(host, settings.name(), map, routes, silences, absentees);
        this.transfers = new Transfers(host, settings.name(), routes);
    }

    private void greet(String member) {
        var unused = peers.inventory(member, new Inventory(map, List.of()));
    }

    /** Any thread. */
    List<String> warnings() {
        return absentees.warnings();
    }

    /** Takes the place of a closed handover with the same name, which may not have finished. */
    void succeed(Handover earlier) {
        if (Inventory.keyspace(earlier.map) == Inventory.keyspace(map)) {
            holdings.adopt(earlier.holdings);
        }
        earlier.stop();
    }

    /** The members have changed, and perhaps the map. */
    void follow(PartitionMap next, Arrival.Stage stage) {
        if (phase == Phase.STOPPED) {
            return;
        }
        boolean returned = silences.follow();
        if (returned && amongService) {
            awaitListing();
        }
        boolean changed = returned || stage != arrival || next.version() != map.version();
        map = next;
        peers.follow(next);
        absentees.follow(next);
        transfers.follow(next);
        if (amongService && stage != arrival) {
            // The catalog may lag, and does not show a member that has deregistered but still works.
            peers.addAll();
        }
        arrival = stage;
        if (host.members().self().restarting()) {
            stop();
        } else if (changed) {
            restart();
        }
        stopIfDone();
    }

    private void awaitListing() {
        returning++;
        host.loop()
                .schedule(
                        () -> {
                            returning--;
                            stopIfDone();
                        },
                        RETURN_NANOS);
    }

    private void restart() {
        beganNanos = host.loop().nanoTime();
        attempt(FIRST_RETRY_NANOS);
    }

    private void attempt(long retryNanos) {
        cancelRound();
        if (phase == Phase.STOPPED) {
            return;
        }
        Round started = new Round(host, map, holdings, peers, transfers, scope());
        round = started;
        var unused = started.run().whenComplete((done, failure) -> {
            if (started.equals(round)) {
                onRoundEnd(failure, retryNanos);
            }
        });
    }

    private Round.Scope scope() {
        if (arrival == null || arrival == Arrival.Stage.HELD || phase != Phase.RUNNING) {
            return Round.Scope.NONE;
        }
        return arrival == Arrival.Stage.ARRIVED && silences.awaited().isEmpty() ? Round.Scope.ALL : Round.Scope.FOUND;
    }

    private void onRoundEnd(@Nullable Throwable failure, long retryNanos) {
        stopIfDone();
        if (failure != null && phase != Phase.STOPPED) {
            long now = host.loop().nanoTime();
            if (now - beganNanos > WARN_AFTER_NANOS && warnings.pass(now)) {
                log.warn(
                        "{}: the handover of partitions '{}' waits: {}",
                        host.name(),
                        settings.name(),
                        Promises.cause(failure).getMessage());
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

    // ---- what other members ask

    Inventory onInventory(String from, Inventory asked) {
        if (phase == Phase.STOPPED && holdings.partitions().isEmpty()) {
            return new Inventory(asked.keyspace(), asked.version(), List.of(), List.of());
        }
        if (asked.keyspace() != Inventory.keyspace(map) || peers.awaitsNewsOf(from)) {
            // This node could not tell later askers about an unknown one, so that one has to wait.
            return new Inventory(
                    map,
                    asked.items().stream()
                            .map(item -> new Inventory.Item(item.partition(), Lineage.NONE, false).reserve())
                            .toList());
        }
        List<String> silent = silences.awaited();
        peers.onAsked(from);
        List<Inventory.Item> items = new ArrayList<>();
        boolean reachable = host.running(from);
        boolean outdated = !silences.awaited().equals(silent);
        for (Inventory.Item theirs : asked.items()) {
            int partition = theirs.partition();
            Inventory.Item ours = holdings.item(partition);
            boolean owned = map.owns(host.name(), partition);
            if (ours.active()
                    && (owned || theirs.active())
                    && reachable
                    && theirs.lineage().beats(ours.lineage())) {
                // Two sides have met, and the other has the state that counts.
                var unused = holdings.release(partition);
                outdated = true;
            }
            // A release without a failover delay does not wait by itself, but it respects a reservation.
            if (owned || (asked.sender().isEmpty() && !silent.contains(from) && silences.owned(partition))) {
                items.add(holdings.item(partition).reserve());
            } else if (holdings.has(partition)) {
                items.add(holdings.item(partition));
            }
        }
        if (outdated) {
            restart();
        }
        List<String> others = asked.version() == map.version() ? peers.outside() : peers.names();
        return new Inventory(asked.keyspace(), map.version(), items, others, host.name(), silent);
    }

    CompletableFuture<byte[]> onTake(String from, Inventory request) {
        if (request.keyspace() == Inventory.keyspace(map) && request.items().size() == 1) {
            Inventory.Item wanted = request.items().get(0);
            int partition = wanted.partition();
            // Whoever saw this node working must look again if another member has taken the state since.
            boolean overtaken = wanted.active() && holdings.givenToOther(partition, from);
            if (holdings.item(partition).lineage().equals(wanted.lineage())
                    && !map.owns(host.name(), partition)
                    && !overtaken) {
                boolean again = holdings.given(partition);
                CompletableFuture<byte[]> reply = holdings.give(partition, from).thenApply(Transfers::grant);
                return again ? reply.thenCompose(transfers::inTurn) : reply;
            }
        }
        return CompletableFuture.completedFuture(new byte[0]);
    }

    CompletableFuture<byte[]> onRequest(Request<byte[]> request) {
        KeyCall call = KeyCall.decode(request.payload());
        int partition = map.partition(call.key());
        if (!holdings.item(partition).active()) {
            Optional<String> other = map.owns(host.name(), partition) && round != null
                    ? round.holder(partition)
                    : map.ownersOf(partition).stream().findFirst();
            return CompletableFuture.completedFuture(KeyCall.Outcome.ELSEWHERE.reply(other.orElse("")));
        }
        KeyCall.Handler<?, ?> handler = settings.handlers().get(call.name());
        return handler == null
                ? CompletableFuture.completedFuture(KeyCall.Outcome.NO_HANDLER.reply(""))
                : holdings.serve(partition, () -> handler.handle(call, partition, request));
    }

    // ---- the end

    static long longestLeaveNanos(HandoverSettings settings) {
        return settings.leaveTimeout().toNanos() + LAST_RELEASES_NANOS;
    }

    /** Returns whether it has begun to leave, or has stopped. */
    boolean ending() {
        return phase != Phase.RUNNING;
    }

    /** Completes when others have this node's partitions and {@code onRelease} has returned, or when the time is up. */
    CompletableFuture<Void> leave(long atMostNanos) {
        if (phase == Phase.RUNNING) {
            phase = Phase.LEAVING;
        }
        stopIfDone();
        if (released.isDone()) {
            return released;
        }
        long nanos = Math.min(atMostNanos, settings.leaveTimeout().toNanos());
        var unused = released.thenRun(host.loop().schedule(() -> giveUp(nanos), nanos));
        return awaitReleases(nanos + Math.min(nanos / 2, LAST_RELEASES_NANOS));
    }

    /** Like {@link #leave}, but the work ends at once. The states wait until they are taken. */
    CompletableFuture<Void> close() {
        cancelRound();
        for (int partition : holdings.partitions()) {
            var unused = holdings.release(partition);
        }
        CompletableFuture<Void> left = leave(Long.MAX_VALUE);
        restart();
        return left;
    }

    /** The node has stopped. Completes when the last {@code onRelease} has returned, or after a few seconds. */
    CompletableFuture<Void> onNodeStopped() {
        stop();
        return released.isDone() ? released : awaitReleases(LAST_RELEASES_NANOS);
    }

    private CompletableFuture<Void> awaitReleases(long nanos) {
        CompletableFuture<Void> over = released.copy();
        Runnable warn = () -> {
            log.warn(
                    "{}: stops waiting for onRelease of {} partitions of '{}' after {} ms",
                    host.name(),
                    holdings.partitions().size(),
                    settings.name(),
                    TimeUnit.NANOSECONDS.toMillis(nanos));
            over.complete(null);
        };
        return over.thenRun(host.loop().schedule(warn, nanos));
    }

    private void stopIfDone() {
        if (phase != Phase.LEAVING) {
            return;
        }
        if (holdings.partitions().isEmpty()) {
            stop();
        } else if (map.members().isEmpty() && !mayGetHeir()) {
            log.info(
                    "{}: no other member takes part in partitions '{}'. The state of {} partitions ends with this node",
                    host.name(),
                    settings.name(),
                    holdings.partitions().size());
            stop();
        }
    }

    /** Returns whether a member may yet enter the empty map. The catalog may lack a peer's service only because it lags. */
    private boolean mayGetHeir() {
        return !silences.awaited().isEmpty()
                || returning > 0
                || peers.anyMayStay()
                || (amongService && peers.anyKeepsRunning());
    }

    private void giveUp(long nanos) {
        if (phase == Phase.LEAVING) {
            log.warn(
                    "{}: leaves with {} partitions of '{}' that nobody took within {} ms. Their state is lost",
                    host.name(),
                    holdings.partitions().size(),
                    settings.name(),
                    TimeUnit.NANOSECONDS.toMillis(nanos));
            stop();
        }
    }

    /** Releases everything, and hands nothing over. */
    void stop() {
        if (phase == Phase.STOPPED) {
            return;
        }
        phase = Phase.STOPPED;
        cancelRound();
        silences.clear();
        absentees.stop();
        transfers.clear();
        var unused = CompletableFuture.allOf(holdings.partitions().stream()
                        .map(partition -> holdings.discard(holdings.item(partition)))
                        .toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> released.complete(null));
    }
}
