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
import dev.hearsay.node.join.SeedOutcome;
import dev.hearsay.node.presence.Absence.Stage;
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.runtime.SeedAnswer;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Trailer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The members that miss pings, and whether the cluster expects them back. New members on one side of a split look like
 * replacements, so no member counts as replaced while the seeds suggest a split. On the loop.
 */
final class Absences {
    /** How long before a failure a rollout may have started the replacement: a start and a grace period. A guess. */
    private static final long SURGE_NANOS = 300_000_000_000L;

    /** How long gossip may take to bring a suspicion that another member has reported. A guess. */
    private static final long REPORT_NANOS = 5_000_000_000L;

    private static final Logger log = LoggerFactory.getLogger(Absences.class);

    private final FeatureContext context;
    private final NodeLoop loop;
    private final Joins joins;

    /** The member list bounds these. */
    private final Map<String, Absence> listed = new TreeMap<>();

    /** Those that older members have named; at most {@link Absentee#MAX_COUNT}. */
    private final Map<String, Absence> unlisted = new TreeMap<>();

    /** When a member last joined while none was missing. */
    private @Nullable Long grownAt;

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
                onSuspected(member, live + failed, now);
            } else if (event instanceof Event.MemberFailed || event instanceof Event.MemberDamped) {
                onFailed(member, live + failed, now);
            }
        }
        listed.values().forEach(absence -> absence.update(live, now));
        unlisted.values().forEach(absence -> absence.update(live, now));
    }

    private void onSuspected(Member member, int live, long now) {
        int size = formerSize(live);
        Absence earlier = listed.get(member.name());
        if (earlier != null && earlier.is(Stage.REPORTED) && now - earlier.since < REPORT_NANOS) {
            size = Math.min(size, earlier.size);
        }
        listed.put(member.name(), new Absence(member.address(), Stage.SUSPECT, size, now));
    }

    private void onFailed(Member member, int liveBefore, long now) {
        int size = formerSize(liveBefore);
        Absence earlier = listed.get(member.name());
        if (earlier != null && earlier.is(Stage.SUSPECT)) {
            // A member that has joined since the suspicion began is a replacement.
            size = Math.min(size, earlier.size);
        }
        // A rollout starts the replacement first. Without an announced shutdown, that looks like a scale-up and a
        // failure.
        boolean rolledOut = grownAt != null && now - grownAt < SURGE_NANOS && wasStopping(member);
        listed.put(member.name(), new Absence(member.address(), Stage.MISSING, rolledOut ? 0 : size, now));
    }

    private static boolean wasStopping(Member member) {
        return (Trailer.shutdown(member.meta()) & (Trailer.DRAINING | Trailer.STOPPING)) != 0
                && Trailer.decode(member.meta()).restartSeconds() == 0;
    }

    /** Returns the cluster's size before the first of the missing members failed. */
    private int formerSize(int live) {
        return listed.values().stream()
                .filter(absence -> absence.is(Stage.MISSING))
                .mapToInt(absence -> absence.size)
                .reduce(live, Math::max);
    }

    /** A member that is given up needs no replacement. */
    private void giveUp(String name) {
        Absence gone = listed.remove(name);
        if (gone != null && gone.is(Stage.MISSING)) {
            listed.values().stream().filter(other -> other.is(Stage.MISSING)).forEach(other -> other.size--);
        }
    }

    /** Takes the silent members that another member has named, and expects or counts as replaced. */
    void learn(List<Absentee> absentees, boolean replaced) {
        forgetOutdated();
        long now = loop.nanoTime();
        for (Absentee absentee : absentees) {
            Member member = loop.member(absentee.name());
            Absence known = member == null ? remember(absentee, replaced, now) : null;
            if (known != null) {
                known.until = now + Math.max(known.until - now, SECONDS.toNanos(absentee.seconds()));
            } else if (member != null && member.claimed().live() && absentee.size() > 0) {
                adoptSize(member, absentee.size(), now);
            }
        }
    }

    /** This member may have joined since the suspicion began, and so is not part of the former size. */
    private void adoptSize(Member member, int size, long now) {
        Absence known = listed.get(member.name());
        if (known == null || known.is(Stage.REPORTED)) {
            listed.put(member.name(), new Absence(member.address(), Stage.REPORTED, size, now));
        } else if (known.is(Stage.SUSPECT)) {
            known.size = Math.min(known.size, size);
        }
    }

    /** Returns null if there is no room. An expected member takes precedence over replaced ones. */
    private @Nullable Absence remember(Absentee absentee, boolean replaced, long now) {
        if (!replaced) {
            boolean full = unlisted.size() >= Absentee.MAX_COUNT;
            unlisted.entrySet()
                    .removeIf(each -> each.getValue().is(Stage.REPLACED)
                            && (full || each.getKey().equals(absentee.name())));
        }
        if (!unlisted.containsKey(absentee.name()) && unlisted.size() < Absentee.MAX_COUNT) {
            Absence absence =
                    new Absence(absentee.address(), replaced ? Stage.REPLACED : Stage.MISSING, absentee.size(), now);
            absence.update(loop.snapshot().live(), now);
            unlisted.put(absentee.name(), absence);
            if (!replaced) {
                log.info(
                        "member '{}' learns that '{}' at {} is silent and may still run",
                        context.name(),
                        absentee.name().replaceAll("\\p{Cc}+", " "),
                        absentee.address());
            }
        }
        return unlisted.get(absentee.name());
    }

    private void forgetOutdated() {
        if (!unlisted.isEmpty()) {
            unlisted.values().removeIf(absence -> loop.nanoTime() - absence.until >= 0);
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
        return absence != null && absence.is(Stage.MISSING);
    }

    /** Returns the address of a silent member that only others have named, or null. */
    @Nullable Address unlistedAddress(String name) {
        Absence absence = unlisted.get(name);
        return absence == null ? null : absence.address;
    }

    /** Returns when each unlisted member fell silent. Older members remember one for {@code reapFailedAfter} from then. */
    Map<String, Long> unlistedSince() {
        Map<String, Long> since = new TreeMap<>();
        long remembered = context.setup().config().reapFailedAfterNanos();
        unlisted.forEach((name, absence) -> since.put(name, absence.until - remembered));
        return since;
    }

    /** Returns whether the member has failed, and the cluster does not expect the member back. */
    boolean isReplaced(String name) {
        Member member = loop.member(name);
        Absence absence = member == null ? unlisted.get(name) : listed.get(name);
        return absence != null
                && (member == null || member.claimed() == MemberState.DEAD)
                && absence.isReplaced(loop.nanoTime())
                && !seedsSuggestSplit(absence);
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
        unlisted.forEach((name, absence) -> absentees.add(describe(name, absence.address, absence, absence.until)));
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
        int size = absence == null ? formerSize(loop.snapshot().live()) : absence.isReplaced(now) ? 0 : absence.size;
        return new Absentee(name, address, size, (int) Math.min(NANOSECONDS.toSeconds(until - now), Integer.MAX_VALUE));
    }

    /** Returns whether the seeds may lead to the failed member, or to one that has started beside it since. */
    private boolean seedsSuggestSplit(Absence absence) {
        // A newcomer does not list members that have left either, so an unknown seed says nothing against its elders.
        if (absence.is(Stage.REPLACED)) {
            return isSeed(absence);
        }
        return isSeed(absence) || SeedOutcome.has(joins.outcomes(), SeedAnswer.LOOKUP_FAILED) || hasUnknownSilentSeed();
    }

    /** Returns whether the seeds list a failed member's address, and no other member has taken that address. */
    private boolean isSeed(Absence absence) {
        String text = absence.address.toString();
        return joins.outcomes().stream()
                        .anyMatch(seed -> seed.result().address().equals(text))
                && loop.snapshot().members().stream()
                        .noneMatch(other -> other.address().equals(absence.address)
                                && (other.claimed().live() || other.since() - absence.since > 0));
    }

    private boolean hasUnknownSilentSeed() {
        Set<String> silent = new TreeSet<>();
        for (SeedOutcome seed : joins.outcomes()) {
            if (seed.kind().unanswered() && !seed.result().address().isEmpty()) {
                silent.add(seed.result().address());
            }
        }
        if (!silent.isEmpty()) {
            loop.snapshot()
                    .members()
                    .forEach(member -> silent.remove(member.address().toString()));
        }
        return !silent.isEmpty();
    }
}
