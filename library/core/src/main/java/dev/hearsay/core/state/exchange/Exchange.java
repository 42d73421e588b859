package dev.hearsay.core.state.exchange;

import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Event;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Prng;
import dev.hearsay.core.StreamFailure;
import dev.hearsay.core.Timer;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.Sketch;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.StateFrame.Stay;
import dev.hearsay.core.state.merge.OldFile;
import dev.hearsay.core.state.spread.Partners;
import dev.hearsay.core.state.table.StateTable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs this node's exchanges with other members, one at a time and at the {@link ExchangePace} (anti-entropy: Demers et
 * al. 1987). Equal sums end an exchange at once. Otherwise a {@link Comparison} finds the difference, a
 * {@link Pull} fetches what is missing here, and the {@link Surplus} is pushed. The other side is the {@link Responder}.
 */
public final class Exchange {
    /** From this many failed streams in a row on, each failure is reported. */
    private static final int FAILURES_TO_REPORT = 3;
    /**
     * How long a node that had to refuse entries waits before its next fetch in chunks, which would bring the same
     * entries. A guess.
     */
    private static final long REFUSAL_PAUSE_NANOS = 10_000_000_000L;

    /** For so long after a probe that only a stream has answered, packets are in doubt. A guess. */
    private static final long STREAM_ACK_NANOS = 10_000_000_000L;

    /** With the default pace, this many let an exchange wait for 8 s. */
    private static final int MAX_LATE_ANSWERS = 4;

    /** Receives the result of {@link #inspect}. */
    interface Inspection {
        /**
         * Called when the comparison is over.
         *
         * @param missing the entries that the member lacks; null if they are too many to list
         * @param count how many entries the member has
         */
        void onCompared(@Nullable List<Entry> missing, int count, Stay stay, long now, Outbox out);
    }

    private final ExchangeContext context;
    private final StateConfig config;
    private final Partners partners;
    private final Counters counters;
    private final Prng random;
    private final ExchangePace pace;
    private final OldFile oldFile;
    /** Members to catch up with, each with the number of the last exchange that began too early to count. */
    private final Map<String, Integer> awaited = new LinkedHashMap<>();

    /** Answers that came after their exchange was given up. Each doubles the wait, or slow members would never finish one. A prompt answer halves it. */
    private int lateAnswers;

    /** The comparison of the exchange that is under way, and the fetch that has followed it. */
    private @Nullable Comparison open;

    private @Nullable Pull fetch;

    /** Null unless the comparison has listed the difference. */
    private @Nullable Surplus surplus;

    /** Set if the open exchange only lists what the other side lacks, and fetches nothing. */
    private @Nullable Inspection inspection;
    /** The other side's horizon and clock. */
    private StateFrame.Settled theirs = new StateFrame.Settled(0, 0);

    private int lastNumber;
    private long begunAt;

    /** When a probe was last answered over a stream. */
    private long streamAckAt;

    private int refusalsBefore;
    /** The last full fetch, until this node has caught up. */
    private @Nullable Pull unfinished;
    /** Streams that have failed since the last progress. */
    private int failures;
    /** Whether the last fetch in chunks brought entries that were refused, and when it ended. */
    private boolean refused;

    private long refusedAt;

    /** Creates the exchanges of a node that gets about one ack in {@code periodNanos}. */
    public Exchange(ExchangeContext context, long periodNanos, Prng random) {
        this.context = context;
        this.config = context.state().config();
        this.partners = context.partners();
        this.counters = context.state().counters();
        this.random = random;
        this.oldFile = context.merging().oldFile();
        this.pace = new ExchangePace(context.state(), context.unreplicated(), context.time(), periodNanos);
    }

    public void start(long now, Outbox out) {
        pace.start(now);
        streamAckAt = now - STREAM_ACK_NANOS;
        out.schedule(random.delayBelow(config.exchangeNanos()), new Timer.StateExchangeTick());
    }

