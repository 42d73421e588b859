package dev.hearsay.node.lease;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.lease.LeaseException;
import dev.hearsay.api.lease.LeaseStatus;
import dev.hearsay.core.Event;
import dev.hearsay.core.Prng;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.Voters;
import dev.hearsay.node.log.ActivityLog;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.EnumCounters;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.state.NodeSharedState;
import dev.hearsay.node.state.transfer.StateFetches.Mark;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Trailer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link LeaseProtocol} with the node's clock, links and members, and tells each {@link Requester} what has
 * become of its request. Call it on the loop, unless a method says otherwise.
 */
final class LeaseDriver {
    private static final Logger log = LoggerFactory.getLogger(LeaseDriver.class);

    /** How long a winner may keep others waiting while it fetches state. It doubles with each attempt of a request. */
    private static final long FIRST_PATIENCE = 2 * Time.SECOND;

    /** A request that does not wait fails after this patience, which makes 14 s in all. */
    private static final long MAX_PATIENCE = 4 * FIRST_PATIENCE;

    /** Long enough for a waiting member in a data centre to take the votes that a winner has given back. */
    private static final long YIELD = 40 * Time.MILLISECOND;

    private enum Count {
        LEASES_HELD,
        LEASES_LOST,
        CLAIMS_HELD,
        CLAIMS_LOST
    }

    private static final class Request {
        final LockCall call;
        final Requester requester;

        @Nullable Handle handle;

        /** Whether it has been taken from the protocol for a moment. */
        boolean yields;

        Acquisition acquisition = new Acquisition(0);
        long patience = FIRST_PATIENCE;
        Runnable cancelPatience = () -> {};

        /** Set between the win and the grant. It makes the handle, or returns null while this member lacks state. */
        @Nullable Supplier<@Nullable Handle> won;

        Request(LockCall call, Requester requester) {
            this.call = call;
            this.requester = requester;
        }

        boolean waitsBehind(Request first) {
            return call.waits()
                    && handle == null
                    && won == null
                    && call.isLease() == first.call.isLease()
                    && call.names().equals(first.call.names());
        }

        void endAcquisition() {
            cancelPatience.run();
            won = null;
            acquisition = new Acquisition(0);
        }
    }

    private final FeatureContext context;
    private final NodeLoop loop;
    private final Voters voters;
    private final ClaimTable table;
    private final Runnable onClaimsChanged;
    private final EnumCounters<Count> counters = new EnumCounters<>("hearsay.", Count.class);
    private final AtomicLong lastId = new AtomicLong();
    private final Output out = new Output(false);
    private final Output releasing = new Output(true);
    private final Map<Long, Request> requests = new LinkedHashMap<>();
    private final Map<Long, Consumer<LeaseStatus>> surveys = new HashMap<>();
    final NestedHolds nested;
    private @Nullable LeaseProtocol protocol;
    private @Nullable Visibility visibility;
    private @Nullable LeaseLinks links;
    private @Nullable MajorityWatch majority;

    /** Starts nothing. Any thread. */
    LeaseDriver(FeatureContext context, ClaimTable table, Runnable onClaimsChanged) {
        this.context = context;
        this.loop = context.loop();
        this.voters = context.setup().voters();
        this.table = table;
        this.nested = new NestedHolds(context.name(), loop);
        this.onClaimsChanged = onClaimsChanged;
    }

    /** Starts the protocol, unless a request or a message has done so. */
    void start() {
        protocol();
    }

    /** Ends all that is held. */
    void stop() {
        for (Request request : requests.values()) {
            if (request.handle != null) {
                request.handle.end();
                request.requester.onLost();
            }
        }
    }

    /** Any thread. */
    void addFigures(Map<String, Object> figures) {
        counters.addTo(figures);
    }

    /** Returns whether a lease or claim has been granted and not given back. */
    boolean holdsAny() {
        return requests.values().stream().anyMatch(request -> request.handle != null);
    }

    private boolean holdsLease() {
        return requests.values().stream().anyMatch(request -> request.handle instanceof Lease lease && lease.isHeld());
    }

