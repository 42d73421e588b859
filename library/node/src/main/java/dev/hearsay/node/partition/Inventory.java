package dev.hearsay.node.partition;

import dev.hearsay.api.partition.PartitionMap;
import java.util.List;

/**
 * What a member has of some partitions. docs/wire.md has the format.
 *
 * @param keyspace the count and key hash of the sender's map. Partition numbers mean the same only if it is equal
 * @param version of the sender's map
 * @param peers in a reply, members that may hold partitions and may be missing from the asker's map
 * @param sender who wrote it, as it may come through a third member. Empty from releases without a failover delay
 * @param silent in a reply, failed members that may still hold partitions
 * @param settlesConflicts false from releases before 0.4, which go by {@link Lineage#beats} alone
 */
record Inventory(
        int keyspace,
        long version,
        List<Item> items,
        List<String> peers,
        String sender,
        List<String> silent,
        boolean settlesConflicts) {
    /**
     * One partition at one member.
     *
     * @param active from {@code onAcquire} until {@code onRelease}
     * @param given whether a member has asked for this copy, and may have acquired it
     * @param reserved in a reply, that the asker must not acquire it
     */
    record Item(int partition, History history, boolean active, boolean given, boolean reserved) {
        static Item none(int partition) {
            return new Item(partition, History.NONE, false, false, false);
        }

        Lineage lineage() {
            return history.lineage();
        }

        Item reserve() {
            return new Item(partition, history, active, given, true);
        }
    }

    Inventory(PartitionMap map, String sender, List<Item> items) {
        this(keyspace(map), map.version(), items, List.of(), sender, List.of(), true);
    }

    String senderOr(String carrier) {
        return sender.isEmpty() ? carrier : sender;
    }

    static int keyspace(PartitionMap map) {
        return switch (map.settings().keyHash()) {
            case DEFAULT -> map.count();
            case REDIS -> -map.count();
        };
    }
}
