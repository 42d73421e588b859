package dev.hearsay.core.state;

import dev.hearsay.core.Address;
import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Event;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Prng;
import dev.hearsay.core.StreamFailure;
import dev.hearsay.core.Timer;
import dev.hearsay.core.dissemination.TokenBucket;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.state.StateConfig.Mode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares the state with another member's, at the {@link ExchangePace}, and fetches what is missing (anti-entropy:
 * Demers et al. 1987).
 *
 * <p>Equal sums show that both have the same. If the sums differ, the other side sends {@link Sketch cells}: a few at
 * first, then more until the difference can be decoded, so the cost grows only with the difference. The node fetches
 * the entries that it lacks. In every mode but {@code PULL} it also sends those that the other side lacks.
 *
 * <p>A hash does not say which of two versions is the later one. So before a large fetch the node takes a sample. If
 * that has outdated versions, it offers its later entries first, and the other side no longer has what they replace.
 *
 * <p>A fetch goes chunk by chunk and has no deadline: only a stream that fails or falls silent ends it. A full fetch
 * then resumes after its last entry, with any member.
 */
final class Exchange {
    /** Cells in the first answer, on top of two for each entry by which the counts differ. A guess. */
    static final int FIRST_CELLS = 12;

    /** Cells that fit into a packet; more come over a stream. */
    static final int PACKET_CELLS = StateTable.KEPT_CELLS;

    /** Bytes of a cell in a message, at most: a sum, a check and a count. */
    private static final int CELL_BYTES = Long.BYTES + Integer.BYTES + 5;

    /** A difference that needs more cells leads to a full fetch. A guess. */
    static final int MAX_CELLS = 1 << 14;

    /** Counts that differ by more than this lead to a full fetch. A guess. */
    static final int BULK = 4096;

    /** Up to this many hashes are requested in a packet, more over a stream. A guess. */
    private static final int PACKET_HASHES = 24;

    /** Hashes in one request over a stream. */
    private static final int STREAM_HASHES = 8192;

    /** If a difference needs this many times the cells at hand, a quarter of that multiple first improves the estimate. */
    private static final int LONGEST_STEP = 24;

    /** Entries in a sample. */
    private static final int SAMPLE = 8;

    /** Approximate bytes of an entry in a message, beside its name, key and value. */
    private static final int ENTRY_BYTES = 32;

    /** From this many failed streams in a row on, each failure is reported. */
    private static final int FAILURES_TO_REPORT = 3;

    /**
     * How long a node that had to refuse entries waits before its next fetch in chunks, which would bring the same
     * entries. A guess.
     */
    private static final long REFUSAL_PAUSE_NANOS = 10_000_000_000L;

    /** Receives the result of {@link #inspect}. */
    interface Inspection {
        /**
         * Called when the comparison is over.
         *
         * @param missing the entries that the member lacks; null if they are too many to list
         * @param count how many entries the member has
         */
        void onCompared(@Nullable List<Entry> missing, int count, long now, Outbox out);
    }

    /** An exchange that this node has begun and that is under way. */
    private static final class OpenExchange {
        final int number;
        final Member with;
        final long stamp;
        final long since;
        final int refusals;

        /** The stream that is awaited; 0 if a packet is. */
        long stream;

        /** Set when requested entries did not arrive in packets: they may be too long for the path. */
        boolean overStreams;

        int cells;

        /**
         * Whether more cells were requested in a packet. That happens only once, as the other side's packets may be
         * smaller than ours.
         */
        boolean askedForMore;

        /** Set if this exchange only lists what the other side lacks, and fetches nothing. */
        @Nullable Inspection inspection;

        /** The other side's horizon and clock. */
        StateFrame.Settled theirs = new StateFrame.Settled(0, 0, 0);

        /** Hashes of the entries that are being fetched. */
        final Set<Long> missing = new LinkedHashSet<>();

        /** Hashes to fetch after those. */
        final Deque<Long> later = new ArrayDeque<>(0);

        /** How many hashes to request at a time. After a full chunk, twice as many as it held. */
        int batch = STREAM_HASHES;

        /** Entries that the other side lacks. */
        List<Entry> toGive = List.of();

        /** Whether the sample has yet to come. */
        boolean sampling;

        /** The stream of the offer that the fetch waits for, at most until a tick; 0 if there is none. */
        long offer;

