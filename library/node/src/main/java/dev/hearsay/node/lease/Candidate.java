package dev.hearsay.node.lease;

import static dev.hearsay.node.lease.Time.MILLISECOND;
import static dev.hearsay.node.lease.Time.SECOND;

import dev.hearsay.api.lease.Leases;
import dev.hearsay.core.Prng;
import dev.hearsay.node.feature.Voters;
import dev.hearsay.node.lease.LeaseMessage.Place;
import dev.hearsay.node.lease.LeaseMessage.Propose;
import dev.hearsay.node.lease.LeaseMessage.Release;
import dev.hearsay.node.lease.LeaseMessage.Turn;
import dev.hearsay.node.lease.LeaseMessage.Verdict;
import dev.hearsay.node.lease.LeaseMessage.Vote;
import dev.hearsay.node.lease.LeaseOutbox.Timer;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gets and renews this member's leases: the proposer of PaxosLease. A round that a majority agrees to gives the lease
 * for 95 % of a term, counted <em>from sending</em>. Every vote began later and lasts a whole term, so the holder stops
 * before any of its voters is free, as long as the clocks' rates differ by less than 5 %.
 *
 * <pre>
 * ASKING  -- a majority agrees -------------------&gt; HOLDING
 * ASKING  -- refusals or silence; it releases ----&gt; WAITING
 * WAITING -- its pause ends, or its turn comes ---&gt; ASKING, as a new attempt
 * HOLDING -- either clock passes the end ---------&gt; LAPSING: lost for good, and released at the monotonic end
 * </pre>
 *
 * <p>Distant voters each go to a candidate near them, however often all retry. So after a collision, a candidate asks the
 * first reachable voter alone, the <em>arbiter</em>, and the others only once it has that vote.
 *
 * <p>Of the requests that wait for one name, only the first asks, and so has a place in the voters' {@link Lines}.
 */
final class Candidate {
    /** How often a holder renews, and how long an attempt waits for a majority. */
    private static final long ROUND = SECOND;

    /** An attempt wins within this time or never, even after a pause: a round for the arbiter, and one for the others. Voters rely on it. */
    static final long WIN_WITHIN = 2 * ROUND;

    /** Long enough for voters that have just started, or for the votes of a dead contender to expire. */
    private static final long TRY_FOR = 2 * Voter.TERM;

    /** A guess at a few round trips in a data centre. Pauses after collisions double from here. */
    private static final long MIN_PAUSE = 20 * MILLISECOND;

    /** Keeps a failover within half a second of the votes' expiry. */
    private static final long MAX_PAUSE = 16 * MIN_PAUSE;

    /** A voter whose last answer is so much older than the others' may be gone. */
    private static final long STALE = 2 * ROUND;

    private enum Phase {
        ASKING,
        WAITING,
        HOLDING,
        LAPSING
    }

    private final Voters voters;
    private final Prng random;
    private final LocalQueues<String, Request> queues = new LocalQueues<>();
    private final Map<Long, Request> requests = new LinkedHashMap<>();
    private final Map<Long, Request> attempts = new HashMap<>();
    private final Map<String, Heard> heard = new LinkedHashMap<>();

    /** A voter's last answer, to whichever attempt. */
    private record Heard(long at, long roundTrip, Tokens tokens, Verdict verdict) {
        boolean votes() {
            return verdict != Verdict.STARTING && verdict != Verdict.DISAGREES && verdict != Verdict.FULL;
        }
    }

    private record Round(Time sent, Map<String, Vote> votes) {
        long count(Verdict verdict) {
            return votes.values().stream()
                    .filter(vote -> vote.verdict() == verdict)
                    .count();
        }
    }

    private static final class Request {
        final long id;
        final String name;
        final boolean waits;
        final long began;
        final long term;

        /** The rounds that may still extend the lease, oldest first. */
        final Deque<Round> rounds = new ArrayDeque<>(4);

        /** The voters that have offered it the lease since its last attempt began. */
        final Set<String> offers = new HashSet<>();

        Phase phase = Phase.WAITING;
        long attempt;
        long token;
        long due;
        long pause = MIN_PAUSE;
        Place place = Place.NONE;
        boolean freed;
        boolean hurried;
        Time until;

        /** Until when attempts begin at the arbiter. Its vote may be a dead candidate's, so that ends after a round. */
        long arbitratedUntil;

        /** The only voter that this attempt has asked; null once it has asked all. */
        @Nullable String arbiter;

        Request(long id, String name, long term, boolean waits, Time now) {
            this.id = id;
            this.name = name;
            this.term = term;
            this.waits = waits;
            this.began = now.nanos();
            this.until = now;
            this.arbitratedUntil = now.nanos();
        }
    }

