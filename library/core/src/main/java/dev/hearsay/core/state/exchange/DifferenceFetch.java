package dev.hearsay.core.state.exchange;

import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.merge.Chunks;
import dev.hearsay.core.state.table.StateTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Fetches the entries that a {@link Comparison} has found missing here. In every mode but {@code PULL} it also sends
 * those that the other side lacks.
 *
 * <p>A hash does not say which of two versions is the later one. So before a large fetch the node takes a sample. If
 * that has outdated versions, it offers its later entries first, and the other side no longer has what they replace.
 */
final class DifferenceFetch extends Fetch {
    /** Up to this many hashes are requested in a packet, more over a stream. A guess. */
    private static final int PACKET_HASHES = 24;
    /** Hashes in one request over a stream. */
    private static final int STREAM_HASHES = 8192;
    /** Entries in a sample. */
    private static final int SAMPLE = 8;

    private final StateTable table;
    /** Hashes of the entries that are being fetched. */
    private final Set<Long> missing = new LinkedHashSet<>();
    /** Hashes to fetch after those. */
    private final Deque<Long> later = new ArrayDeque<>(0);
    /** How many hashes to request at a time. After a full chunk, twice as many as it held. */
    private int batch = STREAM_HASHES;
    /** Entries that the other side lacks. */
    private List<Entry> toGive = List.of();
    /** Whether the sample has yet to come. */
    private boolean sampling;
    /** Set when requested entries did not arrive in packets: they may be too long for the path. */
    private boolean overStreams;
    /** The stream of the offer that the fetch waits for, at most until a tick; 0 if there is none. */
    private long offer;
    /** Whether the other side has sent packed entries, and so reads them too. */
    private boolean packs;

    /** Whether a missing entry has arrived since the last request. */
    private boolean progressed;

    DifferenceFetch(ExchangeContext context, Comparison comparison, List<Entry> onlyHere, List<Long> onlyThere) {
        super(context, comparison.with);
        overStreams = comparison.overStreams;
        table = context.state().table();
        if (context.state().config().mode() != StateConfig.Mode.PULL) {
            toGive = onlyHere;
            toGive.removeIf(context.spreading()::tells);
        }
        later.addAll(onlyThere);
        sampling = Math.min(toGive.size(), onlyThere.size()) > PACKET_HASHES;
    }

    void fetchNext(Outbox out) {
        int most = sampling ? SAMPLE : batch;
        while (missing.size() < most && !later.isEmpty()) {
            long hash = later.remove();
            if (!table.contains(hash)) {
                missing.add(hash);
            }
        }
        if (missing.isEmpty()) {
            done = true;
        } else if (offer == 0) {
            want(List.copyOf(missing), out);
        }
    }

    private void want(List<Long> hashes, Outbox out) {
        if (hashes.stream().anyMatch(context.requested()::isOnItsWay)) {
            // The next tick asks for whatever is still missing.
            return;
        }
        progressed = false;
        context.state().counters().add(Counter.STATE_WANTED, hashes.size());
        if (hashes.size() <= PACKET_HASHES && !overStreams && !sampling) {
            context.sending().packet(with.address(), new StateFrame.Want(hashes), out);
        } else {
            stream = context.sending().request(with.address(), new StateFrame.Want(hashes, true), out);
        }
    }

    /** Asks again, over a stream, for what has not come in packets. */
    void retry(Outbox out) {
        overStreams = true;
        offer = 0;
        want(List.copyOf(missing), out);
    }

    /** Notes that an entry has arrived, through this fetch or otherwise. */
    void arrived(long hash, Outbox out) {
        if (missing.remove(hash)) {
            progressed = true;
            if (missing.isEmpty() && stream == 0) {
                fetchNext(out);
            }
        }
    }

    /** Goes on if that stream carried the offer that this fetch waits for. */
    void onAnswered(long answered, Outbox out) {
        if (offer == answered) {
            offer = 0;
            fetchNext(out);
        }
    }

    boolean isOnItsWay(long hash) {
        return stream != 0 && missing.contains(hash);
    }

    /** Returns whether the requested entries did not all fit into that chunk. */
    boolean overflows(StateFrame.Chunk chunk) {
        return !sampling && chunk.more() && progressed;
    }

    @Override
    void advance(StateFrame.Chunk chunk, Outbox out) {
        packs = chunk.packed();
        if (sampling) {
            afterSample(chunk.entries(), out);
            return;
        }
        if (overflows(chunk)) {
            missing.forEach(later::push);
            batch = Math.max(1, Math.min(STREAM_HASHES, 2 * chunk.entries().size()));
            overStreams = true;
        }
        // An entry that did not come was replaced at the other side. The next exchange finds its successor.
        missing.clear();
        total = fetched + later.size();
        if (!later.isEmpty()) {
            chunked = true;
            reportProgress(out);
        }
        fetchNext(out);
    }

    /** Offers the entries that are likely to be the later versions, and goes on with the fetch. */
    private void afterSample(List<Entry> sample, Outbox out) {
        List<Entry> outdated = new ArrayList<>(sample);
        outdated.removeIf(entry -> !isOutdated(entry));
        if (!outdated.isEmpty()) {
            toGive.stream().filter(this::isOutdated).forEach(outdated::add);
            long latest = outdated.stream().mapToLong(Entry::time).max().orElse(0);
            List<Entry> newer = new ArrayList<>(toGive);
            newer.removeIf(entry -> entry.time() <= latest || !table.contains(entry.hash()));
            offer = context.offers().offer(with.address(), newer, packs, out);
            if (offer != 0) {
                toGive.removeIf(entry -> entry.time() > latest);
            }
        }
        sampling = false;
        fetchNext(out);
    }

    private boolean isOutdated(Entry version) {
        Entry known = table.find(version.id());
        return known != null && known.supersedes(version);
    }

    /** Sends the other side the entries that it lacks. */
    void give(long now, Outbox out) {
        List<Entry> entries = new ArrayList<>(toGive);
        entries.removeIf(entry -> !table.contains(entry.hash()));
        if (entries.size() > PACKET_HASHES) {
            context.offers()
                    .offer(
                            with.address(),
                            Chunks.first(entries, context.spreading().chunkBytes(now)),
                            packs,
                            out);
        } else if (!entries.isEmpty()) {
            entries.removeIf(entry -> !context.merging().sound(entry, out));
            context.spreading().sendTo(with, entries, now, out);
        }
    }
}
