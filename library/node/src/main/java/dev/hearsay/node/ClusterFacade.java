package dev.hearsay.node;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Conditions;
import dev.hearsay.api.State;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.message.RequestHandler;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.Services;
import dev.hearsay.api.topic.Topic;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Suspected;
import dev.hearsay.core.coordinate.Coordinate;
import dev.hearsay.core.dissemination.MailBatch;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.entity.NodeEntities;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.partition.NodePartitions;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.request.Requests;
import dev.hearsay.node.runtime.Figures;
import dev.hearsay.node.runtime.LogLimit;
import dev.hearsay.node.text.ControlCharacters;
import dev.hearsay.node.topic.NodeTopics;
import dev.hearsay.wire.WireConfig;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The calls of {@link Cluster} that only check their arguments and go to a feature or to the core. Any thread. */
public abstract class ClusterFacade implements Cluster {
    private static final Logger log = LoggerFactory.getLogger(ClusterFacade.class);

    /** On the loop. */
    private final LogLimit eventsOverBudget = new LogLimit();

    ClusterFacade() {}

    abstract FeatureContext context();

    @Override
    public ClusterMember self() {
        return context().members().self();
    }

    @Override
    public List<ClusterMember> members() {
        return context().members().all();
    }

    @Override
    public Optional<ClusterMember> member(String name) {
        return context().members().find(requireNonNull(name, "name is null"));
    }

    @Override
    public CompletableFuture<Boolean> forceLeave(String name, boolean prune) {
        requireNonNull(name, "name is null");
        CompletableFuture<Boolean> result = context().promises().make();
        context().promises().post(result, 0, () -> {
            boolean[] known = {
                context().feature(NodePresence.class).unlistedAbsentees().contains(name)
            };
            if (context().loop().member(name) == null) {
                known[0] |= context().lifecycle().remembered().forget(name);
            }
            context().loop().turn((node, now, out) -> known[0] |= node.forceLeave(name, prune, now, out));
            context().loop().publish();
            context().promises().complete(result, known[0]);
        });
        return result;
    }

    @Override
    public CompletableFuture<Void> event(String name, byte[] payload, boolean coalesce) {
        requireNonNull(name, "name is null");
        Bytes content = Bytes.of(requireNonNull(payload, "payload is null"));
        Promises promises = context().promises();
        return promises.reported(
                "sending a user event", promises.attempt(name.length() + payload.length, (node, now, out) -> {
                    if (!node.fire(name, content, coalesce, now, out) && eventsOverBudget.pass(now)) {
                        log.warn(
                                "member '{}' sends more than {} MiB of user events a second, to all members together."
                                        + " Members may miss the event '{}'{}. Publish such a flow on a topic",
                                context().name(),
                                MailBatch.BYTES_PER_SECOND >> 20,
                                ControlCharacters.escape(name),
                                eventsOverBudget.takeHeldBack());
                    }
                }));
    }

    @Override
    public Partitions.Builder partitions() {
        return onSerf(NodePartitions.class, "there are no partitions on bare memberlist: use PartitionMap.of")
                .builder();
    }

    @Override
    public <E> Entities.Builder<E> entities(String name, Entities.Loader<E> loader) {
        requireNonNull(name, "name is null");
        requireNonNull(loader, "loader is null");
        return entities().builder(name, loader);
    }

    @Override
    public Entities<?> entities(String name) {
        requireNonNull(name, "name is null");
        return entities().sender(name);
    }

    private NodeEntities entities() {
        return onSerf(NodeEntities.class, "there are no entities on bare memberlist");
    }

    @Override
    public State state() {
        return onSerf(State.class, "there is no shared state on bare memberlist");
    }

    @Override
    public <T> Topic<T> topic(String name, Codec<T> codec) {
        requireNonNull(name, "name is null");
        requireNonNull(codec, "codec is null");
        return context().feature(NodeTopics.class).topic(name, codec);
    }

    @Override
    public Services services() {
        return onSerf(Services.class, "there are no services on bare memberlist");
    }

    @Override
    public <Q, R> CompletableFuture<R> request(String member, RequestType<Q, R> type, Q payload) {
        checkCall(member, type, payload);
        return requests().request(member, type, payload);
    }

    @Override
    public <Q, R> CompletableFuture<Map<String, R>> request(
            Collection<String> members, int needed, RequestType<Q, R> type, Q payload) {
        requireNonNull(members, "members is null");
        requireNonNull(type, "type is null");
        requireNonNull(payload, "payload is null");
        return requests().request(members, needed, type, payload);
    }

    @Override
    public <Q> CompletableFuture<Void> send(String member, RequestType<Q, ?> type, Q payload) {
        checkCall(member, type, payload);
        return context().promises().reported("sending a message", requests().send(member, type, payload));
    }

    @Override
    public <Q, R> Subscription onRequestAsync(RequestType<Q, R> type, RequestHandler<Q, CompletionStage<R>> handler) {
        requireNonNull(type, "type is null");
        requireNonNull(handler, "handler is null");
        return requests().registerUntilLeave(type, handler);
    }

    @Override
    public <T> T feature(Class<T> type) {
        String name = requireNonNull(type, "type is null").getSimpleName();
        return type == Conditions.class
                ? context().feature(type)
                : onSerf(type, "there is no feature " + name + " on bare memberlist");
    }

    /** Looks up a feature that needs Serf's layer. */
    private <F> F onSerf(Class<F> type, String refusal) {
        if (context().setup().bare()) {
            throw new IllegalStateException(refusal);
        }
        return context().feature(type);
    }

    private static void checkCall(String member, RequestType<?, ?> type, Object payload) {
        requireNonNull(member, "member is null");
        requireNonNull(type, "type is null");
        requireNonNull(payload, "payload is null");
    }

    private Requests requests() {
        return onSerf(Requests.class, "there are no requests on bare memberlist");
    }

    @Override
    public CompletableFuture<Optional<Coordinate>> coordinate(String member) {
        requireNonNull(member, "member is null");
        return context().promises().ask((node, now) -> Optional.ofNullable(node.coordinate(member)));
    }

    @Override
    public CompletableFuture<Map<String, Coordinate>> coordinates() {
        return context().promises().ask(Figures::coordinates);
    }

    @Override
    public CompletableFuture<Optional<Duration>> roundTrip(String one, String other) {
        requireNonNull(one, "one is null");
        requireNonNull(other, "other is null");
        return context().promises().ask((node, now) -> Figures.roundTrip(node, one, other));
    }

    @Override
    public CompletableFuture<OptionalDouble> phi(String member) {
        requireNonNull(member, "member is null");
        return context().promises().ask((node, now) -> {
            Double phi = Figures.phi(node, now).get(member);
            return phi == null ? OptionalDouble.empty() : OptionalDouble.of(phi);
        });
    }

    @Override
    public CompletableFuture<List<Suspected>> suspicions() {
        return context().promises().ask(Suspected::of);
    }

    @Override
    public CompletableFuture<Map<String, Double>> phi() {
        return context().promises().ask(Figures::phi);
    }

    @Override
    public WireConfig wire() {
        return context().loop().wire();
    }

    @Override
    public void wire(UnaryOperator<WireConfig> change) {
        requireNonNull(change, "change is null");
        context().loop().wire(before -> requireNonNull(change.apply(before), "change has returned null"));
    }
}
