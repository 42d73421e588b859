package dev.hearsay.sim;

import dev.hearsay.core.Prng;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateFrame;
import java.util.List;

/**
 * Hashes a frame of shared state from its entries' hashes, its counts and its cells. The result is the same on every
 * machine.
 */
public final class FrameHash {
    private long hash;

    private FrameHash(int type) {
        hash = Prng.mix(type);
    }

    /** Returns the frame's hash. */
    public static long of(StateFrame frame) {
        return switch (frame) {
            case StateFrame.News news -> {
                FrameHash all = new FrameHash(1);
                for (StateFrame.Pushed pushed : news.entries()) {
                    all.entry(pushed.entry()).number(pushed.hops());
                }
                yield all.hashes(news.announced()).hashes(news.large()).hash;
            }
            case StateFrame.Want want -> new FrameHash(2).hashes(want.hashes()).hash;
            case StateFrame.Summary summary ->
                new FrameHash(summary.answer() ? 3 : 4)
                        .number(summary.number())
                        .number(summary.sum())
                        .number(summary.count())
                        .settled(summary.settled())
                        .number(summary.steadySeconds())
                        .number(summary.stay().ordinal())
                        .hash;
            case StateFrame.MoreCells more ->
                new FrameHash(5).number(more.number()).number(more.count()).hash;
            case StateFrame.Cells cells -> {
                FrameHash all = new FrameHash(6).number(cells.number()).number(cells.count());
                for (StateFrame.Cell cell : cells.cells()) {
                    all.number(cell.sum()).number(cell.check()).number(cell.count());
                }
                yield all.settled(cells.settled()).number(cells.stay().ordinal()).hash;
            }
            case StateFrame.FetchAll fetch -> {
                EntryId after = fetch.after();
                yield after == null ? new FrameHash(7).hash : new FrameHash(8).id(after).hash;
            }
            case StateFrame.Chunk chunk ->
                new FrameHash(chunk.more() ? 9 : 10)
                        .entries(chunk.entries())
                        .number(chunk.total())
                        .settled(chunk.settled())
                        .hash;
            case StateFrame.Relayed relayed ->
                new FrameHash(12).entries(relayed.entries()).hashes(relayed.route()).hash;
            case StateFrame.Offer offer -> new FrameHash(11).entries(offer.entries()).hash;
        };
    }

    private FrameHash number(long number) {
        hash = Prng.mix(hash * 0x9E3779B97F4A7C15L + number);
        return this;
    }

    private FrameHash settled(StateFrame.Settled settled) {
        return number(settled.dropped()).number(settled.wallMillis());
    }

    private FrameHash hashes(List<Long> hashes) {
        number(hashes.size());
        for (long each : hashes) {
            number(each);
        }
        return this;
    }

    private FrameHash entries(List<Entry> entries) {
        number(entries.size());
        for (Entry entry : entries) {
            entry(entry);
        }
        return this;
    }

    /** An entry's own hash covers its content, but stays the same if the entry is damaged in transit. */
    private FrameHash entry(Entry entry) {
        return number(entry.hash()).number(entry.intact() ? 1 : 0);
    }

    private FrameHash id(EntryId id) {
        number(id.kind()).number(id.collection().hashCode()).number(id.key().hashCode());
        return number(id.owner());
    }
}