        /** Whether the other side has sent packed entries, and so reads them too. */
        boolean packs;

        /** Whether this is a full fetch, and whether it resumes an earlier one. */
        boolean bulk;

        boolean resumed;

        /** Whether the entries may take more than one chunk. */
        boolean chunked;

        /** How many entries have come in chunks, and how many are expected in all. */
        int fetched;

        int total;

        OpenExchange(int number, Member with, long stamp, long since, int refusals) {
            this.refusals = refusals;
            this.number = number;
            this.with = with;
            this.stamp = stamp;
            this.since = since;
        }
    }

    private final StateConfig config;
    private final StateTable table;
    private final Merging merging;
    private final EntryReceiver receiver;
    private final Spreading spreading;
    private final Partners partners;
    private final Sending sending;
    private final RequestedEntries requested;
    private final Offers offers;
    private final SyncPoints syncPoints;
    private final Counters counters;
    private final HybridClock clock;
    private final Prng random;
    private final ExchangePace pace;
    private @Nullable OpenExchange open;
    private int lastNumber;

    /** The last entry of a full fetch that broke off, or null, and how many entries that fetch had brought. */
    private @Nullable EntryId resumeAfter;

    private int resumeCount;

    /** Streams that have failed since the last progress. */
    private int failures;

    /** Whether the last fetch in chunks brought entries that were refused, and when it ended. */
    private boolean refused;

    private long refusedAt;

    /** Members to catch up with, each with the number of the last exchange that began too early to count. */
    private final Map<String, Integer> awaited = new LinkedHashMap<>();

    Exchange(
            StateContext context,
            Merging merging,
            EntryReceiver receiver,
            Spreading spreading,
            Partners partners,
            Sending sending,
            RequestedEntries requested,
            Offers offers,
            SyncPoints syncPoints,
            ExchangePace pace,
            Prng random) {
        this.config = context.config();
        this.table = context.table();
        this.clock = context.clock();
        this.counters = context.counters();
        this.merging = merging;
        this.receiver = receiver;
        this.spreading = spreading;
        this.partners = partners;
        this.sending = sending;
        this.requested = requested;
        this.offers = offers;
        this.syncPoints = syncPoints;
        this.pace = pace;
        this.random = random;
    }

    void start(long now, Outbox out) {
        pace.start(now);
        out.schedule(random.delayBelow(config.exchangeNanos()), new Timer.StateExchangeTick());
    }

    /** Begins an exchange, unless one is under way or none is needed. The pauses vary by a fifth, so that members do not march in step. */
    void onTick(long now, Outbox out) {
        long fifth = config.exchangeNanos() / 5;
        forgetGone(out);
        if (open == null && (partners.count(1) == 0 || (pace.rests(now) && awaited.isEmpty()))) {
            out.schedule(config.exchangeNanos() - fifth / 2, new Timer.StateRestTick());
            return;
        }
        out.schedule(config.exchangeNanos() - fifth / 2 + random.delayBelow(fifth), new Timer.StateExchangeTick());
        OpenExchange running = open;
        boolean yields = pace.yields(spreading.mailed(), running != null, now);
        // A packet may be lost, so the wait for one is short. The driver times out a silent stream.
        if (running != null && (running.stream != 0 || now - running.since < config.exchangeNanos() / 2)) {
            return;
        }
        if (running != null && running.stream == 0 && !running.missing.isEmpty()) {
            running.overStreams = true;
            running.offer = 0;
            want(running, List.copyOf(running.missing), out);
            return;
        }
        if (running != null) {
            fail();
        }
        // Every other exchange is with a random member, in case an awaited one cannot be reached.
        if (yields || (lastNumber % 2 == 0 && beginAwaited(now, out))) {
            return;
        }
        List<Member> one = partners.pick(1);
        if (!one.isEmpty()) {
            begin(one.get(0), now, out);
        }
    }

    /** Handles the sum that a member's ack carried. */
    void onHint(Member from, long sum, long now, Outbox out) {
        if (pace.onHint(sum, now)) {
            compareWith(from, now, out);
        }
    }

    /** Begins an exchange with that member, unless one is under way. */
    void compareWith(Member member, long now, Outbox out) {
        if (open == null) {
            begin(member, now, out);
        }
    }

