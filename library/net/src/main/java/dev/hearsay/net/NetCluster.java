package dev.hearsay.net;

import dev.hearsay.HearsayException;
import dev.hearsay.TransportMode;
import dev.hearsay.core.Address;
import dev.hearsay.core.Event;
import dev.hearsay.core.StreamFailure;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.net.check.NetCheckRunner;
import dev.hearsay.net.dns.DnsLookup;
import dev.hearsay.net.file.Uninterrupted;
import dev.hearsay.net.store.SetAsideFiles;
import dev.hearsay.net.store.StoreWriter;
import dev.hearsay.net.tls.Credentials;
import dev.hearsay.node.NodeCluster;
import dev.hearsay.node.NodeHost;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.node.callback.InterruptibleTask;
import dev.hearsay.node.condition.NodeConditions;
import dev.hearsay.node.feature.NodeSetup;
import dev.hearsay.node.join.Seed;
import dev.hearsay.node.link.Connection;
import dev.hearsay.node.log.ActivityLog;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.ConditionList;
import dev.hearsay.node.service.CheckRunner;
import dev.hearsay.node.state.store.StateStore;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Promise;
import java.net.Inet6Address;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node over real sockets. It adds the snapshot file, name lookups and health checks to {@link NodeCluster}. */
public class NetCluster extends NodeCluster<NodeDriver> {
    /** How many seconds {@link #close()} waits for ports and files, besides the shutdown timeout. */
    public static final int CLOSE_SECONDS = 10;

    private static final Logger log = LoggerFactory.getLogger(NetCluster.class);

    private final NodeResources resources;
    private final EventLoop loop;
    private final SeedResolver resolver;
    private final SnapshotKeeper snapshot;
    private final AddressWatch address;
    private final AtomicBoolean addressVerified = new AtomicBoolean();

    private final CompletableFuture<Void> stopped = new CompletableFuture<>();

    /** Completes when ports and files are free. */
    private final CompletableFuture<Void> free = new CompletableFuture<>();

    private volatile @Nullable NetCheckRunner checks;

    NetCluster(NodeResources resources) {
        super(setup(resources), new Parts<>() {
            @Override
            public NodeDriver driver(NodeHost host) {
                return new NodeDriver(resources, host);
            }

            @Override
            public @Nullable StateStore store() {
                return resources.store();
            }
        });
        this.resources = resources;
        this.loop = resources.lane().loop();
        this.resolver = new SeedResolver(resources.runtime().resolvers(), () -> DnsLookup.ofSystem(loop));
        this.snapshot = resources.snapshot();
        this.address = new AddressWatch(resources, driver);
    }

    private static NodeSetup setup(NodeResources resources) {
        NodeSettings settings = resources.settings();
        HearsayRuntime.Lane lane = resources.lane();
        Executor given = settings.executor;
        return new NodeSetup(
                settings.name,
                resources.sockets().local().getPort(),
                settings.config,
                settings.serf,
                settings.state,
                HeapShare.fit(StateConfig.DEFAULTS, Runtime.getRuntime().maxMemory()),
                settings.messages,
                settings.interceptor,
                settings.voters,
                settings.datacenter,
                settings.transport != TransportMode.UDP,
                NodeSetup.capabilities(settings.config, settings.state, settings.interceptor),
                settings.credentials != null && settings.credentials.bindsNames(),
                settings.delegate != null,
                settings.keyringStore,
                given == null
                        ? Callbacks.on(lane.callbacks(), lane.following()).withHandlers(lane.handlers())
                        : Callbacks.on(given),
                lane.following());
    }

    /**
     * Starts a node; blocks until its ports are bound.
     *
     * @throws HearsayException if an address cannot be resolved or bound
     * @throws IllegalArgumentException if a setting breaks its rule; the message names setting, value and rule
     */
    public static NetCluster start(NodeSettings settings) {
        return start(settings, NetCluster::new);
    }

    static <C extends NetCluster> C start(NodeSettings settings, Function<NodeResources, C> maker) {
        return Uninterrupted.call(() -> make(settings, maker));
    }

