package dev.hearsay.core.state;

import dev.hearsay.core.Address;
import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Event;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.StreamFailure;
import dev.hearsay.core.Timer;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.Membership;
import dev.hearsay.core.membership.NodeContext;
import dev.hearsay.core.state.Merging.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** One node's shared state. It applies the application's writes, and routes messages and timers to the components. */
public final class SharedState {
    private final String self;
    private final StateConfig config;
    private final long replica;
    private final HybridClock clock = new HybridClock();
    private final OtherClocks clocks;
    private final StateTable table;
    private final StateContext context;
    private final Quarantine quarantine = new Quarantine();
    private final Counters counters;
    private final Merging merging;
    private final Partners partners;
    private final Sending sending;
    private final RequestedEntries requested;
    private final Spreading spreading;
    private final CausalPast past = new CausalPast();
    private final UnreplicatedWrites unreplicated = new UnreplicatedWrites(past);
    private final TombstoneCollector tombstones;
    private final Corrections corrections;
    private final DisplacedVersions displaced;
    private final Restamping restamping;
    private final DeferredEntries deferred;
    private final FutureStamps future;
    private final Offers offers;
    private final SyncPoints syncPoints;
    private final Exchange exchange;
    private final Handoff handoff;
    private final OwnFacts ownFacts;

    /**
     * Creates the components. Nothing happens before {@link #start}.
     *
     * @param node with a random generator that nobody else draws from, because it also yields this process's replica
     *     number
     */
    public SharedState(NodeContext node, StateConfig config) {
        this(node, config, null);
    }

    /** Creates the components of a node whose membership knows of processes that wait for the names of members. */
    public SharedState(NodeContext node, StateConfig config, @Nullable Membership membership) {
        this.replica = node.random().nextLong() | 1;
        this.table = new StateTable(replica);
        this.self = node.name();
        this.config = config;
        this.counters = node.counters();
        context = new StateContext(config, replica, table, clock, counters);
        partners = new Partners(node, membership, config.peerBytesPerSecond());
        clocks = new OtherClocks(context, partners::count);
        future = new FutureStamps(context, clocks);
        merging = new Merging(context, quarantine, future);
        sending = new Sending(node, config.bytesPerSecond());
        requested = new RequestedEntries(context, sending);
        spreading = new Spreading(
                context, partners, sending, requested, node.config().forwardDelayNanos());
        tombstones =
                new TombstoneCollector(context, merging, clocks, node.config().reapFailedAfterNanos());
        ownFacts = new OwnFacts(self, context);
        corrections = new Corrections(context, merging.order(), future);
        displaced = new DisplacedVersions(context, merging.order(), future, past);
        restamping = new Restamping(context, clocks, future, merging, unreplicated, spreading, ownFacts, corrections);
        deferred = new DeferredEntries(context, future, merging.order(), unreplicated, restamping, this::receive);
        offers = new Offers(sending, merging, partners, unreplicated);
        syncPoints = new SyncPoints(context, unreplicated, clocks, tombstones);
        ExchangePace pace =
                new ExchangePace(context, unreplicated, clocks, node.config().protocolPeriodNanos());
        exchange = new Exchange(
                context,
                merging,
                this::receive,
                spreading,
                partners,
                sending,
                requested,
                offers,
                syncPoints,
                pace,
                node.random());
        handoff = new Handoff(table, merging, unreplicated, partners, sending, exchange);
    }

    /** Notes that the process has just stood still for so long. */
    public void onPause(long nanos, long now) {
        clocks.onPause(nanos, now);
    }

    /** Starts the exchanges, and overrides any restored facts of this member's earlier processes. */
    public void start(long now, Outbox out) {
        if (!config.enabled()) {
            return;
        }
        exchange.start(now, out);
        for (Entry fact : List.copyOf(Views.collection(table.entries(), StateKind.FACT, self))) {
            put(ownFacts.answer(fact, new DeltaMutator(context, now)), now, out);
        }
    }

    /**
     * Takes the driver's reading of the wall clock. Called at the start and then periodically, as the clock may be set.
     */
    public void onClock(long wallMillis, long now) {
        clock.set(wallMillis, now);
        tombstones.onClock(now);
    }

