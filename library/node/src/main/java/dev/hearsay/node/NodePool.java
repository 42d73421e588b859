package dev.hearsay.node;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Pool;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.Seeds;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.join.Joins;
import dev.hearsay.node.log.ActivityLog;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.state.NodeSharedState;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Answers for {@link Pool} from a node's life cycle, members, joins and shared state. */
final class NodePool implements Pool, Feature {
    /** A refusal takes one round trip, and a second more if a packet is lost. */
    private static final long REFUSAL_NANOS = 2_000_000_000;

    private final FeatureContext context;
    private final Joins joins;
    private @Nullable CompletableFuture<Void> firstSync;

    NodePool(FeatureContext context, Joins joins) {
        this.context = context;
        this.joins = joins;
    }

    @Deprecated
    @Override
    public List<ClusterMember> liveMembers() {
        return context.members().all().stream()
                .filter(member -> member.status().live())
                .toList();
    }

    @Deprecated
    @Override
    public CompletableFuture<Void> joined() {
        context.lifecycle().beginJoin();
        CompletableFuture<Void> result =
                context.promises().make(failure -> context.lifecycle().notifySubscribers());
        context.loop().command(() -> {
            if (firstSync == null) {
                firstSync = Promises.outcome(
                                context.feature(NodeSharedState.class).caughtUp())
                        .thenRun(context.lifecycle()::notifySubscribers);
            }
            context.lifecycle()
                    .when(
                            () -> result.isDone() || hasJoined(),
                            () -> context.promises().complete(result, null));
        });
        return result;
    }

    @Override
    public void seeds(Seeds seeds, List<? extends SeedSource> sources) {
        ActivityLog.onSeeds(context, seeds, sources);
        joins.seeds(seeds, sources);
    }

    @Override
    public CompletableFuture<Boolean> isGone(String member) {
        requireNonNull(member, "member is null");
        CompletableFuture<Boolean> result = context.promises().make();
        context.loop().command(() -> {
            NodePresence presence = context.feature(NodePresence.class);
            Runnable unsubscribe = presence.onRefusal(name -> {
                if (name.equals(member)) {
                    context.promises().complete(result, true);
                }
            });
            Runnable giveUp = () -> {
                unsubscribe.run();
                context.promises().complete(result, false);
            };
            context.loop().schedule(giveUp, REFUSAL_NANOS);
            presence.dial(member, 0);
            context.loop().turn((node, now, out) -> {
                if (node.hasUnlistedLeft(member)) {
                    context.promises().complete(result, true);
                }
            });
        });
        return result;
    }

    @Override
    public boolean awaitsSeedSource() {
        return joins.awaitsSource();
    }

    /** This asks for more than readiness: a member that has bootstrapped alone has not joined while its seeds are absent. */
    private boolean hasJoined() {
        return !context.lifecycle().phase().arriving()
                && !context.joining()
                && !joins.expectsOthers()
                && !context.loop().conditions().has(ConditionKind.CUT_OFF)
                && context.feature(NodeSharedState.class).hasCaughtUp();
    }
}
