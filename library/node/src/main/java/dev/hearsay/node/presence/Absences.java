package dev.hearsay.node.presence;

import static java.util.Objects.requireNonNullElse;

import dev.hearsay.core.Address;
import dev.hearsay.core.Event;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.node.presence.Absence.Loss;
import dev.hearsay.node.presence.Absence.State;
import dev.hearsay.wire.Trailer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The members that miss pings. It has no clock and no member list, and {@code AbsencesTest} has its cases as a table.
 *
 * <pre>
 *   from                to          when
 *   none                SUSPECTED   it is suspected
 *   none, SUSPECTED     FAILED      it is declared failed, or an older member says so
 *   FAILED              DROPPED     a complete list has omitted it for a minute, another member has its address,
 *                                   or an older member says so
 *   any                 none        it answers again, has left, or is forgotten
 * </pre>
 *
 * Members that fall silent within a margin of each other, without having announced a stop, are one
 * <i>loss</i>. A loss is <i>in doubt</i> while it has at least half of the cluster that it began in. If nobody answers at all, so is a loss that
 * is still going on. A member that has left, is dropped or is forgotten counts on neither side.
 */
final class Absences {
    /** Outlasts two DNS caches in a row, such as CoreDNS's and a node's, which keep an answer for up to 30 s each. */
    private static final long OMITTED_NANOS = 60_000_000_000L;

    private final long marginNanos;

    /** Bounded by the member list, and by {@link Absentee#MAX_COUNT} for those that only older members have named. */
    private final Map<String, Absence> byName = new TreeMap<>();

    Absences(long marginNanos) {
        this.marginNanos = marginNanos;
    }

    /** @param live how many members are live after the events */
    void onEvents(List<Event.MemberEvent> events, int live, long now) {
        int before = live;
        for (Event.MemberEvent event : events) {
            before += event instanceof Event.MemberFailed ? 1 : 0;
        }
        for (Event.MemberEvent event : events) {
            Member member = event.member();
            switch (event) {
                case Event.MemberReaped _ -> forget(member.name());
                case Event.MemberEvent _ when member.state() == MemberState.LEFT -> forget(member.name());
                case Event.MemberJoined _ -> {
                    if (byName.remove(member.name()) == null) {
                        closeLosses(live, now);
                    }
                }
                case Event.MemberEvent _ when member.state() == MemberState.ALIVE -> byName.remove(member.name());
                case Event.MemberSuspected _ -> onSilent(member, State.SUSPECTED, before, now);
                case Event.MemberFailed _, Event.MemberDamped _ -> onSilent(member, State.FAILED, before, now);
                case Event.MemberUpdated _, Event.MemberRefuted _, Event.MemberLeaving _, Event.MemberLeft _ -> {}
                case Event.NameConflict _, Event.NameLost _ -> {}
            }
        }
    }

    private void onSilent(Member member, State state, int liveBefore, long now) {
        boolean explained = member.claimed() == MemberState.ALIVE
                || Trailer.decode(member.meta()).restartSeconds() > 0
                || (Trailer.shutdown(member.meta()) & (Trailer.DRAINING | Trailer.STOPPING)) != 0;
        Loss loss = explained ? null : requireNonNullElse(openLoss(now), new Loss(now, liveBefore));
        byName.put(member.name(), new Absence(member.address(), state, now + marginNanos, loss, null));
    }

    /** Takes an older member's word that a member has failed, and when. */
    void onTold(String name, Address address, long failedAt) {
        byName.putIfAbsent(name, new Absence(address, State.FAILED, failedAt + marginNanos, null, null));
    }

    /** Makes these members one loss, which another member has in doubt. */
    void adoptLoss(List<String> names, int size) {
        // The loss may have had further members, of which nobody tells.
        Loss loss = new Loss(0, Math.min(size, 2 * names.size()));
        for (String name : names) {
            byName.computeIfPresent(name, (key, each) -> each.state() == State.DROPPED ? each : each.in(loss));
        }
    }

