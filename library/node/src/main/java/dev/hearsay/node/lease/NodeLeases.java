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
import dev.hearsay.core.Event;
import dev.hearsay.core.Prng;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.node.callback.ListenerQueue;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.HandsOver;
import dev.hearsay.node.link.Links;
import dev.hearsay.node.runtime.Counters;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.runtime.Voters;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Trailer;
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

        Request(List<String> names, Requester requester) {
            this.names = names;
            this.requester = requester;
        }
    }

    private final FeatureContext context;
    private final NodeLoop loop;
    private final Voters voters;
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

    /** Starts nothing. Any thread. */
    public NodeLeases(FeatureContext context) {
        this.context = context;
        this.loop = context.loop();
        this.voters = context.setup().voters();
    }

    // ---- what applications call

    @Override
    public Subscription lead(String name, Job job) {
        checkLease(name);
        Leader leader = new Leader(context, name, requireNonNull(job, "job is null"), requester -> {
            long id = lastId.incrementAndGet();
            requests.put(id, new Request(List.of(name), requester));
            protocol().candidate.request(id, name, true, now(), out);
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
        return lease(name, true, handle -> (Lease) handle.orElseThrow());
    }

    @Override
    public CompletableFuture<Optional<Lease>> tryHold(String name) {
        return lease(name, false, handle -> handle.map(Lease.class::cast));
    }

    private <T> CompletableFuture<T> lease(String name, boolean waits, Function<Optional<Handle>, T> outcome) {
        checkLease(name);
        return request(List.of(name), outcome, id -> protocol().candidate.request(id, name, waits, now(), out));
    }

    @Override
    public CompletableFuture<Claim> claim(Collection<String> names) {
        return claim(names, true, handle -> (Claim) handle.orElseThrow());
    }

    @Override
    public CompletableFuture<Optional<Claim>> tryClaim(Collection<String> names) {
        return claim(names, false, handle -> handle.map(Claim.class::cast));
    }

    private <T> CompletableFuture<T> claim(
            Collection<String> given, boolean waits, Function<Optional<Handle>, T> outcome) {
        requireNonNull(given, "names is null").forEach(NodeLeases::checkName);
        if (given.isEmpty()) {
            throw new IllegalArgumentException("names is empty: must have at least one");
        }
        List<String> names = given.stream().distinct().sorted().toList();
        return request(names, outcome, id -> protocol().claimant.request(id, names, waits, now(), out));
    }

    private <T> CompletableFuture<T> request(
            List<String> names, Function<Optional<Handle>, T> outcome, LongConsumer begin) {
        long id = lastId.incrementAndGet();
        CompletableFuture<T> result = context.promises().make(() -> loop.command(() -> release(id)));
        Requester requester = new Requester() {
            @Override
            public void onGranted(Handle handle) {
                context.promises().complete(result, outcome.apply(Optional.of(handle)));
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
                begin.accept(id);
            }
        });
        return result;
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
        loop.command(() -> {
            long id = lastId.incrementAndGet();
            surveys.put(id, status -> then.accept(status, result));
            protocol().surveys.begin(id, name, now(), out);
        });
        return result;
    }

    @Override
    public List<String> voters() {
        return voters.names();
    }

    @Override
    public CompletableFuture<Void> ready() {
        CompletableFuture<Void> result = context.promises().make();
        loop.command(() -> loop.schedule(
                () -> context.promises().complete(result, null),
                protocol().voter.startingNanos(now())));
        return result;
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
    public void onEvents(List<Event> events) {
        for (Event event : events) {
            if (protocol != null && event instanceof Event.MemberEvent about) {
                follow(protocol, about.member().name());
            }
        }
    }

    private void follow(LeaseProtocol machines, String name) {
        Member member = loop.member(name);
        if (member == null) {
            machines.claimant.onMember(name, false, now(), out);
            machines.claimant.onReaped(name);
            machines.onVoters(name, 0);
            return;
        }
        Trailer trailer = Trailer.decode(member.meta());
        boolean runs = member.claimed().live() && trailer.restartSeconds() == 0;
        machines.claimant.onMember(name, runs && trailer.capabilities().contains(Capability.LEASES), now(), out);
        // A member that has failed may run on beyond a split.
        machines.onVoters(name, member.claimed() == MemberState.LEFT ? 0 : Trailer.voters(member.meta()));
    }

    @Override
    public void leave(long atMostNanos, Runnable then) {
        CompletableFuture<Void> returned = CompletableFuture.allOf(
                List.copyOf(leaders).stream().map(Leader::resign).toArray(CompletableFuture<?>[]::new));
        if (!returned.isDone()) {
            loop.schedule(() -> returned.complete(null), Math.min(atMostNanos, Voter.TERM));
        }
        returned.thenRun(then);
    }

    @Override
    public void afterClosing(Runnable then) {
        then.run();
    }

    @Override
    public long closingNanos() {
        return 0;
    }

    @Override
    public boolean handingOver() {
        return false;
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
        }
        protocol().candidate.release(id, out);
        protocol().claimant.release(id, now(), out);
    }

    /** The protocol's view of the node. */
    private final class Output implements LeaseOutbox, Claimant.Roster {
        @Override
        public long incarnation(String name) {
            Member member = loop.member(name);
            return member == null ? -1 : member.incarnation();
        }

        @Override
        public boolean joining() {
            return context.joining();
        }

        @Override
        public void send(String member, LeaseMessage message) {
            links().send(member, message);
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
                log.debug("{}: has lost the {}", context.name(), request.handle);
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
