package dev.hearsay.node.partition;

import dev.hearsay.api.partition.PartitionMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * One attempt to make a node's holdings match one map. Runs on the loop.
 *
 * <p>An owner acquires a partition only after every peer has answered that it is not the owner, and every peer that
 * has the partition has released it. A change of the map cancels the round. Of two owners that know each other, the
 * later one is therefore refused, or finds the partition held. Whole maps need not agree, so one dispute
 * does not stop other partitions from moving.
 *
 * <p>Some members cannot be asked: a silent one, or those that a starting node has not met. A partition still moves
 * then if a peer is found working on it, because nobody else can be.
 * A silent member may have found it so too, and the peer refuses whichever of the two comes second.
 */
final class Round {

    /** A guess: a large pool is asked in few waves, without opening all links at once. */
    private static final int MAX_INVENTORIES_IN_FLIGHT = 32;

    /** Four of the largest states fit the default bound on bytes in flight. */
    private static final int MAX_STATES_IN_FLIGHT = 4;

    /** With {@link #MAX_STATES_IN_FLIGHT} from each, they fit the default bound on buffered bytes. */
    private static final int MAX_SOURCES_AT_ONCE = 4;

    /** After this time the round ends, and the next one goes on with its transfers and retries what has failed. */
    private static final long TRANSFER_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A verdict on a member that runs takes longer than this with every preset. */
    private static final long SLOW_SURVEY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Host host;
    private final PartitionMap map;
    private final Holdings holdings;
    private final Peers peers;
    private final Transfers transfers;
    private final Scope scope;
    private final Map<Integer, List<Copy>> copies = new TreeMap<>();
    private final Set<String> unasked = new TreeSet<>();
    private boolean cancelled;

    private record Copy(String member, Inventory.Item item) {}

    /** Which of its partitions a node may acquire in this round. A change starts another round. */
    enum Scope {
        NONE,
        /** Some possible holder cannot be asked, so only those whose holder has answered. */
        FOUND,
        ALL
    }

    Round(Host host, PartitionMap map, Holdings holdings, Peers peers, Transfers transfers, Scope scope) {
        this.host = host;
        this.map = map;
        this.holdings = holdings;
        this.peers = peers;
        this.transfers = transfers;
        this.scope = scope;
    }

    void cancel() {
        cancelled = true;
    }

    /** Fails with an obstacle if another round is needed. */
    CompletableFuture<Void> run() {
        return CompletableFuture.allOf(claim(), offer());
    }

    /** Returns the member that was found working on a partition. */
    Optional<String> holder(int partition) {
        return copies(partition).stream()
                .filter(copy -> copy.item().active())
                .map(Copy::member)
                .findFirst();
    }

    private List<Copy> copies(int partition) {
        return copies.getOrDefault(partition, List.of());
    }

    private CompletableFuture<Void> claim() {
        List<Inventory.Item> wanted = map.ownedBy(host.name()).stream()
                .map(holdings::item)
                .filter(item -> !item.active())
                .toList();
        if (wanted.isEmpty() || scope == Scope.NONE) {
            return CompletableFuture.completedFuture(null);
        }
        long began = host.loop().nanoTime();
        Inventory inventory = new Inventory(map, wanted);
        return survey(inventory, new TreeSet<>())
                .thenCompose(done -> confirm(inventory, began))
                .thenCompose(done -> acquireAll(wanted));
    }

    /**
     * Repeats a slow survey that has found no holder. This node may have counted as failed meanwhile, and the partition
     * may have moved from a peer that had yet to answer to one that already had.
     */
    private CompletableFuture<Void> confirm(Inventory wanted, long began) {
        if (host.loop().nanoTime() - began < SLOW_SURVEY_NANOS
                || wanted.items().stream().allMatch(item -> found(item.partition()))) {
            return CompletableFuture.completedFuture(null);
        }
        copies.clear();
        unasked.clear();
        return survey(wanted, new TreeSet<>());
    }

