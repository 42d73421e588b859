package dev.hearsay.api.node.partition;

import dev.hearsay.api.partition.PartitionMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * One attempt to make a node's holdings match one map. Runs on the loop.
 *
 * <p>An owner acquires a partition only after every peer has answered that it is not the owner, and every peer that
 * has the partition has released it. A change of the map cancels the round. Of two owners that know each other, the
 * later one is therefore refused, or finds the partition held. Whole maps need not agree: members can differ for
 * minutes about one that flaps, and that must not stop other partitions from moving.
 */
final class Round {
    private static final int MAX_INVENTORIES_IN_FLIGHT = 32;

    /** Four of the largest states fit the default bound on bytes in flight. */
    private static final int MAX_STATES_IN_FLIGHT = 4;

    private final Host host;
    private final PartitionMap map;
    private final Holdings holdings;
    private final Peers peers;
    private final Map<Integer, List<Copy>> copies = new TreeMap<>();
    private boolean cancelled;

    private record Copy(String member, Inventory.Item item) {}

    Round(Host host, PartitionMap map, Holdings holdings, Peers peers) {
        this.host = host;
        this.map = map;
        this.holdings = holdings;
        this.peers = peers;
    }

    void cancel() {
        cancelled = true;
    }

    /** Fails with an obstacle if another round is needed. */
    CompletableFuture<Void> run() {
        return CompletableFuture.allOf(claim(), offer());
    }

    private CompletableFuture<Void> claim() {
        List<Inventory.Item> wanted = map.ownedBy(host.name()).stream()
                .map(holdings::item)
                .filter(item -> !item.active())
                .toList();
        if (wanted.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return survey(new Inventory(map, wanted), new TreeSet<>())
                .thenCompose(done -> each(wanted, MAX_STATES_IN_FLIGHT, item -> acquire(item.partition())));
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
                        member -> peers.inventory(member, wanted).thenAccept(items -> note(member, items)))
                .thenCompose(done -> survey(wanted, asked));
    }

    private void note(String member, List<Inventory.Item> items) {
        for (Inventory.Item item : items) {
            copies.computeIfAbsent(item.partition(), any -> new ArrayList<>()).add(new Copy(member, item));
        }
    }

    private CompletableFuture<Void> acquire(int partition) {
        for (Copy copy : copies.getOrDefault(partition, List.of())) {
            if (copy.item().reserved()) {
                return CompletableFuture.failedFuture(Peers.otherMap(copy.member()));
            }
        }
        Lineage best = holdings.item(partition).lineage();
        CompletableFuture<byte[]> state = holdings.release(partition);
        for (Copy copy : copies.getOrDefault(partition, List.of())) {
            boolean better = copy.item().lineage().beats(best);
            best = better ? copy.item().lineage() : best;
            state = state.thenCombine(
                    peers.take(copy.member(), map, copy.item()), (kept, taken) -> better ? taken : kept);
        }
        Lineage lineage = best.equals(Lineage.NONE) ? new Lineage(host.loop().wallMillis(), 0) : best.next();
        return state.thenAccept(bytes -> {
            if (!cancelled) {
                holdings.acquire(partition, lineage, bytes);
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
                .thenCompose(theirs -> each(superseded(ours, theirs), MAX_STATES_IN_FLIGHT, holdings::discard))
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
