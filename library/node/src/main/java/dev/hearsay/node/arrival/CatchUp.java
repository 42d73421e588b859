package dev.hearsay.node.arrival;

import dev.hearsay.core.membership.Member;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.state.NodeSharedState;
import java.util.Map;
import java.util.TreeMap;

/** Fetches the state of members, once from each. On the loop. */
final class CatchUp {
    private final FeatureContext context;
    private final Runnable onEnd;
    private final Map<String, Boolean> done = new TreeMap<>();

    CatchUp(FeatureContext context, Runnable onEnd) {
        this.context = context;
        this.onEnd = onEnd;
    }

    /** Begins the fetch, unless it has begun. */
    void begin(String member) {
        if (done.putIfAbsent(member, false) == null) {
            var unused = Promises.outcome(context.feature(NodeSharedState.class).caughtUp(member))
                    .whenComplete((none, failure) -> context.loop().command(() -> end(member, failure == null)));
        }
    }

    /** A fetch from a live member fails if there is no state to share, or no room for it. Waiting would not help. */
    private void end(String name, boolean complete) {
        Member member = context.loop().member(name);
        if (complete || (member != null && member.state().live())) {
            done.put(name, true);
        } else {
            done.remove(name);
        }
        context.loop().publish();
        onEnd.run();
    }

    boolean isDone(String member) {
        return done.getOrDefault(member, false);
    }

    boolean isAnyDone() {
        return done.containsValue(true);
    }

    boolean isRunning() {
        return done.containsValue(false);
    }
}