    /** The random numbers name attempts, so they must differ from those of this member's earlier processes. */
    Candidate(Voters voters, Prng random) {
        this.voters = voters;
        this.random = random;
    }

    static long holdNanos(long term) {
        return term / 100 * 95;
    }

    boolean holdsAny() {
        return requests.values().stream()
                .anyMatch(request -> request.phase == Phase.HOLDING || request.phase == Phase.LAPSING);
    }

    /** Asks for a lease. A request that does not wait ends at the first holder that it meets. */
    void request(long id, String name, long term, boolean waits, Time now, LeaseOutbox out) {
        if (requests.size() >= Leases.MAX_LEASES) {
            out.failed(id, "this member holds or waits for " + Leases.MAX_LEASES + " leases, which is the limit");
            return;
        }
        Request request = new Request(id, name, term, waits, now);
        requests.put(id, request);
        if (!waits || queues.add(name, request)) {
            ask(request, now, out);
        }
    }

    /** Returns the id of the request that is making an attempt, or null if the attempt has ended. */
    @Nullable Long requestOf(long attempt) {
        Request request = attempts.get(attempt);
        return request == null ? null : request.id;
    }

    /** Ends a request in any phase. */
    void release(long id, Time now, LeaseOutbox out) {
        Request request = requests.remove(id);
        if (request == null) {
            return;
        }
        endAttempt(request, out);
        Request next = queues.remove(request.name, request);
        if (next != null) {
            wake(next, now.nanos(), out);
        }
    }

    void onVote(String from, Vote vote, Time now, LeaseOutbox out) {
        if (!voters.names().contains(from)) {
            return;
        }
        heard.put(from, new Heard(now.nanos(), now.nanos() - vote.sent(), vote.tokens(), vote.verdict()));
        Request request = attempts.get(vote.attempt());
        if (request == null || lapses(request, now, out)) {
            return;
        }
        for (Round round : request.rounds) {
            if (round.sent.nanos() == vote.sent()) {
                round.votes.putIfAbsent(from, vote);
                if (request.arbiter == null) {
                    count(request, round, now, out);
                } else {
                    onArbiter(request, round, now, out);
                }
                return;
            }
        }
    }

    /** The arbiter has answered, or has had its time. */
    private void onArbiter(Request request, Round round, Time now, LeaseOutbox out) {
        if (round.count(Verdict.AGREED) > 0) {
            voters.names().stream()
                    .filter(voter -> !voter.equals(request.arbiter))
                    .forEach(voter -> out.send(voter, proposal(request, round.sent)));
            request.arbiter = null;
            wake(request, now.nanos() + ROUND, out);
            return;
        }
        endAttempt(request, out);
        request.phase = Phase.WAITING;
        if (!hasTurn(request) && round.count(Verdict.CONTENDED) + round.count(Verdict.BAD_TOKEN) > 0) {
            backOff(request, now, out);
        } else {
            // One voter cannot tell whether the lease is held.
            request.arbitratedUntil = now.nanos();
            ask(request, now, out);
        }
    }

    private void count(Request request, Round round, Time now, LeaseOutbox out) {
        long agreed = round.count(Verdict.AGREED);
        long counts = request.phase == Phase.HOLDING ? holdNanos(request.term) : WIN_WITHIN;
        if (agreed >= voters.majority() && now.until(round.sent.plus(counts)) > 0) {
            hold(request, round, now, out);
        } else if (request.phase == Phase.HOLDING) {
            return;
        } else if (voters.names().size() - round.votes.size() + agreed < voters.majority()) {
            retry(request, now, out);
        } else if (round.votes.size() >= voters.majority()) {
            // The missing voters decide, and they may be dead. They get about as long as they usually take.
            long patience = voters.names().stream()
                    .filter(voter -> !round.votes.containsKey(voter))
                    .map(heard::get)
                    .mapToLong(last -> last == null || now.nanos() - last.at > STALE ? 0 : 2 * last.roundTrip)
                    .max()
                    .orElse(0);
            wake(request, round.sent.nanos() + Math.min(MAX_PAUSE, MIN_PAUSE + patience), out);
        }
    }

    private void hold(Request request, Round round, Time now, LeaseOutbox out) {
        request.rounds.removeIf(other -> other.sent.nanos() - round.sent.nanos() <= 0);
        request.until = round.sent.plus(holdNanos(request.term));
        out.leased(request.id, request.token, request.until);
        if (request.phase == Phase.ASKING) {
            request.phase = Phase.HOLDING;
            // The first renewal tells the voters that the attempt has won.
            renew(request, now, out);
            // The next request needs its place in the line before the release.
            Request next = queues.remove(request.name, request);
            if (next != null) {
                ask(next, now, out);
            }
        }
    }