    /** Compares with that member, at once or at later ticks, until an exchange has brought all its entries. */
    void catchUpWith(String member, long now, Outbox out) {
        awaited.put(member, lastNumber);
        forgetGone(out);
        beginAwaited(now, out);
    }

    private void forgetGone(Outbox out) {
        for (String name : awaited.isEmpty() ? List.<String>of() : List.copyOf(awaited.keySet())) {
            if (partners.live(name) == null) {
                awaited.remove(name);
                out.emit(new Event.StateCompared(name, false));
            }
        }
    }

    /** Begins with the next awaited member in turn, unless an exchange is under way. */
    private boolean beginAwaited(long now, Outbox out) {
        if (open != null || awaited.isEmpty()) {
            return false;
        }
        String name = awaited.keySet().iterator().next();
        awaited.put(name, awaited.remove(name));
        Member member = partners.live(name);
        if (member != null) {
            begin(member, now, out);
        }
        return member != null;
    }

    /**
     * Finds out what that member lacks, and fetches nothing. Replaces any exchange that is under way.
     *
     * @param overStream whether to ask over a stream as well, which a member answers even if it does not list this node
     */
    void inspect(Member member, boolean overStream, Inspection inspection, long now, Outbox out) {
        OpenExchange begun = begin(member, now, out);
        begun.inspection = inspection;
        if (overStream) {
            begun.stream = sending.request(member.address(), new StateFrame.MoreCells(begun.number, PACKET_CELLS), out);
        }
    }

    private OpenExchange begin(Member with, long now, Outbox out) {
        OpenExchange begun = new OpenExchange(++lastNumber, with, clock.time(now), now, merging.refusals());
        open = begun;
        pace.onBegin(now);
        counters.count(Counter.STATE_EXCHANGES);
        sending.packet(with.address(), summary(begun.number, false, now), out);
        return begun;
    }

    private StateFrame.Summary summary(int number, boolean answer, long now) {
        return new StateFrame.Summary(number, answer, table.sum(), table.size(), syncPoints.settled(now));
    }

    private void fail() {
        counters.count(Counter.STATE_EXCHANGES_FAILED);
        open = null;
    }

    // ---- the responder

    /** Answers a member's summary with this node's own if both are equal, and otherwise with cells. */
    void onSummary(Member from, StateFrame.Summary summary, long now, Outbox out) {
        pace.onSummary(summary);
        if (summary.answer()) {
            onEqual(from, summary, now, out);
            return;
        }
        syncPoints.hear(from.name(), summary.settled(), now);
        TokenBucket theirs = partners.budget(from, now);
        if (!theirs.open(now)) {
            counters.count(Counter.STATE_WITHHELD);
        } else if (summary.sum() == table.sum() && summary.count() == table.size()) {
            theirs.spend(sending.packet(from.address(), summary(summary.number(), true, now), out));
        } else {
            int more = Math.abs(summary.count() - table.size());
            // A member with more entries would only send what this node is already fetching.
            boolean busy = open != null && open.chunked && summary.count() >= table.size();
            int cells = more > BULK || busy ? 0 : Math.min(packetCells(), FIRST_CELLS + 2 * more);
            theirs.spend(sending.packet(from.address(), cells(summary.number(), cells, now), out));
            if (more > BULK && summary.count() > table.size() && open == null) {
                fetchAll(begin(from, now, out), summary.count(), now, out);
            }
        }
    }

    /** Returns how many cells fit into a packet of this node. */
    private int packetCells() {
        return Math.max(1, Math.min(PACKET_CELLS, sending.room() / CELL_BYTES - 2));
    }

    private StateFrame.Cells cells(int number, int count, long now) {
        return new StateFrame.Cells(
                number,
                table.size(),
                syncPoints.settled(now),
                table.sketch(count).cells(count));
    }

    /** Answers a request for more cells that came in a packet. */
    void onMoreCells(Member from, StateFrame.MoreCells request, long now, Outbox out) {
        TokenBucket theirs = partners.budget(from, now);
        if (!theirs.open(now)) {
            counters.count(Counter.STATE_WITHHELD);
            return;
        }
        theirs.spend(sending.packet(
                from.address(), cells(request.number(), Math.min(request.count(), packetCells()), now), out));
    }