    private static <C extends NetCluster> C make(NodeSettings settings, Function<NodeResources, C> maker) {
        settings.state = HeapShare.fit(settings.state, Runtime.getRuntime().maxMemory());
        NodeResources resources = NodeResources.take(settings);
        boolean started = false;
        try {
            C cluster = maker.apply(resources);
            begin(cluster, resources.lane().loop(), resources.store() != null || settings.snapshotFile != null);
            started = true;
            return cluster;
        } finally {
            if (!started) {
                resources.abandon();
            }
        }
    }

    /** Starts the node on its loop. With a state store or a snapshot, this waits until their content can be read. */
    private static void begin(NetCluster cluster, EventLoop loop, boolean keeps) {
        cluster.beginReporting();
        Promise<Void> begun = loop.newPromise();
        loop.execute(() -> {
            try {
                cluster.begin();
            } finally {
                begun.setSuccess(null);
            }
        });
        if (keeps && !loop.inEventLoop()) {
            begun.awaitUninterruptibly();
        }
    }

    private void beginReporting() {
        NodeSettings settings = resources.settings();
        context().feature(ActivityLog.class).begin(settings.protection());
        if (settings.credentials != null) {
            context().feature(NodeConditions.class).addCheck(settings.credentials::examine);
        }
        if (settings.admitsAnyone() && !resources.sockets().local().getAddress().isLoopbackAddress()) {
            context()
                    .feature(NodeConditions.class)
                    .addCheck(checkup -> checkup.note(
                            "open_to_network",
                            "anyone who reaches its gossip port can join, and read and change all data",
                            "require a key or TLS on all members, as docs/run/security.md describes"));
        }
    }

    /** On the loop: starts the node, and rejoins the members of its snapshot. */
    final void begin() {
        driver.start((node, now, out) -> {
            snapshot.restore(node);
            shared.setAsideWith(new SetAsideFiles(resources.settings().stateStore)::save);
            shared.begin(node.state(), now, out);
            NodeSettings settings = resources.settings();
            int port = resources.sockets().local().getPort();
            if (settings.delegate == null) {
                node.state().lineage().addSeeds(Seed.names(settings.expectedSeeds, settings.expectsSources, port));
            }
            node.start(now, out);
        });
        if (resources.store() instanceof StoreWriter store) {
            store.reportTo(conditionList(), broken -> driver.command(() -> driver.fail(broken)));
            shared.keepCallbacksOff(store::isCallingBack);
            store.onAwaited(driver.spinning()::expectCommand);
        }
        address.begin();
        snapshot.rejoin(this, loop, resources.settings().config);
    }

    /** Runs the action on the loop, later if this is the loop. */
    final void execute(Runnable action) {
        driver.execute(action);
    }

    final ConditionList conditionList() {
        return driver.conditions();
    }

    @Override
    protected final String version() {
        return Release.version();
    }

    @Override
    public final boolean certificateExpired() {
        Credentials credentials = resources.settings().credentials;
        return credentials != null && credentials.expiry().isBefore(Instant.now());
    }

    /** Shows this node's packets to the watcher instead of the one before; null for none. Any thread. */
    public final void watchPackets(@Nullable PacketWatcher watcher) {
        driver.watchPackets(watcher);
    }

    final @Nullable TcpTransport tcp() {
        return driver.tcp();
    }

    final String nodeName() {
        return context().name();
    }

    /** Returns whether the node knows another live member, or has stopped. */
    final boolean hasCompany() {
        return driver.stopped() || driver.snapshot().live() > 1;
    }

    @Override
    protected final CompletableFuture<List<Address>> resolve(Seed seed) {
        if (resources.settings().confinement == Confinement.LOOPBACK && seed.literal() == null) {
            // The name is localhost, for which DNS might answer with any address.
            String host = resources.sockets().local().getAddress() instanceof Inet6Address ? "::1" : "127.0.0.1";
            return resolve(new Seed(seed.text(), host, seed.port()));
        }
        return resolver.resolve(seed).thenCompose(address::towards).thenApply(this::verifyOwnAddress);
    }