    /** Returns an id for a request. Any thread. */
    long newId() {
        return lastId.incrementAndGet();
    }

    /** Asks for a lease or claim, and tells the requester the outcome. */
    void request(long id, LockCall call, Requester requester) {
        requests.put(id, new Request(call, requester));
        ask(id, call);
    }

    private void ask(long id, LockCall call) {
        if (call.isLease()) {
            protocol().candidate.request(id, call.names().getFirst(), call.termNanos(), call.waits(), now(), out);
        } else {
            protocol().claimant.request(id, call.names(), call.waits(), now(), out);
        }
    }

    long nanosUntilVoting() {
        return protocol().voter.startingNanos(now());
    }

    /** See {@link VoterArrival#whenListed}. */
    void whenListed(Runnable action) {
        visibility().arrival.whenListed(action);
    }

    /** Withdraws a request, unless it is granted. */
    void giveUp(long id) {
        Request request = requests.get(id);
        if (request != null && request.handle == null && !loop.stopped()) {
            release(id);
            request.requester.onTaken();
        }
    }

    void beginSurvey(String name, Consumer<LeaseStatus> then) {
        long id = newId();
        surveys.put(id, then);
        protocol().surveys.begin(id, name, now(), out);
    }

    void onEvents(List<Event> events) {
        for (Event event : events) {
            if (protocol != null && event instanceof Event.MemberEvent about) {
                follow(protocol, about.member().name());
                requireNonNull(majority).check();
            }
        }
        if (visibility != null && events.stream().anyMatch(Event.MemberEvent.class::isInstance)) {
            // In a later turn, because a fetch may be merging a page in this one.
            loop.command(this::stopWaitingForDeparted);
        }
    }

    /** A claim waits for the state of live members only. */
    private void stopWaitingForDeparted() {
        visibility().fetches.review();
        List.copyOf(requests.keySet()).forEach(this::grantIfCurrent);
    }

    private void follow(LeaseProtocol machines, String name) {
        Member member = loop.member(name);
        if (member == null) {
            machines.claimant.onMember(name, false, now(), out);
            machines.claimant.onReaped(name);
            machines.guard.onVoters(name, 0, false, now(), out);
            return;
        }
        boolean hasLeases = Trailer.decode(member.meta()).capabilities().contains(Capability.LEASES);
        machines.claimant.onMember(name, hasLeases && mustAnswer(member), now(), out);
        visibility().arrival.onMember(name, machines.voter.startingNanos(now()));
        // A member that has failed may run on beyond a split.
        machines.guard.onVoters(
                name,
                member.claimed() == MemberState.LEFT ? 0 : voters.digestOf(member.meta()),
                voters.needConsentOf(member.meta()),
                now(),
                out);
    }

