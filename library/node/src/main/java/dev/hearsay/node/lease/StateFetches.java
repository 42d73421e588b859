package dev.hearsay.node.lease;

import dev.hearsay.api.lease.Leases;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.exchange.MissingEntries;
import dev.hearsay.node.lease.LeaseMessage.Fetch;
import dev.hearsay.node.lease.LeaseMessage.Fetched;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Brings this member's shared state up to the {@link Mark} of another member, usually in one round trip. Each source has one
 * fetch at a time, which serves all marks that arrived before it began.
 *
 * <p>Sources do not wait for each other, so one that hangs delays no other. Only large transfers take turns, because the
 * first leaves little for the others to bring. On the loop.
 */
final class StateFetches {
    /** Enough for a difference of about 20 versions. */
    private static final int FIRST_CELLS = 32;

    private static final int CELL_GROWTH = 8;

    /** A request with more cells belongs to a large transfer. */
    private static final int FEW_CELLS = FIRST_CELLS * CELL_GROWTH;

    /** Also the first pause before a request is repeated. It doubles, so that a slow link gets few copies. */
    private static final long TICK = 250 * Time.MILLISECOND;

    /** A source that is silent for a term is given up, as a silent holder is. */
    private static final long SILENCE = Voter.TERM;

    /** A large transfer that is silent for so long loses its turn. */
    private static final long TURN_SILENCE = Time.SECOND;

    /** The most marks that wait for one source: two for each claim that a member can have. Further ones are given up. */
    private static final int MAX_WAITS = 2 * Leases.MAX_CLAIMS;

    private record Source(String member, int process) {}

    private record Wait(Mark mark, long since, BooleanSupplier wanted, Consumer<Boolean> then) {}

    private final NodeLoop loop;
    private final LocalState state;
    private final BiConsumer<String, LeaseMessage> send;
    private final Map<Source, Transfer> transfers = new LinkedHashMap<>();
    private long lastId;
    private boolean ticking;

    /** The first id must be random, so that no reply to an earlier process fits. */
    StateFetches(NodeLoop loop, LocalState state, long firstId, BiConsumer<String, LeaseMessage> send) {
        this.loop = loop;
        this.state = state;
        this.lastId = firstId;
        this.send = send;
    }

    /**
     * Fetches what a member had at a mark.
     *
     * @param wanted whether the result is still of use
     * @param then hears in a later turn whether the fetch has reached its end
     */
    void await(String member, Mark mark, BooleanSupplier wanted, Consumer<Boolean> then) {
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

    void onFetched(String from, Fetched reply) {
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
    void review() {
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

        /** The marks that may be newer than the first page. */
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
            } else if (!state.merge(page.entries(), !isLarge())) {
                // A full state is a condition of its own, and must not stop leader election as well.
                finish();
            } else if (page.last() == null) {
                served.stream().mapToLong(wait -> wait.mark.sum()).distinct().forEach(state::onIncluded);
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
                send.accept(source.member, new Fetch(id, source.process, orAll, after, state.cells(cells)));
            }
        }

        private boolean ends(Wait wait, long now) {
            boolean included = state.includes(wait.mark);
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
            return state.isInFirstFetch()
                    || transfers.values().stream()
                            .anyMatch(other -> other.asked && other.isLarge() && now - other.activeAt < TURN_SILENCE);
        }
    }
}
