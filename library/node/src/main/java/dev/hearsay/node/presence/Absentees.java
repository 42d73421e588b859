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
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Trailer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The members that share state and miss pings: those in the member list, and those that older members have named. On the loop. */
final class Absentees {
    private static final Logger log = LoggerFactory.getLogger(Absentees.class);

    private final FeatureContext context;
    private final NodeLoop loop;
    private final Absences absences;
    private final long marginNanos;

    Absentees(FeatureContext context, Absences absences, long marginNanos) {
        this.context = context;
        this.loop = context.loop();
        this.absences = absences;
        this.marginNanos = marginNanos;
    }

    /** Takes the absentees that another member has named. This member judges those that it lists by itself. */
    void learn(List<Absentee> absentees) {
        forgetOutdated();
        absentees.stream().filter(each -> loop.member(each.name()) == null).forEach(this::remember);
        Map<Integer, List<String>> losses = new TreeMap<>();
        for (Absentee each : absentees) {
            // A replacement lists the member that it replaces, but its own complete list has never had that address.
            Member listed = loop.member(each.name());
            if (each.state() == State.DROPPED
                    && listed != null
                    && listed.address().equals(each.address())
                    && !absences.is(each.name(), State.SUSPECTED)) {
                absences.drop(each.name());
            }
            if (each.lossSize() > 0) {
                losses.computeIfAbsent(each.lossSize(), size -> new ArrayList<>())
                        .add(each.name());
            }
        }
        losses.forEach((size, names) -> absences.adoptLoss(names, size));
    }

    /** A silent member takes precedence over dropped ones if there is no room for both. */
    private void remember(Absentee absentee) {
        String name = absentee.name();
        if (absentee.state() != State.DROPPED && unlisted().size() >= Absentee.MAX_COUNT) {
            forget(each -> each.state == State.DROPPED);
        }
        long now = loop.nanoTime();
        long left = Math.max(0, SECONDS.toNanos(absentee.seconds()));
        boolean refusal = absentee.state() == State.REFUSED;
        Absence known = absences.get(name);
        if (known != null && known.told != null) {
            // A refusal ends only the silence that it has followed. The name may have had another process since.
            long later = now + left - known.forgetAt;
            if (later > marginNanos || !known.told.address().equals(absentee.address())) {
                absences.setRefused(name, refusal && known.state == State.REFUSED);
            } else if (refusal && later >= -marginNanos) {
                absences.setRefused(name, true);
            }
            known.told = absentee.lossSize() > 0 ? absentee : known.told;
            known.forgetAt = now + Math.max(known.forgetAt - now, left);
        } else if (unlisted().size() < Absentee.MAX_COUNT) {
            long age = Math.max(0, context.setup().config().reapFailedAfterNanos() - left);
            Absence added = absences.onTold(name, absentee.address(), now - age);
            absences.setRefused(name, refusal);
            added.forgetAt = now + left;
            added.told = absentee;
            if (absentee.state() == State.FAILED) {
                log.info(
                        "member '{}' learns that '{}' at {} is not responding and may still run",
                        context.name(),
                        name.replaceAll("\\p{Cc}+", " "),
                        absentee.address());
            }
        }
        Absentee kept = absences.told(name);
        if (absentee.state() == State.DROPPED && kept != null && kept.address().equals(absentee.address())) {
            absences.drop(name);
        }
    }

    /** Returns at most {@link Absentee#MAX_COUNT}. */
    private List<String> unlisted() {
        return absences.names(each -> each.told != null);
    }

    /** No event tells that an unlisted member has been forced to leave. Not within a turn. */
    void forgetOutdated() {
        if (!unlisted().isEmpty()) {
            forget(each -> loop.nanoTime() - each.forgetAt >= 0);
            loop.turn((node, now, out) ->
                    unlisted().stream().filter(node::hasUnlistedLeft).forEach(absences::forget));
        }
    }

    private void forget(Predicate<Absence> which) {
        absences.names(each -> each.told != null && which.test(each)).forEach(absences::forget);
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
        for (String name : unlisted()) {
            Absence each = requireNonNull(absences.get(name));
            Absentee told = requireNonNull(each.told);
            absentees.add(describe(name, told.address(), told.meta(), each.forgetAt, doubted));
        }
        return absentees;
    }

    /** Returns whether there is one that is not dropped. */
    boolean any() {
        forgetOutdated();
        return Stream.concat(
                        unlisted().stream(),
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
        int seconds = (int) Math.min(NANOSECONDS.toSeconds(until - loop.nanoTime()), Integer.MAX_VALUE);
        int lossSize = doubted.getOrDefault(name, 0);
        State state = absences.hasEnded(name) ? requireNonNull(absences.get(name)).state : State.FAILED;
        return new Absentee(name, address, state, seconds, lossSize, lossSize > 0 ? meta : Bytes.EMPTY);
    }
}