    /**
     * A join skips the seed at this node's own address. If the advertised address was copied from that seed's settings, the
     * node would take itself for a cluster of one. So it asks once who is there.
     */
    private List<Address> verifyOwnAddress(List<Address> seeds) {
        Address own = driver.snapshot().self().address();
        if (resources.settings().advertiseHost != null && seeds.contains(own) && !addressVerified.getAndSet(true)) {
            driver.command(() -> driver.rejoin(own, true, outcome -> {
                if (outcome.failure() == StreamFailure.REJECTED && !hasCompany()) {
                    conditionList()
                            .raiseAnew(
                                    ConditionKind.CUT_OFF,
                                    "another process answers at " + own + ", the address that this member announces",
                                    "announce this member's own address and port (-advertise)");
                }
            }));
        }
        return seeds;
    }

    @Override
    protected final Runnable callSeedSource(Runnable call) {
        Thread thread = resources.workers().forApplications("hearsay-seeds").newThread(call);
        thread.start();
        return thread::interrupt;
    }

    @Override
    protected final CheckRunner checkRunner() {
        NetCheckRunner runner = new NetCheckRunner(
                HearsayRuntime.TRANSPORT,
                resources.workers().forNodes("hearsay-check"),
                resources.settings().scriptChecks);
        checks = runner;
        return runner;
    }

    @Override
    protected final Connection dial(Address to, Connection.Listener listener) {
        return driver.dial(to, listener);
    }

    @Override
    protected final void onSaid(Event event) {
        snapshot.on(event);
    }

    @Override
    protected final void onAllSaid() {
        snapshot.clock(driver.snapshot().figures().memberTime());
    }

    @Override
    protected final void onLeave() {
        snapshot.leave();
    }

    @Override
    protected final CompletableFuture<Void> onStop() {
        if (conditionList().has(ConditionKind.STORE_FAILING)) {
            // A disk that hangs would keep close() waiting for the whole timeout of a shutdown that is over.
            var _ = free.orTimeout(CLOSE_SECONDS, TimeUnit.SECONDS);
        }
        NetCheckRunner runner = checks;
        return runner == null ? snapshot.close() : CompletableFuture.allOf(snapshot.close(), runner.close());
    }

    @Override
    protected final CompletableFuture<Void> onClosed() {
        gracefulLeave().report().ifPresent(report -> JvmExit.printLoss(context().name(), report));
        stopped.complete(null);
        free.complete(null);
        return resources.release();
    }

    /** Internal: runs the action when the member has stopped, before {@link #close} returns. */
    public final void beforeFree(Runnable action) {
        var _ = stopped.thenRun(action);
    }

    /**
     * Waits until ports and files are free, so that another node can use them: as long as the shutdown runs,
     * and at least {@value #CLOSE_SECONDS} s more. On a thread that runs nodes it returns at once, because
     * waiting could deadlock.
     */
    @Override
    public final void close() {
        super.close();
        if (!TrackedThreads.isNodes()) {
            awaitFree(System.nanoTime() + shutdown.timeoutNanos() + TimeUnit.SECONDS.toNanos(CLOSE_SECONDS));
        }
    }

    /** A thread that stops because it was interrupted still needs the handoff, unless the handoff waits for that thread. */
    private void awaitFree(long deadline) {
        boolean interrupted = Thread.interrupted();
        boolean waiting = true;
        long polls = shutdown.polls();
        while (waiting) {
            waiting = false;
            try {
                free.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                interrupted = true;
                waiting = !InterruptibleTask.isCurrentInterrupted();
            } catch (TimeoutException | ExecutionException e) {
                if (polls != shutdown.polls()) {
                    // The loop is not stuck, so the shutdown ends by its own deadlines.
                    polls = shutdown.polls();
                    deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(CLOSE_SECONDS);
                    waiting = true;
                } else {
                    log.warn(
                            "member '{}' still has its ports and files {} s after it was closed",
                            nodeName(),
                            CLOSE_SECONDS);
                }
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    protected final Map<String, Long> kept() {
        Map<String, Long> figures = new LinkedHashMap<>(snapshot.figures());
        Credentials credentials = resources.settings().credentials;
        if (credentials != null) {
            figures.put("tls_expiry_timestamp_seconds", credentials.expiry().getEpochSecond());
        }
        return figures;
    }
}