    /**
     * Takes an answer of a complete list, and returns the members that it drops.
     *
     * @param concerns whether this list is the one that has had an address
     * @param lists whether the answer still has the address for its failed member
     */
    List<String> onList(Predicate<Address> concerns, Predicate<Address> lists, long now) {
        byName.replaceAll((name, each) -> each.state() == State.FAILED && concerns.test(each.address())
                ? each.omittedSince(lists.test(each.address()) ? null : requireNonNullElse(each.omittedAt(), now))
                : each);
        List<String> dropped = names(each ->
                concerns.test(each.address()) && each.omittedAt() != null && now - each.omittedAt() >= OMITTED_NANOS);
        dropped.forEach(name -> drop(name, now));
        return dropped;
    }

    void drop(String name, long now) {
        Absence gone = forget(name);
        if (gone != null) {
            byName.put(name, new Absence(gone.address(), State.DROPPED, now, null, null));
        }
    }

    /** Returns the absence that has ended, or null. */
    @Nullable Absence forget(String name) {
        Absence gone = byName.remove(name);
        Loss loss = gone == null ? null : gone.loss();
        if (loss != null) {
            Loss rest = new Loss(loss.began(), loss.size() - 1);
            byName.replaceAll((other, each) -> loss.equals(each.loss()) ? each.in(rest) : each);
        }
        return gone;
    }

    boolean is(String name, State state) {
        Absence absence = byName.get(name);
        return absence != null && absence.state() == state;
    }

    boolean fellTogether(String one, String other) {
        Absence first = byName.get(one);
        Absence second = byName.get(other);
        return first != null
                && second != null
                && first.loss() != null
                && first.loss().equals(second.loss());
    }

    List<String> in(State state) {
        return names(each -> each.state() == state);
    }

    List<String> failedAt(Address address) {
        return names(each -> each.state() == State.FAILED && each.address().equals(address));
    }

    List<Address> addresses() {
        return byName.values().stream().map(Absence::address).toList();
    }

    private List<String> names(Predicate<Absence> which) {
        // Each event of a mass start asks, and nobody is absent.
        return byName.isEmpty()
                ? List.of()
                : byName.keySet().stream()
                        .filter(name -> which.test(byName.get(name)))
                        .toList();
    }

    /** Returns the loss that a further silence would belong to, or null. Verdicts come one by one. */
    @Nullable Loss openLoss(long now) {
        for (Absence each : byName.values()) {
            if (each.loss() != null && (each.state() == State.SUSPECTED || each.openUntil() - now >= 0)) {
                return each.loss();
            }
        }
        return null;
    }

    /** A rollout that kills its members restores the cluster's size between them, so they do not fall silent together. */
    private void closeLosses(int live, long now) {
        byName.replaceAll(
                (name, each) -> each.loss() != null && live >= each.loss().size() ? each.closedAt(now) : each);
    }

    /**
     * Returns the members of the losses in doubt, each with the size of the cluster that its loss began in. That size is
     * at least this member and the lost ones, who may have joined after the loss began.
     */
    Map<String, Integer> inDoubt(boolean nobodyAnswers, long now) {
        Map<Loss, Integer> lost = new LinkedHashMap<>();
        for (Absence each : byName.values()) {
            if (each.loss() != null) {
                lost.merge(each.loss(), 1, Integer::sum);
            }
        }
        Loss unanswered = nobodyAnswers ? openLoss(now) : null;
        Map<String, Integer> doubted = new TreeMap<>();
        byName.forEach((name, absence) -> {
            Loss loss = absence.loss();
            if (loss != null && (2 * lost.getOrDefault(loss, 0) >= loss.size() || loss.equals(unanswered))) {
                doubted.put(name, Math.max(loss.size(), lost.getOrDefault(loss, 0) + 1));
            }
        });
        return doubted;
    }
}
