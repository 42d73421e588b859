package dev.hearsay.core.state.exchange;

import dev.hearsay.core.Outbox;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.merge.Chunks;
import dev.hearsay.core.state.spread.Spreading;
import dev.hearsay.core.state.table.StateTable;
import java.util.ArrayList;
import java.util.List;

/**
 * The entries that a {@link Comparison} has found missing at the other side. In every mode but {@code PULL} they are
 * pushed, usually after the {@link Pull}.
 *
 * <p>A hash does not say which of two versions is the later one. So a large pull begins with a sample. If that has
 * outdated versions, the later entries are pushed first, and the other side no longer has what they replace.
 */
final class Surplus {
    private final ExchangeContext context;
    private final StateTable table;
    private final Member to;
    private final List<Entry> entries;

    /** Whether the other side has sent packed entries, and so reads them too. */
    private boolean packs;

    Surplus(ExchangeContext context, Member to, List<Entry> onlyHere) {
        this.context = context;
        this.table = context.state().table();
        this.to = to;
        this.entries = context.state().config().mode() == StateConfig.Mode.PULL ? new ArrayList<>() : onlyHere;
        Spreading spreading = context.spreading();
        entries.removeIf(
                entry -> spreading.tells(entry) || spreading.entrusted().contains(entry.hash()));
    }

    /** Returns whether a pull of so many entries should begin with a sample. */
    boolean needsSample(int onlyThere) {
        return Math.min(entries.size(), onlyThere) > Pull.PACKET_ENTRIES;
    }

    /** Sees a chunk before the pull goes on. After a sample, it pushes the entries that are likely to be the later versions. */
    void onChunk(Pull pull, StateFrame.Chunk chunk, Outbox out) {
        packs = chunk.packed();
        List<Entry> outdated = new ArrayList<>(pull.sampling ? chunk.entries() : List.of());
        outdated.removeIf(entry -> !isOutdated(entry));
        if (outdated.isEmpty()) {
            return;
        }
        entries.stream().filter(this::isOutdated).forEach(outdated::add);
        long latest = outdated.stream().mapToLong(Entry::time).max().orElse(0);
        List<Entry> newer = new ArrayList<>(entries);
        newer.removeIf(entry -> entry.time() <= latest || !table.contains(entry.hash()));
        pull.yieldsTo = context.offers().offer(to.address(), newer, packs, out);
        if (pull.yieldsTo != 0) {
            entries.removeIf(entry -> entry.time() > latest);
        }
    }

    private boolean isOutdated(Entry version) {
        Entry known = table.find(version.id());
        return known != null && known.supersedes(version);
    }

    /** Sends what is left, once the pull is done. */
    void give(long now, Outbox out) {
        entries.removeIf(entry -> !table.contains(entry.hash()));
        if (entries.size() > Pull.PACKET_ENTRIES) {
            List<Entry> chunk = Chunks.first(entries, context.spreading().chunkBytes(now));
            context.offers().offer(to.address(), chunk, packs, out);
        } else if (!entries.isEmpty()) {
            entries.removeIf(entry -> !context.merging().sound(entry, out));
            context.spreading().sendTo(to, entries, now, out);
        }
    }
}
