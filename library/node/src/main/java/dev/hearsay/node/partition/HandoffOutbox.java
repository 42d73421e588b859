package dev.hearsay.node.partition;

import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.core.Address;
import dev.hearsay.node.partition.Inventory.Item;
import java.util.List;

/**
 * All that a {@link PartitionHandoff} does to the world. Only {@link #stranded} and {@link #ended} may call back before
 * they return.
 */
interface HandoffOutbox {
    /** A timer is stale unless the handoff still waits for that time. */
    record Timer(Kind kind, long at) {
        enum Kind {
            RETRY,
            CHECK,
            LEAVE,
            RECEIPT
        }
    }

    /** An inventory for another member. The number tells equal ones apart. */
    record Question(long number, Purpose purpose, String member, List<Item> items) {
        enum Purpose {
            /** An owner asks who has its partitions. */
            SURVEY,
            /** A member shows the owner what it has of the owner's partitions. */
            OFFER,
            /** An owner stops the losing holder of a conflict ahead of its transfer. */
            YIELD,
            /** A member asks whether another one runs the handoff. */
            GREETING
        }
    }

    /** Why a state is discarded. */
    enum Discard {
        /** The owner keeps the older copy, and drops one that it has fetched. */
        CONFLICT(
                "another member had an older state, as after a network partition. Use onConflict instead of onConflictKeepOlder to merge them"),
        /** This member drops its own copy for an older one. */
        OUTRANKED(CONFLICT.reason),
        MERGE_FAILED("onConflict has failed"),
        RELEASE_FAILED("onRelease has failed"),
        NO_HEIR("no other member takes part"),
        LEAVE_TIMEOUT(
                "the graceful shutdown ran out of time. Check for slow callbacks and unreachable members, or raise the shutdown timeout and any leaveTimeout"),
        STOPPED("this member has stopped without a handoff");

        final String reason;

        Discard(String reason) {
            this.reason = reason;
        }
    }

    /** Leads to {@link PartitionHandoff#onAnswer}, {@link PartitionHandoff#onNoHandler} or {@link PartitionHandoff#onUnanswered}. */
    void ask(Question question, Inventory inventory);

    /** Leads to {@link PartitionHandoff#onTaken}, {@link PartitionHandoff#onTooLarge} or {@link PartitionHandoff#onNotTaken}. */
    void take(Transfers.Transfer transfer, Inventory wanted);

    /** Leads to {@link PartitionHandoff#onGone} if the member's machine refuses a connection. */
    void dial(String member);

    /** Has membership compare its list with the member's, or across a cut link with the relay's. */
    void compareMembers(String member);

    /** Has membership join a member that it does not list, if whoever answers at the address belongs to this cluster. */
    void contact(Address address);

    /** Answers a take, without the state if that is too large to travel. A repeated answer must wait until the links are free. */
    void give(long request, byte[] state, boolean repeated);

    /**
     * Calls {@code onAcquire} with the first state, after {@code onConflict} has merged any others into it. Leads to
     * {@link PartitionHandoff#onLoadEnded}, unless a release comes first.
     */
    void acquire(int partition, List<byte[]> states);

    /** Calls {@code onRelease}, which leads to {@link PartitionHandoff#onReleased}. */
    void release(int partition);

    void discarded(int partition, byte[] state, Discard why);

    /** Reports that the failover delay of a member is over. */
    void failedOver(String member);

    /** Reports what has kept the handoff from finishing for a long time. */
    void stalled(String obstacle);

    /** Reports the owners that have long run no handoff, whether or not they have changed. */
    void absentOwners(List<String> members, PartitionMap map);

    /** Reports that every {@code onRelease} has returned, and that the states stay without an heir. */
    void stranded();

    /** Reports that the handoff has stopped, and that every {@code onRelease} has returned. */
    void ended();

    void schedule(Timer timer);
}
