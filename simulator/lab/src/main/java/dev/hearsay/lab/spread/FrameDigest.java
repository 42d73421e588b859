package dev.hearsay.lab.spread;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.StateFrame;
import java.util.List;

/** Hashes a frame to 32 bits: its kind, and the fields that decide what its receiver does. */
final class FrameDigest {
    private FrameDigest() {}

    static int of(StateFrame frame) {
        return switch (frame) {
            case StateFrame.News news -> {
                int bits = 1;
                for (StateFrame.Pushed pushed : news.entries()) {
                    bits = add(add(bits, pushed.entry().hash()), pushed.hops());
                }
                for (long hash : news.announced()) {
                    bits = add(bits, hash);
                }
                yield bits;
            }
            case StateFrame.Want want -> {
                int bits = 2;
                for (long hash : want.hashes()) {
                    bits = add(bits, hash);
                }
                yield bits;
            }
            case StateFrame.Summary summary -> add(add(summary.answer() ? 3 : 4, summary.sum()), summary.number());
            case StateFrame.MoreCells more -> add(add(5, more.number()), more.count());
            case StateFrame.Cells cells -> add(add(6, cells.number()), cells.count());
            case StateFrame.Chunk chunk -> entries(7, chunk.entries());
            case StateFrame.Offer offer -> entries(8, offer.entries());
            default -> 9;
        };
        // It asks for everything, after an entry that its sender has.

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
