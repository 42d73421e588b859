package dev.hearsay.node.presence;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.core.Address;
import dev.hearsay.core.Event;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.join.Joins;
import dev.hearsay.node.presence.Absence.Sign;
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Trailer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an {@link Absence} for each member that misses pings, from this member's events and from what older members tell.
 * That record decides when a member is replaced, unless there are {@link SplitSigns}. On the loop.
 */
final class Absences {
    /** How long before a failure a rollout may have started the replacement: a start and a grace period. A guess. */
    private static final long SURGE_NANOS = 300_000_000_000L;

    private static final Logger log = LoggerFactory.getLogger(Absences.class);

    private final FeatureContext context;
    private final NodeLoop loop;
    private final Joins joins;

    /** The member list bounds these. */
    private final Map<String, Absence> listed = new TreeMap<>();

    /** Those that older members have named; at most {@link Absentee#MAX_COUNT}. */
    private final Map<String, Unlisted> unlisted = new TreeMap<>();

    /** When a member last joined while none was missing. */
    private @Nullable Long grownAt;

    /** @param until when this member forgets the silent one */
    private record Unlisted(Absence absence, long until) {}

    Absences(FeatureContext context, Joins joins) {
        this.context = context;
        this.loop = context.loop();
        this.joins = joins;
    }

    void onEvents(List<Event.MemberEvent> events) {
        long now = loop.nanoTime();
        int live = loop.snapshot().live();
        int failed = (int)
                events.stream().filter(Event.MemberFailed.class::isInstance).count();
        for (Event.MemberEvent event : events) {
            Member member = event.member();
            if (event instanceof Event.MemberJoined && missing().isEmpty()) {
                grownAt = now;
            }
            unlisted.remove(member.name());
            if (event instanceof Event.MemberReaped || member.state() == MemberState.LEFT) {
                giveUp(member.name());
            } else if (member.state() == MemberState.ALIVE) {
                listed.remove(member.name());
            } else if (event instanceof Event.MemberSuspected) {
                note(member, Sign.SUSPECTED, formerSize(live + failed), now);
            } else if (event instanceof Event.MemberFailed || event instanceof Event.MemberDamped) {
                note(member, Sign.FAILED, wasRolledOut(member, now) ? 0 : formerSize(live + failed), now);
            }
        }
        listed.replaceAll((name, absence) -> absence.among(live, now));
        unlisted.replaceAll((name, each) -> new Unlisted(each.absence.among(live, now), each.until));
    }

    private void note(Member member, Sign sign, int size, long now) {
        listed.compute(member.name(), (name, earlier) -> Absence.after(earlier, sign, member.address(), size, now));
    }

    /** A rollout starts the replacement first. Without an announced shutdown, that looks like a scale-up and a failure. */
    private boolean wasRolledOut(Member member, long now) {
        return grownAt != null && now - grownAt < SURGE_NANOS && wasStopping(member);
    }

    private static boolean wasStopping(Member member) {
        return (Trailer.shutdown(member.meta()) & (Trailer.DRAINING | Trailer.STOPPING)) != 0
                && Trailer.decode(member.meta()).restartSeconds() == 0;
    }

    /** Returns the cluster's size before the first of the missing members failed. */
    private int formerSize(int live) {
        return listed.values().stream()
                .filter(Absence::isMissing)
                .mapToInt(Absence::formerSize)
                .reduce(live, Math::max);
    }

    private void giveUp(String name) {
        Absence gone = listed.remove(name);
        if (gone != null && gone.isMissing()) {
            listed.replaceAll((other, absence) -> absence.withoutAnother());
        }
    }

    /** Takes the silent members that another member has named, and expects or counts as replaced. */
    void learn(List<Absentee> absentees, boolean replaced) {
        forgetOutdated();
        long now = loop.nanoTime();
        for (Absentee absentee : absentees) {
            Member member = loop.member(absentee.name());
            if (member == null) {
                remember(absentee, replaced, now);
            } else if (member.claimed().live() && absentee.size() > 0) {
                note(member, Sign.REPORTED, absentee.size(), now);
            }
        }
    }

