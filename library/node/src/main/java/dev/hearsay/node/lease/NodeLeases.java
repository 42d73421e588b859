package dev.hearsay.node.lease;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.lease.Claim;
import dev.hearsay.api.lease.Holder;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.lease.LeaseException;
import dev.hearsay.api.lease.LeaseStatus;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.Event;
import dev.hearsay.core.Prng;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.ProcessId;
import dev.hearsay.node.arrival.NodeArrival;
import dev.hearsay.node.callback.ListenerQueue;
import dev.hearsay.node.feature.Checkup;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.HandsOver;
import dev.hearsay.node.link.Links;
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.Counters;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.runtime.Voters;
import dev.hearsay.node.text.Durations;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Trailer;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's leases and claims: runs the {@link LeaseProtocol} on the loop, and turns its outcomes into futures. */
@SuppressWarnings("FutureReturnValueIgnored") // The second future of a thenRun is of no use to anybody.
public final class NodeLeases implements Leases, HandsOver {
    private static final Logger log = LoggerFactory.getLogger(NodeLeases.class);

    /** The timeout of a request that has none. */
    private static final long FOREVER = Long.MAX_VALUE;

    private enum Count {
        LEASES_HELD,
        LEASES_LOST,
        CLAIMS_HELD,
        CLAIMS_LOST
    }

    /** Hears the outcome of a request, on the loop. */
    interface Requester {
        void onGranted(Handle handle);

        void onFailed(RuntimeException failure);

        default void onTaken() {}

        /** The handle has ended, and the application has not closed it. */
        default void onLost() {}
    }

    private static final class Request {
        final List<String> names;
        final Requester requester;

        @Nullable Handle handle;

        long grantedAt;

        Request(List<String> names, Requester requester) {
            this.names = names;
            this.requester = requester;
        }
    }

    private final FeatureContext context;
    private final NodeLoop loop;
    private final Voters voters;
    private final VoterChecks checks;
    private final ClaimTable table = new ClaimTable();
    private final Counters<Count> counters = new Counters<>("hearsay.", Count.class);
    private final List<ListenerQueue<String>> listeners = new CopyOnWriteArrayList<>();
    private final AtomicLong lastId = new AtomicLong();

    // On the loop.
    private final Output out = new Output();
    private final Map<Long, Request> requests = new LinkedHashMap<>();
    private final Map<Long, Consumer<LeaseStatus>> surveys = new HashMap<>();
    private final Set<Leader> leaders = new LinkedHashSet<>();
    private @Nullable LeaseProtocol protocol;
    private @Nullable LeaseLinks links;
    private boolean starting;
    private @Nullable MajorityWatch majority;
    private final Turns turns = new Turns();

    /** Starts nothing. Any thread. */
    public NodeLeases(FeatureContext context) {
        this.context = context;
        this.loop = context.loop();
        this.voters = context.setup().voters();
        this.checks = new VoterChecks(loop, voters);
    }

    // ---- what applications call

    @Override
    public Subscription lead(String name, Job job) {
        return lead(name, Voter.TERM, job);
    }

    private Subscription lead(String name, long term, Job job) {
        checkLease(name);
        Leader leader = new Leader(context, name, requireNonNull(job, "job is null"), requester -> {
            long id = lastId.incrementAndGet();
            requests.put(id, new Request(List.of(name), requester));
            protocol().candidate.request(id, name, term, true, now(), out);
            return () -> release(id);
        });
        loop.command(() -> {
            leaders.add(leader);
            leader.compete();
        });
        return () -> loop.command(() -> leader.resign().thenRun(() -> leaders.remove(leader)));
    }

    @Override
    public CompletableFuture<Lease> hold(String name) {
        return withTerm(TERM).hold(name);
    }

    @Override
    public CompletableFuture<Optional<Lease>> tryHold(String name) {
        return withTerm(TERM).tryHold(name);
    }

    @Override
    public CompletableFuture<Optional<Lease>> tryHold(String name, Duration timeout) {
        return withTerm(TERM).tryHold(name, timeout);
    }

