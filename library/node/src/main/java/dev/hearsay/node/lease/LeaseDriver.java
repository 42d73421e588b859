package dev.hearsay.node.lease;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.lease.LeaseException;
import dev.hearsay.api.lease.LeaseStatus;
import dev.hearsay.core.Event;
import dev.hearsay.core.Prng;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.ProcessId;
import dev.hearsay.node.arrival.NodeArrival;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.log.ActivityLog;
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.Counters;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.runtime.Voters;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Trailer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link LeaseProtocol} with the node's clock, links and members, and tells each {@link Requester} what has
 * become of its request. Call it on the loop, unless a method says otherwise.
 */
final class LeaseDriver {
    private static final Logger log = LoggerFactory.getLogger(LeaseDriver.class);

    private enum Count {
        LEASES_HELD,
        LEASES_LOST,
        CLAIMS_HELD,
        CLAIMS_LOST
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
    private final ClaimTable table;
    private final Runnable onClaimsChanged;
    private final Counters<Count> counters = new Counters<>("hearsay.", Count.class);
    private final AtomicLong lastId = new AtomicLong();
    private final Output out = new Output();
    private final Map<Long, Request> requests = new LinkedHashMap<>();
    private final Map<Long, Consumer<LeaseStatus>> surveys = new HashMap<>();
    private final Turns turns = new Turns();
    private @Nullable LeaseProtocol protocol;
    private @Nullable LeaseLinks links;
    private @Nullable MajorityWatch majority;

    /** Starts nothing. Any thread. */
    LeaseDriver(FeatureContext context, ClaimTable table, Runnable onClaimsChanged) {
        this.context = context;
        this.loop = context.loop();
        this.voters = context.setup().voters();
        this.table = table;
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

    /** Returns an id for a request. Any thread. */
    long newId() {
        return lastId.incrementAndGet();
    }

    /** Notes who hears the outcome of a request. Nobody is asked yet. */
    void open(long id, List<String> names, Requester requester) {
        requests.put(id, new Request(names, requester));
    }

    void askForLease(long id, String name, long term, boolean waits) {
        protocol().candidate.request(id, name, term, waits, now(), out);
    }

    void askForClaim(long id, List<String> names, boolean waits) {
        protocol().claimant.request(id, names, waits, now(), out);
    }

    long nanosUntilTurn(List<String> names) {
        return turns.delay(names, loop.nanoTime());
    }

    long nanosUntilVoting() {
        return protocol().voter.startingNanos(now());
    }

    /** Runs that after the delay, if the request is still open. */
    void beginAfter(long delay, long id, Runnable begin) {
        if (delay > 0) {
            loop.schedule(() -> beginAfter(0, id, begin), delay);
        } else if (requests.containsKey(id) && !loop.stopped()) {
            begin.run();
        }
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

    LeaseLinks links() {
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

    /** Withdraws a request, and gives back what it holds. */
    void release(long id) {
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
            ActivityLog activity = context.started(ActivityLog.class);
            if (activity != null && handle instanceof Lease lease) {
                activity.onGranted(lease);
            }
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
            onClaimsChanged.run();
        }
    }
}