    private boolean found(int partition) {
        return copies(partition).stream()
                .anyMatch(copy -> copy.item().active() || transfers.begun(copy.member(), copy.item()));
    }

    /** Asks all peers, and then those that their replies have added. */
    private CompletableFuture<Void> survey(Inventory wanted, Set<String> asked) {
        List<String> members =
                peers.names().stream().filter(member -> !asked.contains(member)).toList();
        if (!asked.addAll(members)) {
            return CompletableFuture.completedFuture(null);
        }
        return each(
                        members,
                        MAX_INVENTORIES_IN_FLIGHT,
                        member -> peers.inventory(member, wanted).thenAccept(answer -> note(member, answer)))
                .thenCompose(done -> survey(wanted, asked));
    }

    private void note(String member, Peers.Answer answer) {
        unasked.addAll(answer.unasked());
        for (Inventory.Item item : answer.items()) {
            copies.computeIfAbsent(item.partition(), any -> new ArrayList<>()).add(new Copy(member, item));
        }
    }

    /** Groups the partitions by the member that has them, so that a slow member delays only its own. */
    private CompletableFuture<Void> acquireAll(List<Inventory.Item> wanted) {
        stopSecondHolders();
        Map<String, List<Integer>> bySource = new TreeMap<>();
        for (Inventory.Item item : wanted) {
            List<Copy> found = copies(item.partition());
            bySource.computeIfAbsent(found.isEmpty() ? "" : found.get(0).member(), any -> new ArrayList<>())
                    .add(item.partition());
        }
        CompletableFuture<Void> all = each(
                bySource.values(),
                MAX_SOURCES_AT_ONCE,
                partitions -> each(partitions, MAX_STATES_IN_FLIGHT, this::acquire));
        if (!all.isDone()) {
            Runnable cancelTimer =
                    host.loop().schedule(() -> all.completeExceptionally(stillMoving(wanted)), TRANSFER_NANOS);
            var unused = all.whenComplete((done, failure) -> cancelTimer.run());
        }
        return all;
    }

    /** After a split, stops the holders whose state will not survive. They would go on until their turn among the transfers. */
    private void stopSecondHolders() {
        Map<String, List<Inventory.Item>> beaten = new TreeMap<>();
        copies.forEach((partition, found) -> {
            List<Copy> rivals = new ArrayList<>(found);
            rivals.add(new Copy(host.name(), holdings.item(partition)));
            rivals.removeIf(copy -> copy.item().reserved());
            Copy best = best(rivals).orElseThrow();
            for (Copy copy : rivals) {
                if (copy.item().active() && !copy.equals(best)) {
                    beaten.computeIfAbsent(copy.member(), any -> new ArrayList<>())
                            .add(new Inventory.Item(
                                    partition, best.item().lineage().next(), true));
                }
            }
        });
        beaten.forEach((member, items) -> {
            var unused = peers.inventory(member, new Inventory(map, items));
        });
    }

    /** Returns the copy whose state survives: that with the best lineage, and the first among equals. */
    private static Optional<Copy> best(List<Copy> copies) {
        return copies.stream()
                .reduce((best, other) ->
                        other.item().lineage().beats(best.item().lineage()) ? other : best);
    }

    private IllegalStateException stillMoving(List<Inventory.Item> wanted) {
        List<String> sources = wanted.stream()
                .filter(item -> !holdings.item(item.partition()).active())
                .flatMap(item -> copies(item.partition()).stream().map(Copy::member))
                .distinct()
                .toList();
        return new IllegalStateException("states from " + sources + " are still on their way, or in onRelease");
    }

