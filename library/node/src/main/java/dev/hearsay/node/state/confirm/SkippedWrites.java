package dev.hearsay.node.state.confirm;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.state.transfer.LocalReplica;
import java.util.TreeSet;

/**
 * Lets writes for all members skip this one while it has never been ready and must refuse them. Nobody reads here yet, and
 * a newcomer with wrong limits must harm only itself. In return, <b>it becomes ready only after it has caught up once more,
 * with those who asked</b>.
 *
 * <p>The newcomer decides, not the writer, whose news of its readiness would always be late. On the loop.
 */
final class SkippedWrites {
    private final FeatureContext context;
    private final LocalReplica state;

    /** The members that have the skipped writes. */
    private final TreeSet<String> askers = new TreeSet<>();

    private boolean catchingUp;

    SkippedWrites(FeatureContext context, LocalReplica state) {
        this.state = state;
        this.context = context;
    }

    /** Returns whether a write that this member has refused may go on without it. */
    boolean skip(String asker) {
        // During the last comparisons, further writes could keep the member from ever becoming ready.
        if (context.lifecycle().reads().isOpen() || catchingUp) {
            return false;
        }
        askers.add(asker);
        context.lifecycle().arriveOnlyIf(this::catchUp);
        return true;
    }

    /** Returns whether nothing is owed. Otherwise begins the next comparison. */
    private boolean catchUp() {
        if (!catchingUp && !askers.isEmpty()) {
            catchingUp = true;
            String asker = askers.first();
            context.whenDone(state.caughtUp(asker), (none, failure) -> {
                catchingUp = false;
                askers.remove(asker);
                if (failure != null) {
                    replaceIfGone(asker);
                }
                context.lifecycle().advance();
            });
        }
        return askers.isEmpty();
    }

    /** Every other member has a write that all have confirmed. */
    private void replaceIfGone(String asker) {
        if (context.members().find(asker).filter(each -> each.status().live()).isEmpty()) {
            context.members().all().stream()
                    .filter(each -> each.status().live() && Confirmers.sharesState(each))
                    .map(ClusterMember::name)
                    .filter(name -> !name.equals(context.name()))
                    .findFirst()
                    .ifPresent(askers::add);
        }
    }
}