    /** Begins an exchange, unless one is under way or none is needed. The pauses vary by a fifth, so that members do not march in step. */
    public void onTick(long now, Outbox out) {
        long fifth = config.exchangeNanos() / 5;
        forgetGone(out);
        if (open == null && (partners.count(1) == 0 || rests(now))) {
            out.schedule(config.exchangeNanos() - fifth / 2, new Timer.StateRestTick());
            return;
        }
        out.schedule(config.exchangeNanos() - fifth / 2 + random.delayBelow(fifth), new Timer.StateExchangeTick());

        boolean yields = pace.yields(context.spreading().mailed(), open != null, now);
        // A packet may be lost, so the wait for one is short. The driver times out a silent stream.
        if (open != null && (stream() != 0 || now - begunAt < (config.exchangeNanos() / 2) << lateAnswers)) {
            return;
        }
        if (fetch != null) {
            fetch.retry(out);
            return;
        }
        if (open != null && isUnanswered(open) && awaited.containsKey(open.with.name())) {
            if (now - streamAckAt < STREAM_ACK_NANOS) {
                open.switchToStreams(out);
                return;
            }
            partners.sources().introduce(open.with, out);
        }
        if (open != null) {
            fail();
        }
        // Every other exchange is with a random member, in case an awaited one cannot be reached.
        if (yields || (lastNumber % 2 == 0 && beginAwaited(now, out)) || awaitsSweep(now)) {
            return;
        }
        List<Member> one = partners.pick(1);
        if (!one.isEmpty()) {
            begin(one.get(0), now, out);
        }
    }

    private boolean rests(long now) {
        return pace.rests(now) && awaited.isEmpty() && !oldFile.hasDoubts();
    }

    /** Asks members for their clocks if the pool's time is in doubt. Every release answers a summary with its clock. */
    public void pollClocks(long now, Outbox out) {
        List<Member> voters = context.time().poll(now);
        if (!voters.isEmpty()) {
            context.sending().packet(voters, context.summary(0, false, Stay.UNKNOWN, now), out);
        }
    }

    /** Handles the sum that a member's ack carried. */
    public void onHint(Member from, long sum, long now, Outbox out) {
        if (pace.onHint(sum, now)) {
            // The sums may differ because that member has begun a sweep, which is then due here too.
            context.tombstones().onTick(now, out);
            if (!awaitsSweep(now)) {
                compareWith(from, now, out);
            }
        }
    }

    private boolean awaitsSweep(long now) {
        return awaited.isEmpty() && context.tombstones().isSweeping(now);
    }

    /**
     * Compares over streams with a member that has answered a probe only that way, also in place of an exchange whose packet is
     * unanswered. Silence alone is no reason: another cluster at a member's address ignores packets too, but would answer
     * the stream. The probe has checked the name.
     */
    public void onStreamAck(Member member, long now, Outbox out) {
        streamAckAt = now;
        if (open == null || isUnanswered(open)) {
            (open != null && awaited.containsKey(open.with.name()) ? open : begin(member, now, out))
                    .switchToStreams(out);
        }
    }

    private boolean isUnanswered(Comparison running) {
        return fetch == null && inspection == null && !running.answered() && !running.overStreams;
    }

    /** Begins an exchange with that member, unless one is under way. */
    public void compareWith(Member member, long now, Outbox out) {
        if (open == null) {
            begin(member, now, out);
        }
    }

    /** Compares with that member, at once or at later ticks, until an exchange has brought all its entries. */
    public void catchUpWith(String member, long now, Outbox out) {
        if (lateAnswers > 0 && awaited.isEmpty() && open != null && isUnanswered(open)) {
            // The routine exchange may wait for seconds.
            close();
        }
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
        Comparison begun = begin(member, now, out);
        this.inspection = inspection;
        if (overStream) {
            begun.askOverStream(Comparison.PACKET_CELLS, out);
        }
    }

    /** Fetches all {@code count} entries of that member, unless an exchange is under way. */
    void fetchAllFrom(Member member, int count, long now, Outbox out) {
        if (open == null) {
            fetchAll(begin(member, now, out), count, now, out);
        }
    }

    private Comparison begin(Member with, long now, Outbox out) {
        close();
        Comparison begun = new Comparison(context, ++lastNumber, with);
        open = begun;
        inspection = null;
        begunAt = now;
        refusalsBefore = context.merging().refusals();
        context.unreplicated().checkpoint();
        pace.onBegin(now);
        oldFile.onExchangeBegun();
        counters.count(Counter.STATE_EXCHANGES);
        context.sending().packet(with.address(), context.summary(begun.number, false, Stay.UNKNOWN, now), out);
        return begun;
    }