    /**
     * Loads what an earlier process of this member has stored. Call it after {@link #onClock} and before
     * {@link #start}.
     *
     * @param entries the stored entries
     * @param inStep the stamp up to which others had them as well ({@link Event.StateSynced}); 0 if that is unknown
     * @param own the replica numbers of the earlier processes, to recognize their unreplicated writes
     * @return how many entries failed a check. Those in {@link #waiting} do not count, and are merged later
     */
    public int restore(Collection<Entry> entries, long inStep, Set<Long> own, long now, Outbox out) {
        int refused = 0;
        deferred.begin(own, inStep, now);
        for (Entry entry : entries) {
            past.note(entry);
            if (!own.contains(entry.writer())) {
                clocks.onReached(HybridClock.millis(entry.time()));
            }
            boolean unshared = own.contains(entry.writer()) && entry.time() > inStep;
            Outcome outcome = deferred.waits(entry, unshared, now) ? Outcome.KNOWN : merging.restore(entry, now, out);
            refused += outcome == Outcome.REFUSED ? 1 : 0;
            if (outcome == Outcome.TAKEN && unshared) {
                unreplicated.left(entry);
            }
        }
        syncPoints.restore(inStep);
        merging.restoreHorizon(tombstones.horizonAt(inStep));
        return refused;
    }

    /**
     * Loads the last stamp of each origin among the versions that were {@linkplain Origins#isErased erased} from the store. After
     * clocks were set back, those would look new. Call it with {@link #restore}.
     */
    public void restoreOrigins(Map<Long, Long> erased, long now) {
        erased.forEach((origin, stamp) -> {
            past.note(origin, stamp);
            future.seen().note(origin, stamp);
            deferred.onErased(origin, stamp, now);
        });
    }

    /** Returns the restored entries that are stamped ahead of the clock. They are merged when it catches up. */
    public List<Entry> waiting() {
        return deferred.waiting();
    }

    /**
     * Returns whether a version ranks below an entry that is {@link #waiting}. A store has to keep that entry instead, or what
     * it had replaced could return after a restart. Only a new version or a correction changes the answer.
     */
    public boolean isProvisional(Entry version) {
        return deferred.outranks(version);
    }

    // ---- the application

    /**
     * Applies a write, and reports its effects with {@link Event.StateChanged}.
     *
     * @return the entries written; none if it changes nothing
     * @throws IllegalArgumentException above a limit
     * @throws StateOverrun if this node has written faster than it can send
     * @throws IllegalStateException if there is no room, or this node takes no part
     */
    public List<Entry> write(Write write, long now, Outbox out) {
        if (!config.enabled()) {
            throw new IllegalStateException("this node takes no part in shared state");
        }
        spreading.admit(now);
        DeltaMutator mutator = new DeltaMutator(context, now);
        List<Entry> entries =
                write instanceof Write.Fact fact ? ownFacts.entries(fact, mutator) : mutator.entries(write);
        entries = new ArrayList<>(entries);
        entries.replaceAll(entry -> withPredecessor(entry, now));
        refuseIfFull(entries);
        if (write instanceof Write.Fact fact) {
            ownFacts.wrote(fact, clock.wallMillis(now));
        }
        put(entries, now, out);
        counters.add(Counter.STATE_WRITES, entries.size());
        return entries;
    }

    /** A later process may have to correct the write, and knows only what is stored. Other kinds have one writer per entry. */
    private Entry withPredecessor(Entry entry, long now) {
        if (entry.id().kind() != StateKind.MAP) {
            return entry;
        }
        Entry before = table.find(entry.id());
        Entry write = clocks.mayBeAhead(now) ? entry.replacing(before) : entry;
        return deferred.aboveWaiting(write.following(before));
    }

    private void refuseIfFull(List<Entry> entries) {
        for (Entry entry : entries) {
            if (!entry.deleted() && merging.full(entry, table.find(entry.id()))) {
                throw new IllegalStateException("the shared state is full: " + table.size() + " entries with "
                        + table.bytes() + " bytes, of at most " + config.maxEntries() + " and " + config.maxBytes()
                        + " (maxEntries and maxBytes, whose defaults follow the heap)");
            }
        }
    }

