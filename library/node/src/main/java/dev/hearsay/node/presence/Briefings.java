package dev.hearsay.node.presence;

import dev.hearsay.core.Event;
import dev.hearsay.core.Prng;
import dev.hearsay.core.dissemination.Gossip;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Trailer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Tells newcomers who is absent: when they join, before they become ready, and again when this member stops. On the loop. */
final class Briefings {
    /** About how many members tell a newcomer, and how many a stopping member tells. One would do without faults. */
    private static final int FANOUT = 8;

    /** The same among more than {@value Gossip#MAIL} members, where a deploy would otherwise open hundreds of links a second. */
    private static final int LARGE_FANOUT = 2;

    /** For the replies that a shutdown waits for. */
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(1);

    private final FeatureContext context;
    private final Absentees absentees;
    private final Restarts restarts;

    /** The live members that this member has had to tell. */
    private final Set<String> told = new TreeSet<>();

    /** Those of them that were told during a loss, which may come into doubt only later. */
    private final Set<String> toldEarly = new TreeSet<>();

    Briefings(FeatureContext context, Absentees absentees, Restarts restarts) {
        this.restarts = restarts;
        this.context = context;
        this.absentees = absentees;
    }

    void onEvent(Event.MemberEvent event, boolean restarted, boolean duringLoss) {
        Member member = event.member();
        if (!member.state().live() || event instanceof Event.MemberReaped) {
            told.remove(member.name());
            toldEarly.remove(member.name());
        } else if (!member.name().equals(context.name()) && isChosenFor(member, fanout())) {
            restarts.watch(member);
            if ((told.add(member.name()) || restarted) && stays(member)) {
                tellLater(List.of(member.name()));
                if (duringLoss) {
                    toldEarly.add(member.name());
                }
            }
        }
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
            var _ = tell(members, context.setup().messages().timeout());
        });
    }

    /** Returns whether this member is among the few that look after another. Each member decides that on its own. */
    boolean isChosenFor(Member other) {
        return isChosenFor(other, FANOUT);
    }

    /** Returns whether so few members are live that each is chosen for all others. */
    boolean looksAfterAll() {
        return context.loop().snapshot().live() <= FANOUT;
    }

    private boolean isChosenFor(Member other, int among) {
        int live = context.loop().snapshot().live();
        long pair = ((long) context.name().hashCode() << Integer.SIZE)
                ^ other.name().hashCode();
        return live <= among || Math.floorMod(Prng.mix(pair), live) < among;
    }

    private int fanout() {
        return context.loop().snapshot().live() > Gossip.MAIL ? LARGE_FANOUT : FANOUT;
    }

    /** Tells the newest members, which may have missed the news at their join. */
    CompletableFuture<Void> tellNewest() {
        List<String> newest = context.loop().snapshot().members().stream()
                .filter(this::stays)
                .sorted(Comparator.comparingLong(Member::since).reversed())
                .limit(fanout())
                .map(Member::name)
                .toList();
        return tell(newest, SHORT_TIMEOUT);
    }

    /** Returns the absentees with those that have ended last, because a long list is cut at its end. */
    List<Absentee> content() {
        return absentees.all().stream()
                .sorted(Comparator.comparing(Absentee::evidence))
                .toList();
    }

    private CompletableFuture<Void> tell(List<String> members, Duration timeout) {
        List<Absentee> all = content();
        List<CompletableFuture<?>> replies = new ArrayList<>();
        if (!all.isEmpty()) {
            var request = Absentee.REQUEST.withTimeout(timeout);
            byte[] payload = Absentee.encode(all);
            members.forEach(member -> replies.add(Promises.outcome(context.request(member, request, payload))));
        }
        return CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new))
                .exceptionally(failure -> null);
    }

    /** Returns whether another member shares state, and may outlast this one. */
    private boolean stays(Member member) {
        Trailer trailer = Trailer.decode(member.meta());
        return member.claimed() == MemberState.ALIVE
                && !member.leaving()
                && !member.name().equals(context.name())
                && trailer.restartSeconds() == 0
                && trailer.capabilities().contains(Capability.STATE);
    }
}
