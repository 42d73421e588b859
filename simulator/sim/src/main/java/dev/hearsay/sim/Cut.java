package dev.hearsay.sim;

import java.util.BitSet;
import java.util.Collection;

/** A network cut made by {@link Cuts}. It lasts until it is healed. */
public final class Cut {
    private final Faults faults;
    private final String text;
    private final BitSet senders;
    private final BitSet receivers;
    private final boolean bothWays;
    private final Stops what;

    /** What a cut blocks. */
    enum Stops {
        /** Everything. */
        ALL,
        /** Everything, and the sender's machine reports the error. */
        ALL_KNOWINGLY,
        /** Packets, and connections that the senders open. Connections that the receivers open work. */
        WHAT_COMES_UNASKED,
        /** Everything, and a new connection is refused. Open connections fall silent. */
        ALL_REJECTING,
        /** Packets. */
        PACKETS,
        /** Packets that are too long. */
        LONG_PACKETS
    }

    /** Bytes of the longest packet that gets through. */
    private final int most;

    /**
     * Creates a cut that is not active yet.
     *
     * @param text what is cut, for the trace
     * @param bothWays whether nothing gets from the receivers to the senders either
     * @param most bytes of the longest packet that gets through; -1 for none
     */
    Cut(
            Faults faults,
            String text,
            Collection<SimNode> senders,
            Collection<SimNode> receivers,
            boolean bothWays,
            Stops what,
            int most) {
        this.faults = faults;
        this.text = text;
        this.senders = indexes(senders);
        this.receivers = indexes(receivers);
        this.bothWays = bothWays;
        this.what = what;
        this.most = most;
    }

    /** Heals only this cut. Does nothing if it is already healed. */
    public void heal() {
        faults.heal(this);
    }

    /** Returns whether this cut blocks a packet of that length from one node to the other. */
    boolean stopsPacket(int from, int to, int bytes) {
        return bytes > most && between(from, to);
    }

    /**
     * Returns whether this cut blocks a stream's data.
     *
     * @param opening whether the sender is opening the stream
     */
    boolean stopsStream(int from, int to, boolean opening) {
        return switch (what) {
            case ALL, ALL_KNOWINGLY, ALL_REJECTING -> between(from, to);
            case WHAT_COMES_UNASKED -> opening && between(from, to);
            case PACKETS, LONG_PACKETS -> false;
        };
    }

    boolean refuses(int from, int to) {
        return what == Stops.ALL_KNOWINGLY && between(from, to);
    }

    boolean rejects(int from, int to) {
        return what == Stops.ALL_REJECTING && between(from, to);
    }

    private boolean between(int from, int to) {
        return (senders.get(from) && receivers.get(to)) || (bothWays && senders.get(to) && receivers.get(from));
    }

    /** Returns whether it stops everything between the node and another. */
    boolean severs(int node) {
        return (what == Stops.ALL || what == Stops.ALL_REJECTING) && touches(node);
    }

    /** Returns whether it blocks anything to or from the node. */
    boolean touches(int node) {
        return senders.get(node) || receivers.get(node);
    }

    private static BitSet indexes(Collection<SimNode> nodes) {
        BitSet set = new BitSet();
        for (SimNode node : nodes) {
            set.set(node.index());
        }
        return set;
    }

    @Override
    public String toString() {
        return text;
    }
}