    /**
     * Returns whether a claim or a greeting waits for the member. Leases go by what the cluster believes, and not by
     * {@code Presence}, which adds this member's own view: a firewall can refuse a dial to a running holder, and a damped
     * member counts as running there even during its announced restart.
     */
    static boolean mustAnswer(Member member) {
        return member.claimed().live() && Trailer.decode(member.meta()).restartSeconds() == 0;
    }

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
            context.feature(NodePresence.class).onRestarted(member -> made.claimant.onLinkDown(member, now(), out));
            visibility = new Visibility(
                    context,
                    seed,
                    (member, message) -> links().send(member, message),
                    made.claimant::takesPart,
                    this::onAgreed);
            loop.snapshot().members().forEach(member -> follow(made, member.name()));
            majority = new MajorityWatch(
                    loop,
                    () -> voters.lackMajority(loop) || !made.guard.dissenters().isEmpty(),
                    then -> beginSurvey(Surveys.ANY_NAME, then));
            majority.check();
        }
        return protocol;
    }

    private Visibility visibility() {
        protocol();
        return requireNonNull(visibility);
    }

    private void onMessage(String from, LeaseMessage received) {
        protocol().voter.disputed(visibility().arrival.isDisputed() || context.isNameTaken());
        visibility().onMessage(from, received, message -> protocol().onMessage(from, message, now(), out));
    }

    LeaseLinks links() {
        if (links == null) {
            links = new LeaseLinks(
                    context.links(),
                    context.name(),
                    this::onMessage,
                    member -> protocol().claimant.onLinkDown(member, now(), out));
            context.links().listen(links);
        }
        return links;
    }

    /** Withdraws a request, and gives back what it holds. */
    void release(long id) {
        Request request = requests.remove(id);
        if (request != null && request.handle != null) {
            onEnded(request.call, request.handle);
            if (request.handle instanceof Handle.OfLease lease && lease.endangered()) {
                reportLoss(lease);
            }
        }
        returnVotes(id, request != null && request.handle != null ? releasing : out);
    }

    private void onEnded(LockCall call, Handle handle) {
        counters.add(call.isLease() ? Count.LEASES_HELD : Count.CLAIMS_HELD, -1);
        nested.onEnded(call);
        handle.end();
    }

    private void returnVotes(long id, Output output) {
        protocol().candidate.release(id, now(), output);
        protocol().claimant.release(id, now(), output);
    }

    // ---- from the win to the grant

    private void onAgreed(String voter, long attempt, Mark mark) {
        Long id = protocol().requestOf(attempt);
        Request request = id == null ? null : requests.get(id);
        if (id != null && request != null && request.handle == null) {
            if (request.acquisition.attempt != attempt) {
                request.acquisition = new Acquisition(attempt);
            }
            request.acquisition.onVote(voter, mark);
            grantIfCurrent(id);
        }
    }

    private void onWon(long id, Request request, Supplier<@Nullable Handle> won) {
        boolean renewed = request.won != null;
        request.won = won;
        grantIfCurrent(id);
        if (!renewed && request.handle == null) {
            request.cancelPatience = loop.schedule(() -> startOver(id), request.patience);
        }
    }

    private void grantIfCurrent(long id) {
        Request request = requests.get(id);
        if (request == null || request.won == null) {
            return;
        }
        Acquisition acquisition = request.acquisition;
        acquisition.compare(visibility().fetches::includes);
        Handle handle = request.won.get();
        if (handle != null) {
            grant(request, handle);
            return;
        }
        BooleanSupplier wanted = () -> requests.containsKey(id) && request.handle == null;
        acquisition.fetch((voter, mark) -> visibility().fetches.await(voter, mark, wanted, fetched -> {
            acquisition.onFetchEnded(voter, fetched);
            grantIfCurrent(id);
        }));
    }

    private void grant(Request request, Handle handle) {
        request.endAcquisition();
        request.handle = handle;
        nested.onGranted(request.call, handle);
        counters.add(handle instanceof Lease ? Count.LEASES_HELD : Count.CLAIMS_HELD, 1);
        if (handle instanceof Lease) {
            context.feature(NodeSharedState.class).awaitVotersWhile(this::holdsLease);
        }
        ActivityLog activity = context.started(ActivityLog.class);
        if (activity != null && handle instanceof Lease lease) {
            activity.onGranted(lease);
        }
        request.requester.onGranted(handle);
    }

    /** Gives back the votes of a winner that lacks state, so that a member which has it can go first. Its fetches go on. */
    private void startOver(long id) {
        Request request = requests.get(id);
        if (request == null || loop.stopped()) {
            return;
        }
        request.endAcquisition();
        // The requests that wait behind it lack the same state, and would each keep the lock from the other members.
        List<Long> yielding = new ArrayList<>();
        requests.forEach((other, each) -> {
            if (other == id || each.waitsBehind(request)) {
                yielding.add(other);
            }
        });
        for (long each : yielding) {
            requireNonNull(requests.get(each)).yields = true;
            returnVotes(each, out);
        }
        if (request.call.waits() || request.patience < MAX_PATIENCE) {
            request.patience = Math.min(MAX_PATIENCE, 2 * request.patience);
        } else {
            out.failed(id, "this member has not received the shared state of earlier holders in time");
        }
        loop.schedule(() -> yielding.forEach(this::askAgain), YIELD);
    }

    private void askAgain(long id) {
        Request request = requests.get(id);
        if (request != null && request.yields && !loop.stopped()) {
            request.yields = false;
            ask(id, request.call);
        }
    }

    private void reportLoss(Handle lease) {
        loop.conditions()
                .observe(
                        ConditionKind.LEASE_LOST,
                        "the " + lease + " was not renewed in time",
                        "check the voters, the network and this process's pauses, and whether the job has finished");
    }

    /** The protocol's view of the node. */
    private final class Output implements LeaseOutbox, Claimant.MemberDetails {
        private final boolean endsGrant;

        Output(boolean endsGrant) {
            this.endsGrant = endsGrant;
        }

        @Override
        public void watch(String name) {
            context.feature(NodePresence.class).watch(name);
        }

        @Override
        public boolean joining() {
            return context.isApart();
        }

        @Override
        public void send(String member, LeaseMessage message) {
            visibility().send(member, message, endsGrant);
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
        public void claimStalled(String name, String member) {
            loop.conditions()
                    .observe(
                            ConditionKind.CLAIM_STALLED,
                            "the claim of '" + name + "' waits for member '" + member
                                    + "', which counts as live but does not answer",
                            "check TCP between the two members, or stop that member");
        }

        @Override
        public void schedule(Timer timer) {
            Runnable fire = () -> {
                if (!loop.stopped()) {
                    protocol().onTimer(timer, now(), out);
                }
            };
            loop.schedule(fire, Math.max(0, timer.at() - loop.nanoTime()));
        }

        @Override
        public void leased(long id, long token, Time until) {
            Request request = requests.get(id);
            if (request != null && request.handle == null) {
                requireNonNull(majority).onGranted();
                String name = request.call.names().getFirst();
                onWon(
                        id,
                        request,
                        () -> request.acquisition.hasStateOf(voters.majority()) && now().until(until) > 0
                                ? new Handle.OfLease(context, name, token, until, () -> release(id))
                                : null);
            } else if (request != null && request.handle instanceof Handle.OfLease lease && !lease.renew(until)) {
                lost(id);
                loop.schedule(() -> release(id), Math.max(0, until.nanos() - loop.nanoTime()));
            }
        }

        @Override
        public void claimed(long id, long token, int agreed) {
            Request request = requireNonNull(requests.get(id));
            onWon(
                    id,
                    request,
                    () -> request.acquisition.hasStateOfAll(protocol().claimant::takesPart)
                            ? new Handle.OfClaim(context, request.call.names(), token, agreed, () -> release(id))
                            : null);
        }

        @Override
        public void taken(long id) {
            requireNonNull(requests.remove(id)).requester.onTaken();
        }

        @Override
        public void failed(long id, String reason) {
            Request request = requests.remove(id);
            if (request != null) {
                String message = "cannot get '" + request.call.names().get(0) + "': " + reason;
                request.requester.onFailed(new LeaseException(
                        message, false, !context.lifecycle().phase().departing()));
            }
        }

        @Override
        public void lost(long id) {
            Request request = requests.get(id);
            if (request != null && request.handle == null) {
                request.endAcquisition();
                loop.command(() -> startOver(id));
            } else if (request != null && request.handle != null) {
                requests.remove(id);
                counters.add(request.call.isLease() ? Count.LEASES_LOST : Count.CLAIMS_LOST, 1);
                if (request.call.isLease()) {
                    reportLoss(request.handle);
                } else {
                    log.debug("{}: has lost the {}", context.name(), request.handle);
                }
                onEnded(request.call, request.handle);
                request.requester.onLost();
            }
        }

        @Override
        public void surveyed(long id, LeaseStatus status) {
            requireNonNull(surveys.remove(id)).accept(status);
        }

        @Override
        public void claimsChanged() {
            onClaimsChanged.run();
        }
    }
}
