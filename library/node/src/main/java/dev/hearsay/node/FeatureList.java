package dev.hearsay.node;

import dev.hearsay.core.Event;
import dev.hearsay.node.arrival.NodeArrival;
import dev.hearsay.node.condition.NodeConditions;
import dev.hearsay.node.entity.NodeEntities;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.feature.NodeSetup;
import dev.hearsay.node.join.Joins;
import dev.hearsay.node.lease.NodeLeases;
import dev.hearsay.node.link.Connection;
import dev.hearsay.node.link.Frame.Kind;
import dev.hearsay.node.link.Links;
import dev.hearsay.node.log.ActivityLog;
import dev.hearsay.node.partition.NodePartitions;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.request.Interception;
import dev.hearsay.node.request.Requests;
import dev.hearsay.node.runtime.HeapBudget;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.service.CheckRunner;
import dev.hearsay.node.service.NodeServices;
import dev.hearsay.node.shutdown.Losses;
import dev.hearsay.node.state.NodeCooldowns;
import dev.hearsay.node.state.NodeSharedState;
import dev.hearsay.node.state.StateFetches;
import dev.hearsay.node.state.StateStore;
import dev.hearsay.node.topic.NodeTopics;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The capabilities of a node, one line each. A feature may use those above it. */
final class FeatureList {
    private FeatureList() {}

    /** Lists the features, and starts none but the life cycle, presence, the conditions, and the leases of a member that names voters. The other parameters are what single features need beyond the context. */
    static Features of(
            FeatureContext node,
            Joins joins,
            Connection.Dialer dialer,
            Supplier<CheckRunner> checks,
            @Nullable StateStore store,
            Supplier<Map<String, String>> stats,
            Supplier<String> version) {
        // What a member may never use gets lambdas: a method reference would link its class, which loads many more.
        Features all = new Features(node);
        all.add(ActivityLog.class, context -> new ActivityLog(context));
        all.add(LinkFeature.class, context -> new LinkFeature(links(context.loop(), context.setup(), dialer, all)));
        all.add(NodePresence.class, context -> new NodePresence(context, joins))
                .answers((context, requests) -> all.get(NodePresence.class).answer(requests::register));
        all.add(NodeSharedState.class, context -> new NodeSharedState(context, store, stats))
                .answers(NodeSharedState::answer);
        all.add(Interception.class, Interception::new);
        all.add(Requests.class, context -> all.withHandlers(new Requests(context)))
                .receives(requests -> requests, Kind.CALL, Kind.BULK_CALL, Kind.MESSAGE);
        all.add(NodeServices.class, context -> new NodeServices(context, checks.get()))
                .startsOnFact();
        all.add(NodeTopics.class, context -> new NodeTopics(context)).receives(topics -> topics.receiver(), Kind.TOPIC);
        all.add(NodePartitions.class, context -> new NodePartitions(context))
                .answers((context, requests) -> NodePartitions.assist(context, requests));
        all.add(NodeEntities.class, context -> new NodeEntities(context));
        all.add(StateFetches.class, context -> new StateFetches(context));
        all.add(NodeLeases.class, context -> new NodeLeases(context)).receives(leases -> leases.receiver(), Kind.LEASE);
        all.add(NodeCooldowns.class, context -> new NodeCooldowns(context));
        all.add(NodeLifecycle.class, FeatureContext::lifecycle);
        all.add(NodeArrival.class, context -> new NodeArrival(context, joins)).answers(NodeArrival::answer);
        all.add(NodePool.class, context -> new NodePool(context, joins));
        all.add(Losses.class, Losses::new);
        all.add(LoopTime.class, LoopTime::new);
        all.add(NodeConditions.class, context -> new NodeConditions(context, joins, version, all::examine))
                .answers(NodeConditions::answer);
        all.get(NodeLifecycle.class);
        all.get(NodePresence.class);
        all.get(NodeConditions.class);
        if (!node.setup().voters().names().isEmpty()) {
            all.get(NodeLeases.class);
        }
        return all;
    }

    private static Links links(NodeLoop loop, NodeSetup setup, Connection.Dialer dialer, Features all) {
        return new Links(
                loop,
                setup.name(),
                HeapBudget.forLinks(setup.messages(), loop.maxHeapBytes()),
                setup.config().streamTimeoutNanos(),
                dialer,
                all::receiver);
    }

    /** Links are part of every feature's context, so they do not know {@link Feature} themselves. */
    record LinkFeature(Links links) implements Feature {
        @Override
        public void onEvents(List<Event> events) {
            links.onEvents(events);
        }

        @Override
        public void addFigures(Map<String, Object> figures) {
            links.counters.addTo(figures);
        }

        @Override
        public CompletableFuture<Void> stop() {
            links.stop();
            return Feature.super.stop();
        }
    }
}