    /** With the offers of a majority, an attempt cannot collide. Fewer may be all that come. */
    void onTurn(String from, Turn turn, Time now, LeaseOutbox out) {
        Request first = queues.first(turn.name());
        if (first == null) {
            out.send(from, new Release(turn.name(), Release.DECLINES));
        } else if (voters.names().contains(from)) {
            Heard last = heard.get(from);
            heard.put(from, new Heard(now.nanos(), last == null ? 0 : last.roundTrip, turn.tokens(), Verdict.AGREED));
            first.offers.add(from);
            if (first.phase == Phase.WAITING && hasTurn(first)) {
                ask(first, now, out);
            } else {
                onFreed(first, now, out);
            }
        }
    }

    private boolean hasTurn(Request request) {
        return request.offers.size() >= voters.majority();
    }

    void onFreed(String name, Time now, LeaseOutbox out) {
        Request first = queues.first(name);
        if (first != null) {
            onFreed(first, now, out);
        }
    }

    private void onFreed(Request request, Time now, LeaseOutbox out) {
        if (!request.freed && request.phase == Phase.WAITING) {
            wake(request, now.nanos() + random.delayBelow(MIN_PAUSE), out);
        }
        request.freed = true;
    }

    void onTimer(Timer timer, Time now, LeaseOutbox out) {
        Request request = requests.get(timer.request());
        if (request == null || request.due != timer.at()) {
            return;
        }
        if (request.phase == Phase.WAITING) {
            ask(request, now, out);
        } else if (request.arbiter != null) {
            onArbiter(request, request.rounds.getLast(), now, out);
        } else if (request.phase == Phase.ASKING) {
            retry(request, now, out);
        } else if (request.phase == Phase.LAPSING) {
            release(request.id, now, out);
        } else if (!lapses(request, now, out)) {
            if (!request.rounds.isEmpty()) {
                out.stalled();
            }
            reconnectSilent(request, now, out);
            renew(request, now, out);
        }
    }

    /**
     * Tries new connections when renewals have had no majority for a fifth of the term, and then in each round. A voter whose
     * last answer was slow gets only the first: it may have been paused, but a distant one needs more than a round.
     */
    private void reconnectSilent(Request request, Time now, LeaseOutbox out) {
        long overdue = request.rounds.size() * ROUND - request.term / 5;
        if (overdue < 0) {
            return;
        }
        for (String voter : voters.names()) {
            Heard last = heard.get(voter);
            if (last == null || (now.nanos() - last.at > ROUND && (overdue < ROUND || last.roundTrip < ROUND / 4))) {
                out.reconnect(voter);
            }
        }
    }

    /** Ends a lease whose time is up, so that no late majority revives it. Returns whether it has. */
    private boolean lapses(Request request, Time now, LeaseOutbox out) {
        if (request.phase != Phase.HOLDING || now.until(request.until) > 0) {
            return false;
        }
        request.phase = Phase.LAPSING;
        request.rounds.clear();
        out.lost(request.id);
        // After a jump of the wall clock, the application still counts on the time that it was promised.
        wake(request, request.until.nanos(), out);
        return true;
    }

    private void ask(Request request, Time now, LeaseOutbox out) {
        long latest = heard.values().stream()
                .mapToLong(each -> each.at - now.nanos())
                .max()
                .orElse(0);
        List<Heard> recent = heard.values().stream()
                .filter(each -> each.at - now.nanos() > latest - STALE)
                .toList();
        // An attempt that cannot win would hold its votes for a round, and starve a candidate that can.
        request.token = recent.size() < voters.majority()
                ? Tokens.PROBE
                : Tokens.choose(recent.stream().map(Heard::tokens).toList());
        request.place = request.waits ? place(request, recent) : Place.NONE;
        if (hasTurn(request)) {
            request.arbitratedUntil = now.nanos();
        }
        request.offers.clear();
        request.phase = Phase.ASKING;
        request.freed = false;
        request.attempt = random.nextLong();
        attempts.put(request.attempt, request);
        boolean arbitrated =
                request.arbitratedUntil - now.nanos() > 0 && voters.majority() > 1 && request.token != Tokens.PROBE;
        for (String voter : voters.names()) {
            Heard last = heard.get(voter);
            if (arbitrated && last != null && last.votes() && now.nanos() - last.at <= STALE) {
                request.arbiter = voter;
                request.rounds.add(new Round(now, new LinkedHashMap<>()));
                out.send(voter, proposal(request, now));
                wake(request, now.nanos() + Math.min(ROUND, MIN_PAUSE + 2 * last.roundTrip), out);
                return;
            }
        }
        propose(request, now, out);
        wake(request, now.nanos() + ROUND, out);
    }

