package dev.hearsay.gossipsub.node;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.Explanation;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.NeighborEvent;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.PeerInfo;
import dev.hearsay.gossipsub.PeerTopic;
import dev.hearsay.gossipsub.router.Arrival;
import dev.hearsay.gossipsub.router.Router;
import dev.hearsay.gossipsub.router.RouterOutbox;
import dev.hearsay.gossipsub.router.Rpc;
import dev.hearsay.gossipsub.wire.PeerQuery;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Peer} under both drivers. It hands the application's calls to the loop, and the router's output to the
 * host and the topics. {@link Neighbors} takes the host's events.
 */
final class PeerNode implements Peer {
    private static final Logger LOG = LoggerFactory.getLogger(PeerNode.class);

    /** A changed address book is saved after this many seconds, and at the end. */
    private static final int SAVE_SECONDS = 10;

    private final Host host;
    private final NodeSettings settings;
    private final Router router;
    private final Context context;
    private final Neighbors neighbors;
    private List<Multiaddr> saved;
    private long seconds;

    PeerNode(Host host, NodeSettings settings) {
        this.host = host;
        this.settings = settings;
        router = new Router(settings.host().identity().peerId(), settings.router(), host.randomSeed(), new Outbox());
        context = new Context(host, router, settings.host());
        neighbors = new Neighbors(context, settings);
        saved = neighbors.discovery.book.toSave();
    }

    void start() {
        host.execute(() -> host.serve(PeerQuery.PROTOCOL));
        host.start(neighbors);
        host.execute(this::heartbeat);
        host.execute(this::tick);
    }

    @Override
    public PeerId id() {
        return context.self;
    }

    @Override
    public List<Multiaddr> addresses() {
        return host.addresses().stream()
                .map(address -> address.withPeerId(id()))
                .toList();
    }

    @Override
    public PeerTopic.Builder topic(String name) {
        if (settings.actsAsSeed()) {
            throw new IllegalStateException("a seed joins no topics; start another peer for '" + name + "'");
        }
        return new TopicRules(name, neighbors.topics::join);
    }

    @Override
    public CompletableFuture<PeerId> connect(Multiaddr address) {
        requireNonNull(address, "address is null");
        CompletableFuture<PeerId> result = context.futures.make();
        Reply<PeerId> reply =
                context.futures.reply(result, id -> id, Verdict.NOT_NOW, () -> "cannot connect to " + address);
        Consumer<PeerId> reached = id -> {
            if (context.bans.contains(id)) {
                reply.failed("it is banned");
            } else {
                neighbors.keep(id);
                reply.done(id);
            }
        };
        host.execute(() -> host.dial(address, Reply.of(reached, reply::failed)));
        return result;
    }

    @Override
    public PeerTopic.Subscription watchNeighbors(Consumer<NeighborEvent> listener) {
        requireNonNull(listener, "listener is null");
        if (context.closed.get()) {
            throw new HearsayStateException(Verdict.REFUSED, Futures.CLOSED);
        }
        return neighbors.watchers.add(listener);
    }

    @Override
    public void disconnect(PeerId neighbor) {
        requireNonNull(neighbor, "neighbor is null");
        host.execute(() -> neighbors.disconnect(neighbor, "the application disconnected it"));
    }

    @Override
    public void ban(PeerId peer, Duration time) {
        context.bans.add(requireNonNull(peer, "peer is null"), requireNonNull(time, "time is null"));
        host.execute(() -> neighbors.disconnect(peer, "it is banned"));
    }

    @Override
    public void unban(PeerId peer) {
        context.bans.remove(requireNonNull(peer, "peer is null"));
    }

    @Override
    public CompletableFuture<Duration> ping(PeerId neighbor) {
        requireNonNull(neighbor, "neighbor is null");
        CompletableFuture<Duration> result = context.futures.make();
        Reply<Long> reply =
                context.futures.reply(result, Duration::ofNanos, Verdict.NOT_NOW, () -> "cannot ping " + neighbor);
        host.execute(() -> host.ping(neighbor, reply));
        return result;
    }

    @Override
    public void serve(String protocol, Handler handler) {
        neighbors.requests.serve(protocol, handler);
    }

    @Override
    public CompletableFuture<byte[]> request(PeerId neighbor, String protocol, byte[] body, Duration timeout) {
        return neighbors.requests.request(neighbor, protocol, body, timeout);
    }

