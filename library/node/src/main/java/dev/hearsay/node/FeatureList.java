package dev.hearsay.node;

import dev.hearsay.core.Event;
import dev.hearsay.node.arrival.NodeArrival;
import dev.hearsay.node.condition.NodeConditions;
import dev.hearsay.node.entity.NodeEntities;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.HandsOver;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.feature.NodeSetup;
import dev.hearsay.node.feature.Stage;
import dev.hearsay.node.feature.Step;
import dev.hearsay.node.feature.TagRoom;
import dev.hearsay.node.join.Joins;
import dev.hearsay.node.lease.NodeJobOffers;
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
import dev.hearsay.node.service.CheckRunner;
import dev.hearsay.node.service.NodeServices;
import dev.hearsay.node.shutdown.Losses;
import dev.hearsay.node.shutdown.NodeShutdown;
import dev.hearsay.node.state.NodeSharedState;
import dev.hearsay.node.state.NodeState;
import dev.hearsay.node.state.cooldown.NodeCooldowns;
import dev.hearsay.node.state.store.StateStore;
import dev.hearsay.node.state.transfer.StateFetches;
import dev.hearsay.node.state.transfer.StateTransfers;
import dev.hearsay.node.topic.NodeTopics;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The features of a node, and how each is made. The components are what single features need beyond the context. A switch
 * links only the classes that a member uses, whereas a lambda for each feature would cost a class at every start.
 */
record FeatureList(
        FeatureContext context,
        Joins joins,
        Connection.Dialer dialer,
        Supplier<CheckRunner> checks,
        @Nullable StateStore store,
        Supplier<Map<String, String>> stats,
        Supplier<String> version,
        Runnable onLeave) {

    /** Features are called in this order. */
    enum Id {
        LOG(ActivityLog.class),
        LINKS(LinkFeature.class),
        PRESENCE(NodePresence.class),
        SHARED_STATE(NodeSharedState.class),
        STATE(NodeState.class),
        INTERCEPTION(Interception.class),
        REQUESTS(Requests.class),
        SERVICES(NodeServices.class),
        TOPICS(NodeTopics.class),
        TAG_ROOM(TagRoom.class),
        PARTITIONS(NodePartitions.class),
        ENTITIES(NodeEntities.class),
        STATE_TRANSFERS(StateTransfers.class),
        STATE_FETCHES(StateFetches.class),
        LEASES(NodeLeases.class),
        JOB_OFFERS(NodeJobOffers.class),
        COOLDOWNS(NodeCooldowns.class),
        LIFECYCLE(NodeLifecycle.class),
        ARRIVAL(NodeArrival.class),
        POOL(NodePool.class),
        LOSSES(Losses.class),
        TIME(LoopTime.class),
        CONDITIONS(NodeConditions.class),
        SHUTDOWN(NodeShutdown.class);

        final Class<? extends Feature> type;

        Id(Class<? extends Feature> type) {
            this.type = type;
        }
    }

    Feature make(Id id, Features all) {
        return switch (id) {
            case LOG -> new ActivityLog(context);
            case LINKS -> new LinkFeature(links());
            case PRESENCE -> new NodePresence(context, joins);
            case SHARED_STATE -> new NodeSharedState(context, store);
            case STATE -> new NodeState(context, stats);
            case INTERCEPTION -> new Interception(context);
            case REQUESTS -> requests();
            case SERVICES -> new NodeServices(context, checks.get());
            case TOPICS -> new NodeTopics(context);
            case TAG_ROOM -> new TagRoom(context);
            case PARTITIONS -> new NodePartitions(context);
            case ENTITIES -> new NodeEntities(context);
            case STATE_TRANSFERS -> new StateTransfers(context);
            case STATE_FETCHES -> new StateFetches(context, context.feature(NodeSharedState.class));
            case LEASES -> new NodeLeases(context);
            case JOB_OFFERS -> new NodeJobOffers(context);
            case COOLDOWNS -> new NodeCooldowns(context);
            case LIFECYCLE -> context.lifecycle();
            case ARRIVAL -> new NodeArrival(context, joins);
            case POOL -> new NodePool(context, joins);
            case LOSSES -> new Losses(context);
            case TIME -> new LoopTime(context);
            case CONDITIONS -> new NodeConditions(context, joins, version, all::examine);
            case SHUTDOWN -> new NodeShutdown(context, all::handing, onLeave);
        };
    }

    /** Registers the requests that every member answers, even one that does not use the feature itself. */
    private Requests requests() {
        Requests requests = new Requests(
                context, member -> context.feature(NodeSharedState.class).caughtUp(member));
        context.feature(NodePresence.class).answer(requests::register);
        NodeSharedState.answer(context, requests);
        NodePartitions.assist(context, requests);
        NodeArrival.answer(context, requests);
        NodeConditions.answer(context, requests);
        return requests;
    }

    private Links links() {
        NodeSetup setup = context.setup();
        return new Links(
                context.loop(),
                setup.name(),
                HeapBudget.forLinks(setup.messages(), context.loop().maxHeapBytes()),
                setup.config().streamTimeoutNanos(),
                setup.bindsNames(),
                dialer,
                this::receiver);
    }

    /** The first frame of a kind starts its feature. */
    private Links.Receiver receiver(Kind kind) {
        return switch (kind) {
            case CALL, BULK_CALL, MESSAGE -> context.feature(Requests.class);
            case TOPIC -> context.feature(NodeTopics.class).receiver();
            case LEASE -> context.feature(NodeLeases.class).receiver();
            case STATE -> context.feature(StateTransfers.class).receiver();
            case TUNNEL -> throw new IllegalArgumentException("links take the frames of tunnels themselves");
        };
    }

    /** Links are part of every feature's context, so they do not know {@link Feature} themselves. */
    record LinkFeature(Links links) implements HandsOver {
        @Override
        public Step begin(Stage stage, TimeLeft time) {
            return stage == Stage.LAST_WRITES ? Step.until(() -> !links.awaitsTunnels()) : Step.DONE;
        }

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
            return HandsOver.super.stop();
        }
    }
}
