package dev.hearsay.agent;

import dev.hearsay.HearsayException;
import dev.hearsay.agent.access.HttpSecurity;
import dev.hearsay.agent.access.Tokens;
import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.agent.config.ConfigSource;
import dev.hearsay.agent.config.SecuritySettings;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.discovery.Discovery;
import dev.hearsay.agent.discovery.MovingDiscovery;
import dev.hearsay.agent.discovery.MulticastDns;
import dev.hearsay.agent.dns.DnsServer;
import dev.hearsay.agent.dns.Naming;
import dev.hearsay.agent.handler.EventHandlers;
import dev.hearsay.agent.handler.HandlerSpec;
import dev.hearsay.agent.http.routes.ExtraRoutes;
import dev.hearsay.agent.log.AgentLog;
import dev.hearsay.agent.log.ConsoleLog;
import dev.hearsay.agent.log.DetachedOutput;
import dev.hearsay.agent.log.LogLevel;
import dev.hearsay.agent.log.LogRing;
import dev.hearsay.agent.log.Syslog;
import dev.hearsay.agent.metrics.StatsSender;
import dev.hearsay.agent.rpc.RpcServer;
import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.internal.LeaveBudget;
import dev.hearsay.node.arrival.NodeArrival;
import dev.hearsay.node.condition.NodeConditions;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.text.HostPort;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one agent from start to exit. It starts the node and its interfaces, joins, waits until {@link Lifecycle} has a reason to
 * stop, and closes everything in reverse order. Used once, by one thread.
 */
public final class Agent {
    private static final Logger LOG = LoggerFactory.getLogger(Agent.class);

    /** The settings as they were at the start. */
    private final AgentSettings settings;

    /** The settings in force, which a reload can change. */
    private final CurrentSettings current;

    private final ConfigSource source;
    private final ExtraRoutes extraRoutes;

    /** The standard output itself, which can block. Only the log's own thread writes to it. */
    private final PrintStream console;

    private final PrintStream out;
    private final PrintStream err;
    private final LogRing ring = new LogRing();
    private final Lifecycle lifecycle;
    private final ReloadSignal hangUp;
    /** The running parts, the newest first. */
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    private volatile @Nullable DnsServer dnsServer;
    private volatile HttpSecurity security = HttpSecurity.NONE;

    private Agent(
            AgentSettings settings,
            ConfigSource source,
            ExtraRoutes extraRoutes,
            ReloadSignal hangUp,
            PrintStream console,
            PrintStream out,
            PrintStream err) {
        this.hangUp = hangUp;
        this.settings = settings;
        this.source = source;
        this.extraRoutes = extraRoutes;
        this.console = console;
        this.out = out;
        this.err = err;
        this.current = new CurrentSettings(settings);
        this.lifecycle = new Lifecycle(current, out, err);
    }

    /**
     * Runs an agent until there is a reason to stop; returns the exit code.
     *
     * @param source where the settings came from; a reload reads it again
     * @param extraRoutes what the HTTP interface serves besides its own routes
     */
    public static int run(
            AgentSettings settings,
            ConfigSource source,
            ExtraRoutes extraRoutes,
            ReloadSignal hangUp,
            PrintStream stdout,
            PrintStream stderr) {
        try (PrintStream out = DetachedOutput.start(stdout, "stdout");
                PrintStream err = DetachedOutput.start(stderr, "stderr")) {
            return new Agent(settings, source, extraRoutes, hangUp, stdout, out, err).run();
        }
    }

    private int run() {
        AgentLog.install(ring, level());
        started.push(VitalThreads.install(lifecycle, err));
        Signals.on("INT", lifecycle::interrupted);
        Signals.on("TERM", lifecycle::terminated);
        settings.warnings().forEach(warning -> out.println("==> " + warning));
        out.println("==> Starting Hearsay agent...");
        try {
            return startAndWait();
        } catch (HearsayException | IllegalArgumentException e) {
            err.println("==> Failed to start the Hearsay agent: " + PlainText.block(String.valueOf(e.getMessage())));
            return 1;
        } finally {
            started.forEach(Agent::close);
        }
    }

