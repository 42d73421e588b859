package dev.hearsay.node.partition;

import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.node.partition.HandoverOutbox.Question;
import dev.hearsay.node.partition.Inventory.Item;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Translates between a {@link PartitionHandover} and members of earlier releases, so that the handover knows only one
 * protocol. What a current member sends or gets passes unchanged. On the loop.
 */
final class EarlierHandovers {
    /** Releases before 0.6 ignore allowances, so each of their states may have this size. */
    static final int STATE_BYTES = Partitions.MAX_STATE_BYTES;

    /** Releases before 0.5 do not look for moves during a survey, but repeat one that takes half as long as this. */
    private static final long SURVEY_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final PartitionHandover machine;

    /** For each silent peer, the map before its verdict. */
    private final Map<String, PartitionMap> lastMaps = new TreeMap<>();

    EarlierHandovers(PartitionHandover machine) {
        this.machine = machine;
    }

    /** Notes the peers that have fallen silent since the handover had that map. */
    void onMapChanged(PartitionMap before) {
        List<String> silent = machine.silentPeers();
        lastMaps.keySet().retainAll(silent);
        silent.forEach(peer -> lastMaps.putIfAbsent(peer, before));
    }

    /** Translates an answer. Releases before 0.5 do not tell of their moves, and rely on the repetition of a slow survey. */
    static Inventory readAnswer(Question question, Inventory answer) {
        if (answer.takesOffers()) {
            return answer;
        }
        Inventory unmoved = answer.withUnmoved(Long.MAX_VALUE);
        if (answer.settlesConflicts() || question.purpose() != Question.Purpose.OFFER) {
            return unmoved;
        }
        Map<Integer, Item> offered = byPartition(question.items());
        return unmoved.withItems(answer.items().stream()
                .map(theirs -> settle(theirs, offered.getOrDefault(theirs.partition(), Item.none(theirs.partition()))))
                .toList());
    }

    /** An owner before 0.4 records no conflicts. Its copy replaces each that does not beat it. */
    private static Item settle(Item theirs, Item ours) {
        return ours.lineage().beats(theirs.lineage())
                ? theirs
                : theirs.withHistory(
                        new History(theirs.lineage(), theirs.history().beganNanos(), List.of(ours.lineage())));
    }

    /** Translates a take. Releases before 0.4 do not know whether a released copy has gone to another member. */
    static Inventory readTake(Inventory take) {
        return take.settlesConflicts() ? take : withoutSoleReleases(take);
    }

    private static Inventory withoutSoleReleases(Inventory inventory) {
        return inventory.withItems(inventory.items().stream()
                .map(item -> item.isSoleCopy() && !item.active() ? item.asGiven() : item)
                .toList());
    }

    /** Answers an inventory. Releases before 0.5 do not keep a released copy for one taker, so it needs a survey. */
    Inventory onInventory(String from, Inventory asked) {
        if (asked.takesOffers()) {
            return machine.onInventory(from, asked);
        }
        Inventory reply = machine.onInventory(from, withoutSoleReleases(asked));
        onMapChanged(machine.map());
        Map<Integer, Item> items = byPartition(reply.items());
        for (Item theirs : asked.items()) {
            int partition = theirs.partition();
            if (machine.unmovedNanos(theirs) < SURVEY_NANOS
                    || (asked.sender().isEmpty() && mustWait(from, partition))) {
                items.put(
                        partition,
                        items.getOrDefault(partition, Item.none(partition)).reserve());
            }
        }
        return reply.withItems(List.copyOf(items.values()));
    }

    /** A release without a failover delay does not wait for a silent owner by itself, but respects a reservation. */
    private boolean mustWait(String asker, int partition) {
        return !lastMaps.containsKey(asker)
                && lastMaps.entrySet().stream().anyMatch(each -> each.getValue().owns(each.getKey(), partition));
    }

    private static Map<Integer, Item> byPartition(List<Item> items) {
        Map<Integer, Item> map = new TreeMap<>();
        items.forEach(item -> map.put(item.partition(), item));
        return map;
    }
}