    /** Answers a request for more cells that came over a stream. */
    void onMoreCells(long stream, StateFrame.MoreCells request, long now, Outbox out) {
        sending.reply(stream, cells(request.number(), Math.min(request.count(), MAX_CELLS), now), out);
    }

    // ---- the initiator

    /** Ends the open exchange, which has found no difference. */
    private void onEqual(Member from, StateFrame.Summary answer, long now, Outbox out) {
        OpenExchange running = open;
        if (running == null
                || running.number != answer.number()
                || !running.with.name().equals(from.name())) {
            return;
        }
        counters.count(Counter.STATE_EXCHANGES_EQUAL);
        pace.onEqual();
        open = null;
        syncPoints.hear(from.name(), answer.settled(), now);
        syncPoints.equal(running.stamp, now);
        running.theirs = answer.settled();
        caughtUp(running, now, out);
        if (running.inspection != null) {
            running.inspection.onCompared(List.of(), answer.count(), now, out);
        }
    }

    /** Takes cells from a packet, if the open exchange is waiting for that member. */
    void onCells(Member from, StateFrame.Cells cells, long now, Outbox out) {
        OpenExchange running = open;
        if (running != null && running.stream == 0 && running.with.name().equals(from.name())) {
            onCells(running, cells, now, out);
        }
    }

    /** Takes cells from a stream, if the open exchange is waiting for that stream. */
    void onCells(long stream, StateFrame.Cells cells, long now, Outbox out) {
        OpenExchange running = open;
        if (running != null && running.stream == stream) {
            running.stream = 0;
            onCells(running, cells, now, out);
        }
    }

    private void onCells(OpenExchange running, StateFrame.Cells cells, long now, Outbox out) {
        int size = cells.cells().size();
        if (running.number != cells.number() || size < running.cells || size > MAX_CELLS) {
            return;
        }
        running.theirs = cells.settled();
        syncPoints.hear(running.with.name(), cells.settled(), now);
        if (cells.cells().isEmpty()) {
            onNoCells(running, cells.count(), now, out);
            return;
        }
        running.cells = size;
        Sketch sketch = table.sketch(size);
        Sketch.Difference difference = sketch.minus(cells.cells());
        if (difference == null) {
            askForMore(running, cells.count(), sketch.needed(cells.cells()), now, out);
            return;
        }
        List<Entry> onlyHere = table.findAll(difference.here());
        syncPoints.lacking(onlyHere, now);
        if (running.inspection != null) {
            open = null;
            running.inspection.onCompared(onlyHere, cells.count(), now, out);
        } else {
            fetch(running, onlyHere, difference.there(), now, out);
        }
    }

    /** Handles an answer without cells. If the other side has fewer entries, it starts a full fetch itself. */
    private void onNoCells(OpenExchange running, int count, long now, Outbox out) {
        if (count > table.size() || running.inspection != null) {
            fetchAll(running, count, now, out);
        } else {
            open = null;
        }
    }

    private void askForMore(OpenExchange running, int count, double needed, long now, Outbox out) {
        double longest = (double) LONGEST_STEP * running.cells;
        double step = needed > longest ? longest / 4 : Math.max(needed, 1.25 * running.cells);
        int next = (int) Math.max(PACKET_CELLS, Math.min(MAX_CELLS, step));
        if (running.cells >= MAX_CELLS) {
            fetchAll(running, count, now, out);
        } else if (running.cells < PACKET_CELLS && !running.askedForMore) {
            running.askedForMore = true;
            sending.packet(running.with.address(), new StateFrame.MoreCells(running.number, PACKET_CELLS), out);
        } else if (next > count + table.size() && (long) next * CELL_BYTES > bytesInMessages()) {
            fetchAll(running, count, now, out);
        } else {
            running.stream =
                    sending.request(running.with.address(), new StateFrame.MoreCells(running.number, next), out);
        }
    }

    /** Returns the size of this node's entries in messages, which is the most that a full fetch can waste. */
    private long bytesInMessages() {
        return table.bytes() - (long) table.size() * (Entry.OVERHEAD_BYTES - ENTRY_BYTES);
    }