    private int startAndWait() {
        startSyslog();
        security = new SecuritySettings(settings).http();
        AgentCluster cluster = NodeStart.start(settings);
        started.push(cluster);
        cluster.gracefulLeave().timeout(settings.time(Setting.SHUTDOWN_TIMEOUT));
        cluster.feature(LeaveBudget.class).budget(settings.time(Setting.LEAVE_BUDGET));
        started.push(security.watch(cluster.conditionList()));
        Joining joining = new Joining(cluster, settings, lifecycle);
        started.push(joining);
        if (settings.has(Setting.DISCOVER)) {
            cluster.feature(NodeConditions.class)
                    .expectOthers(
                            "it has discovered no other member", "check that multicast gets through, or give it seeds");
        }
        Bootstrap mode = Bootstrap.parse(settings.text(Setting.BOOTSTRAP));
        // An agent without shared state has no data to wait for, and starts as Serf does.
        boolean atOnce = mode == Bootstrap.AUTO && !settings.on(Setting.STATE);
        JoinGate gate = JoinGate.of(
                cluster,
                atOnce ? Bootstrap.ALWAYS : mode,
                joining.seeksOthers(),
                atOnce ? Duration.ZERO : settings.time(Setting.JOIN_WAIT),
                cluster::certificateExpired);
        cluster.startServices();
        if (settings.has(Setting.A2A_CARD)) {
            A2aCards.publish(cluster, settings.file(Setting.A2A_CARD));
        }
        listen(cluster);
        Tokens tokens = new Tokens(
                () -> current.get().text(Setting.HTTP_TOKEN),
                () -> current.get().text(Setting.RPC_AUTH),
                security,
                this::tokenFile);
        cluster.feature(NodeConditions.class).addCheck(tokens::examine);
        EventHandlers handlers = startHandlers(cluster, tokens);
        Reloading reloading = new Reloading(source, cluster, handlers, current);
        if (!hangUp.deliverTo(reloading::run)) {
            LOG.warn("This process cannot hear SIGHUP, perhaps because of nohup. Reload it with 'hearsay reload'");
        }
        StatsSender stats = StatsSender.start(
                cluster, cluster::figures, addressOrNull(Setting.STATSD_ADDR), addressOrNull(Setting.STATSITE_ADDR));
        if (stats != null) {
            started.push(stats);
        }
        out.println("==> Starting Hearsay agent RPC...");
        RpcServer rpc = startRpc(cluster, tokens, handlers, gate, reloading);
        dnsServer = ListenFailure.orWarning(settings, Setting.DNS_ADDR, "DNS", at -> startDns(at, cluster, gate));
        HttpHost host = new HttpHost(
                cluster, settings, lifecycle, gate, tokens, () -> figures(cluster, handlers, rpc), extraRoutes);
        HttpServers http = HttpServers.start(cluster, host, reloading);
        started.push(http);
        Banner.print(out, settings, cluster, rpc.address(), http);
        if (dnsServer != null) {
            Banner.listener(out, "DNS addr", dnsServer.address());
        }
        if (settings.on(Setting.STOP_WITH_PARENT)) {
            ParentWatch.start(lifecycle);
        }
        startDiscovery(cluster, joining);
        joining.atStart(out);
        if (!lifecycle.ending()) {
            showLog();
            joining.retry();
            gate.onSeeded();
            SystemdNotifier systemd = new SystemdNotifier(gate, settings.time(Setting.JOIN_WAIT));
            started.push(systemd);
            systemd.start();
        }
        return lifecycle.end(cluster, settings.time(Setting.BROADCAST_TIMEOUT));
    }

    /** Returns the lowest level that the console and syslog show. */
    private LogLevel level() {
        return current.get().value(Setting.LOG_LEVEL, LogLevel.class);
    }

    private String tokenFile() {
        AgentSettings now = current.get();
        return now.has(Setting.TOKEN_FILE) ? now.file(Setting.TOKEN_FILE).toString() : "";
    }

    private @Nullable HostPort addressOrNull(Setting setting) {
        return settings.has(setting) ? settings.address(setting) : null;
    }

    private void startSyslog() {
        try {
            if (settings.on(Setting.SYSLOG)) {
                started.push(Syslog.start(ring, settings.text(Setting.SYSLOG_FACILITY), this::level));
            }
        } catch (IOException e) {
            throw new HearsayException("Syslog setup failed: " + e.getMessage(), e);
        }
    }

    private void listen(Cluster cluster) {
        LOG.info("Hearsay agent starting");
        cluster.feature(NodeArrival.class).keepRunningWithoutName();
        cluster.listen(this::stopIfNameLost);
        var _ = cluster.closed()
                .whenComplete((ok, broken) -> lifecycle.failed(
                        "The member has stopped" + (broken == null ? "" : ": " + broken.getMessage())));
    }

    private void stopIfNameLost(MemberEvent event) {
        if (event.kind() == MemberEvent.Kind.NAME_LOST) {
            lifecycle.nameLost("The name '" + event.member().name() + "' belongs to " + event.by()
                    + ", most members say. Choose another with -node");
        }
    }