    private void close() {
        open = null;
        fetch = null;
        surplus = null;
    }

    private void fail() {
        counters.count(Counter.STATE_EXCHANGES_FAILED);
        close();
    }

    /** Returns the stream that the open exchange waits for; 0 if there is none. */
    private long stream() {
        return fetch != null ? fetch.stream : open != null ? open.stream : 0;
    }

    /** Notes a member's summary. If it answers the open exchange, there is no difference. */
    public void onSummary(Member from, StateFrame.Summary summary, long now, Outbox out) {
        pace.onSummary(summary);
        if (summary.answer()) {
            noteDelay(summary.number(), now);
        }
        Comparison running = open;
        if (!summary.answer()
                || running == null
                || running.number != summary.number()
                || !running.with.name().equals(from.name())) {
            return;
        }
        counters.count(Counter.STATE_EXCHANGES_EQUAL);
        pace.onEqual();
        close();
        context.unreplicated().confirmCheckpoint();
        theirs = summary.settled();
        oldFile.onDifference(theirs.dropped(), List.of());
        context.time().onAnswer(running.with.name(), theirs.wallMillis(), begunAt, now);
        Inspection waiting = inspection;
        caughtUp(running, now, out);
        if (waiting != null) {
            waiting.onCompared(List.of(), summary.count(), summary.stay(), now, out);
        }
    }

    private void noteDelay(int number, long now) {
        if (number < lastNumber) {
            lateAnswers = Math.min(lateAnswers + 1, MAX_LATE_ANSWERS);
        } else if (now - begunAt < config.exchangeNanos() / 2) {
            lateAnswers = Math.max(lateAnswers - 1, 0);
        }
    }

    /** Takes cells from a packet, if the open exchange is waiting for that member. */
    public void onCells(Member from, StateFrame.Cells cells, long now, Outbox out) {
        noteDelay(cells.number(), now);
        if (open != null
                && fetch == null
                && open.stream == 0
                && open.with.name().equals(from.name())) {
            compare(open, cells, now, out);
        }
    }

    /** Takes cells from a stream, if the open exchange is waiting for that stream. */
    public void onCells(long stream, StateFrame.Cells cells, long now, Outbox out) {
        if (open != null && open.stream == stream) {
            open.stream = 0;
            context.time().hear(open.with.name(), cells.settled().wallMillis(), now);
            compare(open, cells, now, out);
        } else {
            onFailed(stream, StreamFailure.MALFORMED, out);
        }
    }

    private void compare(Comparison running, StateFrame.Cells cells, long now, Outbox out) {
        if (!running.accepts(cells)) {
            return;
        }
        theirs = cells.settled();
        oldFile.onHorizon(theirs.dropped(), now);
        context.time().onAnswer(running.with.name(), theirs.wallMillis(), begunAt, now);
        StateTable table = context.state().table();
        boolean none = cells.cells().isEmpty();
        Sketch.Difference difference = none ? null : running.decode(cells);
        if (difference != null) {
            List<Entry> onlyHere = table.findAll(difference.here());
            context.unreplicated().confirmExcept(onlyHere);
            oldFile.onDifference(theirs.dropped(), onlyHere);
            context.unreplicated().onDifference(difference.here(), difference.there());
            if (inspection != null) {
                close();
                inspection.onCompared(onlyHere, cells.count(), cells.stay(), now, out);
            } else {
                List<Long> onlyThere = difference.there();
                surplus = new Surplus(context, running.with, onlyHere);
                fetch = new Pull(context, running, onlyThere, surplus.needsSample(onlyThere.size()));
                fetch.requestNext(out);
                finishIfDone(now, out);
            }
        } else if (none
                && cells.count() <= table.size()
                && inspection == null
                && !oldFile.isWitness(theirs.dropped())) {
            // The other side has fewer entries, and starts a full fetch itself.
            close();
        } else if (none || !running.askForMore(cells, out)) {
            fetchAll(running, cells.count(), now, out);
        }
    }

    /** Fetches all of the other side's {@code count} entries, because the difference is too large for cells. */
    private void fetchAll(Comparison running, int count, long now, Outbox out) {
        if (inspection != null) {
            close();
            inspection.onCompared(null, count, Stay.UNKNOWN, now, out);
        } else if (pauses(now)) {
            close();
        } else {
            unfinished = new Pull(context, running.with, unfinished);
            fetch = unfinished;
            unfinished.requestNext(out);
        }
    }

