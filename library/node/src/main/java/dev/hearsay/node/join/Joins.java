package dev.hearsay.node.join;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.JoinResult;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.Seeds;
import dev.hearsay.core.Address;
import dev.hearsay.core.Event;
import dev.hearsay.core.membership.Call;
import dev.hearsay.core.membership.Member;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.feature.NodeSetup;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.runtime.SeedAnswer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** A node's joins: single ones ({@link JoinRun}), and the standing search ({@link RetryJoin}). Any thread. */
public final class Joins {
    /** How long the answer to a single join counts. Nothing repeats that join, so nothing else would end it. */
    private static final long REFUSAL_NANOS = TimeUnit.MINUTES.toNanos(3);

    private final NodeSetup setup;
    private final NodeLoop loop;
    private final Promises promises;
    private final Function<Seed, CompletableFuture<List<Address>>> resolver;
    private final NodeLifecycle lifecycle;
    private final RetryJoin search;
    private final SeedSources sources;
    private final Queue<CompletableFuture<JoinResult>> single = new ConcurrentLinkedQueue<>();

    /** On the loop: the outcomes of single joins during the search, by address. */
    private final Map<String, Recent> recent = new TreeMap<>();

    private record Recent(SeedOutcome outcome, long at) {}

    private volatile boolean hadCompany;

    /** On the loop: whether the lineage awaits the end of a search. */
    private boolean followsSearch;

    /** Whether all members that this one has met failed before it was ready, and so may not have told it of their cluster. */
    private boolean orphaned;

    /** Sources that have been given, and have not reached the loop yet. */
    private final AtomicInteger sourcesOnTheirWay = new AtomicInteger();

    /** The resolver finds a seed's addresses, or fails with {@link Seed.Unresolved}. */
    public Joins(
            NodeSetup setup,
            NodeLoop loop,
            Promises promises,
            NodeLifecycle lifecycle,
            Function<Seed, CompletableFuture<List<Address>>> resolver,
            SourceRunner runner) {
        this.setup = setup;
        this.loop = loop;
        this.promises = promises;
        this.lifecycle = lifecycle;
        this.resolver = resolver;
        this.sources = new SeedSources(loop, runner, setup.port());
        this.search = new RetryJoin(setup, loop, resolver, promises, sources, lifecycle);
    }

    /** See {@link dev.hearsay.api.Cluster#join(Collection, boolean)}. */
    public CompletableFuture<JoinResult> join(Collection<String> seeds, boolean replay) {
        return join(seeds, replay, Call.OPERATOR);
    }

    /** Joins once through configured seeds. Unlike {@link #join}, that does not merge with any cluster. */
    public CompletableFuture<JoinResult> joinSeeds(Collection<String> seeds, boolean replay) {
        return join(seeds, replay, Call.SEED);
    }

    /** Joins through the addresses of former members, if they still belong to this cluster. */
    public CompletableFuture<JoinResult> rejoin(Collection<String> addresses) {
        return join(addresses, true, Call.ROUTINE);
    }

    @SuppressWarnings("CollectionUndefinedEquality") // Each join is one future.
    private CompletableFuture<JoinResult> join(Collection<String> seeds, boolean replay, Call call) {
        boolean former = call == Call.ROUTINE;
        requireNonNull(seeds, "seeds is null").forEach(seed -> requireNonNull(seed, "one of the seeds is null"));
        loop.checkSeeds(seeds, List.of());
        List<Seed> parsed = Seed.parse(seeds, setup.port());
        CompletableFuture<JoinResult> result = promises.make();
        JoinRun run = new JoinRun(loop, parsed, call, replay, outcomes -> {
            JoinResult done = SeedOutcome.toResult(outcomes);
            if (lifecycle.isSearching()) {
                remember(outcomes);
            }
            if (!former) {
                // A rejoin is followed by the next one, so its end decides nothing.
                single.remove(result);
                lifecycle.advance();
            }
            promises.complete(result, done);
        });
        var _ = result.whenComplete((done, failure) -> {
            if (failure != null) {
                loop.execute(run::abandon);
            }
            lifecycle.notifySubscribers();
        });
        single.removeIf(CompletableFuture::isDone);
        single.add(result);
        if (!lifecycle.isSearching()) {
            loop.command(recent::clear);
        }
        begin(!former || !lifecycle.hasSearched(), () -> run.start(setup, resolver));
        return result;
    }