    private EventHandlers startHandlers(AgentCluster cluster, Tokens tokens) {
        List<HandlerSpec> scripts = settings.list(Setting.EVENT_HANDLER);
        if (!scripts.isEmpty() && ProcessHandle.current().pid() == 1) {
            LOG.warn(
                    "The agent is its container's first process, so background processes of event handlers will remain as "
                            + "zombies. Start the agent under an init, as with 'docker run --init'");
        }
        EventHandlers handlers = EventHandlers.start(
                cluster, cluster.conditionList(), scripts, settings.time(Setting.HANDLER_TIMEOUT), tokens::own);
        started.push(handlers);
        Signals.on("USR1", () -> logFigures(cluster, handlers));
        return handlers;
    }

    private RpcServer startRpc(
            AgentCluster cluster, Tokens tokens, EventHandlers handlers, JoinGate gate, Reloading reloading) {
        InetSocketAddress at = settings.address(Setting.RPC_ADDR).resolved();
        RpcServer.Host host = new RpcServer.Host() {
            @Override
            public void exit() {
                lifecycle.left();
            }

            @Override
            public String joining(boolean hold) {
                return hold ? gate.await() : gate.reason();
            }

            @Override
            public boolean isCutOff() {
                return cluster.conditionList().has(ConditionKind.CUT_OFF);
            }

            @Override
            public List<String> reload() {
                return reloading.run();
            }

            @Override
            public Map<String, Long> figures() {
                return counters(handlers);
            }

            @Override
            public Map<String, String> eventHandlers() {
                return handlers.scripts();
            }
        };
        try {
            RpcServer rpc = RpcServer.start(at, cluster, ring, tokens, host);
            started.push(rpc);
            return rpc;
        } catch (IOException e) {
            throw ListenFailure.of("RPC", at, e, "Choose another address with -rpc-addr.");
        }
    }

    private DnsServer startDns(InetSocketAddress at, Cluster cluster, JoinGate gate) throws IOException {
        Naming naming = new Naming(settings.text(Setting.DNS_DOMAIN), settings.text(Setting.DATACENTER));
        DnsServer server =
                DnsServer.start(at, cluster, naming, () -> current.get().dnsOptions(), gate::isOpen);
        started.push(server);
        return server;
    }

    private void startDiscovery(Cluster cluster, Joining joining) {
        if (!settings.has(Setting.DISCOVER)) {
            return;
        }
        try {
            started.push(MovingDiscovery.start(cluster, address -> {
                MulticastDns dns = MulticastDns.of(
                        cluster.self().name(),
                        settings.text(Setting.DISCOVER),
                        address,
                        settings.text(Setting.MDNS_IFACE),
                        !settings.on(Setting.MDNS_DISABLE_IPV4),
                        !settings.on(Setting.MDNS_DISABLE_IPV6));
                return Discovery.start(dns, joining::joinFound, dns.self());
            }));
        } catch (IOException e) {
            throw new HearsayException("Error starting mDNS listener: " + e.getMessage(), e);
        }
    }

    /** Streams the log to the console until the agent exits. */
    private void showLog() {
        out.println();
        out.println("==> Log data will now stream in as it occurs:");
        out.println();
        // Closed last, so that it shows how the others end.
        started.addLast(ConsoleLog.start(ring, this::level, console));
    }

    private Map<String, Long> counters(EventHandlers handlers) {
        Map<String, Long> counters = new LinkedHashMap<>(handlers.counters());
        counters.putAll(security.figures());
        if (dnsServer != null) {
            counters.putAll(dnsServer.counters());
        }
        return counters;
    }

    private Map<String, Object> figures(AgentCluster cluster, EventHandlers handlers, RpcServer rpc) {
        Map<String, Object> figures = new LinkedHashMap<>(cluster.figures());
        figures.putAll(counters(handlers));
        figures.putAll(rpc.counters());
        return figures;
    }

    private void logFigures(AgentCluster cluster, EventHandlers handlers) {
        Map<String, Object> figures = new LinkedHashMap<>(cluster.figures());
        figures.putAll(counters(handlers));
        LOG.info(
                AgentLog.INDENTED,
                // Scripts find the dump by this heading.
                "Figures:\n{}",
                figures.entrySet().stream()
                        .map(figure -> "  " + figure.getKey() + " = " + figure.getValue())
                        .collect(Collectors.joining("\n")));
    }

    private static void close(AutoCloseable part) {
        try {
            part.close();
        } catch (Exception e) {
            LOG.warn("Failed to close {}", part.getClass().getSimpleName(), e);
        }
    }
}
