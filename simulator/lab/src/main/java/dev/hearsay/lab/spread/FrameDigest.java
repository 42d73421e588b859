package dev.hearsay.lab.spread;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.StateFrame;
import java.util.List;

/** Hashes a frame to 32 bits: its kind, and the fields that decide what its receiver does. */
final class FrameDigest {
    private FrameDigest() {}

    static int of(StateFrame frame) {
        if (frame instanceof StateFrame.News news) {
            int bits = 1;
            for (StateFrame.Pushed pushed : news.entries()) {
                bits = add(add(bits, pushed.entry().hash()), pushed.hops());
            }
            for (long hash : news.announced()) {
                bits = add(bits, hash);
            }
            return bits;
        } else if (frame instanceof StateFrame.Want want) {
            int bits = 2;
            for (long hash : want.hashes()) {
                bits = add(bits, hash);
            }
            return bits;
        } else if (frame instanceof StateFrame.Summary summary) {
            return add(add(summary.answer() ? 3 : 4, summary.sum()), summary.number());
        } else if (frame instanceof StateFrame.MoreCells more) {
            return add(add(5, more.number()), more.count());
        } else if (frame instanceof StateFrame.Cells cells) {
            return add(add(6, cells.number()), cells.count());
        } else if (frame instanceof StateFrame.Chunk chunk) {
            return entries(7, chunk.entries());
        } else if (frame instanceof StateFrame.Offer offer) {
            return entries(8, offer.entries());
        }
        // It asks for everything, after an entry that its sender has.
        return 9;
    }

    private static int entries(int start, List<Entry> entries) {
        int bits = start;
        for (Entry entry : entries) {
            bits = add(bits, entry.hash());
        }
        return bits;
    }

    private static int add(int bits, long number) {
        return 31 * bits + Long.hashCode(number);
    }
}
