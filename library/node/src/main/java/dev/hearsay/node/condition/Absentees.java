package dev.hearsay.node.condition;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.core.Address;
import dev.hearsay.core.Event;
import dev.hearsay.core.Prng;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.ProcessId;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.join.Joins;
import dev.hearsay.node.join.SeedOutcome;
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.runtime.SeedAnswer;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Trailer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which failed members the cluster expects back, so that a shutdown does not take one side of a split for the
 * whole cluster. On the loop.
 *
 * <p>A failed member is expected until it has a lasting {@link Replacement}, and the seeds show no sign of a split. New
 * members on one side of a split look like replacements.
 *
 * <p>A member does not list those that failed before it joined. Members therefore pass their absentees on to each
 * newcomer, which judges them by the same rule and forgets them at the same time. A stopping member repeats that.
 */
final class Absentees {
    /** About how many members tell a newcomer, and how many a stopping member tells. One would do without faults. */
    private static final int FANOUT = 8;

    /** Short, because the shutdown waits for the replies. */
    private static final Duration TIMEOUT_AT_SHUTDOWN = Duration.ofSeconds(1);

    private static final Logger log = LoggerFactory.getLogger(Absentees.class);

    private final FeatureContext context;
    private final NodeLoop loop;
    private final Joins joins;
    private final MissingMembers missing;

    /** The absentees that this member does not list, by name; at most {@link Absentee#MAX_COUNT}. */
    private final Map<String, Inherited> inherited = new TreeMap<>();

    /** The live processes that this member has had to tell, by name. A quick restart only changes the process. */
    private final Map<String, ProcessId> told = new TreeMap<>();

    private static final class Inherited {
        final Address address;
        final long since;
        Replacement replacement;
        long until;

        Inherited(Absentee absentee, int live, long now) {
            address = absentee.address();
            since = now;
            replacement = new Replacement(absentee.size(), live >= absentee.size(), now);
            until = now;
        }
    }

    Absentees(FeatureContext context, Joins joins, MissingMembers missing) {
        this.context = context;
        this.loop = context.loop();
        this.joins = joins;
        this.missing = missing;
    }

    /** Returns whether a listed member has failed, and the cluster does not expect the member back. */
    boolean isReplaced(Member member) {
        return member.claimed() == MemberState.DEAD
                && missing.hasLastingReplacement(member.name(), loop.nanoTime())
                && !seedsSuggestSplit(member.address(), member.since());
    }