    private void fetch(OpenExchange running, List<Entry> onlyHere, List<Long> onlyThere, long now, Outbox out) {
        if (config.mode() != Mode.PULL) {
            running.toGive = onlyHere;
            running.toGive.removeIf(spreading::tells);
        }
        running.later.addAll(onlyThere);
        running.sampling = Math.min(running.toGive.size(), onlyThere.size()) > PACKET_HASHES;
        fetchNext(running, now, out);
    }

    private void fetchNext(OpenExchange running, long now, Outbox out) {
        int batch = running.sampling ? SAMPLE : running.batch;
        while (running.missing.size() < batch && !running.later.isEmpty()) {
            long hash = running.later.remove();
            if (!table.contains(hash)) {
                running.missing.add(hash);
            }
        }
        if (running.missing.isEmpty()) {
            give(running, now, out);
        } else if (running.offer == 0) {
            want(running, List.copyOf(running.missing), out);
        }
    }

    private void want(OpenExchange running, List<Long> hashes, Outbox out) {
        if (hashes.stream().anyMatch(requested::isOnItsWay)) {
            // The next tick asks for whatever is still missing.
            return;
        }
        counters.add(Counter.STATE_WANTED, hashes.size());
        if (hashes.size() <= PACKET_HASHES && !running.overStreams && !running.sampling) {
            sending.packet(running.with.address(), new StateFrame.Want(hashes), out);
        } else {
            running.stream = sending.request(running.with.address(), new StateFrame.Want(hashes, true), out);
        }
    }

    /** Notes that an entry has arrived, through this exchange or otherwise. */
    void arrived(long hash, long now, Outbox out) {
        OpenExchange running = open;
        if (running != null && running.missing.remove(hash) && running.missing.isEmpty() && running.stream == 0) {
            fetchNext(running, now, out);
        }
    }

    /** Ends a completed fetch, and sends the other side the entries that it lacks. */
    private void give(OpenExchange running, long now, Outbox out) {
        open = null;
        pace.onCaughtUp();
        if (running.chunked) {
            out.emit(new Event.StateProgress(running.fetched, Math.max(running.total, running.fetched), true));
            refused = merging.refusals() != running.refusals;
            refusedAt = now;
        }
        List<Entry> entries = new ArrayList<>(running.toGive);
        entries.removeIf(entry -> !table.contains(entry.hash()));
        if (running.resumed) {
            // The first part came earlier, and perhaps from another member.
            resumeAfter = null;
            begin(running.with, now, out);
        } else {
            caughtUp(running, now, out);
        }
        if (entries.size() > PACKET_HASHES) {
            offers.offer(running.with.address(), entries, running.packs, out);
        } else if (!entries.isEmpty()) {
            entries.removeIf(entry -> !table.contains(entry.hash()) || !merging.sound(entry, out));
            spreading.sendTo(running.with, entries, now, out);
        }
    }

    /** Records that this node has received everything that the other side had. */
    private void caughtUp(OpenExchange running, long now, Outbox out) {
        failures = 0;
        resumeAfter = null;
        boolean complete = merging.refusals() == running.refusals;
        if (complete) {
            syncPoints.caughtUp(running.stamp, running.theirs, now, out);
        }
        if (awaited.getOrDefault(running.with.name(), Integer.MAX_VALUE) < running.number) {
            awaited.remove(running.with.name());
            out.emit(new Event.StateCompared(running.with.name(), complete));
            beginAwaited(now, out);
        }
    }

    /** Fetches all of the other side's {@code count} entries, because the difference is too large for cells. */
    private void fetchAll(OpenExchange running, int count, long now, Outbox out) {
        if (running.inspection != null) {
            open = null;
            running.inspection.onCompared(null, count, now, out);
        } else if (pauses(now)) {
            open = null;
        } else {
            running.bulk = true;
            running.chunked = true;
            running.resumed = resumeAfter != null;
            running.fetched = running.resumed ? resumeCount : 0;
            running.stream = sending.request(running.with.address(), new StateFrame.FetchAll(resumeAfter), out);
        }
    }

    private boolean pauses(long now) {
        return refused && now - refusedAt < REFUSAL_PAUSE_NANOS;
    }

