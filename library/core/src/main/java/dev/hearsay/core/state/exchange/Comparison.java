package dev.hearsay.core.state.exchange;

import dev.hearsay.core.Outbox;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.Sketch;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.spread.Sending;
import dev.hearsay.core.state.table.StateTable;
import org.jspecify.annotations.Nullable;

/**
 * Finds the difference between this node's entries and another member's. The other side sends {@link Sketch cells}: a few
 * at first, then more until the difference can be decoded, so the cost grows only with the difference.
 */
final class Comparison {
    /** Cells that fit into a packet; more come over a stream. */
    static final int PACKET_CELLS = StateTable.KEPT_CELLS;

    /** Bytes of a cell in a message, at most: a sum, a check and a count. */
    static final int CELL_BYTES = Long.BYTES + Integer.BYTES + 5;

    /** If a difference needs this many times the cells at hand, a quarter of that multiple first improves the estimate. */
    private static final int LONGEST_STEP = 24;

    /** Approximate bytes of an entry in a message, beside its name, key and value. */
    private static final int ENTRY_BYTES = 32;

    final int number;
    final Member with;
    /** The stream that is awaited; 0 if a packet is. */
    long stream;

    /** Whether the member seems to get no packets, so that the whole exchange uses streams. */
    boolean overStreams;

    private final StateTable table;
    private final Sending sending;
    private int cells;
    /**
     * Whether more cells were requested in a packet. That happens only once, as the other side's packets may be
     * smaller than ours.
     */
    private boolean askedForMore;

    Comparison(ExchangeContext context, int number, Member with) {
        this.table = context.state().table();
        this.sending = context.sending();
        this.number = number;
        this.with = with;
    }

    /** Returns whether the other side has sent cells. */
    boolean answered() {
        return cells > 0;
    }

    /** Returns whether an answer belongs to this comparison, and is not outdated. */
    boolean accepts(StateFrame.Cells answer) {
        return answer.number() == number
                && answer.cells().size() >= cells
                && answer.cells().size() <= StateTable.MAX_CELLS;
    }

    /** Decodes the difference from at least one cell; null if the cells are too few. */
    Sketch.@Nullable Difference decode(StateFrame.Cells answer) {
        cells = answer.cells().size();
        return table.sketch(cells).minus(answer.cells());
    }

    /** Asks for more cells than that answer had. Returns false instead if a full fetch is cheaper. */
    boolean askForMore(StateFrame.Cells answer, Outbox out) {
        if (cells < PACKET_CELLS && !askedForMore) {
            askedForMore = true;
            sending.packet(with.address(), new StateFrame.MoreCells(number, PACKET_CELLS), out);
            return true;
        }
        double needed = table.sketch(cells).needed(answer.cells());
        double longest = (double) LONGEST_STEP * cells;
        double step = needed > longest ? longest / 4 : Math.max(needed, 1.25 * cells);
        int next = (int) Math.max(PACKET_CELLS, Math.min(StateTable.MAX_CELLS, step));
        if (cells >= StateTable.MAX_CELLS
                || (next > answer.count() + table.size() && (long) next * CELL_BYTES > bytesInMessages())) {
            return false;
        }
        askOverStream(next, out);
        return true;
    }

    /** Repeats the opening question over a stream. */
    void switchToStreams(Outbox out) {
        overStreams = true;
        askOverStream(PACKET_CELLS, out);
    }

    void askOverStream(int count, Outbox out) {
        stream = sending.request(with.address(), new StateFrame.MoreCells(number, count), out);
    }

    /** Returns the size of this node's entries in messages, which is the most that a full fetch can waste. */
    private long bytesInMessages() {
        return table.bytes() - (long) table.size() * (Entry.OVERHEAD_BYTES - ENTRY_BYTES);
    }
}