    /** Returns whether the seeds may lead to the failed member, or to one that has started beside it since. */
    private boolean seedsSuggestSplit(Address address, long failedAt) {
        return isSeed(address, failedAt)
                || SeedOutcome.has(joins.outcomes(), SeedAnswer.LOOKUP_FAILED)
                || hasUnknownSilentSeed();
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

    /** Returns whether the seeds list a failed member's address, and no other member has taken that address. */
    private boolean isSeed(Address address, long failedAt) {
        String text = address.toString();
        return joins.outcomes().stream()
                        .anyMatch(seed -> seed.result().address().equals(text))
                && loop.snapshot().members().stream()
                        .noneMatch(other -> other.address().equals(address)
                                && (other.claimed().live() || other.since() - failedAt > 0));
    }

    /** Returns the names of the members that the cluster expects back, and that this member does not list. */
    List<String> unlistedNames() {
        return unlisted().stream().map(Absentee::name).toList();
    }

    /** Dials the unlisted absentees, and forgets each whose machine refuses the connection. */
    void dialUnlisted() {
        unlisted()
                .forEach(each ->
                        context.links().checkGone(each.name(), each.address(), () -> inherited.remove(each.name())));
    }

    private List<Absentee> unlisted() {
        forgetOutdated();
        long now = loop.nanoTime();
        List<Absentee> expected = new ArrayList<>();
        inherited.forEach((name, each) -> {
            if (!each.replacement.hasLasted(now) || seedsSuggestSplit(each.address, each.since)) {
                int seconds = toSeconds(each.until - now);
                expected.add(new Absentee(name, each.address, each.replacement.neededSize(now), seconds));
            }
        });
        return expected;
    }

    private void forgetOutdated() {
        if (!inherited.isEmpty()) {
            inherited.values().removeIf(each -> loop.nanoTime() - each.until >= 0);
            loop.turn((node, now, out) -> inherited.keySet().removeIf(node::hasUnlistedLeft));
        }
    }

    private static int toSeconds(long nanos) {
        return (int) Math.min(NANOSECONDS.toSeconds(nanos), Integer.MAX_VALUE);
    }

    private List<Absentee> all() {
        List<Absentee> all = new ArrayList<>(unlisted());
        long now = loop.nanoTime();
        for (Member member : loop.snapshot().members()) {
            if (isAbsent(member)) {
                int size = missing.neededSize(member.name(), loop.snapshot().live(), now);
                long untilReaped = context.setup().config().reapFailedAfterNanos() - (now - member.since());
                all.add(new Absentee(member.name(), member.address(), size, toSeconds(untilReaped)));
            }
        }
        return all;
    }

    private boolean isAbsent(Member member) {
        return (member.claimed() == MemberState.SUSPECT || member.claimed() == MemberState.DEAD)
                && ApiConversion.status(member) != Status.LEAVING
                && Trailer.decode(member.meta()).capabilities().contains(Capability.STATE)
                && !isReplaced(member);
    }

    /** Tells the newest members, which may have missed the news at their join. Completes when all requests have ended. */
    CompletableFuture<Void> passOn() {
        List<Absentee> all = all();
        if (all.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        byte[] payload = Absentee.encode(all);
        var request = Absentee.REQUEST.withTimeout(TIMEOUT_AT_SHUTDOWN);
        return CompletableFuture.allOf(loop.snapshot().members().stream()
                .filter(this::canInherit)
                .sorted(Comparator.comparingLong(Member::since).reversed())
                .limit(FANOUT)
                .map(member -> Promises.outcome(context.request(member.name(), request, payload)))
                .toArray(CompletableFuture<?>[]::new));
    }

    private void tellIfNew(Event.MemberEvent event, int live) {
        Member member = event.member();
        if (!member.state().live() || event instanceof Event.MemberReaped) {
            told.remove(member.name());
        } else if (!member.name().equals(context.name()) && isChosenFor(member, live)) {
            ProcessId process = ApiConversion.process(member);
            ProcessId before = told.put(member.name(), process);
            if (before == null || process.restartedSince(before)) {
                loop.command(() -> tell(member));
            }
        }
    }

    private void tell(Member newcomer) {
        List<Absentee> all = canInherit(newcomer) ? all() : List.of();
        if (!all.isEmpty()) {
            var unused = Promises.outcome(context.request(newcomer.name(), Absentee.REQUEST, Absentee.encode(all)));
        }
    }

    /** Returns whether this member is among those that tell the newcomer. Each member decides that on its own. */
    private boolean isChosenFor(Member newcomer, int live) {
        long pair = ((long) context.name().hashCode() << Integer.SIZE)
                ^ newcomer.name().hashCode();
        return live <= FANOUT || Math.floorMod(Prng.mix(pair), live) < FANOUT;
    }

    private boolean canInherit(Member member) {
        Trailer trailer = Trailer.decode(member.meta());
        return member.claimed() == MemberState.ALIVE
                && !member.leaving()
                && !member.name().equals(context.name())
                && trailer.restartSeconds() == 0
                && trailer.capabilities().contains(Capability.STATE);
    }

    void inherit(List<Absentee> absentees) {
        forgetOutdated();
        long now = loop.nanoTime();
        for (Absentee absentee : absentees) {
            Inherited known = inherited.get(absentee.name());
            if (known == null && loop.member(absentee.name()) == null && inherited.size() < Absentee.MAX_COUNT) {
                known = new Inherited(absentee, loop.snapshot().live(), now);
                inherited.put(absentee.name(), known);
                log.info(
                        "member '{}' learns that '{}' at {} is silent and may still run",
                        context.name(),
                        absentee.name().replaceAll("\\p{Cc}+", " "),
                        absentee.address());
            }
            if (known != null) {
                known.until = now + Math.max(known.until - now, SECONDS.toNanos(absentee.seconds()));
            }
        }
    }

    void onEvents(List<Event> events, int live) {
        for (Event event : events) {
            if (event instanceof Event.MemberEvent about) {
                inherited.remove(about.member().name());
                tellIfNew(about, live);
            }
        }
        for (Inherited each : inherited.values()) {
            each.replacement = each.replacement.update(live, loop.nanoTime());
        }
    }
}