    @Override
    public WithTerm withTerm(Duration term) {
        if (requireNonNull(term, "term is null").compareTo(TERM) < 0 || term.compareTo(voters.maxTerm()) > 0) {
            throw new IllegalArgumentException(
                    "term is " + Durations.text(term) + ": must be at least 5s, and at most the "
                            + Durations.text(voters.maxTerm()) + " of maxLeaseTerm or -max-lease-term");
        }
        long nanos = term.toNanos();
        return new WithTerm() {
            @Override
            public Subscription lead(String name, Job job) {
                return NodeLeases.this.lead(name, nanos, job);
            }

            @Override
            public CompletableFuture<Lease> hold(String name) {
                return lease(name, nanos, true, FOREVER, handle -> (Lease) handle.orElseThrow());
            }

            @Override
            public CompletableFuture<Optional<Lease>> tryHold(String name) {
                return lease(name, nanos, false, FOREVER, handle -> handle.map(Lease.class::cast));
            }

            @Override
            public CompletableFuture<Optional<Lease>> tryHold(String name, Duration timeout) {
                return lease(name, nanos, true, checkTimeout(timeout), handle -> handle.map(Lease.class::cast));
            }
        };
    }

    private <T> CompletableFuture<T> lease(
            String name, long term, boolean waits, long timeout, Function<Optional<Handle>, T> outcome) {
        checkLease(name);
        return request(
                List.of(name),
                waits,
                timeout,
                outcome,
                id -> protocol().candidate.request(id, name, term, waits, now(), out));
    }

    @Override
    public CompletableFuture<Claim> claim(Collection<String> names) {
        return claim(names, true, FOREVER, handle -> (Claim) handle.orElseThrow());
    }

    @Override
    public CompletableFuture<Optional<Claim>> tryClaim(Collection<String> names) {
        return claim(names, false, FOREVER, handle -> handle.map(Claim.class::cast));
    }

    @Override
    public CompletableFuture<Optional<Claim>> tryClaim(Collection<String> names, Duration timeout) {
        return claim(names, true, checkTimeout(timeout), handle -> handle.map(Claim.class::cast));
    }

    private <T> CompletableFuture<T> claim(
            Collection<String> given, boolean waits, long timeout, Function<Optional<Handle>, T> outcome) {
        requireNonNull(given, "names is null").forEach(NodeLeases::checkName);
        if (given.isEmpty()) {
            throw new IllegalArgumentException("names is empty: must have at least one");
        }
        List<String> names = given.stream().distinct().sorted().toList();
        return request(names, waits, timeout, outcome, id -> protocol().claimant.request(id, names, waits, now(), out));
    }

    private <T> CompletableFuture<T> request(
            List<String> names,
            boolean waits,
            long timeout,
            Function<Optional<Handle>, T> outcome,
            LongConsumer begin) {
        long id = lastId.incrementAndGet();
        CompletableFuture<T> result = context.promises().make(() -> loop.command(() -> release(id)));
        Requester requester = new Requester() {
            @Override
            public void onGranted(Handle handle) {
                T granted = outcome.apply(Optional.of(handle));
                context.promises().complete(result, granted);
                // The application may have completed the future itself, as completeOnTimeout does.
                result.thenAccept(delivered -> {
                    if (!granted.equals(delivered)) {
                        handle.close();
                    }
                });
            }

            @Override
            public void onTaken() {
                context.promises().complete(result, outcome.apply(Optional.empty()));
            }

            @Override
            public void onFailed(RuntimeException failure) {
                context.promises().fail(result, failure);
            }
        };
        loop.command(() -> {
            if (!result.isDone()) {
                requests.put(id, new Request(names, requester));
                beginAfter(waits ? turns.delay(names, loop.nanoTime()) : 0, id, () -> {
                    begin.accept(id);
                    if (timeout != FOREVER) {
                        Runnable cancel = loop.schedule(() -> giveUp(id), timeout);
                        result.whenComplete((value, failure) -> loop.command(cancel));
                    }
                });
            }
        });
        return result;
    }

