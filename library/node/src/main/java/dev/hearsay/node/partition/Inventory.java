package dev.hearsay.node.partition;

import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.core.Address;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a member has of some partitions. library/wire/design/wire-format.md has the format.
 *
 * @param keyspace the count and key hash of the sender's map. Partition numbers mean the same only if it is equal
 * @param version of the sender's map
 * @param peers in a reply, members that may hold partitions and may be missing from the asker's map
 * @param sender who wrote it, as it may come through a third member
 * @param silent in a reply, failed members that may still hold partitions
 * @param unmovedNanos in a reply, for how long the sender has given none of the asked partitions away
 * @param allowance in a take, the most bytes of state that the reply may have
 * @param offset in a take, where the wanted {@linkplain Pieces piece} of the state begins, or {@link #WHOLE}
 * @param holders the possible holders that the receiver may not know: unresponsive members, and the successors of a
 *     sender that has handed over
 * @param digest in a question, the members of the sender's map, which the reply's peers need not repeat
 */
record Inventory(
        int keyspace,
        long version,
        List<Item> items,
        List<String> peers,
        String sender,
        List<String> silent,
        long unmovedNanos,
        int allowance,
        int offset,
        List<Holder> holders,
        MemberDigest digest) {
    static final int WHOLE = -1;

    /**
     * A member that may hold partitions.
     *
     * @param until when to stop waiting for it, on this member's monotonic clock
     */
    record Holder(String name, @Nullable Address address, long until) {}

    /**
     * One partition at one member.
     *
     * @param active from {@code onAcquire} until {@code onRelease}
     * @param given whether a member has asked for this copy, and may have acquired it
     * @param reserved in a reply, that the asker must not acquire it. In a take, that it answers an offer
     * @param loading whether it is active, but {@code onAcquire} has yet to return
     */
    record Item(int partition, CopyHistory history, boolean active, boolean given, boolean reserved, boolean loading) {
        Item(int partition, CopyHistory history, boolean active, boolean given, boolean reserved) {
            this(partition, history, active, given, reserved, false);
        }

        static Item none(int partition) {
            return new Item(partition, CopyHistory.NONE, false, false, false);
        }

        CopyLineage lineage() {
            return history.lineage();
        }

        Item reserve() {
            return new Item(partition, history, active, given, true, loading);
        }

        Item withLoading(boolean value) {
            return new Item(partition, history, active, given, reserved, value);
        }

        Item withHistory(CopyHistory other) {
            return new Item(partition, other, active, given, reserved, loading);
        }

        /** Returns whether this is a copy from which no other member can have gone on. */
        boolean isSoleCopy() {
            return active || (history.exists() && !given);
        }

        boolean isServed() {
            return active && !loading;
        }
    }

    Inventory(PartitionMap map, String sender, List<Item> items) {
        this(
                keyspace(map),
                map.version(),
                items,
                List.of(),
                sender,
                List.of(),
                Long.MAX_VALUE,
                0,
                WHOLE,
                List.of(),
                MemberDigest.NONE);
    }

    /** Returns the reply of a member that has nothing, and so agrees with any map. */
    Inventory emptyReply(String from, long unmoved, List<Holder> successors) {
        return new Inventory(
                keyspace,
                version,
                List.of(),
                List.of(),
                from,
                List.of(),
                unmoved,
                0,
                WHOLE,
                successors,
                MemberDigest.NONE);
    }

    Inventory withAllowance(int bytes) {
        return new Inventory(
                keyspace, version, items, peers, sender, silent, unmovedNanos, bytes, offset, holders, digest);
    }

    Inventory withOffset(int bytes) {
        return new Inventory(
                keyspace, version, items, peers, sender, silent, unmovedNanos, allowance, bytes, holders, digest);
    }

    Inventory withHolders(List<Holder> members) {
        return new Inventory(
                keyspace, version, items, peers, sender, silent, unmovedNanos, allowance, offset, members, digest);
    }

    Inventory withDigest(MemberDigest members) {
        return new Inventory(
                keyspace, version, items, peers, sender, silent, unmovedNanos, allowance, offset, holders, members);
    }

    static int keyspace(PartitionMap map) {
        return switch (map.settings().keyHash()) {
            case DEFAULT -> map.count();
            case REDIS -> -map.count();
        };
    }
}
