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
import dev.hearsay.node.presence.Absence.State;
import dev.hearsay.node.presence.Absentee.Evidence;
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Trailer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The members that share state and miss pings: those in the member list, and those that older members have named. On the loop. */
final class Absentees {
    private static final Logger log = LoggerFactory.getLogger(Absentees.class);

    private final FeatureContext context;
    private final NodeLoop loop;
    private final Absences absences;
    private final long marginNanos;

    /** At most {@link Absentee#MAX_COUNT}. */
    private final Map<String, Unlisted> unlisted = new TreeMap<>();

    /** The absentees, listed or not, whose machines have refused this member or an older one after the verdict. */
    private final Set<String> refused = new ConcurrentSkipListSet<>();

    /** @param until when this member forgets the silent one */
    private record Unlisted(Absentee told, long until) {}

    Absentees(FeatureContext context, Absences absences, long marginNanos) {
        this.context = context;
        this.loop = context.loop();
        this.absences = absences;
        this.marginNanos = marginNanos;
    }

    void onListed(String name) {
        if (unlisted.remove(name) != null) {
            refused.remove(name);
        }
    }

    void setRefused(String name, boolean counts) {
        if (counts && (unlisted.containsKey(name) || loop.member(name) != null)) {
            refused.add(name);
        } else {
            refused.remove(name);
        }
    }

    /** Any thread. */
    boolean hasRefused(String name) {
        return refused.contains(name);
    }

    /** Takes the absentees that another member has named. This member judges those that it lists by itself. */
    void learn(List<Absentee> absentees) {
        forgetOutdated();
        absentees.stream().filter(each -> loop.member(each.name()) == null).forEach(this::remember);
        for (Absentee each : absentees) {
            // A replacement lists the member that it replaces, but its own complete list has never had that address.
            Member listed = loop.member(each.name());
            if (each.dropped()
                    && listed != null
                    && listed.address().equals(each.address())
                    && absences.is(each.name(), State.FAILED)) {
                absences.drop(each.name(), loop.nanoTime());
            }
        }
        Map<Integer, List<String>> losses = new TreeMap<>();
        for (Absentee each : absentees) {
            if (each.lossSize() > 0) {
                losses.computeIfAbsent(each.lossSize(), size -> new ArrayList<>())
                        .add(each.name());
            }
        }
        losses.forEach((size, names) -> absences.adoptLoss(names, size));
    }

    /** A silent member takes precedence over dropped ones if there is no room for both. */
    private void remember(Absentee absentee) {
        if (!absentee.dropped() && unlisted.size() >= Absentee.MAX_COUNT) {
            forget(name -> absences.is(name, State.DROPPED));
        }
        long now = loop.nanoTime();
        long left = Math.max(0, SECONDS.toNanos(absentee.seconds()));
        Unlisted known = unlisted.get(absentee.name());
        boolean refusal = absentee.evidence() == Evidence.REFUSED;
        if (known != null) {
            // A refusal ends only the silence that it has followed. The name may have had another process since.
            long later = now + left - known.until;
            if (later > marginNanos || !known.told.address().equals(absentee.address())) {
                setRefused(absentee.name(), refusal && hasRefused(absentee.name()));
            } else if (refusal && later >= -marginNanos) {
                refused.add(absentee.name());
            }
            Absentee told = absentee.lossSize() > 0 ? absentee : known.told;
            unlisted.put(absentee.name(), new Unlisted(told, now + Math.max(known.until - now, left)));
        } else if (unlisted.size() < Absentee.MAX_COUNT) {
            unlisted.put(absentee.name(), new Unlisted(absentee, now + left));
            long age = Math.max(0, context.setup().config().reapFailedAfterNanos() - left);
            absences.onTold(absentee.name(), absentee.address(), now - age);
            setRefused(absentee.name(), refusal);
            if (absentee.evidence() == Evidence.NONE) {
                log.info(
                        "member '{}' learns that '{}' at {} is not responding and may still run",
                        context.name(),
                        absentee.name().replaceAll("\\p{Cc}+", " "),
                        absentee.address());
            }
        }
        Absentee kept = unlisted(absentee.name());
        if (absentee.dropped() && kept != null && kept.address().equals(absentee.address())) {
            absences.drop(absentee.name(), now);
        }
    }

    /** No event tells that an unlisted member has been forced to leave. Not within a turn. */
    void forgetOutdated() {
        if (!unlisted.isEmpty()) {
            forget(name -> loop.nanoTime() - requireNonNull(unlisted.get(name)).until >= 0);
            loop.turn((node, now, out) -> forget(node::hasUnlistedLeft));
        }
    }

    private void forget(Predicate<String> which) {
        for (String name : unlisted.keySet().stream().filter(which).toList()) {
            unlisted.remove(name);
            refused.remove(name);
            absences.forget(name);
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
        absences.in(State.DROPPED).forEach(since::remove);
        return since;
    }

    /** Returns them all, each with the evidence of its end. */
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

    /** Returns whether there is one that is not dropped. */
    boolean any() {
        forgetOutdated();
        return Stream.concat(
                        unlisted.keySet().stream(),
                        loop.snapshot().members().stream()
                                .filter(Absentees::isAbsent)
                                .map(Member::name))
                .anyMatch(name -> !absences.is(name, State.DROPPED));
    }

    static boolean isAbsent(Member member) {
        return (member.claimed() == MemberState.SUSPECT || member.claimed() == MemberState.DEAD)
                && Trailer.decode(member.meta()).capabilities().contains(Capability.STATE);
    }

    private Absentee describe(String name, Address address, Bytes meta, long until, Map<String, Integer> doubted) {
        long now = loop.nanoTime();
        int seconds = (int) Math.min(NANOSECONDS.toSeconds(until - now), Integer.MAX_VALUE);
        int lossSize = doubted.getOrDefault(name, 0);
        Evidence evidence = absences.is(name, State.DROPPED)
                ? Evidence.DROPPED
                : hasRefused(name) ? Evidence.REFUSED : Evidence.NONE;
        return new Absentee(name, address, evidence, seconds, lossSize, lossSize > 0 ? meta : Bytes.EMPTY);
    }
}
