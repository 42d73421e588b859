package dev.hearsay.node.presence;

import dev.hearsay.core.Address;
import dev.hearsay.core.Event;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.node.presence.Absence.Loss;
import dev.hearsay.node.presence.Absence.Sign;
import dev.hearsay.wire.Trailer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides which silent members are missing, replaced or in doubt. It has no clock and no member list: {@code live} is
 * the number of live members, and {@code now} the time in nanoseconds.
 *
 * <p>A failed member is <i>missing</i> until the cluster has its former size again, and <i>replaced</i> once that size has
 * lasted for 30 s. Members that fall silent within a margin of each other, without having announced a stop, are one
 * <i>loss</i>. A loss is <i>in doubt</i> while its missing and suspected members are at least half of the cluster that
 * it began in. If nobody answers at all, so is a loss that is still going on. A member that is given up counts towards neither size.
 */
final class Absences {
    /** How long before a failure a rollout may have started the replacement: a start and a grace period. A guess. */
    private static final long SURGE_NANOS = 300_000_000_000L;

    private final long marginNanos;

    /** Bounded by the member list, and by {@link Absentee#MAX_COUNT} for those that only older members have named. */
    private final Map<String, Absence> byName = new TreeMap<>();

    /** When a member last joined while none was missing. */
    private @Nullable Long grownAt;

    Absences(long marginNanos) {
        this.marginNanos = marginNanos;
    }

    void onEvents(List<Event.MemberEvent> events, int live, long now) {
        int before = live
                + (int) events.stream()
                        .filter(Event.MemberFailed.class::isInstance)
                        .count();
        for (Event.MemberEvent event : events) {
            Member member = event.member();
            if (event instanceof Event.MemberJoined && missing().isEmpty()) {
                grownAt = now;
            }
            if (event instanceof Event.MemberReaped || member.state() == MemberState.LEFT) {
                giveUp(member.name());
            } else if (event instanceof Event.MemberJoined || member.state() == MemberState.ALIVE) {
                byName.remove(member.name());
            } else if (event instanceof Event.MemberSuspected) {
                onSilent(member, Sign.SUSPECTED, before, now);
            } else if (event instanceof Event.MemberFailed || event instanceof Event.MemberDamped) {
                onSilent(member, Sign.FAILED, before, now);
            }
        }
        count(live, now);
    }

    /** Compares the cluster's size with the former ones. */
    void count(int live, long now) {
        int suspects =
                names(each -> each.isSuspected() || each.isJustReported(now)).size();
        byName.replaceAll((name, absence) -> absence.among(live, suspects, now));
    }

    private void onSilent(Member member, Sign sign, int liveBefore, long now) {
        boolean restarts = Trailer.decode(member.meta()).restartSeconds() > 0;
        boolean stops = (Trailer.shutdown(member.meta()) & (Trailer.DRAINING | Trailer.STOPPING)) != 0;
        // A rollout starts the replacement first. Without an announced stop, that looks like a scale-up and a failure.
        boolean rolledOut = sign == Sign.FAILED && stops && !restarts && grownAt != null && now - grownAt < SURGE_NANOS;
        Absence absence = Absence.after(
                byName.get(member.name()), sign, member.address(), rolledOut ? 0 : formerSize(liveBefore), now);
        boolean explained = stops || restarts || member.claimed() == MemberState.ALIVE;
        Loss open = openLoss(now);
        byName.put(member.name(), absence.in(explained ? null : open == null ? new Loss(now, liveBefore) : open));
    }

    /** Notes what another member says of a silent one. A {@link #count} must follow. */
    void onTold(String name, Sign sign, Address address, int formerSize, long now) {
        byName.put(name, Absence.after(byName.get(name), sign, address, formerSize, now));
    }

    /** Makes these members one loss, which another member has in doubt. */
    void adoptLoss(List<String> names, int size) {
        // The loss may have had further members, of which nobody tells.
        Loss loss = new Loss(0, Math.min(size, 2 * names.size()));
        names.forEach(name -> byName.computeIfPresent(name, (key, absence) -> absence.in(loss)));
    }

    void giveUp(String name) {
        Absence gone = byName.remove(name);
        if (gone != null) {
            byName.replaceAll((other, absence) -> absence.without(gone));
        }
    }

    @Nullable Absence find(String name) {
        return byName.get(name);
    }

    List<String> missing() {
        return names(Absence::isMissing);
    }

    /** Returns the cluster's size before the first of the missing members failed. */
    int formerSize(int live) {
        return byName.values().stream()
                .filter(Absence::isMissing)
                .mapToInt(Absence::formerSize)
                .reduce(live, Math::max);
    }

    List<String> suspects() {
        return names(Absence::isSuspected);
    }

    private List<String> names(Predicate<Absence> which) {
        return byName.keySet().stream()
                .filter(name -> which.test(byName.get(name)))
                .toList();
    }

    /** Returns the loss that a further silence would belong to, or null. Verdicts come one by one. */
    @Nullable Loss openLoss(long now) {
        return byName.values().stream()
                .filter(each -> each.isLost() && (each.isSuspected() || now - each.since() <= marginNanos))
                .findFirst()
                .map(Absence::loss)
                .orElse(null);
    }

    /** Returns the members of the losses in doubt, each with the size of the cluster that its loss began in. */
    Map<String, Integer> inDoubt(boolean nobodyAnswers, long now) {
        Map<Loss, Integer> lost = new LinkedHashMap<>();
        byName.values().stream().filter(Absence::isLost).forEach(each -> lost.merge(each.loss(), 1, Integer::sum));
        Loss unanswered = nobodyAnswers ? openLoss(now) : null;
        Map<String, Integer> doubted = new TreeMap<>();
        byName.forEach((name, absence) -> {
            Loss loss = absence.isLost() ? absence.loss() : null;
            if (loss != null && (2 * lost.getOrDefault(loss, 0) >= loss.size() || loss.equals(unanswered))) {
                doubted.put(name, loss.size());
            }
        });
        return doubted;
    }
}