    /** An expected member takes precedence over replaced ones, also if there is no room for both. */
    private void remember(Absentee absentee, boolean replaced, long now) {
        if (!replaced) {
            boolean full = unlisted.size() >= Absentee.MAX_COUNT;
            unlisted.entrySet()
                    .removeIf(each -> each.getValue().absence.sign() == Sign.REPLACED
                            && (full || each.getKey().equals(absentee.name())));
        }
        long left = SECONDS.toNanos(absentee.seconds());
        Unlisted known = unlisted.get(absentee.name());
        if (known != null) {
            unlisted.put(absentee.name(), new Unlisted(known.absence, now + Math.max(known.until - now, left)));
        } else if (unlisted.size() < Absentee.MAX_COUNT) {
            Sign sign = replaced ? Sign.REPLACED : Sign.FAILED;
            Absence absence = Absence.after(null, sign, absentee.address(), absentee.size(), now);
            unlisted.put(
                    absentee.name(), new Unlisted(absence.among(loop.snapshot().live(), now), now + Math.max(0, left)));
            if (!replaced) {
                log.info(
                        "member '{}' learns that '{}' at {} is silent and may still run",
                        context.name(),
                        absentee.name().replaceAll("\\p{Cc}+", " "),
                        absentee.address());
            }
        }
    }

    private void forgetOutdated() {
        if (!unlisted.isEmpty()) {
            unlisted.values().removeIf(each -> loop.nanoTime() - each.until >= 0);
            loop.turn((node, now, out) -> unlisted.keySet().removeIf(node::hasUnlistedLeft));
        }
    }

    /** Returns the names of the listed members since whose failure the cluster has not regained its size. */
    List<String> missing() {
        return listed.keySet().stream().filter(this::isMissing).toList();
    }

    /** Returns whether the member is among the {@link #missing} ones. */
    boolean isMissing(String name) {
        Absence absence = listed.get(name);
        return absence != null && absence.isMissing();
    }

    /** Returns the address of a silent member that only others have named, or null. */
    @Nullable Address unlistedAddress(String name) {
        Absence absence = unlistedAbsence(name);
        return absence == null ? null : absence.address();
    }

    private @Nullable Absence unlistedAbsence(String name) {
        Unlisted known = unlisted.get(name);
        return known == null ? null : known.absence;
    }

    /** Returns when each unlisted member fell silent. Older members remember one for {@code reapFailedAfter} from then. */
    Map<String, Long> unlistedSince() {
        Map<String, Long> since = new TreeMap<>();
        long remembered = context.setup().config().reapFailedAfterNanos();
        unlisted.forEach((name, each) -> since.put(name, each.until - remembered));
        return since;
    }

    /** Returns whether the member has failed, and the cluster does not expect the member back. */
    boolean isReplaced(String name) {
        Member member = loop.member(name);
        Absence absence = member == null ? unlistedAbsence(name) : listed.get(name);
        return absence != null
                && (member == null || member.claimed() == MemberState.DEAD)
                && absence.isReplaced(loop.nanoTime())
                && !new SplitSigns(joins.outcomes(), loop.snapshot().members()).concern(absence);
    }

    /** Returns the members that share state and miss pings, whether or not they are {@linkplain #isReplaced replaced}. */
    List<Absentee> all() {
        forgetOutdated();
        List<Absentee> absentees = new ArrayList<>();
        for (Member member : loop.snapshot().members()) {
            if (isAbsent(member) && ApiConversion.status(member) != Status.LEAVING) {
                long reapedAt = member.since() + context.setup().config().reapFailedAfterNanos();
                absentees.add(describe(member.name(), member.address(), listed.get(member.name()), reapedAt));
            }
        }
        unlisted.forEach(
                (name, each) -> absentees.add(describe(name, each.absence.address(), each.absence, each.until)));
        return absentees;
    }

    /** Returns whether any member that shares state misses pings. */
    boolean any() {
        forgetOutdated();
        return !unlisted.isEmpty() || loop.snapshot().members().stream().anyMatch(Absences::isAbsent);
    }

    private static boolean isAbsent(Member member) {
        return (member.claimed() == MemberState.SUSPECT || member.claimed() == MemberState.DEAD)
                && Trailer.decode(member.meta()).capabilities().contains(Capability.STATE);
    }

    /** The absence is null for a member that was already listed as failed at this member's start. */
    private Absentee describe(String name, Address address, @Nullable Absence absence, long until) {
        long now = loop.nanoTime();
        int size = absence == null
                ? formerSize(loop.snapshot().live())
                : absence.isReplaced(now) ? 0 : absence.formerSize();
        return new Absentee(name, address, size, (int) Math.min(NANOSECONDS.toSeconds(until - now), Integer.MAX_VALUE));
    }
}