    private void beginAfter(long delay, long id, Runnable begin) {
        if (delay > 0) {
            loop.schedule(() -> beginAfter(0, id, begin), delay);
        } else if (requests.containsKey(id) && !loop.stopped()) {
            begin.run();
        }
    }

    private void giveUp(long id) {
        Request request = requests.get(id);
        if (request != null && request.handle == null && !loop.stopped()) {
            release(id);
            request.requester.onTaken();
        }
    }

    @Override
    public CompletableFuture<Void> resign() {
        CompletableFuture<Void> result = context.promises().make();
        loop.command(() -> resignAll().thenRun(() -> context.promises().complete(result, null)));
        return result;
    }

    private CompletableFuture<Void> resignAll() {
        return CompletableFuture.allOf(List.copyOf(leaders).stream()
                .map(leader -> leader.resign().thenRun(() -> leaders.remove(leader)))
                .toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public Subscription onHolderChanged(String name, Consumer<Optional<Holder>> listener) {
        checkLease(name);
        HolderWatch watch =
                new HolderWatch(context, then -> beginSurvey(name, then), requireNonNull(listener, "listener is null"));
        loop.command(watch::ask);
        return watch;
    }

    @Override
    public <Q, R> CompletableFuture<R> requestHolder(String name, RequestType<Q, R> type, Q payload) {
        requireNonNull(type, "type is null");
        requireNonNull(payload, "payload is null");
        return holder(name)
                .thenApply(holder ->
                        holder.orElseThrow(() -> new LeaseException("the lease '" + name + "' has no holder")))
                .thenCompose(holder -> context.request(holder.member(), type, payload));
    }

    @Override
    public CompletableFuture<Optional<Holder>> holder(String name) {
        checkLease(name);
        return survey(name, (status, result) -> {
            if (status.leases().isEmpty() && status.problem().isPresent()) {
                context.promises()
                        .fail(result, new LeaseException(status.problem().get()));
            } else {
                context.promises().complete(result, status.leases().stream().findFirst());
            }
        });
    }

    @Override
    public CompletableFuture<LeaseStatus> status() {
        return survey("", (status, result) -> context.promises().complete(result, status));
    }

    private <T> CompletableFuture<T> survey(String name, BiConsumer<LeaseStatus, CompletableFuture<T>> then) {
        CompletableFuture<T> result = context.promises().make();
        loop.command(() -> beginSurvey(name, status -> then.accept(status, result)));
        return result;
    }

    private void beginSurvey(String name, Consumer<LeaseStatus> then) {
        long id = lastId.incrementAndGet();
        surveys.put(id, then);
        protocol().surveys.begin(id, name, now(), out);
    }

    @Override
    public String group() {
        return voters.group();
    }

    @Override
    public List<String> voters() {
        return voters.names();
    }

    @Override
    public CompletableFuture<Void> ready() {
        CompletableFuture<Void> result = context.promises().make();
        loop.command(() ->
                loop.schedule(() -> completeWhenJoined(result), protocol().voter.startingNanos(now())));
        return result;
    }

    /** A voter that returns at a new address is of no use until the others have let it in. */
    private void completeWhenJoined(CompletableFuture<Void> ready) {
        if (!loop.stopped()
                && voters.names().contains(context.name())
                && context.joining()
                && voters.lackMajority(loop)) {
            loop.schedule(() -> completeWhenJoined(ready), 100 * Time.MILLISECOND);
        } else {
            context.promises().complete(ready, null);
        }
    }

    @Override
    public List<Holder> claims() {
        return table.holders();
    }

    @Override
    public List<Holder> claims(String name) {
        return table.holders(checkName(name));
    }

    @Override
    public Subscription onClaimsChanged(Runnable listener) {
        requireNonNull(listener, "listener is null");
        ListenerQueue<String> queue = new ListenerQueue<>(
                change -> listener.run(), change -> 1, 1, context.callbacks(), new AtomicLong(), () -> {});
        listeners.add(queue);
        return () -> {
            listeners.remove(queue);
            queue.close();
        };
    }

    private void checkLease(String name) {
        checkName(name);
        if (voters.names().isEmpty()) {
            throw new IllegalStateException("no lease '" + name + "': " + Surveys.NO_VOTERS);
        }
    }

    private static long checkTimeout(Duration timeout) {
        if (requireNonNull(timeout, "timeout is null").isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("timeout is " + timeout + ": must be more than zero");
        }
        // Centuries would overflow the clock.
        return timeout.toDays() > 36_500 ? FOREVER : timeout.toNanos();
    }

    private static String checkName(String name) {
        byte[] bytes = requireNonNull(name, "name is null").getBytes(UTF_8);
        if (bytes.length == 0 || bytes.length > MAX_NAME_BYTES) {
            throw new IllegalArgumentException("name has " + bytes.length + " bytes: must have 1 to " + MAX_NAME_BYTES);
        }
        // Others would see another name, and so no conflict.
        if (!new String(bytes, UTF_8).equals(name)) {
            throw new IllegalArgumentException("name has half of a surrogate pair: must be valid Unicode");
        }
        return name;
    }

    // ---- what the node calls

    /** On the loop: returns the receiver of this feature's frames. */
    public Links.Receiver receiver() {
        return links();
    }

    @Override
    public void onTurnEnd() {
        // A voter's first term runs from the node's start, not from the first proposal.
        if (!starting) {
            starting = true;
            loop.command(this::protocol);
        }
    }

    @Override
    public void examine(Checkup checkup) {
        checks.examine(checkup);
    }

    @Override
    public void onEvents(List<Event> events) {
        checks.compareLists();
        for (Event event : events) {
            if (protocol != null && event instanceof Event.MemberEvent about) {
                follow(protocol, about.member().name());
                requireNonNull(majority).check();
            }
        }
    }

    private void follow(LeaseProtocol machines, String name) {
        Member member = loop.member(name);
        if (member == null) {
            machines.claimant.onMember(name, false, now(), out);
            machines.claimant.onReaped(name);
            machines.guard.onVoters(name, 0, false, now(), out);
            return;
        }
        Trailer trailer = Trailer.decode(member.meta());
        boolean runs = member.claimed().live() && trailer.restartSeconds() == 0;
        machines.claimant.onMember(name, runs && trailer.capabilities().contains(Capability.LEASES), now(), out);
        // A member that has failed may run on beyond a split.
        machines.guard.onVoters(
                name,
                member.claimed() == MemberState.LEFT ? 0 : voters.digestOf(member.meta()),
                voters.needConsentOf(member.meta()),
                now(),
                out);
    }

    @Override
    public void withdraw() {
        resignAll();
    }

    @Override
    public void addFigures(Map<String, Object> figures) {
        counters.addTo(figures);
    }

    @Override
    public CompletableFuture<Void> stop() {
        for (Request request : requests.values()) {
            if (request.handle != null) {
                request.handle.end();
                request.requester.onLost();
            }
        }
        return HandsOver.super.stop();
    }

    // ---- on the loop

    private Time now() {
        return Handle.now(loop);
    }

    private LeaseProtocol protocol() {
        if (protocol == null) {
            Time now = now();
            long seed = Prng.mix(now.nanos())
                    ^ Prng.mix(now.wallMicros() + context.name().hashCode());
            LeaseProtocol made = new LeaseProtocol(context.name(), voters, table, out, seed, now);
            protocol = made;
            loop.snapshot().members().forEach(member -> follow(made, member.name()));
            majority = new MajorityWatch(
                    loop,
                    () -> voters.lackMajority(loop) || !made.guard.dissenters().isEmpty(),
                    then -> beginSurvey(Surveys.ANY_NAME, then));
            majority.check();
        }
        return protocol;
    }

    private LeaseLinks links() {
        if (links == null) {
            links = new LeaseLinks(
                    context.links(),
                    context.name(),
                    (from, message) -> protocol().onMessage(from, message, now(), out),
                    member -> protocol().claimant.onLinkDown(member, now(), out));
            context.links().listen(links);
        }
        return links;
    }

    private void release(long id) {
        Request request = requests.remove(id);
        if (request != null && request.handle != null) {
            request.handle.end();
            counters.add(request.handle instanceof Lease ? Count.LEASES_HELD : Count.CLAIMS_HELD, -1);
            turns.onReleased(request.names, request.grantedAt, loop.nanoTime());
            if (request.handle instanceof Handle.OfLease lease && lease.endangered()) {
                reportLoss(lease);
            }
        }
        protocol().candidate.release(id, out);
        protocol().claimant.release(id, now(), out);
    }

    private void reportLoss(Handle lease) {
        loop.conditions()
                .observe(
                        ConditionKind.LEASE_LOST,
                        "the " + lease + " was not renewed in time",
                        "check the voters, the network and this process's pauses, and whether the job has finished");
    }

    /** The protocol's view of the node. */
    private final class Output implements LeaseOutbox, Claimant.Roster {
        @Override
        public ProcessId process(String name) {
            return ApiConversion.process(loop.member(name));
        }

        @Override
        public boolean joining() {
            return context.feature(NodeArrival.class).isApart();
        }

        @Override
        public void send(String member, LeaseMessage message) {
            links().send(member, message);
        }

        @Override
        public void reconnect(String member) {
            links().reconnect(member);
        }

        @Override
        public void stalled() {
            loop.command(requireNonNull(majority)::onStalled);
        }

        @Override
        public void schedule(Timer timer) {
            Runnable fire = () -> {
                if (!loop.stopped()) {
                    protocol().onTimer(timer, now(), this);
                }
            };
            loop.schedule(fire, Math.max(0, timer.at() - loop.nanoTime()));
        }

        @Override
        public void leased(long id, long token, Time until) {
            Request request = requests.get(id);
            if (request != null && request.handle == null) {
                counters.add(Count.LEASES_HELD, 1);
                requireNonNull(majority).onGranted();
                grant(request, new Handle.OfLease(context, request.names.get(0), token, until, () -> release(id)));
            } else if (request != null && request.handle instanceof Handle.OfLease lease && !lease.renew(until)) {
                lost(id);
                loop.schedule(() -> release(id), Math.max(0, until.nanos() - loop.nanoTime()));
            }
        }

        @Override
        public void claimed(long id, long token, int agreed) {
            Request request = requireNonNull(requests.get(id));
            counters.add(Count.CLAIMS_HELD, 1);
            grant(request, new Handle.OfClaim(context, request.names, token, agreed, () -> release(id)));
        }

        private void grant(Request request, Handle handle) {
            request.handle = handle;
            request.grantedAt = loop.nanoTime();
            request.requester.onGranted(handle);
        }

        @Override
        public void taken(long id) {
            requireNonNull(requests.remove(id)).requester.onTaken();
        }

        @Override
        public void failed(long id, String reason) {
            Request request = requests.remove(id);
            if (request != null) {
                request.requester.onFailed(new LeaseException("cannot get '" + request.names.get(0) + "': " + reason));
            }
        }

        @Override
        public void lost(long id) {
            Request request = requests.remove(id);
            if (request != null && request.handle != null) {
                boolean lease = request.handle instanceof Lease;
                counters.add(lease ? Count.LEASES_HELD : Count.CLAIMS_HELD, -1);
                counters.add(lease ? Count.LEASES_LOST : Count.CLAIMS_LOST, 1);
                if (lease) {
                    reportLoss(request.handle);
                } else {
                    log.debug("{}: has lost the {}", context.name(), request.handle);
                }
                request.handle.end();
                request.requester.onLost();
            }
        }

        @Override
        public void surveyed(long id, LeaseStatus status) {
            requireNonNull(surveys.remove(id)).accept(status);
        }

        @Override
        public void claimsChanged() {
            listeners.forEach(listener -> listener.offer("a change of claims"));
        }
    }
}
