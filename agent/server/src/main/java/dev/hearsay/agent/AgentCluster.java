package dev.hearsay.agent;

import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.service.AgentServices;
import dev.hearsay.agent.state.TagsFile;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Codec;
import dev.hearsay.api.GracefulLeave;
import dev.hearsay.api.JoinResult;
import dev.hearsay.api.Keys;
import dev.hearsay.api.QueryListener;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.api.QueryResult;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.api.State;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.message.RequestHandler;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.topic.Topic;
import dev.hearsay.core.Suspected;
import dev.hearsay.core.coordinate.Coordinate;
import dev.hearsay.net.NetCluster;
import dev.hearsay.net.PacketWatcher;
import dev.hearsay.node.condition.NodeConditions;
import dev.hearsay.node.runtime.ConditionList;
import dev.hearsay.node.runtime.Reading;
import dev.hearsay.wire.WireConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The cluster that RPC, HTTP and handlers work with. It forwards to the node, and saves tags and services for the next start. A
 * change takes effect first and is saved afterwards. If saving fails, the change stays in effect and the caller gets the error.
 */
final class AgentCluster implements Cluster {
    private final NetCluster node;
    private final @Nullable TagsFile tagsFile;
    private final AgentSettings settings;

    /** Made on first use, so that an agent without services pays nothing for them. */
    private volatile @Nullable AgentServices services;

    AgentCluster(NetCluster node, AgentSettings settings) {
        this.node = node;
        this.settings = settings;
        this.tagsFile = settings.has(Setting.TAGS_FILE) ? new TagsFile(settings.file(Setting.TAGS_FILE)) : null;
    }

    @Override
    public CompletableFuture<Void> tags(Map<String, String> tags) {
        TagsFile file = tagsFile;
        return file == null ? node.tags(tags) : node.tags(tags).thenRun(() -> save(file, tags));
    }

    @Override
    public CompletableFuture<Void> changeTags(Map<String, String> set, Collection<String> remove) {
        TagsFile file = tagsFile;
        CompletableFuture<Void> changed = node.changeTags(set, remove);
        return file == null
                ? changed
                : changed.thenRun(() -> save(file, node.self().tags()));
    }

    boolean certificateExpired() {
        return node.certificateExpired();
    }

