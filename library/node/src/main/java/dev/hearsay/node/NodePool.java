package dev.hearsay.node;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Pool;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.Seeds;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.join.Joins;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.state.NodeSharedState;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Answers for {@link Pool} from a node's life cycle, members, joins and shared state. */
final class NodePool implements Pool, Feature {
    private static final long CHECK_NANOS = 20_000_000;

    /** The checks slow down to this, because a member may wait for days. */
    private static final long MAX_CHECK_NANOS = 1_000_000_000;

    /** A refusal takes one round trip, and a second more if a packet is lost. */
    private static final long REFUSAL_NANOS = 2_000_000_000;

    private final FeatureContext context;
    private final Joins joins;

    NodePool(FeatureContext context, Joins joins) {
        this.context = context;
        this.joins = joins;
    }

    @Override
    public List<ClusterMember> liveMembers() {
        return context.members().all().stream()
                .filter(member -> member.status().live())
                .toList();
    }

    @Override
    public CompletableFuture<Void> joined() {
        CompletableFuture<Void> result = context.promises().make();
        context.loop().command(() -> completeWhenJoined(result, context.loop().nanoTime()));
        return result;
    }

    @Override
    public void seeds(Seeds seeds, List<? extends SeedSource> sources) {
        joins.seeds(seeds, sources);
    }

    @Override
    public CompletableFuture<Boolean> isGone(String member) {
        requireNonNull(member, "member is null");
        CompletableFuture<Boolean> result = context.promises().make();
        context.loop().command(() -> {
            Runnable cancel = context.loop().schedule(() -> context.promises().complete(result, false), REFUSAL_NANOS);
            context.links().checkGone(member, () -> {
                cancel.run();
                context.promises().complete(result, true);
            });
        });
        return result;
    }

    @Override
    public boolean awaitsSeedSource() {
        return joins.awaitsSource();
    }

    /** The phase is not enough: a lone founder is ready, but has not joined while its seeds are absent. */
    private void completeWhenJoined(CompletableFuture<Void> result, long since) {
        NodeLoop loop = context.loop();
        if (result.isDone() || loop.stopped()) {
            return;
        }
        if (!context.lifecycle().phase().arriving()
                && !context.joining()
                && !joins.expectsOthers()
                && !loop.conditions().has(ConditionKind.CUT_OFF)
                && context.feature(NodeSharedState.class).hasCaughtUp()) {
            context.promises().complete(result, null);
        } else {
            long pause = Math.min(CHECK_NANOS + (loop.nanoTime() - since) / 256, MAX_CHECK_NANOS);
            loop.schedule(() -> completeWhenJoined(result, since), pause);
        }
    }
}