    private void put(List<Entry> entries, long now, Outbox out) {
        for (Entry entry : entries) {
            Entry before = table.find(entry.id());
            put(corrections.forWrite(before, entry, now), now, out);
            put(corrections.forOverwriting(before, entry, now), now, out);
            past.note(entry);
            unreplicated.wrote(before, entry, now, clock);
            merging.put(entry, out);
            spreading.spread(entry, 0, now, out);
        }
    }

    // ---- from others

    /** Merges an entry from another member, and tells the sender if it has to drop that version. */
    private void receive(@Nullable Address teller, Entry entry, int hops, long now, Outbox out) {
        requested.remove(entry.hash());
        if (merge(entry, hops, now, out) == Outcome.GAVE_WAY && teller != null) {
            StateFrame.Pushed pushed = new StateFrame.Pushed(entry.givenUp(), StateFrame.Pushed.OLD);
            sending.packet(teller, new StateFrame.News(List.of(pushed), List.of(), List.of()), out);
        }
        exchange.arrived(entry.hash(), now, out);
    }

    /** Merges an entry, and spreads it if it is new. */
    private Outcome merge(Entry arrived, int hops, long now, Outbox out) {
        counters.count(Counter.STATE_COPIES);
        restamping.catchUp(now, out);
        Entry before = table.find(arrived.id());
        Entry entry = before == null ? arrived : displaced.resolve(arrived.sharingId(before), before, now);
        if (entry == null) {
            return merging.postpone();
        }
        if (entry.hash() != arrived.hash() && future.isAhead(entry, now)) {
            // It was in the table before the clock was set back.
            unreplicated.replaced(before);
            merging.put(entry, out);
            return Outcome.KNOWN;
        }
        Outcome outcome = deferred.replaces(entry, now) ? Outcome.KNOWN : merging.merge(entry, now, out);
        if (outcome != Outcome.REFUSED && (before == null || before.hash() != entry.hash())) {
            past.onArrival(entry, now);
        }
        if (outcome == Outcome.TAKEN) {
            counters.count(Counter.STATE_TAKEN);
            taken(before, entry, hops, now, out);
        } else if (outcome == Outcome.DISPUTED) {
            unreplicated.replaced(before);
            restamping.stand(before, entry, now, out);
        } else if (outcome == Outcome.REFUSED && hidesOwnFacts(entry, before, now)) {
            clock.witness(entry.time());
            put(ownFacts.answer(entry, new DeltaMutator(context, now)), now, out);
        }
        return outcome;
    }

    /** Returns whether this node refuses a fact of its earlier process only because its own clock is behind, while the others believe that fact. */
    private boolean hidesOwnFacts(Entry entry, @Nullable Entry before, long now) {
        return ownFacts.isForeign(entry)
                && entry.intact()
                && (before == null || entry.supersedes(before))
                && future.isAheadOnlyHere(entry, now);
    }

    /**
     * Recognizes an own write from before a restamping. This process holds its latest write, so a greater one of its
     * own must be older.
     */
    private boolean isOwnPredecessor(Entry entry, @Nullable Entry before) {
        return before != null
                && before.writer() == replica
                && entry.writer() == replica
                && entry.stamp() > before.stamp();
    }

    private void taken(@Nullable Entry before, Entry entry, int hops, long now, Outbox out) {
        unreplicated.replaced(before);
        displaced.onTaken(before, entry, now);
        if (Correction.isVersionVector(entry)) {
            future.seen().note(entry);
            deferred.onVersionVector(entry);
        }
        if (future.isBack(entry) || isOwnPredecessor(entry, before)) {
            restamping.stand(before, entry, now, out);
            return;
        }
        put(corrections.forOvertaking(before, entry, now), now, out);
        if (before != null && before.stamp() > entry.stamp()) {
            put(corrections.forMissedOrigins(before, entry, now), now, out);
            // The writer of a correction may never have seen these.
            for (DisplacedVersions.Displaced each : displaced.outdated(entry.id(), now)) {
                put(corrections.forOvertaking(each.version(), entry, each.past().origins(), now), now, out);
            }
        }
        spreading.spread(entry, hops, now, out);
        if (entry.id().kind() == StateKind.FACT) {
            put(ownFacts.answer(entry, new DeltaMutator(context, now)), now, out);
        }
    }

