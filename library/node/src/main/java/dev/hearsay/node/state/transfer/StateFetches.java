package dev.hearsay.node.state.transfer;

import dev.hearsay.api.lease.Leases;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.exchange.MissingEntries;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the entries that another member had at a given moment, usually in one round trip. A {@link Mark} names that moment.
 * Locks use this so that a holder reads what the previous holder wrote, and they carry the messages.
 *
 * <p>Each source has one fetch at a time, which serves all marks that arrived before the fetch began. Sources do not wait for
 * each other, so one that hangs delays no other. Only large transfers take turns, because the first leaves little for the
 * others to bring. On the loop.
 */
public final class StateFetches implements Feature {
    /**
     * Names the shared state that one process has had at one moment.
     *
     * @param process tells the processes of a member apart, because a restart may lose the state
     * @param sum of the hashes of all entries
     */
    public record Mark(int process, long sum) {
        /** An empty state. It is not sent, so members without shared state have it too. */
        public static final Mark EMPTY = new Mark(0, 0);

        /** The sender is still fetching, and will send its mark afterwards. */
        public static final Mark PENDING = new Mark(0, -1);
    }

    /** Asks the process of a mark for a {@linkplain MissingEntries#page page} of the entries that the sender lacks. */
    public record Request(
            long id, int process, boolean orAll, @Nullable EntryId after, List<StateFrame.Cell> cells) {}

    /** Answers a {@link Request}. The page is null if the cells were too few. */
    public record Reply(long id, int process, MissingEntries.@Nullable Page page) {}

    /** Enough for a difference of about 20 versions. */
    static final int FIRST_CELLS = 32;

    private static final int CELL_GROWTH = 8;

    /** A request with more cells belongs to a large transfer. */
    private static final int FEW_CELLS = FIRST_CELLS * CELL_GROWTH;

    /** Also the first pause before a request is repeated. It doubles, so that a slow link gets few copies. */
    private static final long TICK = TimeUnit.MILLISECONDS.toNanos(250);

    /** A source that is silent for a term is given up, as a silent holder is. */
    static final long SILENCE = Leases.TERM.toNanos();

    /** A large transfer that is silent for so long loses its turn. */
    private static final long TURN_SILENCE = TimeUnit.SECONDS.toNanos(1);

    /** The most marks that wait for one source: two for each claim that a member can have. Further ones are given up. */
    private static final int MAX_WAITS = 2 * Leases.MAX_CLAIMS;

    private record Source(String member, int process) {}

    private record Wait(Mark mark, long since, BooleanSupplier wanted, Consumer<Boolean> then) {}

    private final NodeLoop loop;
    private final StateMarks marks;
    private final Map<Source, Transfer> transfers = new LinkedHashMap<>();
    private BiConsumer<String, Request> send = (member, request) -> {};
    private long lastId;
    private boolean ticking;

    /** Sends nothing before {@link #connect}. */
    public StateFetches(FeatureContext context, LocalReplica state) {
        this.loop = context.loop();
        this.marks = new StateMarks(context, state);
    }

    /** Sets the carrier of requests, which may lose or reorder them. The first id must be random, so that no reply to an earlier process fits. */
    public void connect(long firstId, BiConsumer<String, Request> carrier) {
        lastId = firstId;
        send = carrier;
    }

    @Override
    public void onTurnEnd() {
        marks.onTurnEnd();
    }

    /** Returns the mark of this member's state. */
    public Mark mark() {
        return marks.mark();
    }

    /** Returns the mark of the entries that a starting member may have beyond the ready ones, or null if its whole state counts. */
    public @Nullable Mark markOfRecent() {
        return marks.markOfRecent();
    }

    /** Returns whether the marked state is known to have nothing new for this member's readers. */
    public boolean includes(Mark mark) {
        return marks.includes(mark);
    }

    /** Answers a request, unless it is meant for an earlier process. */
    public void answer(String asker, Request request, Consumer<Reply> reply) {
        marks.answer(asker, request, reply);
    }

