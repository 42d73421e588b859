package dev.hearsay.node.lease;

import static dev.hearsay.node.lease.Time.MILLISECOND;
import static dev.hearsay.node.lease.Time.SECOND;

import dev.hearsay.api.lease.Leases;
import dev.hearsay.core.Prng;
import dev.hearsay.node.lease.ClaimTable.Entry;
import dev.hearsay.node.lease.LeaseMessage.Answer;
import dev.hearsay.node.lease.LeaseMessage.Ask;
import dev.hearsay.node.lease.LeaseMessage.Drop;
import dev.hearsay.node.lease.LeaseMessage.Held;
import dev.hearsay.node.lease.LeaseMessage.OfClaims;
import dev.hearsay.node.lease.LeaseMessage.Place;
import dev.hearsay.node.lease.LeaseMessage.Sync;
import dev.hearsay.node.lease.LeaseMessage.Verdict;
import dev.hearsay.node.lease.LeaseMessage.Want;
import dev.hearsay.node.lease.LeaseOutbox.Timer;
import dev.hearsay.node.lease.Wishes.Wish;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes this member's claims, and votes on those of the others. A claim needs the vote of every live member. Two members
 * that see each other therefore cannot both hold a name: each would refuse the other.
 *
 * <p>They could both fail, though. So an attempt first asks the live member with the lowest name, which lets one
 * contender through. Before that, it asks the holder that it knows of, because only a holder's own refusal is sure to
 * be current.
 *
 * <p>Waiters take turns. Of this member's requests for the same names, the first announces its {@linkplain Wishes wish}, and
 * begins no attempt while an earlier wish could be granted. Only acquainted members hear of a wish, so that waiting opens no
 * link. That includes every member that has held a claim, and so could otherwise win again and again.
 *
 * <p>Nothing is renewed. A member's votes end when it drops them or counts as failed. Whenever two members may have
 * missed something (a join, a broken link, a restart), they exchange their own claims in full. That is also how
 * the holders of a healed split meet, and the lower token gives way.
 */
final class Claimant {
    /** Each claim needs a link to every member, and a node has 1,024 by default. */
    static final int MAX_MEMBERS = 500;

    /** The most names of all members together. Attempts beyond it are refused. */
    static final int MAX_NAMES = 100_000;

    /** Long enough for the failure detector to give up a silent member. */
    private static final long TRY_FOR = 30 * SECOND;

    /** How long a third member may insist on a holder before it is believed. News of a release or failure is faster. */
    private static final long DOUBT_FOR = 2 * SECOND;

    /** A guess at a few round trips in a data centre. Pauses after collisions double from here. */
    private static final long MIN_PAUSE = 10 * MILLISECOND;

    private static final long MAX_PAUSE = 16 * MIN_PAUSE;

    /** How long an attempt keeps its votes while a member is silent. It doubles, so that a slow member is heard. */
    private static final long PATIENCE = 2 * SECOND;

    /** How soon a broken link or a restart is followed up. */
    private static final long REPAIR_EVERY = 250 * MILLISECOND;

    /** What the member list says beyond who takes part. */
    interface MemberDetails {
        /** Asks for {@link #onLinkDown} when the member restarts, even if nobody has seen it fail. */
        void watch(String member);

        /** Returns whether this member may not have met its cluster yet. */
        boolean joining();
    }

    private final String self;
    private final ClaimTable table;
    private final MemberDetails details;
    private final Prng random;
    private final NavigableSet<String> members = new TreeSet<>();
    private final Map<Long, Request> requests = new LinkedHashMap<>();
    private final Map<Long, Request> attempts = new LinkedHashMap<>();

    private final LocalQueues<List<String>, Request> queues = new LocalQueues<>();
    private final Wishes wishes;

    /** The requests that have announced a wish, by its id. */
    private final Map<Long, Request> wishing = new HashMap<>();

    /** The members that have exchanged messages with this one. */
    private final Set<String> acquainted = new LinkedHashSet<>();

    private final Set<String> brokenLinks = new HashSet<>();
    private boolean repairDue;
    private int requestedNames;
    private long highestToken;
    private long highestTicket;
    private long lastRoundTrip;

    private static final class Request {
        final long id;
        final List<String> names;
        final boolean waits;
        final long began;
        final Set<String> asked = new LinkedHashSet<>();
        final Set<String> unanswered = new LinkedHashSet<>();
        long attempt;
        long token;
        long due;
        long askedAt;
        long pause = MIN_PAUSE;
        long ticket;
        boolean held;
        long patience = PATIENCE;

        /** The member that the last attempt has waited for in vain. It is asked first, which blocks nobody else. */
        @Nullable String silent;