    /** Handles a packet about shared state. */
    public void onPacket(Address from, StateFrame frame, long now, Outbox out) {
        Member member = config.enabled() ? partners.at(from) : null;
        if (member == null) {
            counters.count(Counter.STATE_STRANGERS);
        } else if (frame instanceof StateFrame.News news) {
            onNews(from, news, now, out);
        } else if (frame instanceof StateFrame.Want want) {
            List<Entry> found = table.findAll(want.hashes());
            found.removeIf(entry -> !merging.sound(entry, out));
            spreading.sendTo(member, found, now, out);
        } else if (frame instanceof StateFrame.Summary summary) {
            exchange.onSummary(member, summary, now, out);
        } else if (frame instanceof StateFrame.Cells cells) {
            exchange.onCells(member, cells, now, out);
        } else if (frame instanceof StateFrame.MoreCells more) {
            exchange.onMoreCells(member, more, now, out);
        } else {
            counters.count(Counter.STATE_STRANGERS);
        }
    }

    /** Handles the {@link #sum} that came with the answer to a probe. */
    public void onHint(Address from, long sum, long now, Outbox out) {
        Member member = config.enabled() ? partners.at(from) : null;
        if (member != null) {
            exchange.onHint(member, sum, now, out);
        }
    }

    /**
     * Compares at once with a member that this node has just joined, and offers it the earlier own writes, which nobody
     * has heard of. If that member takes no part or is leaving, another one gets the offer.
     */
    public void compareWith(Address address, long now, Outbox out) {
        Member member = config.enabled() ? partners.at(address) : null;
        if (member != null) {
            exchange.compareWith(member, now, out);
        }
        offers.onJoined(member, now, out);
    }

    /** Compares with that member until this node has all its entries. {@link Event.StateCompared} follows. */
    public void catchUpWith(String member, long now, Outbox out) {
        if (config.enabled()) {
            exchange.catchUpWith(member, now, out);
        } else {
            out.emit(new Event.StateCompared(member, false));
        }
    }

    /**
     * Gives this node's entries to a member that stays, before a leave. {@link Event.StateHandedOff} follows.
     *
     * @param limitNanos how long that may take, even if it makes progress
     */
    public void handOff(long limitNanos, long now, Outbox out) {
        handoff.begin(limitNanos, now, out);
    }

    private void onNews(Address from, StateFrame.News news, long now, Outbox out) {
        table.prefetch(news.entries());
        for (StateFrame.Pushed pushed : news.entries()) {
            receive(from, pushed.entry(), pushed.hops(), now, out);
        }
        spreading.onAnnounced(from, Hashes.of(news.announced()), false, now, out);
        List<Long> large = news.large().isEmpty()
                ? news.large()
                : news.large().stream()
                        .filter(hash -> !exchange.isOnItsWay(hash))
                        .toList();
        spreading.onAnnounced(from, Hashes.of(large), true, now, out);
    }

    /** Answers a request about shared state that came over a stream. */
    public void onRequest(long stream, StateFrame frame, long now, Outbox out) {
        if (!config.enabled()) {
            counters.count(Counter.STATE_STRANGERS);
        } else if (frame instanceof StateFrame.Want want) {
            List<Entry> found = table.findAll(want.hashes());
            List<Entry> first = merging.soundChunk(found, out);
            handoff.onFetched(now);
            reply(stream, first, first.size() < found.size(), want.packed(), now, out);
        } else if (frame instanceof StateFrame.FetchAll all) {
            NavigableMap<EntryId, Entry> rest =
                    all.after() == null ? table.entries() : table.entries().tailMap(all.after(), false);
            List<Entry> chunk = merging.soundChunk(rest.values(), out);
            boolean more = !chunk.isEmpty()
                    && table.entries().higherKey(chunk.get(chunk.size() - 1).id()) != null;
            handoff.onFetched(now);
            reply(stream, chunk, more, false, now, out);
        } else if (frame instanceof StateFrame.Offer offer) {
            onOffer(stream, offer, now, out);
        } else if (frame instanceof StateFrame.MoreCells more) {
            exchange.onMoreCells(stream, more, now, out);
        } else {
            counters.count(Counter.STATE_STRANGERS);
        }
    }

