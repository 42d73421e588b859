package dev.hearsay.node.lease;

import dev.hearsay.core.Event;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.node.feature.Checkup;
import dev.hearsay.node.feature.Voters;
import dev.hearsay.node.presence.SilentMembers;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.ConditionList;
import dev.hearsay.node.runtime.Locality;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.runtime.PublishedView;
import dev.hearsay.node.text.Durations;
import dev.hearsay.wire.Tags;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds mistakes in the choice of voters. On the loop. */
final class VoterChecks {
    private final NodeLoop loop;
    private final Voters own;
    private boolean allAgree;
    private long checkedMembers = -1;

    VoterChecks(NodeLoop loop, Voters own) {
        this.loop = loop;
        this.own = own;
    }

    void examine(Checkup checkup) {
        if (own.names().isEmpty()) {
            return;
        }
        String group = own.group().isEmpty() ? "" : " of " + own.group();
        checkup.setting("voters" + group, String.join(",", own.names()));
        checkup.setting("max_lease_term" + group, Durations.text(own.maxTerm()));
        if (own.names().size() % 2 == 0) {
            checkup.note(
                    "voters_even",
                    own.names().size() + " voters survive no more failures than "
                            + (own.names().size() - 1),
                    "name three or five");
        }
        Map<Locality, Integer> zones = new TreeMap<>();
        for (String name : own.names()) {
            Member voter = loop.member(name);
            if (voter != null && voter.claimed() == MemberState.LEFT) {
                checkup.problem(
                        "voter_missing",
                        "the voter '" + name + "' has left",
                        "start it under that name, or correct the voters on all members");
            } else if (voter == null || !voter.claimed().live()) {
                checkup.problem(
                        "voter_missing",
                        "the voter '" + name + "' " + (voter == null ? "is not in the member list" : "does not answer"),
                        SilentMembers.ifStopped(
                                        "start it under that name: two voters with one name can give a lease two holders")
                                + ". If the name is wrong, correct the voters on all members");
            } else if (own.digestOf(voter.meta()) == 0) {
                checkup.problem(
                        "voter_outside_group",
                        "the voter '" + name + "' does not vote in "
                                + (own.group().isEmpty()
                                        ? "the unnamed lease group"
                                        : "the lease group '" + own.group() + "'"),
                        "give both the same lease_group and voters");
            } else {
                zones.merge(Locality.of(Tags.decode(voter.meta())), 1, Integer::sum);
            }
        }
        zones.forEach((zone, count) -> examineZone(zone, count, checkup));
    }

    /** With only two zones, one has a majority however the voters are placed. */
    private void examineZone(Locality zone, int count, Checkup checkup) {
        int all = own.names().size();
        if (zone.zone().isEmpty() || count == 1 || all - count >= own.majority()) {
            return;
        }
        String detail =
                count + " of " + all + " voters are in zone " + zone + ", so no lease is granted while it is down";
        if (count == all) {
            checkup.problem(
                    "voters_in_one_zone",
                    detail,
                    "spread them over zones. If there is only one, give them no tag 'zone'");
        } else {
            checkup.note("voters_share_zone", detail, "spread them over three zones");
        }
    }

    /** Keeps the condition {@code voters_differ}. While all agree, only a member that has changed can differ. */
    void compareLists(List<Event> events) {
        allAgree = allAgree
                && events.stream()
                        .noneMatch(event -> event instanceof Event.MemberEvent about && differs(about.member()));
        PublishedView view = loop.snapshot();
        if (own.names().isEmpty() || allAgree || view.version() == checkedMembers) {
            return;
        }
        checkedMembers = view.version();
        ConditionList list = loop.conditions();
        for (Member member : view.members()) {
            if (differs(member)) {
                list.raise(
                        ConditionKind.VOTERS_DIFFER,
                        "member '" + member.name() + "' names other voters than " + own.names()
                                + " or another maximum term, and at most one of the lists grants leases",
                        member.claimed().live()
                                ? "give it the same voters, or have it leave"
                                : SilentMembers.ifStopped(
                                        "start it with the same voters, or remove it with 'hearsay force-leave' or Cluster.forceLeave"));
                return;
            }
        }
        allAgree = true;
        list.clear(ConditionKind.VOTERS_DIFFER);
    }

    private boolean differs(Member member) {
        int other = member.claimed() == MemberState.LEFT ? 0 : own.digestOf(member.meta());
        return other != 0 && other != own.digest();
    }
}
