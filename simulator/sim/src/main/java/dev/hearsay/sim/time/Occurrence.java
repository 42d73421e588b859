package dev.hearsay.sim.time;

/**
 * Something that will happen at a node at a moment of virtual time.
 *
 * <p>The order is total and does not depend on the order in which occurrences were made: time, destination, source, the
 * source's own sequence number. An engine that runs nodes in parallel can keep the same order, and so the same trace.
 */
public abstract class Occurrence implements Comparable<Occurrence> {
    public final long time;
    public final int to;
    public final int from;
    public final long sequence;

    /**
     * Describes when and where.
     *
     * @param time virtual nanoseconds
     * @param to index of the node it happens at
     * @param from index of the node that caused it
     * @param sequence number of this occurrence among all that {@code from} has caused
     */
    protected Occurrence(long time, int to, int from, long sequence) {
        this.time = time;
        this.to = to;
        this.from = from;
        this.sequence = sequence;
    }

    /** Acts on the machine when the time has come, and gives its process any input that follows. */
    public abstract void arrive();

    @Override
    public final int compareTo(Occurrence other) {
        if (time != other.time) {
            return time < other.time ? -1 : 1;
        }
        if (to != other.to) {
            return to < other.to ? -1 : 1;
        }
        if (from != other.from) {
            return from < other.from ? -1 : 1;
        }
        return Long.compare(sequence, other.sequence);
    }
}
