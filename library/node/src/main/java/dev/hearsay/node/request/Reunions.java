package dev.hearsay.node.request;

import dev.hearsay.core.Event;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Trailer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * <b>If either of two members has given the other up, one answers the other's application only after it has caught up with
 * it.</b> A write that all live members have confirmed may have left out the one that was cut off.
 *
 * <p>A member that is cut off gives up only those that it happens to probe, so the caller also says what it knows, ahead of
 * its first request. Nothing is compared before such a request, so a healed split costs only the pairs that talk. On the
 * loop.
 */
final class Reunions {
    /** The request that says: this member had declared you failed. */
    static final String MISSED = "hearsay.missed";

    private final FeatureContext context;
    private final Function<String, CompletableFuture<Void>> catchUp;
    private final Consumer<String> onCaughtUp;

    /** Whose shared state this member may lack. Like the other two, bounded by the member list. */
    private final Set<String> ahead = new TreeSet<>();

    /** The comparisons that are under way, and began after the member was last given up. */
    private final Map<String, CompletableFuture<Void>> comparisons = new TreeMap<>();

    /** Who may lack this member's state, and has not been told. */
    private final Set<String> untold = new TreeSet<>();

    Reunions(FeatureContext context, Function<String, CompletableFuture<Void>> catchUp, Consumer<String> onCaughtUp) {
        this.catchUp = catchUp;
        this.context = context;
        this.onCaughtUp = onCaughtUp;
    }

    /** Takes note of the members that had failed before this member used requests. */
    void begin() {
        for (Member member : context.loop().snapshot().members()) {
            if (member.state() == MemberState.DEAD) {
                onGivenUp(member);
            }
        }
    }

    void onEvents(List<Event> events) {
        for (Event event : events) {
            switch (event) {
                case Event.MemberFailed failed -> onGivenUp(failed.member());
                case Event.MemberReaped reaped -> {
                    untold.remove(reaped.member().name());
                    onCompared(reaped.member().name());
                }
                default -> {}
            }
        }
    }

    private void onGivenUp(Member member) {
        if (sharesState(member)) {
            onMissed(member.name());
            untold.add(member.name());
        }
    }

    /** This member may have missed writes of that one. */
    void onMissed(String name) {
        Member member = context.loop().member(name);
        if (member != null && sharesState(member)) {
            ahead.add(name);
            comparisons.remove(name);
        }
    }

    private boolean sharesState(Member member) {
        return context.setup().state().enabled()
                && Trailer.decode(member.meta()).capabilities().contains(Capability.STATE);
    }

    /** Returns whether the caller's requests must wait. Begins the comparison, unless the caller still counts as failed. */
    boolean holds(String caller) {
        if (ahead.isEmpty() || !ahead.contains(caller)) {
            return false;
        }
        if (isBack(caller) && !comparisons.containsKey(caller)) {
            CompletableFuture<Void> comparison = catchUp.apply(caller);
            comparisons.put(caller, comparison);
            context.whenDone(comparison, (none, failure) -> {
                // A live member has nothing more to give after a failure: this one is full, and has a condition.
                if (comparisons.remove(caller, comparison) && (failure == null || isBack(caller))) {
                    onCompared(caller);
                }
            });
        }
        return true;
    }

    private boolean isBack(String name) {
        Member member = context.loop().member(name);
        return member != null && member.claimed().live();
    }

    private void onCompared(String name) {
        comparisons.remove(name);
        if (ahead.remove(name)) {
            onCaughtUp.accept(name);
        }
    }

    /** Returns whether {@link #MISSED} must go to the member now, ahead of a request of the application. */
    boolean takeUntold(String member) {
        return !untold.isEmpty() && isBack(member) && untold.remove(member);
    }

    /** Has a notice repeated if it fails. */
    void onTelling(String member, CompletableFuture<?> notice) {
        context.whenDone(notice, (none, failure) -> {
            if (failure != null && context.loop().member(member) != null) {
                untold.add(member);
            }
        });
    }
}