        /** Null until it has had to wait. */
        @Nullable Want wish;

        /** Whether it has made an attempt since it announced its wish. If that fails, others may have let the wish lapse. */
        boolean tried;

        /** The earlier wish that it lets go first, and until when. */
        @Nullable Wish yieldsTo;

        long yieldsUntil;

        Request(long id, List<String> names, boolean waits, long began) {
            this.id = id;
            this.names = names;
            this.waits = waits;
            this.began = began;
        }
    }

    /** The random numbers name attempts, so they must differ from those of this member's earlier processes. */
    Claimant(String self, ClaimTable table, MemberDetails details, Prng random) {
        this.self = self;
        this.table = table;
        this.wishes = new Wishes(table);
        this.details = details;
        this.random = random;
    }

    // ---- this member's requests

    /** Asks for distinct names. A request that does not wait ends at the first holder that it meets. */
    void request(long id, List<String> names, boolean waits, Time now, LeaseOutbox out) {
        if (requestedNames + names.size() > Leases.MAX_CLAIMS) {
            out.failed(id, "this member would claim more than " + Leases.MAX_CLAIMS + " names, which is the limit");
            return;
        }
        Request request = new Request(id, names, waits, now.nanos());
        requests.put(id, request);
        requestedNames += names.size();
        highestTicket = Math.max(highestTicket, highestToken) + 1;
        request.ticket = highestTicket;
        if (!waits || queues.add(names, request)) {
            begin(request, now, out);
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
        if (request != null) {
            requestedNames -= request.names.size();
            endAttempt(request, now, out);
            Request next = stopWaiting(request, out);
            if (next != null) {
                wake(next, now.nanos(), out);
            }
        }
    }

    void onTimer(Timer timer, Time now, LeaseOutbox out) {
        Request request = requests.get(timer.request());
        if (request == null || request.due != timer.at() || request.held) {
            return;
        }
        if (!request.waits && now.nanos() - request.began >= TRY_FOR) {
            String reason = request.unanswered.isEmpty()
                    ? "the members have not agreed"
                    : "member '" + request.unanswered.iterator().next() + "' counts as live, but has not answered";
            fail(request, reason + " within 30 s", now, out);
        } else if (!attempts.containsKey(request.attempt)) {
            begin(request, now, out);
        } else if (request.asked.size() > 1) {
            String silent = request.unanswered.iterator().next();
            endAttempt(request, now, out);
            request.silent = silent;
            request.patience = Math.min(TRY_FOR, 2 * request.patience);
            begin(request, now, out);
        } else {
            if (now.nanos() - request.askedAt >= TRY_FOR) {
                request.unanswered.forEach(member -> out.claimStalled(request.names.get(0), member));
            }
            awaitAnswers(request, now, out);
        }
    }

    private static void awaitAnswers(Request request, Time now, LeaseOutbox out) {
        long left = request.waits ? Long.MAX_VALUE : request.began + TRY_FOR - now.nanos();
        wake(request, now.nanos() + Math.min(request.patience, left), out);
    }

    private void begin(Request request, Time now, LeaseOutbox out) {
        if (!members.contains(self)) {
            fail(request, "this member has left the cluster", now, out);
        } else if (members.size() > MAX_MEMBERS) {
            fail(request, "claims work among at most " + MAX_MEMBERS + " live members: use a lease", now, out);
        } else if (details.joining()) {
            pause(request, now, out);
        } else if (!request.waits || !standsBack(request, now, out)) {
            request.tried = true;
            request.attempt = random.nextLong();
            request.token = now.wallMicros();
            attempts.put(request.attempt, request);
            advance(request, now, out);
            if (!request.unanswered.isEmpty()) {
                awaitAnswers(request, now, out);
            }
        }
    }

    /** Asks whoever is next, or takes the claim if all have agreed. No answer is outstanding. */
    private void advance(Request request, Time now, LeaseOutbox out) {
        Entry rival = rival(self, request.attempt, request.names);
        String first = rival != null && rival.held() ? rival.member() : members.first();
        if (request.silent != null && members.contains(request.silent)) {
            first = request.silent;
        }
        request.silent = null;
        request.askedAt = now.nanos();
        Collection<String> next = request.asked.contains(first) ? members : List.of(first);
        if (next.contains(self) && request.asked.add(self)) {
            request.unanswered.add(self);
            onAnswer(self, vote(self, ask(request)), now, out);
            return;
        }
        for (String member : next) {
            if (request.asked.add(member)) {
                request.unanswered.add(member);
                send(member, ask(request), out);
            }
        }
        if (request.unanswered.isEmpty()) {
            request.held = true;
            Held claim = new Held(request.attempt, request.token, members.size(), request.names);
            record(new Entry(self, claim), now, out);
            toOthers(members, claim, out);
            Request successor = stopWaiting(request, out);
            if (successor != null) {
                sleep(successor, out);
            }
            out.claimed(request.id, request.token, members.size());
        }
    }

    private static Ask ask(Request request) {
        return new Ask(request.attempt, request.token, request.names);
    }

    private void onAnswer(String from, Answer answer, Time now, LeaseOutbox out) {
        Request request = attempts.get(answer.attempt());
        if (request == null || !request.unanswered.remove(from)) {
            return;
        }
        lastRoundTrip = from.equals(self) ? lastRoundTrip : now.nanos() - request.askedAt;
        boolean believed = answer.verdict() == Verdict.HELD_ELSEWHERE && now.nanos() - request.began >= DOUBT_FOR;
        if (answer.verdict() == Verdict.AGREED) {
            request.token = Math.max(request.token, answer.token());
            if (request.unanswered.isEmpty()) {
                advance(request, now, out);
            }
        } else if (answer.verdict() == Verdict.FULL) {
            fail(request, "member '" + from + "' knows of " + MAX_NAMES + " claimed names, the limit", now, out);
        } else if (!request.waits && (answer.verdict() == Verdict.HELD || believed)) {
            release(request.id, now, out);
            out.taken(request.id);
        } else {
            endAttempt(request, now, out);
            if (request.waits && table.isTakenFor(self, request.names)) {
                sleep(request, out);
                return;
            }
            if (request.waits && request.wish == null) {
                announce(request, out);
            }
            pause(request, now, out);
        }
    }

    private void fail(Request request, String reason, Time now, LeaseOutbox out) {
        release(request.id, now, out);
        out.failed(request.id, reason);
    }

    private void endAttempt(Request request, Time now, LeaseOutbox out) {
        if (attempts.remove(request.attempt, request)) {
            toOthers(request.held ? members : request.asked, new Drop(request.attempt), out);
            request.asked.clear();
            request.unanswered.clear();
            forget(self, request.attempt, now, out);
        }
    }

    private void pause(Request request, Time now, LeaseOutbox out) {
        wake(request, now.nanos() + random.delayBelow(request.pause), out);
        request.pause = Math.min(MAX_PAUSE, 2 * request.pause);
    }

    private static void wake(Request request, long at, LeaseOutbox out) {
        request.due = at;
        out.schedule(new Timer(Timer.Kind.CLAIM, request.id, at));
    }

    // ---- taking turns

    /** Returns whether a request has to wait before an attempt, and arranges that. */
    private boolean standsBack(Request request, Time now, LeaseOutbox out) {
        if (table.isTakenFor(self, request.names)) {
            // Without rivals it asks the holder, which may have just released.
            boolean inLine = !wishes.overlapping(request.names).isEmpty();
            if (inLine) {
                sleep(request, out);
            }
            return inLine;
        }
        Wish ahead = wishes.aheadOf(new Wish(self, new Want(0, request.ticket, 0, request.names)));
        if (ahead == null) {
            request.yieldsTo = null;
            return false;
        }
        if (!ahead.equals(request.yieldsTo)) {
            request.yieldsTo = ahead;
            request.yieldsUntil = now.nanos() + Place.graceNanos(ahead.want().graceMillis());
        }
        if (request.wish == null) {
            announce(request, out);
        }
        if (request.yieldsUntil - now.nanos() > 0) {
            wake(request, request.yieldsUntil, out);
        } else {
            // That member is paused, dead or stuck. This wakes the request again.
            forgetWishes(ahead.member(), now, out);
        }
        return true;
    }

    /** Lets a request wait for the end of the claims that are in its way. */
    private void sleep(Request request, LeaseOutbox out) {
        // The timer of an ended attempt must not wake it.
        request.due = request.began - 1;
        request.pause = MIN_PAUSE;
        request.yieldsTo = null;
        if (request.wish == null || request.tried) {
            announce(request, out);
        }
    }

    private void announce(Request request, LeaseOutbox out) {
        long id = request.wish == null ? random.nextLong() : request.wish.id();
        int graceMillis = Place.of(request.ticket, lastRoundTrip).graceMillis();
        request.wish = new Want(id, request.ticket, graceMillis, request.names);
        request.tried = false;
        wishing.put(id, request);
        wishes.put(self, request.wish);
        toAcquainted(request.wish, out);
    }

    /** Returns the request that becomes the first in the queue by that, or null. */
    private @Nullable Request stopWaiting(Request request, LeaseOutbox out) {
        if (request.wish != null) {
            long id = request.wish.id();
            request.wish = null;
            wishing.remove(id);
            wishes.remove(self, id);
            toAcquainted(new Drop(id), out);
        }
        return queues.remove(request.names, request);
    }

    private void onWant(String from, Want want) {
        highestTicket = Math.max(highestTicket, want.ticket());
        if (wishes.size() + want.names().size() <= MAX_NAMES) {
            wishes.put(from, want);
        }
    }

    private void forgetWishes(String member, Time now, LeaseOutbox out) {
        wishes.of(member).forEach(want -> forgetWish(member, want.id(), now, out));
    }

    private void forgetWish(String member, long id, Time now, LeaseOutbox out) {
        Want want = wishes.remove(member, id);
        if (want != null) {
            wakeWaiters(want.names(), now, out);
        }
    }

    /** Has this member's waiters look again, the earliest first, because a claim or wish for the names has come or gone. */
    private void wakeWaiters(List<String> names, Time now, LeaseOutbox out) {
        for (Wish wish : wishing.isEmpty() ? List.<Wish>of() : wishes.overlapping(names)) {
            Request request =
                    wish.member().equals(self) ? wishing.get(wish.want().id()) : null;
            if (request != null && !attempts.containsKey(request.attempt)) {
                wake(request, now.nanos(), out);
            }
        }
    }

    private void toAcquainted(OfClaims message, LeaseOutbox out) {
        for (String member : acquainted) {
            if (hearsWishes(member)) {
                out.send(member, message);
            }
        }
    }

    private void sendWishes(String member, LeaseOutbox out) {
        if (!wishing.isEmpty() && hearsWishes(member)) {
            wishes.of(self).forEach(want -> out.send(member, want));
        }
    }

    private boolean hearsWishes(String member) {
        return !member.equals(self) && members.contains(member);
    }

    // ---- votes

    void onMessage(String from, OfClaims message, Time now, LeaseOutbox out) {
        meet(from, out);
        switch (message) {
            case Ask ask -> send(from, vote(from, ask), out);
            case Answer answer -> onAnswer(from, answer, now, out);
            case Drop drop -> {
                forget(from, drop.attempt(), now, out);
                forgetWish(from, drop.attempt(), now, out);
            }
            // Nothing would end its claims. They are exchanged when it counts as live again.
            case Held _, Want _, Sync _ when !members.contains(from) -> {}
            case Held claim -> {
                if (!onHeld(from, claim, now, out)) {
                    sync(from, false, out);
                }
            }
            case Want want -> onWant(from, want);
            case Sync sync -> onSync(from, sync, now, out);
        }
    }

    private Answer vote(String from, Ask ask) {
        Entry rival = rival(from, ask.attempt(), ask.names());
        Verdict verdict;
        if (rival != null && rival.held()) {
            verdict = rival.member().equals(self) ? Verdict.HELD : Verdict.HELD_ELSEWHERE;
        } else if (rival != null || !members.contains(from)) {
            verdict = Verdict.CONTENDED;
        } else if (table.size() + ask.names().size() > MAX_NAMES) {
            verdict = Verdict.FULL;
        } else {
            verdict = Verdict.AGREED;
            highestToken = Math.max(highestToken + 1, ask.token());
            if (table.find(from, ask.attempt()) == null) {
                table.put(new Entry(from, new Held(ask.attempt(), 0, 0, ask.names())));
            }
        }
        return new Answer(ask.attempt(), verdict, highestToken);
    }

    /**
     * Returns what stands in an attempt's way: this member's claim if there is one, else another's, else an attempt. The
     * claims of one member may overlap, but it cannot have a name twice.
     */
    private @Nullable Entry rival(String member, long attempt, List<String> names) {
        Stream<Entry> own = member.equals(self) ? table.at(names) : Stream.empty();
        return Stream.concat(
                        own.filter(entry -> entry.claim().attempt() != attempt),
                        table.overlapping(names).filter(entry -> !entry.member().equals(member)))
                .max(Comparator.comparing(Entry::held)
                        .thenComparing(entry -> entry.member().equals(self)))
                .orElse(null);
    }

    /** Records another member's claim, and ends those of this member that lose against it. Returns false if one wins. */
    private boolean onHeld(String from, Held claim, Time now, LeaseOutbox out) {
        Entry theirs = new Entry(from, claim);
        if (table.size() < MAX_NAMES || table.find(from, claim.attempt()) != null) {
            record(theirs, now, out);
        }
        boolean stands = true;
        List<Entry> overlapping = table.overlapping(claim.names())
                .filter(entry -> entry.held() && entry.member().equals(self))
                .toList();
        for (Entry ours : overlapping) {
            Request request = attempts.get(ours.claim().attempt());
            if (Entry.RANK.compare(ours, theirs) > 0) {
                stands = false;
            } else if (request != null) {
                out.lost(request.id);
                release(request.id, now, out);
            }
        }
        return stands;
    }

    private void record(Entry entry, Time now, LeaseOutbox out) {
        highestToken = Math.max(highestToken, entry.claim().token());
        if (!entry.equals(table.find(entry.member(), entry.claim().attempt()))) {
            table.put(entry);
            out.claimsChanged();
            wakeWaiters(entry.claim().names(), now, out);
        }
    }

    private void forget(String member, long attempt, Time now, LeaseOutbox out) {
        Entry entry = table.remove(member, attempt);
        if (entry != null && entry.held()) {
            out.claimsChanged();
            wakeWaiters(entry.claim().names(), now, out);
        }
    }

    // ---- members and links

    /** Takes note of whether a member is live and knows claims. Repeating it has no effect. */
    void onMember(String member, boolean takesPart, Time now, LeaseOutbox out) {
        if (takesPart) {
            boolean concerned = acquainted.contains(member) || !attempts.isEmpty();
            if (members.add(member) && concerned && !member.equals(self)) {
                sync(member, true, out);
            }
        } else if (member.equals(self) && members.contains(self)) {
            for (Request request : List.copyOf(requests.values())) {
                if (request.held) {
                    out.lost(request.id);
                }
                fail(request, "this member has left the cluster", now, out);
            }
            members.remove(self);
        } else if (members.remove(member)) {
            forgetWishes(member, now, out);
            table.of(member).forEach(entry -> forget(member, entry.claim().attempt(), now, out));
            for (Request request : List.copyOf(attempts.values())) {
                request.asked.remove(member);
                if (request.unanswered.remove(member) && request.unanswered.isEmpty()) {
                    advance(request, now, out);
                }
            }
        }
    }

    boolean takesPart(String member) {
        return members.contains(member);
    }

    /** Forgets a member that the member list has forgotten. */
    void onReaped(String member) {
        acquainted.remove(member);
        brokenLinks.remove(member);
    }

    /** Takes note that messages to or from a member may be lost. */
    void onLinkDown(String member, Time now, LeaseOutbox out) {
        if (acquainted.contains(member)) {
            brokenLinks.add(member);
            repairSoon(now, out);
        }
    }

    void onRepairTimer(Time now, LeaseOutbox out) {
        repairDue = false;
        for (String member : List.copyOf(acquainted)) {
            if (brokenLinks.remove(member) && members.contains(member)) {
                sync(member, true, out);
            }
        }
    }

    private void repairSoon(Time now, LeaseOutbox out) {
        if (!repairDue) {
            repairDue = true;
            out.schedule(new Timer(Timer.Kind.CLAIM_REPAIR, 0, now.nanos() + REPAIR_EVERY));
        }
    }

    private void onSync(String from, Sync sync, Time now, LeaseOutbox out) {
        forgetWishes(from, now, out);
        Set<Long> current = new HashSet<>();
        sync.claims().forEach(claim -> current.add(claim.attempt()));
        for (Entry entry : table.of(from)) {
            if (!current.contains(entry.claim().attempt())) {
                forget(from, entry.claim().attempt(), now, out);
            }
        }
        sync.claims().forEach(claim -> onHeld(from, claim, now, out));
        if (sync.wantsReply()) {
            sync(from, false, out);
        }
    }

    /** Sends this member's claims, and repeats its wishes and open attempts, which the receiver forgets. */
    private void sync(String member, boolean wantsReply, LeaseOutbox out) {
        List<Held> claims =
                table.of(self).stream().filter(Entry::held).map(Entry::claim).toList();
        send(member, new Sync(wantsReply, claims), out);
        sendWishes(member, out);
        for (Request request : attempts.values()) {
            if (!request.held && request.asked.contains(member)) {
                send(member, ask(request), out);
            }
        }
    }

    private void toOthers(Collection<String> receivers, OfClaims message, LeaseOutbox out) {
        for (String member : receivers) {
            if (!member.equals(self)) {
                send(member, message, out);
            }
        }
    }

    private void send(String member, OfClaims message, LeaseOutbox out) {
        meet(member, out);
        out.send(member, message);
    }

    private void meet(String member, LeaseOutbox out) {
        if (acquainted.add(member)) {
            sendWishes(member, out);
        }
        details.watch(member);
    }
}