    private static void save(TagsFile file, Map<String, String> tags) {
        try {
            file.save(tags);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "The tags are changed, but will be lost: Failed to write tags file: " + e.getMessage(), e);
        }
    }

    @Override
    public <Q, R> CompletableFuture<R> request(String member, RequestType<Q, R> type, Q payload) {
        return node.request(member, type, payload);
    }

    @Override
    public <Q, R> CompletableFuture<Map<String, R>> request(
            Collection<String> members, int needed, RequestType<Q, R> type, Q payload) {
        return node.request(members, needed, type, payload);
    }

    @Override
    public <Q> CompletableFuture<Void> send(String member, RequestType<Q, ?> type, Q payload) {
        return node.send(member, type, payload);
    }

    @Override
    public <Q, R> Subscription onRequestAsync(RequestType<Q, R> type, RequestHandler<Q, CompletionStage<R>> handler) {
        return node.onRequestAsync(type, handler);
    }

    @Override
    public Subscription beforeLeave(Runnable action) {
        return node.beforeLeave(action);
    }

    @Override
    public <T> T feature(Class<T> type) {
        return node.feature(type);
    }

    @Override
    public Partitions.Builder partitions() {
        return node.partitions();
    }

    @Override
    public <E> Entities.Builder<E> entities(String name, Entities.Loader<E> loader) {
        return node.entities(name, loader);
    }

    @Override
    public Entities<?> entities(String name) {
        return node.entities(name);
    }

    @Override
    public <T> Topic<T> topic(String name, Codec<T> codec) {
        return node.topic(name, codec);
    }

    @Override
    public AgentServices services() {
        AgentServices made = services;
        return made == null ? makeServices() : made;
    }

    private synchronized AgentServices makeServices() {
        if (services == null) {
            var _ = node.services(); // Explains why a member has none.
            services = new AgentServices(node, servicesFile(), settings.scriptChecks());
        }
        return services;
    }

    private @Nullable Path servicesFile() {
        return settings.has(Setting.SERVICES_FILE) ? settings.file(Setting.SERVICES_FILE) : null;
    }

    /** Offers the configured and the saved services, if there are any; see {@link AgentServices#start}. */
    void startServices() {
        Path file = servicesFile();
        if (settings.on(Setting.STATE) && (settings.has(Setting.SERVICES) || (file != null && Files.exists(file)))) {
            services().start(settings.services());
        }
    }

    @Override
    public State state() {
        return node.state();
    }

    @Override
    public ClusterMember self() {
        return node.self();
    }

    @Override
    public Optional<ClusterMember> member(String name) {
        return node.member(name);
    }

    @Override
    public List<ClusterMember> members() {
        return node.members();
    }

    @Override
    public CompletableFuture<JoinResult> join(Collection<String> seeds, boolean replay) {
        return node.join(seeds, replay);
    }

    /** See {@link NetCluster#joinSeeds}. */
    CompletableFuture<JoinResult> joinSeeds(Collection<String> seeds, boolean replay) {
        return node.joinSeeds(seeds, replay);
    }

    @Override
    public void seeds(Seeds seeds) {
        node.seeds(seeds);
    }

    @Override
    public Subscription listen(Listener listener) {
        return node.listen(listener);
    }

    @Override
    public CompletableFuture<Void> leave() {
        return node.leave();
    }

    @Override
    public CompletableFuture<ShutdownReport> shutdown() {
        return node.shutdown();
    }

    @Override
    public GracefulLeave gracefulLeave() {
        return node.gracefulLeave();
    }

    @Override
    public CompletableFuture<Void> announceRestart(Duration within) {
        return node.announceRestart(within);
    }

    @Override
    public CompletableFuture<Boolean> forceLeave(String name, boolean prune) {
        return node.forceLeave(name, prune);
    }

    @Override
    public CompletableFuture<Void> event(String name, byte[] payload, boolean coalesce) {
        return node.event(name, payload, coalesce);
    }

    @Override
    public CompletableFuture<QueryResult> query(QueryRequest request, QueryListener listener) {
        return node.query(request, listener);
    }

    @Override
    public Keys keys() {
        return node.keys();
    }

    @Override
    public CompletableFuture<Optional<Coordinate>> coordinate(String member) {
        return node.coordinate(member);
    }

    @Override
    public CompletableFuture<Map<String, Coordinate>> coordinates() {
        return node.coordinates();
    }

    @Override
    public CompletableFuture<List<Suspected>> suspicions() {
        return node.suspicions();
    }

    @Override
    public CompletableFuture<Map<String, Double>> phi() {
        return node.phi();
    }

    @Override
    public WireConfig wire() {
        return node.wire();
    }

    @Override
    public void wire(UnaryOperator<WireConfig> change) {
        node.wire(change);
    }

    @Override
    public Map<String, String> stats() {
        return node.stats();
    }

    /** Returns the node's conditions, to which the agent adds its own. */
    ConditionList conditionList() {
        return node.feature(NodeConditions.class).list();
    }

    /** Returns the values that {@link #stats} prints, each a {@code Long}, a {@code Boolean} or a word. */
    Map<String, Object> figures() {
        return node.figures();
    }

    /** See {@link NetCluster#watchPackets}. */
    void watchPackets(@Nullable PacketWatcher watcher) {
        node.watchPackets(watcher);
    }

    /** See {@link NodeCluster#readEachSecond}. */
    Subscription readEachSecond(Consumer<Reading> reader) {
        return node.readEachSecond(reader);
    }

    @Override
    public CompletableFuture<Void> closed() {
        return node.closed();
    }

    /** The {@link Lifecycle} has chosen the goodbye, if there is one. */
    @Override
    public void close() {
        AgentServices made = services;
        if (made != null) {
            made.close();
        }
        node.closeWithoutGoodbye();
    }
}