    /**
     * Fetches what a member had at a mark.
     *
     * @param wanted whether the result is still of use
     * @param then hears in a later turn whether the fetch has reached its end
     */
    public void await(String member, Mark mark, BooleanSupplier wanted, Consumer<Boolean> then) {
        Wait wait = new Wait(mark, loop.nanoTime(), wanted, then);
        Source source = new Source(member, mark.process());
        Transfer running = transfers.get(source);
        if (running == null) {
            begin(source, new ArrayList<>(List.of(wait)));
        } else if (running.later.size() < MAX_WAITS) {
            running.later.add(wait);
        } else {
            report(wait, false);
        }
    }

    private void begin(Source source, List<Wait> waits) {
        Transfer transfer = new Transfer(source, waits);
        transfers.put(source, transfer);
        transfer.advance();
        scheduleTick();
    }

    /** Merges a page, and asks for the next. */
    public void onReply(String from, Reply reply) {
        Transfer transfer = transfers.get(new Source(from, reply.process()));
        if (transfer != null && transfer.id == reply.id()) {
            boolean hadTurn = transfer.isLarge();
            transfer.onPage(reply.page());
            if (hadTurn) {
                review();
            }
        }
    }

    /** Ends the waits that are over, and sends the requests that are due. */
    public void review() {
        List.copyOf(transfers.values()).forEach(Transfer::advance);
    }

    private void scheduleTick() {
        if (!ticking && !transfers.isEmpty()) {
            ticking = true;
            loop.schedule(this::onTick, TICK);
        }
    }

    private void onTick() {
        ticking = false;
        if (!loop.stopped()) {
            review();
            scheduleTick();
        }
    }

    private void report(Wait wait, boolean fetched) {
        loop.command(() -> wait.then.accept(fetched));
    }

    /** One pass over the ids of a source. */
    private final class Transfer {
        final Source source;
        final List<Wait> served;

        /** The marks that may be newer than the first request. */
        final List<Wait> later = new ArrayList<>();

        long id = ++lastId;
        int cells = FIRST_CELLS;
        boolean orAll;

        @Nullable EntryId after;

        boolean asked;
        long askedAt;
        long patience = TICK;
        long activeAt = loop.nanoTime();

        Transfer(Source source, List<Wait> served) {
            this.source = source;
            this.served = served;
        }

        void onPage(MissingEntries.@Nullable Page page) {
            id = ++lastId;
            asked = false;
            activeAt = loop.nanoTime();
            if (page == null) {
                // A few cells end a transfer of all entries early, once gossip has brought the rest.
                orAll = cells == MissingEntries.MAX_CELLS;
                cells = orAll ? FEW_CELLS : Math.min(MissingEntries.MAX_CELLS, cells * CELL_GROWTH);
            } else if (!marks.merge(page.entries(), !isLarge())) {
                // A full state is a condition of its own, and must not stop leader election as well.
                finish();
            } else if (page.last() == null) {
                served.stream().mapToLong(wait -> wait.mark.sum()).distinct().forEach(marks::onIncluded);
                finish();
            } else {
                after = page.last();
            }
            advance();
        }

        private void finish() {
            served.forEach(wait -> report(wait, true));
            served.clear();
        }

        void advance() {
            long now = loop.nanoTime();
            served.removeIf(wait -> ends(wait, now));
            later.removeIf(wait -> ends(wait, now));
            if (served.isEmpty()) {
                transfers.remove(source);
                if (!later.isEmpty()) {
                    begin(source, later);
                }
            } else if (!asked && isLarge() && isTurnTaken(now)) {
                activeAt = now;
            } else if (!asked || now - askedAt >= patience) {
                patience = asked ? Math.min(SILENCE / 2, 2 * patience) : patience;
                asked = true;
                askedAt = now;
                send.accept(source.member, new Request(id, source.process, orAll, after, marks.cells(cells)));
            }
        }

        private boolean ends(Wait wait, long now) {
            boolean included = marks.includes(wait.mark);
            boolean over =
                    included || !wait.wanted.getAsBoolean() || Math.min(now - activeAt, now - wait.since) >= SILENCE;
            if (over) {
                report(wait, included);
            }
            return over;
        }

        boolean isLarge() {
            return cells > FEW_CELLS || orAll || after != null;
        }

        private boolean isTurnTaken(long now) {
            return marks.isInFirstFetch()
                    || transfers.values().stream()
                            .anyMatch(other -> other.asked && other.isLarge() && now - other.activeAt < TURN_SILENCE);
        }
    }
}
