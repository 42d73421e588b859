package dev.hearsay.node.partition;

import dev.hearsay.api.partition.PartitionMap;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The states that this node has asked for, until it acquires their partitions or stops owning them. A transfer outlives
 * its {@link Round}, so a change of the map does not make a slow one begin again. Runs on the loop, and completes there.
 */
final class Transfers {
    private final Host host;
    private final String handover;
    private final Routes routes;
    private final Map<Integer, Map<Source, CompletableFuture<byte[]>>> transfers = new LinkedHashMap<>();

    /** A member's state of one lineage never changes once it is released. */
    private record Source(String member, Lineage lineage) {}

    Transfers(Host host, String handover, Routes routes) {
        this.host = host;
        this.handover = handover;
        this.routes = routes;
    }

    /** Returns the reply to a take: a byte 1 and the state. An empty reply is a refusal. */
    static byte[] grant(byte[] state) {
        return Texts.tagged(1, state);
    }

    /** Has a member release a partition, and completes with the state. */
    CompletableFuture<byte[]> take(String member, PartitionMap map, Inventory.Item item) {
        return transfers
                .computeIfAbsent(item.partition(), any -> new HashMap<>())
                .compute(
                        new Source(member, item.lineage()),
                        (source, before) -> before == null || before.isCompletedExceptionally()
                                ? request(member, new Inventory(map, List.of(item)))
                                : before);
    }

    private CompletableFuture<byte[]> request(String member, Inventory wanted) {
        return routes.request(member, Routes.TAKE + handover, Inventory.CODEC.encode(wanted))
                .thenApply(reply -> {
                    if (reply.length == 0) {
                        throw Peers.otherMap(member);
                    }
                    return Arrays.copyOfRange(reply, 1, reply.length);
                });
    }

    /** Returns whether this node has asked the member for this state. */
    boolean begun(String member, Inventory.Item item) {
        Map<Source, CompletableFuture<byte[]>> sources = transfers.get(item.partition());
        return sources != null && sources.containsKey(new Source(member, item.lineage()));
    }

    void onAcquired(int partition) {
        transfers.remove(partition);
    }

    void follow(PartitionMap map) {
        transfers.keySet().removeIf(partition -> !map.owns(host.name(), partition));
    }

    void clear() {
        transfers.clear();
    }
}
