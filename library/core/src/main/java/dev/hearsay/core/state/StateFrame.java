package dev.hearsay.core.state;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message about shared state. It travels in a packet ({@link dev.hearsay.core.Message.State}), or as the request or
 * reply of a stream ({@link dev.hearsay.core.StreamMessage.StateExchange}). Frames name entries by their
 * {@link Entry#hash}.
 */
public sealed interface StateFrame {

    /** An entry in transit, with the number of hops that it has travelled. */
    record Pushed(Entry entry, int hops) {
        /** The greatest hop count. It marks an old entry, which the receiver neither pushes nor announces. */
        public static final int OLD = 255;

        /** The hop count of an entry that its writer has sent to all members. The receiver announces it once. */
        public static final int MAILED = 253;
    }

    /**
     * Entries, and hashes of entries that the sender has. Sent in packets.
     *
     * @param entries young entries, or requested ones
     * @param announced hashes of entries that the receiver may request in a packet
     * @param large hashes of entries that it has to request over a stream
     */
    record News(List<Pushed> entries, List<Long> announced, List<Long> large) implements StateFrame {
        /** An empty frame. */
        public static final News NOTHING = new News(List.of(), List.of(), List.of());

        /** Returns whether the writer of these entries has sent them to all members. */
        public boolean isMail() {
            return !entries.isEmpty() && entries.get(0).hops() == Pushed.MAILED;
        }
    }

    /**
     * Requests entries. The answer is {@link News} in a packet, and a {@link Chunk} on a stream.
     *
     * @param packed whether the sender reads a packed chunk
     */
    record Want(List<Long> hashes, boolean packed) implements StateFrame {
        /** Requests entries that are not packed. */
        public Want(List<Long> hashes) {
            this(hashes, false);
        }
    }

    /**
     * Begins an exchange, in a packet of a few bytes. A member with the same state answers with its own summary, any
     * other with {@link Cells}.
     *
     * @param number of the exchange, chosen by its initiator; 0 if it only asks for the receiver's clock
     * @param answer whether this is an answer
     * @param sum of the hashes of all entries
     * @param count of entries
     * @param settled the sender's horizon and clock
     * @param steadySeconds for how long that clock has been the pool's time without a jump, as far as the sender knows
     * @param stay in an answer, whether the sender stays
     */
    record Summary(int number, boolean answer, long sum, int count, Settled settled, int steadySeconds, Stay stay)
            implements StateFrame {}

    /** Whether the sender of an answer can be the asker's successor. If it lacks nothing, that answer is the handoff's receipt. */
    enum Stay {
        /** The frame is no answer in a packet, or comes from a member of 0.10.0. */
        UNKNOWN,
        STAYS,
        /** The sender has begun its own handoff. */
        LEAVES
    }

    /**
     * Which tombstones a node has dropped, and by which clock.
     *
     * @param dropped the stamp up to which the sender has dropped tombstones
     * @param wallMillis its wall clock, in milliseconds since 1970
     */
    record Settled(long dropped, long wallMillis) {}

    /**
     * Requests the first {@code count} cells. The answer is {@link Cells}, on a stream or, if they fit, in a packet.
     */
    record MoreCells(int number, int count) implements StateFrame {}

    /**
     * Cells of the sender's {@link Sketch}.
     *
     * @param number of the exchange
     * @param count of the sender's entries
     * @param settled see {@link Summary}
     * @param cells from the first on; none if the difference is too large for them, or the sender is busy fetching
     * @param stay see {@link Summary}
     */
    record Cells(int number, int count, Settled settled, List<Cell> cells, Stay stay) implements StateFrame {}

    /**
     * A cell of a sketch.
     *
     * @param sum the XOR of the hashes that fall into it
     * @param check the XOR of their check values
     * @param count how many they are
     */
    record Cell(long sum, int check, int count) {}

    /**
     * Requests all entries after that id, or all if it is null. Sent over a stream, and answered by a {@link Chunk}.
     */
    record FetchAll(@Nullable EntryId after) implements StateFrame {}

    /**
     * Entries over a stream.
     *
     * @param entries in the order of their ids if all were asked for
     * @param more whether there are more; in reply to an {@link Offer}, whether the offer has to go to another member
     *     as well
     * @param total how many the sender has in all
     * @param settled see {@link Summary}
     * @param packed whether each entry leaves out what it shares with the one before. Only a {@link Want} can allow that
     */
    record Chunk(List<Entry> entries, boolean more, int total, Settled settled, boolean packed) implements StateFrame {}

    /**
     * Entries that the other side lacks, over a stream. The answer is an empty {@link Chunk}.
     *
     * @param packed as in a {@link Chunk}; only after the receiver has sent a packed one
     */
    record Offer(List<Entry> entries, boolean packed) implements StateFrame {
        /** Creates an offer that is not packed. */
        public Offer(List<Entry> entries) {
            this(entries, false);
        }
    }

    /**
     * A batch of a bulk load, over a stream. It is answered like an {@link Offer}.
     *
     * @param route the members that are to get it after the receiver, each as the hash of its name
     */
    record Relayed(List<Entry> entries, List<Long> route) implements StateFrame {}
}