    @Override
    public void report(PeerId neighbor, String reason) {
        requireNonNull(neighbor, "neighbor is null");
        requireNonNull(reason, "reason is null");
        host.execute(() -> router.report(host.now(), neighbor, reason));
    }

    @Override
    public Explanation explain(PeerId neighbor) {
        requireNonNull(neighbor, "neighbor is null");
        return context.futures.read(() -> router.explain(host.now(), neighbor));
    }

    @Override
    public List<PeerInfo> peers() {
        return context.futures.read(neighbors::infos);
    }

    @Override
    public Map<String, Long> stats() {
        return context.futures.read(this::count);
    }

    @Override
    public void close() {
        if (context.closed.compareAndSet(false, true)) {
            neighbors.topics.stop();
            host.close();
            neighbors.clear();
            context.futures.close();
            AddressFile file = settings.file();
            if (file != null && bookChanged()) {
                file.save(Long.MAX_VALUE, saved);
            }
        }
    }

    @Override
    public String toString() {
        return "peer " + id();
    }

    private void heartbeat() {
        if (context.closed.get()) {
            return;
        }
        host.schedule(settings.router().heartbeatNanos(), this::heartbeat);
        if (context.backpressure.hasPaused()) {
            router.excusePromises();
        }
        router.heartbeat(host.now());
        neighbors.topics.flush();
    }

    private void tick() {
        if (context.closed.get()) {
            return;
        }
        host.schedule(TimeUnit.SECONDS.toNanos(1), this::tick);
        neighbors.directory.tick();
        neighbors.discovery.tick();
        AddressFile file = settings.file();
        long revision = ++seconds;
        if (file != null && revision % SAVE_SECONDS == 0 && bookChanged()) {
            List<Multiaddr> addresses = saved;
            context.workers.execute(() -> file.save(revision, addresses));
        }
    }

    private boolean bookChanged() {
        List<Multiaddr> before = saved;
        saved = neighbors.discovery.book.toSave();
        return !saved.equals(before);
    }

    private Map<String, Long> count() {
        Map<String, Long> stats = new TreeMap<>();
        for (DropReason reason : DropReason.values()) {
            stats.put("dropped_" + reason.name().toLowerCase(Locale.ROOT), router.dropped(reason));
        }
        long mesh = 0;
        long validating = 0;
        for (NodeTopic topic : neighbors.topics.active()) {
            mesh += router.mesh(topic.name()).size();
            validating += topic.validation.size();
        }
        stats.put("neighbors", (long) neighbors.size());
        stats.put("mesh_links", mesh);
        stats.put("validating", validating);
        stats.put("known_peers", (long) neighbors.discovery.book.size());
        stats.put("dials", neighbors.discovery.dialer.dials);
        stats.put("dials_failed", neighbors.discovery.dialer.dialsFailed);
        stats.put("published", context.published);
        stats.put("publishes_failed", context.publishesFailed);
        stats.put("delivered", context.delivered);
        return Collections.unmodifiableMap(stats);
    }

    private final class Outbox implements RouterOutbox {
        @Override
        public void send(PeerId to, Rpc control) {
            if (!host.send(to, control)) {
                router.count(DropReason.SEND_QUEUE_FULL);
                if (control.changesState()) {
                    // The two sides would disagree from here on. A new connection starts afresh.
                    neighbors.disconnect(to, "it does not read our control messages");
                }
            }
        }

        @Override
        public void forward(PeerId to, MessageId id, Rpc.Message message) {
            neighbors.topics.forward(to, id, message);
        }

        @Override
        public void cancel(PeerId to, String topic, MessageId id) {
            context.backlog.cancel(to, topic, id);
        }

        @Override
        public void verify(Arrival arrival) {
            neighbors.topics.verify(arrival);
        }

        @Override
        public void validate(Arrival arrival) {
            neighbors.topics.validate(arrival);
        }

        @Override
        public void deliver(Arrival arrival) {
            neighbors.topics.deliver(arrival);
        }

        @Override
        public void offered(PeerId from, String topic, List<Rpc.PeerInfo> peers) {
            neighbors.discovery.offered(from, topic, peers);
        }

        @Override
        public void decided(PeerId peer, Explanation.Action action, @Nullable String topic, String reason) {
            if (action == Explanation.Action.GRAYLISTED) {
                LOG.info("Graylisted {}: {}", peer, reason);
                neighbors.graylisted(peer);
            }
        }
    }
}
