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
 * @param unmovedNanos in a reply, for how long the sender has given none of the asked partitions away. {@link #UNTOLD}
 *     from releases before 0.5
 */
record Inventory(
        int keyspace,
        long version,
        List<Item> items,
        List<String> peers,
        String sender,
        List<String> silent,
        boolean settlesConflicts,
        long unmovedNanos) {
    static final long UNTOLD = -1;

    /**
     * One partition at one member.
     *
     * @param active from {@code onAcquire} until {@code onRelease}
     * @param given whether a member has asked for this copy, and may have acquired it
     * @param reserved in a reply, that the asker must not acquire it. In a take, that it answers an offer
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
        this(keyspace(map), map.version(), items, List.of(), sender, List.of(), true, Long.MAX_VALUE);
    }

    boolean takesOffers() {
        return unmovedNanos != UNTOLD;
    }

    /** Returns whether the sender of a take counts on being the only member that gets the copy. */
    boolean sawSoleCopy(Item item) {
        return item.active || (settlesConflicts && !item.given);
    }

    /** Returns whether the sender has this copy, and no other member can have gone on from it. */
    boolean hasSoleCopy(Item item) {
        return item.active || (takesOffers() && item.history.exists() && !item.given);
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
