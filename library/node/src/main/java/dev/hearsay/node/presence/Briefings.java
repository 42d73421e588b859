package dev.hearsay.node.presence;

import dev.hearsay.core.Event;
import dev.hearsay.core.Prng;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.ProcessId;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.ApiConversion;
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

/** Tells newcomers who is absent: when they join, before they become ready, and again when this member stops. On the loop. */
final class Briefings {
    /** About how many members tell a newcomer, and how many a stopping member tells. One would do without faults. */
    private static final int FANOUT = 8;

    /** For the replies that a start or a shutdown waits for. */
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(1);

    private final FeatureContext context;
    private final Absentees absentees;

    /** The live processes that this member has had to tell, by name. A quick restart only changes the process. */
    private final Map<String, ProcessId> told = new TreeMap<>();

    /** Those of them that were told during a loss, which may come into doubt only later. */
    private final Set<String> toldEarly = new TreeSet<>();

    Briefings(FeatureContext context, Absentees absentees) {
        this.context = context;
        this.absentees = absentees;
    }

    void onEvent(Event.MemberEvent event, boolean duringLoss) {
        Member member = event.member();
        if (!member.state().live() || event instanceof Event.MemberReaped) {
            told.remove(member.name());
            toldEarly.remove(member.name());
        } else if (!member.name().equals(context.name()) && isChosenFor(member)) {
            ProcessId process = ApiConversion.process(member);
            ProcessId before = told.put(member.name(), process);
            if ((before == null || process.restartedSince(before)) && stays(member)) {
                tellLater(List.of(member.name()));
                if (duringLoss) {
                    toldEarly.add(member.name());
                }
            }
        }
    }

    void onDoubt() {
        if (!toldEarly.isEmpty()) {
            tellLater(List.copyOf(toldEarly));
            toldEarly.clear();
        }
    }

    private void tellLater(List<String> members) {
        context.loop().command(() -> {
            var unused = tell(members, context.setup().messages().timeout());
        });
    }

    /** Returns whether this member is among those that tell the newcomer. Each member decides that on its own. */
    private boolean isChosenFor(Member newcomer) {
        int live = context.loop().snapshot().live();
        long pair = ((long) context.name().hashCode() << Integer.SIZE)
                ^ newcomer.name().hashCode();
        return live <= FANOUT || Math.floorMod(Prng.mix(pair), live) < FANOUT;
    }

    /** Tells a member that is about to catch up with this one. */
    CompletableFuture<Void> tell(String newcomer) {
        return tell(List.of(newcomer), SHORT_TIMEOUT);
    }

    /** Tells the newest members, which may have missed the news at their join. */
    CompletableFuture<Void> tellNewest() {
        List<String> newest = context.loop().snapshot().members().stream()
                .filter(this::stays)
                .sorted(Comparator.comparingLong(Member::since).reversed())
                .limit(FANOUT)
                .map(Member::name)
                .toList();
        return tell(newest, SHORT_TIMEOUT);
    }

    private CompletableFuture<Void> tell(List<String> members, Duration timeout) {
        List<Absentee> all = absentees.all();
        List<CompletableFuture<?>> replies = new ArrayList<>();
        for (boolean replaced : List.of(false, true)) {
            List<Absentee> some = all.stream()
                    .filter(each -> absentees.isReplaced(each.name()) == replaced)
                    .toList();
            if (!some.isEmpty()) {
                var request = (replaced ? Absentee.REPLACED : Absentee.REQUEST).withTimeout(timeout);
                byte[] payload = Absentee.encode(some);
                members.forEach(member -> replies.add(Promises.outcome(context.request(member, request, payload))));
            }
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
