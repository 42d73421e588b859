package dev.hearsay.node.presence;

import dev.hearsay.core.Event;
import dev.hearsay.core.Prng;
import dev.hearsay.core.dissemination.Gossip;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Trailer;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Tells newcomers who is absent: when they join, and before they become ready. On the loop. */
final class Briefings {
    /** About how many members tell a newcomer. One would do without faults. */
    static final int FANOUT = 8;

    /** The same among more than {@value Gossip#MAIL} members, where a deploy would otherwise open hundreds of links a second. */
    private static final int LARGE_FANOUT = 2;

    private final FeatureContext context;
    private final Absentees absentees;

    /** The live members that this member has had to tell. */
    private final Set<String> told = new TreeSet<>();

    /** Those of them that were told during a loss, which may come into doubt only later. */
    private final Set<String> toldEarly = new TreeSet<>();

    Briefings(FeatureContext context, Absentees absentees) {
        this.context = context;
        this.absentees = absentees;
    }

    /** Returns whether this member looks after that one, and so has to hear of its restarts. */
    boolean onEvent(Event.MemberEvent event, boolean restarted, boolean duringLoss) {
        Member member = event.member();
        int fanout = context.loop().snapshot().live() > Gossip.MAIL ? LARGE_FANOUT : FANOUT;
        if (!member.state().live() || event instanceof Event.MemberReaped) {
            told.remove(member.name());
            toldEarly.remove(member.name());
        } else if (!member.name().equals(context.name()) && isChosenFor(member, fanout)) {
            if ((told.add(member.name()) || restarted) && stays(member)) {
                tellLater(List.of(member.name()));
                if (duringLoss) {
                    toldEarly.add(member.name());
                }
            }
            return true;
        }
        return false;
    }

    void onPossibleSplit() {
        if (!toldEarly.isEmpty()) {
            tellLater(List.copyOf(toldEarly));
            toldEarly.clear();
        }
    }

    /** A newcomer cannot judge a member that its own list has never had. */
    void onDropped() {
        tellLater(List.copyOf(told));
    }

    private void tellLater(List<String> members) {
        context.loop().command(() -> {
            List<Absentee> all = content();
            if (!all.isEmpty()) {
                var request =
                        Absentee.REQUEST.withTimeout(context.setup().messages().timeout());
                byte[] payload = Absentee.encode(all);
                for (String member : members) {
                    var _ = context.request(member, request, payload);
                }
            }
        });
    }

    /** Returns whether this member is among the few that look after another. Each member decides that on its own. */
    boolean isChosenFor(Member other, int among) {
        int live = context.loop().snapshot().live();
        long pair = ((long) context.name().hashCode() << Integer.SIZE)
                ^ other.name().hashCode();
        return live <= among || Math.floorMod(Prng.mix(pair), live) < among;
    }

    /** Returns the absentees with those that have ended last, because a long list is cut at its end. */
    List<Absentee> content() {
        return absentees.all().stream()
                .sorted(Comparator.comparing(Absentee::state))
                .toList();
    }

    /** Returns whether another member shares state, and may outlast this one. */
    private boolean stays(Member member) {
        Trailer trailer = Trailer.decode(member.meta());
        return member.claimed() == MemberState.ALIVE
                && !member.leaving()
                && trailer.restartSeconds() == 0
                && trailer.capabilities().contains(Capability.STATE);
    }
}