    private boolean pauses(long now) {
        return refused && now - refusedAt < REFUSAL_PAUSE_NANOS;
    }

    /** Notes that an entry has arrived, through this exchange or otherwise. */
    public void arrived(long hash, long now, Outbox out) {
        if (fetch != null) {
            fetch.arrived(hash, out);
            finishIfDone(now, out);
        }
    }

    /** Merges a chunk that the open exchange has fetched, or that brings large entries. */
    public void onChunk(long stream, StateFrame.Chunk chunk, long now, Outbox out) {
        Pull running = stream() == stream ? fetch : null;
        int hops = running != null && running.full ? StateFrame.Pushed.OLD : StateFrame.Pushed.OLD - 1;
        if (running != null && running.full) {
            oldFile.onHorizon(chunk.settled().dropped(), now);
            oldFile.onChunk(chunk.settled().dropped(), chunk.entries(), running.isAtStart());
        }
        context.receiver().receive(chunk.entries(), hops, now, out);
        if (running != null && running.overflows(chunk) && pauses(now)) {
            close();
        } else if (running != null) {
            theirs = chunk.settled();
            if (surplus != null) {
                surplus.onChunk(running, chunk, out);
            }
            running.onChunk(chunk, out);
            failures = running.chunked ? 0 : failures;
        } else if (fetch != null) {
            fetch.onAnswered(stream, out);
        } else {
            onFailed(stream, StreamFailure.MALFORMED, out);
        }
        finishIfDone(now, out);
    }

    private void finishIfDone(long now, Outbox out) {
        Comparison running = open;
        Pull finished = fetch;
        Surplus toGive = surplus;
        if (running == null || finished == null || !finished.done) {
            return;
        }
        close();
        pace.onCaughtUp();
        if (finished.chunked) {
            finished.reportProgress(out);
            refused = context.merging().refusals() != refusalsBefore;
            refusedAt = now;
        }
        if (finished.resumed) {
            unfinished = null;
            begin(running.with, now, out);
        } else {
            caughtUp(running, now, out);
        }
        if (toGive != null) {
            toGive.give(now, out);
        }
    }

    /** Records that this node has received everything that the other side had. */
    private void caughtUp(Comparison running, long now, Outbox out) {
        failures = 0;
        unfinished = null;
        context.tombstones().onExchanged();
        boolean complete = context.merging().refusals() == refusalsBefore;
        if (complete) {
            context.merging().onCaughtUp(out);
            HybridClock clock = context.state().clock();
            context.time().onSynced(clock.latestMillis(now), now);
            out.emit(new Event.StateSynced(context.unreplicated().shared(clock.time(now))));
            context.tombstones().adopt(theirs, now, out);
        }
        if (awaited.getOrDefault(running.with.name(), Integer.MAX_VALUE) < running.number) {
            awaited.remove(running.with.name());
            out.emit(new Event.StateCompared(running.with.name(), complete));
        }
        beginAwaited(now, out);
    }

    /** Fails the open exchange if it was waiting for that stream. */
    public void onFailed(long stream, StreamFailure failure, Outbox out) {
        Comparison running = open;
        if (running != null && stream() == stream) {
            fail();
            if (++failures >= FAILURES_TO_REPORT) {
                out.emit(new Event.StateFetchFailed(running.with.name(), failure, failures));
            }
        }
    }

    /** Returns whether the open exchange is fetching that entry over a stream. */
    public boolean isOnItsWay(long hash) {
        return fetch != null && fetch.isOnItsWay(hash);
    }

    /** Returns whether the open exchange is waiting for a stream from a member that has answered before. */
    boolean streaming() {
        return open != null && stream() != 0 && (open.answered() || fetch != null);
    }

    boolean fetchesInChunks() {
        return fetch != null && fetch.chunked;
    }

    /** Returns whether a fetch is under way, or a failed one is likely to be retried with success. */
    public boolean fetching() {
        return fetch != null
                || (open != null && open.stream != 0 && (open.answered() || !open.overStreams))
                || (failures > 0 && failures < FAILURES_TO_REPORT && partners.count(1) > 0);
    }
}