    private CompletableFuture<Void> acquire(int partition) {
        for (Copy copy : copies(partition)) {
            if (copy.item().reserved()) {
                return CompletableFuture.failedFuture(Peers.otherMap(copy.member()));
            }
        }
        boolean found = found(partition);
        if (!found && scope != Scope.ALL) {
            return CompletableFuture.completedFuture(null);
        }
        if (!found && !unasked.isEmpty()) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException(unasked + " may still hold partitions, and cannot be asked"));
        }
        // Every copy is released, and the one with the best lineage becomes the state.
        Lineage own = holdings.item(partition).lineage();
        Optional<Copy> winner =
                best(copies(partition)).filter(copy -> copy.item().lineage().beats(own));
        CompletableFuture<byte[]> state = holdings.release(partition);
        for (Copy copy : copies(partition)) {
            boolean wins = winner.filter(copy::equals).isPresent();
            state = state.thenCombine(
                    transfers.take(copy.member(), map, copy.item()), (kept, taken) -> wins ? taken : kept);
        }
        Lineage best = winner.map(copy -> copy.item().lineage()).orElse(own);
        Lineage lineage = best.equals(Lineage.NONE) ? new Lineage(host.context().poolMillis(), 0) : best.next();
        return state.thenAccept(bytes -> {
            if (!cancelled) {
                holdings.acquire(partition, lineage, bytes);
                transfers.onAcquired(partition);
            }
        });
    }

    /** Shows the owners what this node has of their partitions. */
    private CompletableFuture<Void> offer() {
        Map<String, List<Inventory.Item>> byOwner = new TreeMap<>();
        for (int partition : holdings.partitions()) {
            List<String> owners = map.ownersOf(partition);
            if (owners.isEmpty()) {
                // The state waits for the next member that takes part.
                var unused = holdings.release(partition);
            } else if (!owners.get(0).equals(host.name())) {
                byOwner.computeIfAbsent(owners.get(0), any -> new ArrayList<>()).add(holdings.item(partition));
            }
        }
        return each(byOwner.entrySet(), MAX_INVENTORIES_IN_FLIGHT, entry -> offer(entry.getKey(), entry.getValue()));
    }

    private CompletableFuture<Void> offer(String owner, List<Inventory.Item> ours) {
        return peers.inventory(owner, new Inventory(map, ours))
                .thenCompose(theirs -> each(superseded(ours, theirs.items()), MAX_STATES_IN_FLIGHT, holdings::discard))
                .thenRun(() -> {
                    if (ours.stream().anyMatch(item -> holdings.has(item.partition()))) {
                        throw new IllegalStateException(owner
                                + " has not acquired its partitions: it must have onAcquire and reach all members");
                    }
                });
    }

    private static List<Inventory.Item> superseded(List<Inventory.Item> ours, List<Inventory.Item> theirs) {
        Map<Integer, Lineage> active = new HashMap<>();
        theirs.stream()
                .filter(item -> item.active() && item.reserved())
                .forEach(item -> active.put(item.partition(), item.lineage()));
        return ours.stream()
                .filter(item -> !item.lineage().beats(active.getOrDefault(item.partition(), Lineage.NONE)))
                .toList();
    }

    /** Runs a step for each element, a few at a time. A step that fails does not keep the others from running. */
    private <T> CompletableFuture<Void> each(
            Collection<T> elements, int atOnce, Function<T, CompletableFuture<Void>> step) {
        Iterator<T> rest = elements.iterator();
        List<CompletableFuture<Void>> steps = new ArrayList<>();
        CompletableFuture<?>[] lanes = new CompletableFuture<?>[Math.min(atOnce, elements.size())];
        for (int i = 0; i < lanes.length; i++) {
            CompletableFuture<Void> lane = new CompletableFuture<>();
            lanes[i] = lane;
            advance(lane, rest, element -> {
                CompletableFuture<Void> started = step.apply(element);
                steps.add(started);
                return started;
            });
        }
        return CompletableFuture.allOf(lanes)
                .thenCompose(done -> CompletableFuture.allOf(steps.toArray(CompletableFuture<?>[]::new)));
    }

    private <T> void advance(
            CompletableFuture<Void> lane, Iterator<T> rest, Function<T, CompletableFuture<Void>> step) {
        while (!cancelled && rest.hasNext()) {
            CompletableFuture<Void> started = step.apply(rest.next());
            if (!started.isDone()) {
                var unused = started.whenComplete((done, failure) -> advance(lane, rest, step));
                return;
            }
        }
        lane.complete(null);
    }
}