    /** On the loop: joins a known member once more during the arrival, and passes on what that member has answered. */
    public void joinThrough(Address member, Consumer<List<SeedOutcome>> then) {
        List<Seed> seed = Seed.parse(List.of(member.toString()), setup.port());
        Consumer<List<SeedOutcome>> remember = this::remember;
        new JoinRun(loop, seed, Call.SEED, true, remember.andThen(then)).start(setup, resolver);
    }

    /** Nothing asks the address of a single join again, so waiting for its answer would be useless. */
    private void remember(List<SeedOutcome> outcomes) {
        if (SeedOutcome.has(outcomes, SeedAnswer.JOINED)) {
            recent.values().removeIf(each -> each.outcome().kind() == SeedAnswer.NAME_TAKEN);
        }
        for (SeedOutcome each : outcomes) {
            SeedOutcome kept = each.kind().unanswered() ? each.withKind(SeedAnswer.ABSENT) : each;
            recent.put(each.result().address(), new Recent(kept, loop.nanoTime()));
        }
    }

    /** See {@link dev.hearsay.api.Pool#seeds}. */
    public void seeds(Seeds seeds, List<? extends SeedSource> from) {
        List<SeedSource> copy = List.copyOf(requireNonNull(from, "sources is null"));
        for (SeedSource source : copy) {
            if (source.requiresEncryption() && loop.wire().keyring() == null) {
                throw new IllegalArgumentException("seeds from " + source
                        + " need encryption, or a copy of the data would lead other environments here."
                        + " Set 'encrypt' to a key from 'hearsay keygen', another in each environment");
            }
        }
        loop.checkSeeds(requireNonNull(seeds, "seeds is null").addresses(), copy);
        Runnable begin = search.begin(seeds, copy);
        List<String> names = Seed.names(seeds.addresses(), !copy.isEmpty(), setup.port());
        sourcesOnTheirWay.addAndGet(copy.size());
        begin(!seeds.addresses().isEmpty() || !copy.isEmpty(), () -> {
            if (!setup.bare()) {
                loop.turn((node, now, out) -> node.state().lineage().addSeeds(names));
            }
            begin.run();
            sourcesOnTheirWay.addAndGet(-copy.size());
        });
    }

    /** Starts a join on the loop. The first one makes the member search, and so does each until it has met another. */
    private void begin(boolean expectsOthers, Runnable start) {
        boolean searches = expectsOthers && !setup.bare() && (!hadCompany || !lifecycle.hasSearched());
        Subscription hold = searches ? lifecycle.hold() : () -> {};
        loop.command(() -> {
            if (searches) {
                followSearch();
            }
            start.run();
        });
        hold.close();
    }

    private void followSearch() {
        if (!followsSearch && lifecycle.isSearching()) {
            followsSearch = true;
            loop.turn((node, now, out) -> node.state().lineage().onSearching());
            lifecycle.when(() -> !lifecycle.isSearching(), () -> {
                followsSearch = false;
                loop.command(() -> loop.turn((node, now, out) -> node.state()
                        .lineage()
                        .onReady(lifecycle.founded() && SeedOutcome.has(outcomes(), SeedAnswer.SELF))));
            });
        }
    }

    /** On the loop: returns what the seeds of the search and of recent single joins have answered. */
    public List<SeedOutcome> outcomes() {
        return Stream.concat(
                        search.outcomes().stream(),
                        recent.values().stream().filter(this::isFresh).map(Recent::outcome))
                .toList();
    }

    private boolean isFresh(Recent join) {
        return loop.nanoTime() - join.at() <= REFUSAL_NANOS;
    }

    /** On the loop: returns whether the member has never joined, because a live member has its name. */
    public boolean isNameTaken() {
        return !lifecycle.hasArrived() && SeedOutcome.has(outcomes(), SeedAnswer.NAME_TAKEN);
    }

