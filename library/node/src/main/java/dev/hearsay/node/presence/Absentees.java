package dev.hearsay.node.presence;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.join.Joins;
import dev.hearsay.node.join.SeedOutcome;
import dev.hearsay.node.presence.Absence.Sign;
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
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The members that share state and miss pings: those in the member list, and those that older members have named. On the loop. */
final class Absentees {
    private static final Logger log = LoggerFactory.getLogger(Absentees.class);

    private final FeatureContext context;
    private final NodeLoop loop;
    private final Joins joins;
    private final Absences absences;

    /** At most {@link Absentee#MAX_COUNT}. */
    private final Map<String, Unlisted> unlisted = new TreeMap<>();

    /** @param until when this member forgets the silent one */
    private record Unlisted(Absentee told, long until) {}

    Absentees(FeatureContext context, Joins joins, Absences absences) {
        this.context = context;
        this.loop = context.loop();
        this.joins = joins;
        this.absences = absences;
    }

    void onListed(String name) {
        unlisted.remove(name);
    }

    /** Takes the silent members that another member has named, and expects or counts as replaced. */
    void learn(List<Absentee> absentees, boolean replaced) {
        forgetOutdated();
        for (Absentee absentee : absentees) {
            Member member = loop.member(absentee.name());
            if (member == null) {
                remember(absentee, replaced);
            } else if (member.claimed().live() && absentee.size() > 0) {
                absences.onTold(member.name(), Sign.REPORTED, member.address(), absentee.size(), loop.nanoTime());
            }
        }
        absences.count(loop.snapshot().live(), loop.nanoTime());
        Map<Integer, List<String>> losses = new TreeMap<>();
        for (Absentee each : absentees) {
            if (each.lossSize() > 0) {
                losses.computeIfAbsent(each.lossSize(), size -> new ArrayList<>())
                        .add(each.name());
            }
        }
        losses.forEach((size, names) -> absences.adoptLoss(names, size));
    }

    /** An expected member takes precedence over replaced ones, also if there is no room for both. */
    private void remember(Absentee absentee, boolean replaced) {
        if (!replaced) {
            boolean full = unlisted.size() >= Absentee.MAX_COUNT;
            forget(name -> (full || name.equals(absentee.name())) && isToldReplaced(absences.find(name)));
        }
        long now = loop.nanoTime();
        long left = Math.max(0, SECONDS.toNanos(absentee.seconds()));
        Unlisted known = unlisted.get(absentee.name());
        if (known != null) {
            Absentee told = absentee.lossSize() > 0 ? absentee : known.told;
            unlisted.put(absentee.name(), new Unlisted(told, now + Math.max(known.until - now, left)));
        } else if (unlisted.size() < Absentee.MAX_COUNT) {
            unlisted.put(absentee.name(), new Unlisted(absentee, now + left));
            Sign sign = replaced ? Sign.REPLACED : Sign.FAILED;
            absences.onTold(absentee.name(), sign, absentee.address(), absentee.size(), now);
            if (!replaced) {
                log.info(
                        "member '{}' learns that '{}' at {} is silent and may still run",
                        context.name(),
                        absentee.name().replaceAll("\\p{Cc}+", " "),
                        absentee.address());
            }
        }
    }

    /** No event tells that an unlisted member has been forced to leave. Not within a turn. */
    void forgetOutdated() {
        if (!unlisted.isEmpty()) {
            forget(name -> loop.nanoTime() - requireNonNull(unlisted.get(name)).until >= 0);
            loop.turn((node, now, out) -> forget(node::hasUnlistedLeft));
            absences.count(loop.snapshot().live(), loop.nanoTime());
        }
    }

    private void forget(Predicate<String> which) {
        for (String name : unlisted.keySet().stream().filter(which).toList()) {
            unlisted.remove(name);
            absences.giveUp(name);
        }
    }

    /** Returns what others have said of a member that this one does not list, or null. */
    @Nullable Absentee unlisted(String name) {
        Unlisted known = unlisted.get(name);
        return known == null ? null : known.told;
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
        Absence absence = absences.find(name);
        return absence != null
                && (member == null || member.claimed() == MemberState.DEAD)
                && absence.isReplaced(loop.nanoTime())
                && !seedsMayLeadTo(absence);
    }

    /** New members only look like replacements if the seeds lead to the failed member, or to one that has started beside it. */
    private boolean seedsMayLeadTo(Absence absence) {
        List<SeedOutcome> seeds = joins.outcomes();
        List<Member> members = loop.snapshot().members();
        String address = absence.address().toString();
        boolean isSeed = seeds.stream().anyMatch(seed -> seed.result().address().equals(address))
                && members.stream()
                        .noneMatch(other -> other.address().equals(absence.address())
                                && (other.claimed().live() || other.since() - absence.since() > 0));
        // A newcomer does not list members that have left either, so an unknown seed says nothing against its elders.
        if (isSeed || isToldReplaced(absence)) {
            return isSeed;
        }
        Set<String> silent = new TreeSet<>();
        seeds.stream()
                .filter(seed ->
                        seed.kind().unanswered() && !seed.result().address().isEmpty())
                .forEach(seed -> silent.add(seed.result().address()));
        if (!silent.isEmpty()) {
            members.forEach(member -> silent.remove(member.address().toString()));
        }
        return !silent.isEmpty() || SeedOutcome.has(seeds, SeedAnswer.LOOKUP_FAILED);
    }

    private static boolean isToldReplaced(@Nullable Absence absence) {
        return absence != null && absence.sign() == Sign.REPLACED;
    }

    /** Returns them all, whether or not they are {@linkplain #isReplaced replaced}. */
    List<Absentee> all() {
        forgetOutdated();
        Map<String, Integer> doubted = absences.inDoubt(false, loop.nanoTime());
        List<Absentee> absentees = new ArrayList<>();
        for (Member member : loop.snapshot().members()) {
            if (isAbsent(member) && ApiConversion.status(member) != Status.LEAVING) {
                long reapedAt = member.since() + context.setup().config().reapFailedAfterNanos();
                absentees.add(describe(member.name(), member.address(), member.meta(), reapedAt, doubted));
            }
        }
        unlisted.forEach((name, each) ->
                absentees.add(describe(name, each.told.address(), each.told.meta(), each.until, doubted)));
        return absentees;
    }

    boolean any() {
        forgetOutdated();
        return !unlisted.isEmpty() || loop.snapshot().members().stream().anyMatch(Absentees::isAbsent);
    }

    private static boolean isAbsent(Member member) {
        return (member.claimed() == MemberState.SUSPECT || member.claimed() == MemberState.DEAD)
                && Trailer.decode(member.meta()).capabilities().contains(Capability.STATE);
    }

    private Absentee describe(String name, Address address, Bytes meta, long until, Map<String, Integer> doubted) {
        long now = loop.nanoTime();
        // Null for a member that was already listed as failed at this member's start.
        Absence absence = absences.find(name);
        int size = absence == null
                ? absences.formerSize(loop.snapshot().live())
                : absence.isReplaced(now) ? 0 : absence.formerSize();
        int seconds = (int) Math.min(NANOSECONDS.toSeconds(until - now), Integer.MAX_VALUE);
        int lossSize = doubted.getOrDefault(name, 0);
        return new Absentee(name, address, size, seconds, lossSize, lossSize > 0 ? meta : Bytes.EMPTY);
    }
}