    private void onOffer(long stream, StateFrame.Offer offer, long now, Outbox out) {
        int refusals = merging.refusals();
        List<Entry> givenUp = new ArrayList<>();
        for (Entry entry : offer.entries()) {
            if (merge(entry, StateFrame.Pushed.OLD - 1, now, out) == Outcome.GAVE_WAY) {
                givenUp.add(entry.givenUp());
            }
        }
        reply(stream, givenUp, handoff.begun() || merging.refusals() != refusals, false, now, out);
    }

    private void reply(long stream, List<Entry> entries, boolean more, boolean packed, long now, Outbox out) {
        int news = entries.stream()
                .filter(spreading::tells)
                .mapToInt(sending::bytes)
                .sum();
        sending.reply(
                stream,
                new StateFrame.Chunk(
                        Chunks.toSend(entries, packed), more, table.size(), tombstones.settled(now), packed),
                news,
                out);
    }

    /** Returns whether this node has opened that stream for shared state. */
    public boolean owns(long stream) {
        return sending.owns(stream);
    }

    /** Handles the reply on a stream that this node has opened. */
    public void onReply(long stream, StateFrame frame, long now, Outbox out) {
        offers.onEnded(stream, frame instanceof StateFrame.Chunk answer && !answer.more(), out);
        requested.onEnded(stream);
        if (frame instanceof StateFrame.Chunk chunk) {
            // It may be all that a newcomer has heard when its offer is taken.
            clocks.onReached(chunk.settled().wallMillis());
            exchange.onChunk(stream, chunk, now, out);
            handoff.onReply(stream, chunk, now, out);
        } else if (frame instanceof StateFrame.Cells cells) {
            exchange.onCells(stream, cells, now, out);
        } else {
            counters.count(Counter.STREAMS_UNEXPECTED);
            onStreamFailed(stream, StreamFailure.MALFORMED, out);
        }
    }

    /** Handles a stream that has ended without a reply. */
    public void onStreamFailed(long stream, StreamFailure failure, Outbox out) {
        offers.onEnded(stream, false, out);
        requested.onEnded(stream);
        exchange.onFailed(stream, failure, out);
        handoff.onFailed(stream);
    }

    /** See {@link Timer.StateRound}. */
    public void onRound(Timer.StateRound timer, long now, Outbox out) {
        spreading.onRound(timer, now, out);
        tombstones.onRound(timer, now, out);
    }

    /** See {@link Timer.StateExchangeTick}. */
    public void onExchangeTick(long now, Outbox out) {
        restamping.onTick(now, out);
        deferred.onTick(now, out);
        put(ownFacts.renewal(new DeltaMutator(context, now)), now, out);
        tombstones.onTick(now, out);
        exchange.onTick(now, out);
    }

    /** See {@link Timer.StateHandoffTick}. */
    public void onHandoffTick(long now, Outbox out) {
        handoff.onTick(now, out);
    }

    // ---- reading

    /** Returns all entries by id, for {@link Views}. The map is read-only, and valid until the next input. */
    public NavigableMap<EntryId, Entry> entries() {
        return table.entries();
    }

    /**
     * Returns the entry of each {@linkplain Event.StateChanged#slot slot} at this moment. It costs no copy, never
     * changes, and any thread may read it.
     */
    public IntFunction<Entry> slots() {
        return table.snapshot();
    }

    /** Returns this node's wall time, in milliseconds since 1970. */
    public long wallMillis(long now) {
        return clock.wallMillis(now);
    }

    /**
     * Returns by how many milliseconds this node's clock is ahead, if that makes most members refuse its writes;
     * otherwise 0.
     */
    public long aheadMillis(long now) {
        return Math.max(0, clocks.ahead(now));
    }

    /** Returns the random number that identifies this process as a writer. */
    public long replica() {
        return replica;
    }

    /** Returns the last entries that failed a check. */
    public Quarantine quarantine() {
        return quarantine;
    }

    /** Returns the sum of all hashes. Two different states have the same sum with a chance of 2^-64. */
    public long sum() {
        return table.sum();
    }

    /** Returns the current metrics. */
    public StateVitals vitals() {
        return new StateVitals(
                table.size(),
                table.live(),
                table.bytes(),
                spreading.size(),
                spreading.backlog(),
                requested.size(),
                unreplicated.size(),
                merging.horizon(),
                exchange.fetching());
    }
}
