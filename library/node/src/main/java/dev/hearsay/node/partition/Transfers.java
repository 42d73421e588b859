package dev.hearsay.node.partition;

import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.node.link.Frame;
import dev.hearsay.node.link.LinkCount;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The states that this node has asked for, until it acquires their partitions or stops owning them. A transfer outlives
 * its {@link Round}, so a change of the map does not make a slow one begin again. Runs on the loop, and completes there.
 */
final class Transfers {
    /** How often a repeated reply looks for its turn. A guess. */
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** It gets one look for so many bytes, and then goes anyway: the application may keep the links busy. A guess. */
    private static final int BYTES_PER_LOOK = 1000;

    private final Host host;
    private final String handover;
    private final Routes routes;
    private final Map<Integer, Map<Source, Transfer>> transfers = new LinkedHashMap<>();

    /** A member's state of one lineage never changes once it is released. */
    private record Source(String member, Lineage lineage) {}

    /** @param seen the item when it was first asked for. A repeated request must not hide that it was active then */
    private record Transfer(Inventory.Item seen, CompletableFuture<byte[]> reply) {
        boolean refused() {
            return reply.isDone() && !reply.isCompletedExceptionally() && reply.join().length == 0;
        }
    }

    Transfers(Host host, String handover, Routes routes) {
        this.host = host;
        this.handover = handover;
        this.routes = routes;
    }

    /** Returns the reply to a take: a byte 1 and the state. An empty reply is a refusal. */
    static byte[] grant(byte[] state) {
        return Texts.tagged(1, state);
    }

    /**
     * Completes with a reply that is sent again, once nothing waits for this node's links. Several large states at once can
     * fill a slow uplink for so long that each of their links looks dead, and they would fail together each time.
     */
    CompletableFuture<byte[]> inTurn(byte[] reply) {
        CompletableFuture<byte[]> turn = new CompletableFuture<>();
        awaitTurn(() -> turn.complete(reply), reply.length / BYTES_PER_LOOK);
        return turn;
    }

    private void awaitTurn(Runnable send, int looks) {
        if (looks == 0 || host.context().links().counters.get(LinkCount.LINK_BYTES_QUEUED) < Frame.PIECE_BYTES) {
            send.run();
        } else {
            host.loop().schedule(() -> awaitTurn(send, looks - 1), TURN_NANOS);
        }
    }

    /** Has a member release a partition, and completes with the state. */
    CompletableFuture<byte[]> take(String member, PartitionMap map, Inventory.Item item) {
        return transfers
                .computeIfAbsent(item.partition(), any -> new HashMap<>())
                .compute(new Source(member, item.lineage()), (source, before) -> {
                    if (before == null || before.refused()) {
                        return request(member, map, item);
                    }
                    return before.reply.isCompletedExceptionally() ? request(member, map, before.seen) : before;
                })
                .reply
                .thenApply(reply -> {
                    if (reply.length == 0) {
                        throw Peers.otherMap(member);
                    }
                    return Arrays.copyOfRange(reply, 1, reply.length);
                });
    }

    private Transfer request(String member, PartitionMap map, Inventory.Item item) {
        Inventory wanted = new Inventory(map, List.of(item)).from(host.name(), List.of());
        return new Transfer(item, routes.request(member, Routes.TAKE + handover, Inventory.CODEC.encode(wanted)));
    }

    /** Returns whether this node has asked for this state while the member worked on it, and was not refused. */
    boolean begun(String member, Inventory.Item item) {
        Transfer transfer = transfers
                .getOrDefault(item.partition(), Collections.emptyMap())
                .get(new Source(member, item.lineage()));
        return transfer != null && transfer.seen.active() && !transfer.refused();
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