    /** On the loop: returns the outcomes of the last whole round, or of single joins if the member has no seeds. */
    public List<SeedOutcome> completeOutcomes() {
        return search.hasSeeds()
                ? search.lastRound()
                : recent.values().stream()
                        .map(each -> isFresh(each) || each.outcome().kind() == SeedAnswer.SELF
                                ? each.outcome()
                                : each.outcome().withKind(SeedAnswer.ABSENT))
                        .toList();
    }

    /** On the loop: returns this member and those that it remembers as seeds. One has answered if its name or address is live. */
    public List<SeedOutcome> rememberedOutcomes() {
        List<Member> live = loop.snapshot().members().subList(0, loop.snapshot().live());
        List<SeedOutcome> all = new ArrayList<>();
        all.add(SeedOutcome.untried(setup.name(), loop.snapshot().self().address(), SeedAnswer.SELF));
        lifecycle
                .remembered()
                .members()
                .forEach((name, address) -> all.add(live.stream()
                        .filter(member -> member.name().equals(name) || address.equals(Optional.of(member.address())))
                        .findFirst()
                        .map(member -> SeedOutcome.untried(name, member.address(), SeedAnswer.JOINED))
                        .or(() -> address.map(at -> SeedOutcome.untried(name, at, SeedAnswer.ABSENT)))
                        .orElseGet(() -> SeedOutcome.unresolved(name, ""))));
        return all;
    }

    /** Returns the standing search through the seeds and sources. */
    public RetryJoin rounds() {
        return search;
    }

    /** See {@link dev.hearsay.api.Pool#awaitsSeedSource}. */
    public boolean awaitsSource() {
        return sourcesOnTheirWay.get() > 0
                || (search.inFirstRound() && !sources.callers().isEmpty());
    }

    /** On the loop: withdraws from the sources, and then runs the action. */
    public void withdraw(Runnable next) {
        var _ = sources.replace(List.of()).thenRun(next);
    }

    /** On the loop: asks the seeds and sources once more. Completes when all have answered, or after that time. */
    public CompletableFuture<Void> askOnce(long nanos) {
        return search.askOnce(nanos);
    }

    /** On the loop: returns whether the member is alone and waits for a seed, which may already list the member. */
    public boolean awaitsFirstReply() {
        return loop.snapshot().live() <= 1 && (underWay() || search.isAsking());
    }

    /** Returns whether this process has never been ready, and has never met another member. */
    public boolean hasMetNobody() {
        return !lifecycle.hasArrived() && !hadCompany;
    }

    /** On the loop: returns whether the member has learned its cluster from none of its seeds. One that is a seed may be the first of its cluster. */
    public boolean hasMissedCluster() {
        return (!hadCompany || orphaned)
                && !SeedOutcome.has(search.outcomes(), SeedAnswer.SELF)
                && search.outcomes().stream()
                        .anyMatch(seed -> !seed.result().address().isEmpty());
    }

    /** Gives the reader, on the loop, the name and all addresses of each answer that lists every running process. */
    public void onCompleteList(BiConsumer<String, List<Address>> reader) {
        sources.listReader = reader;
    }

    /** On the loop: the node has stopped. */
    public void stop() {
        sources.stop();
    }

    /** Adds the sources' figures to the node's statistics. */
    public void addFigures(Map<String, Object> figures) {
        sources.addFigures(figures);
    }

    /** Returns whether the node may not have met the cluster yet. */
    public boolean underWay() {
        return search.inFirstRound() || single.stream().anyMatch(join -> !join.isDone());
    }

    /** On the loop: the members may have changed. */
    public void onEvents(List<Event> events) {
        if (loop.snapshot().live() > 1) {
            hadCompany = true;
            orphaned = false;
        } else if (!lifecycle.hasArrived() && events.stream().anyMatch(Event.MemberFailed.class::isInstance)) {
            orphaned = true;
        }
        for (Event event : events) {
            if (event instanceof Event.MemberLeft
                    || event instanceof Event.MemberFailed
                    || (event instanceof Event.MemberUpdated update && RetryJoin.isRestarting(update.member()))) {
                search.onDeparted(((Event.MemberEvent) event).member().address());
            }
        }
        search.onChange();
    }
}
