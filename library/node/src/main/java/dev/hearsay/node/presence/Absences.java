package dev.hearsay.node.presence;

import static java.util.Objects.requireNonNullElse;

import dev.hearsay.core.Address;
import dev.hearsay.core.Event;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.node.presence.Absence.Loss;
import dev.hearsay.node.presence.Absence.State;
import dev.hearsay.wire.Trailer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The members that miss pings. It has no clock and no member list, and {@code AbsencesTest} has its cases as a table.
 *
 * <pre>
 *   from                to          when
 *   none                SUSPECTED   it is suspected
 *   none, SUSPECTED     FAILED      it is declared failed, or an older member says so
 *   FAILED              REFUSED     its machine refuses a dial, or an older member says so
 *   REFUSED             FAILED      the refusal may have been a firewall's, or belongs to an earlier silence
 *   FAILED, REFUSED     DROPPED     a complete list has omitted it for a minute, another member has its address,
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
    private final Map<String, Absence> byName = new ConcurrentSkipListMap<>();

    /** The complete list that last had each address. Bounded by the last answers, the members and the absences. */
    private final Map<Address, String> listOf = new LinkedHashMap<>();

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
            Absence known = byName.get(member.name());
            if (known != null && (known.told != null || member.claimed() == MemberState.ALIVE)) {
                known.told = null;
                setRefused(member.name(), false);
            }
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
        byName.put(member.name(), new Absence(member.address(), state, now + marginNanos, loss));
    }

    /** Takes an older member's word that a member has failed, and when. */
    Absence onTold(String name, Address address, long failedAt) {
        return byName.computeIfAbsent(name, _ -> new Absence(address, State.FAILED, failedAt + marginNanos, null));
    }

    /** Notes whether a refusal shows that a failed member has ended. */
    void setRefused(String name, boolean counts) {
        Absence absence = byName.get(name);
        if (absence != null && (counts ? absence.state != State.DROPPED : absence.state == State.REFUSED)) {
            absence.state = counts ? State.REFUSED : State.FAILED;
        }
    }

    /** Makes these members one loss, which another member has in doubt. */
    void adoptLoss(List<String> names, int size) {
        // The loss may have had further members, of which nobody tells.
        Loss loss = new Loss(0, Math.min(size, 2 * names.size()));
        for (String name : names) {
            Absence each = byName.get(name);
            if (each != null && each.state != State.DROPPED) {
                each.loss = loss;
            }
        }
    }

    /**
     * Takes the answer of a list that has every running process, reachable or not, and returns the members it drops.
     * A list speaks only for the addresses that it has had, because a cluster may have members on other platforms. An
     * answer without this member may be empty, or another cluster's.
     */
    List<String> onList(String list, List<Address> answer, Member self, List<Member> members, long now) {
        if (!answer.contains(self.address())) {
            return List.of();
        }
        Set<Address> known = new HashSet<>();
        Set<Address> listed = new HashSet<>(answer);
        byName.values().forEach(each -> known.add(each.address));
        for (Member member : members) {
            known.add(member.address());
            if (member.claimed() == MemberState.ALIVE) {
                // The platform has given the address to this member.
                listed.remove(member.address());
            }
        }
        listOf.entrySet().removeIf(each -> each.getValue().equals(list) && !known.contains(each.getKey()));
        answer.forEach(address -> listOf.put(address, list));
        List<String> dropped = new ArrayList<>();
        byName.forEach((name, each) -> {
            if (each.isMissing() && list.equals(listOf.get(each.address))) {
                each.omittedAt = listed.contains(each.address) ? null : requireNonNullElse(each.omittedAt, now);
                if (each.omittedAt != null && now - each.omittedAt >= OMITTED_NANOS) {
                    drop(name);
                    dropped.add(name);
                }
            }
        });
        return dropped;
    }

    void drop(String name) {
        Absence gone = byName.get(name);
        if (gone != null) {
            gone.state = State.DROPPED;
            leaveLoss(gone);
        }
    }

    void forget(String name) {
        leaveLoss(byName.remove(name));
    }

    private void leaveLoss(@Nullable Absence gone) {
        if (gone != null && gone.loss != null) {
            Loss loss = gone.loss;
            gone.loss = null;
            Loss rest = new Loss(loss.began(), loss.size() - 1);
            byName.values().stream().filter(each -> loss.equals(each.loss)).forEach(each -> each.loss = rest);
        }
    }

    /** Any thread. */
    @Nullable Absence get(String name) {
        return byName.get(name);
    }

    /** Returns what older members have said of a member that this one does not list, or null. */
    @Nullable Absentee told(String name) {
        Absence absence = byName.get(name);
        return absence == null ? null : absence.told;
    }

    boolean is(String name, State state) {
        Absence absence = byName.get(name);
        return absence != null && absence.state == state;
    }

    boolean hasEnded(String name) {
        return is(name, State.REFUSED) || is(name, State.DROPPED);
    }

    boolean fellTogether(String one, String other) {
        Absence first = byName.get(one);
        Absence second = byName.get(other);
        return first != null && second != null && first.loss != null && first.loss.equals(second.loss);
    }

    List<String> failedAt(Address address) {
        return names(each -> each.isMissing() && each.address.equals(address));
    }

    /** Any thread. */
    List<String> names(Predicate<Absence> which) {
        List<String> names = new ArrayList<>();
        for (Map.Entry<String, Absence> each : byName.entrySet()) {
            if (which.test(each.getValue())) {
                names.add(each.getKey());
            }
        }
        return names;
    }

    /** Returns the loss that a further silence would belong to, or null. Verdicts come one by one. */
    @Nullable Loss openLoss(long now) {
        for (Absence each : byName.values()) {
            if (each.loss != null && (each.state == State.SUSPECTED || each.openUntil - now >= 0)) {
                return each.loss;
            }
        }
        return null;
    }

    /** A rollout that kills its members restores the cluster's size between them, so they do not fall silent together. */
    private void closeLosses(int live, long now) {
        for (Absence each : byName.values()) {
            if (each.loss != null && live >= each.loss.size()) {
                each.openUntil = now - 1;
            }
        }
    }

    /**
     * Returns the members of the losses in doubt, each with the size of the cluster that its loss began in. That size is
     * at least this member and the lost ones, who may have joined after the loss began.
     */
    Map<String, Integer> inDoubt(boolean nobodyAnswers, long now) {
        Map<Loss, Integer> lost = new LinkedHashMap<>();
        for (Absence each : byName.values()) {
            if (each.loss != null) {
                lost.merge(each.loss, 1, Integer::sum);
            }
        }
        Loss unanswered = nobodyAnswers ? openLoss(now) : null;
        Map<String, Integer> doubted = new TreeMap<>();
        byName.forEach((name, absence) -> {
            Loss loss = absence.loss;
            if (loss != null && (2 * lost.getOrDefault(loss, 0) >= loss.size() || loss.equals(unanswered))) {
                doubted.put(name, Math.max(loss.size(), lost.getOrDefault(loss, 0) + 1));
            }
        });
        return doubted;
    }
}