    /** Merges a chunk that the open exchange has fetched, or that brings large entries. */
    void onChunk(long stream, StateFrame.Chunk chunk, long now, Outbox out) {
        OpenExchange running = open != null && open.stream == stream ? open : null;
        Address sender = running == null ? null : running.with.address();
        int hops = running != null && running.bulk ? StateFrame.Pushed.OLD : StateFrame.Pushed.OLD - 1;
        int asked = running == null ? 0 : running.missing.size();
        for (Entry entry : chunk.entries()) {
            receiver.receive(sender, entry, hops, now, out);
        }
        if (open != null && open.offer == stream) {
            open.offer = 0;
            fetchNext(open, now, out);
        }
        if (running == null) {
            return;
        }
        running.stream = 0;
        running.packs = chunk.packed();
        running.theirs = chunk.settled();
        running.fetched += chunk.entries().size();
        if (running.bulk) {
            nextOfAll(running, chunk, now, out);
        } else if (running.sampling) {
            afterSample(running, chunk.entries(), now, out);
        } else {
            nextOfWanted(running, chunk.more() && running.missing.size() < asked, chunk, now, out);
        }
    }

    /** Offers the entries that are likely to be the later versions, and goes on with the fetch. */
    private void afterSample(OpenExchange running, List<Entry> sample, long now, Outbox out) {
        List<Entry> outdated = new ArrayList<>(sample);
        outdated.removeIf(entry -> !isOutdated(entry));
        if (!outdated.isEmpty()) {
            running.toGive.stream().filter(this::isOutdated).forEach(outdated::add);
            long latest = outdated.stream().mapToLong(Entry::time).max().orElse(0);
            List<Entry> later = new ArrayList<>(running.toGive);
            later.removeIf(entry -> entry.time() <= latest || !table.contains(entry.hash()));
            running.offer = offers.offer(running.with.address(), later, running.packs, out);
            if (running.offer != 0) {
                running.toGive.removeIf(entry -> entry.time() > latest);
            }
        }
        running.sampling = false;
        fetchNext(running, now, out);
    }

    private boolean isOutdated(Entry version) {
        Entry known = table.find(version.id());
        return known != null && known.supersedes(version);
    }

    private void nextOfAll(OpenExchange running, StateFrame.Chunk chunk, long now, Outbox out) {
        running.total = chunk.total();
        if (chunk.more() && !chunk.entries().isEmpty()) {
            resumeAfter = chunk.entries().get(chunk.entries().size() - 1).id();
            resumeCount = running.fetched;
            progress(running, out);
            running.stream = sending.request(running.with.address(), new StateFrame.FetchAll(resumeAfter), out);
        } else {
            give(running, now, out);
        }
    }

    private void nextOfWanted(OpenExchange running, boolean more, StateFrame.Chunk chunk, long now, Outbox out) {
        if (more && pauses(now)) {
            open = null;
            return;
        }
        if (more) {
            running.missing.forEach(running.later::push);
            running.batch = Math.min(STREAM_HASHES, 2 * chunk.entries().size());
            running.overStreams = true;
        }
        // An entry that did not come was replaced at the other side. The next exchange finds its successor.
        running.missing.clear();
        running.total = running.fetched + running.later.size();
        if (!running.later.isEmpty()) {
            running.chunked = true;
            progress(running, out);
        }
        fetchNext(running, now, out);
    }

    private void progress(OpenExchange running, Outbox out) {
        failures = 0;
        out.emit(new Event.StateProgress(running.fetched, running.total, false));
    }

    /** Fails the open exchange if it was waiting for that stream. */
    void onFailed(long stream, StreamFailure failure, Outbox out) {
        OpenExchange running = open;
        if (running != null && running.stream == stream) {
            fail();
            if (++failures >= FAILURES_TO_REPORT) {
                out.emit(new Event.StateFetchFailed(running.with.name(), failure, failures));
            }
        }
    }

    /** Returns whether the open exchange is fetching that entry over a stream. */
    boolean isOnItsWay(long hash) {
        return open != null && open.stream != 0 && open.missing.contains(hash);
    }

    /** Returns whether the open exchange is waiting for a stream from a member that has answered before. */
    boolean streaming() {
        return open != null && open.stream != 0 && (open.cells > 0 || open.bulk);
    }

    /** Returns whether a fetch is under way, or a failed one is likely to be retried with success. */
    boolean fetching() {
        return (open != null && (open.chunked || open.stream != 0 || !open.missing.isEmpty()))
                || (failures > 0 && failures < FAILURES_TO_REPORT && partners.count(1) > 0);
    }
}
