package dev.hearsay.wire;

import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * How often something was dropped, by reason. One owner thread writes and reads.
 *
 * <p>The codecs count every drop exactly once, those they throw included: a caller that catches a
 * {@link WireException} has nothing left to count.
 */
public final class DropCounters {
    private final long[] values = new long[DropReason.values().length];

    /** Returns the values as they are now. */
    public DropCounters copy() {
        DropCounters copy = new DropCounters();
        System.arraycopy(values, 0, copy.values, 0, values.length);
        return copy;
    }

    /** Adds one. */
    public void count(DropReason reason) {
        values[reason.ordinal()]++;
    }

    /** Returns the count since this object was made. */
    public long get(DropReason reason) {
        return values[reason.ordinal()];
    }

    /** Returns the sum over all reasons. */
    public long total() {
        return Arrays.stream(values).sum();
    }

    /**
     * Returns the reasons that occurred, with their counts: {@code CHECKSUM=2 LABELLED=7}; empty if nothing was
     * dropped.
     */
    @Override
    public String toString() {
        return Arrays.stream(DropReason.values())
                .filter(reason -> get(reason) > 0)
                .map(reason -> reason + "=" + get(reason))
                .collect(Collectors.joining(" "));
    }
}
