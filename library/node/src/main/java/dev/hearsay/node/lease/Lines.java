package dev.hearsay.node.lease;

import dev.hearsay.node.lease.LeaseMessage.Freed;
import dev.hearsay.node.lease.LeaseMessage.Place;
import dev.hearsay.node.lease.LeaseMessage.Propose;
import dev.hearsay.node.lease.LeaseMessage.Turn;
import dev.hearsay.node.lease.LeaseOutbox.Timer;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The members that wait for each lease at one {@link Voter}. After a holder's release, the voter offers the lease to the
 * member with the lowest ticket, and refuses the other waiters for a moment. Candidates choose their tickets, so all voters
 * make the same offer.
 *
 * <p>A line only ever adds refusals, so mutual exclusion does not depend on it. Nor does progress: an offer that lapses and
 * an attempt that fails are followed by an open race, with random pauses, and not by another offer.
 */
final class Lines {
    /** As many members as a node has links by default. The others ask again when the vote would have expired. */
    private static final int MAX_WAITERS = 1024;

    /** The most members that are called to an open race. More would only collide. */
    private static final int MAX_RACERS = 32;

    /** A waiter asks at least once in a term. */
    private static final long WAITER_LASTS = Voter.TERM + Time.SECOND;

    /**
     * A member in a line.
     *
     * @param attempt the last one that was refused
     * @param asleep whether it was told of a holder, and so waits for news
     */
    private record Waiter(String member, Place place, long attempt, boolean asleep, long until) {
        static final Comparator<Waiter> ORDER = Comparator.<Waiter>comparingLong(waiter -> waiter.place.ticket())
                .thenComparing(Waiter::member);

        Waiter awake() {
            return new Waiter(member, place, attempt, false, until);
        }
    }

    private record Offer(String member, long until) {}

    /** By lease and member. Both are in the order of their last refusal, and no line is empty. */
    private final Map<String, Map<String, Waiter>> lines = new LinkedHashMap<>();

    private final Map<String, Offer> offers = new LinkedHashMap<>();

    /** Returns for how many nanoseconds the lease is kept for another member. Only waiters have to respect that. */
    long keptFromNanos(String member, Propose proposal, Time now) {
        Offer offer = offers.get(proposal.name());
        return offer == null || offer.member.equals(member) || !proposal.waits()
                ? 0
                : Math.max(0, offer.until - now.nanos());
    }

    /** @param ticket the place of a member that has not heard the voters yet, and is new in the line */
    void onRefused(String member, Propose proposal, boolean held, long ticket, Time now) {
        dropStaleLines(now);
        Map<String, Waiter> line = lines.getOrDefault(proposal.name(), new LinkedHashMap<>());
        Waiter before = line.remove(member);
        if (before == null && (line.size() >= MAX_WAITERS || (line.isEmpty() && lines.size() >= Voter.MAX_VOTES))) {
            return;
        }
        Place asked = proposal.place();
        Place place = asked.ticket() != Place.UNKNOWN
                ? asked
                : new Place(before == null ? ticket : before.place.ticket(), asked.graceMillis());
        line.put(member, new Waiter(member, place, proposal.attempt(), held, now.nanos() + WAITER_LASTS));
        lines.remove(proposal.name());
        lines.put(proposal.name(), line);
    }

    private void dropStaleLines(Time now) {
        Iterator<Map<String, Waiter>> oldest = lines.values().iterator();
        while (oldest.hasNext() && dropStaleWaiters(oldest.next(), now)) {
            oldest.remove();
        }
    }

    /** Returns whether none is left. */
    private static boolean dropStaleWaiters(Map<String, Waiter> line, Time now) {
        Iterator<Waiter> oldest = line.values().iterator();
        while (oldest.hasNext() && oldest.next().until - now.nanos() <= 0) {
            oldest.remove();
        }
        return line.isEmpty();
    }

    /** A renewal also ends a wait, because an attempt can win without this voter. The member's next request keeps its place. */
    void onAgreed(String member, Propose proposal) {
        offers.remove(proposal.name());
        Map<String, Waiter> line = lines.get(proposal.name());
        Waiter waiter = line == null ? null : line.get(member);
        if (waiter != null && (proposal.waits() || waiter.attempt == proposal.attempt())) {
            leave(proposal.name(), member);
        }
    }

    /** Offers a lease that its holder has released. */
    void offer(String name, Tokens tokens, Time now, LeaseOutbox out) {
        Map<String, Waiter> line = lines.computeIfPresent(name, (same, all) -> dropStaleWaiters(all, now) ? null : all);
        if (line != null) {
            Waiter next = line.values().stream().min(Waiter.ORDER).orElseThrow();
            long until = now.nanos() + Place.graceNanos(next.place.graceMillis());
            offers.put(name, new Offer(next.member, until));
            out.send(next.member, new Turn(name, tokens));
            out.schedule(new Timer(Timer.Kind.OFFER, 0, until));
        }
    }

    /** Passes an offer on, because its member has stopped waiting. */
    void onDeclined(String member, String name, Tokens tokens, Time now, LeaseOutbox out) {
        Offer offer = offers.get(name);
        if (offer != null && offer.member.equals(member)) {
            offers.remove(name);
            leave(name, member);
            offer(name, tokens, now, out);
        }
    }

    void onTimer(Time now, LeaseOutbox out) {
        for (String name : List.copyOf(offers.keySet())) {
            Offer offer = offers.get(name);
            if (offer != null && offer.until - now.nanos() <= 0) {
                offers.remove(name);
                leave(name, offer.member);
                openRace(name, out);
            }
        }
    }

    /** Wakes the first waiters for a lease that is free. One that pauses after a collision is left to its pause. */
    void openRace(String name, LeaseOutbox out) {
        Map<String, Waiter> line = lines.get(name);
        if (line != null) {
            List<Waiter> racers = line.values().stream()
                    .filter(Waiter::asleep)
                    .sorted(Waiter.ORDER)
                    .limit(MAX_RACERS)
                    .toList();
            for (Waiter racer : racers) {
                line.put(racer.member, racer.awake());
                out.send(racer.member, new Freed(name));
            }
        }
    }

    private void leave(String name, String member) {
        lines.computeIfPresent(name, (same, line) -> line.remove(member) != null && line.isEmpty() ? null : line);
    }
}
