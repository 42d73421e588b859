package dev.hearsay.node;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Pool;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.Seeds;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.join.Joins;
import dev.hearsay.node.log.ActivityLog;
import dev.hearsay.node.presence.NodePresence;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Answers for {@link Pool} from a node's joins and presence. */
record NodePool(FeatureContext context, Joins joins) implements Pool, Feature {
    /** A refusal takes one round trip, and a second more if a packet is lost. */
    private static final long REFUSAL_NANOS = 2_000_000_000;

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
            Runnable unsubscribe = presence.onEnded(name -> {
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
}