    /** The ticket is the voters' median time of the call, so that a candidate's own wall clock gives it no advantage. */
    private static Place place(Request request, List<Heard> recent) {
        long[] times = recent.stream()
                .mapToLong(each -> each.tokens.ceiling() - (each.at - request.began) / 1000)
                .sorted()
                .toArray();
        return Place.of(
                times.length == 0 ? Place.UNKNOWN : times[times.length / 2],
                recent.stream().mapToLong(Heard::roundTrip).max().orElse(0));
    }

    private void renew(Request request, Time now, LeaseOutbox out) {
        propose(request, now, out);
        wake(request, now.nanos() + Math.min(ROUND, request.until.nanos() - now.nanos()), out);
    }

    private void propose(Request request, Time now, LeaseOutbox out) {
        request.rounds.add(new Round(now, new LinkedHashMap<>()));
        toAll(proposal(request, now), out);
    }

    private Propose proposal(Request request, Time sent) {
        boolean renews = request.phase == Phase.HOLDING;
        return new Propose(
                renews,
                voters.digest(),
                request.name,
                request.attempt,
                request.token,
                sent.nanos(),
                request.term,
                renews ? Place.NONE : request.place);
    }

    /** Ends an attempt that has failed, and decides when the next one begins. */
    private void retry(Request request, Time now, LeaseOutbox out) {
        Round round = request.rounds.getLast();
        Collection<Vote> votes = round.votes.values();
        List<Long> waits =
                votes.stream().map(Vote::waitNanos).filter(wait -> wait > 0).toList();
        boolean blocked = !request.freed && !waits.isEmpty() && votes.size() - waits.size() < voters.majority();
        boolean hurries = !request.hurried && round.count(Verdict.BAD_TOKEN) > 0;
        if (votes.size() < voters.majority()
                || (!hurries && round.count(Verdict.HELD) + round.count(Verdict.CONTENDED) == 0)) {
            out.stalled();
        }
        endAttempt(request, out);
        request.phase = Phase.WAITING;
        request.hurried = hurries && !blocked;
        if (round.count(Verdict.CONTENDED) > 0 || (round.count(Verdict.HELD) > 0 && round.count(Verdict.AGREED) > 0)) {
            request.arbitratedUntil = now.nanos() + ROUND;
        }
        if (!request.waits && blocked && round.count(Verdict.HELD) > 0) {
            requests.remove(request.id);
            out.taken(request.id);
        } else if (!request.waits && now.nanos() - request.began >= TRY_FOR) {
            requests.remove(request.id);
            out.failed(
                    request.id,
                    "no majority of the voters has agreed within 10 s (" + describe(round, request.token, now) + ")");
        } else if (hasTurn(request)) {
            ask(request, now, out);
        } else if (blocked) {
            // A voter that was silent may be back before the refusals end.
            long longest = votes.size() < voters.names().size() ? ROUND : Voter.TERM;
            long wait = waits.stream().reduce(longest, Math::min);
            request.pause = MIN_PAUSE;
            wake(request, now.nanos() + wait + random.delayBelow(MIN_PAUSE), out);
        } else if (hurries) {
            // During a pause, contenders would raise the floors that this attempt has just learned.
            ask(request, now, out);
        } else {
            backOff(request, now, out);
        }
    }

    private void backOff(Request request, Time now, LeaseOutbox out) {
        wake(request, now.nanos() + random.delayBelow(request.pause), out);
        request.pause = Math.min(MAX_PAUSE, 2 * request.pause);
    }

    private String describe(Round round, long token, Time now) {
        return voters.names().stream()
                .map(voter -> {
                    Vote vote = round.votes.get(voter);
                    Heard last = heard.get(voter);
                    // A round ends as soon as it is lost, which may be before a healthy voter has answered.
                    boolean late = last != null && now.nanos() - last.at <= STALE;
                    return voter + ": "
                            + (vote == null
                                    ? (late ? "reachable" : "no answer")
                                    : switch (vote.verdict()) {
                                        case DISAGREES -> "members name different voters";
                                        case BAD_TOKEN ->
                                            token == Tokens.PROBE ? "agreed" : "the voters' clocks disagree";
                                        case FULL -> "at its limit of " + Voter.MAX_VOTES + " leases";
                                        default -> vote.verdict().name().toLowerCase(Locale.ROOT);
                                    });
                })
                .collect(Collectors.joining("; "));
    }

    private void endAttempt(Request request, LeaseOutbox out) {
        request.rounds.clear();
        request.arbiter = null;
        if (attempts.remove(request.attempt, request)) {
            toAll(new Release(request.name, request.attempt), out);
        }
    }

    private void toAll(LeaseMessage message, LeaseOutbox out) {
        voters.names().forEach(voter -> out.send(voter, message));
    }

    private static void wake(Request request, long at, LeaseOutbox out) {
        request.due = at;
        out.schedule(new Timer(Timer.Kind.LEASE, request.id, at));
    }
}
