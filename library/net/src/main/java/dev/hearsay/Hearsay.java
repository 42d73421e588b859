package dev.hearsay;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Admission;
import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Delegate;
import dev.hearsay.api.KeyringStore;
import dev.hearsay.api.MemberlistCluster;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.RequestInterceptor;
import dev.hearsay.api.service.Prefer;
import dev.hearsay.core.Bounds;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Config;
import dev.hearsay.core.SerfConfig;
import dev.hearsay.core.Versions;
import dev.hearsay.core.membership.AdmissionRules;
import dev.hearsay.core.membership.AllowList;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.net.Confinement;
import dev.hearsay.net.HearsayRuntime;
import dev.hearsay.net.NetCluster;
import dev.hearsay.net.NetMemberlist;
import dev.hearsay.net.NodeSettings;
import dev.hearsay.net.host.EnvironmentVariable;
import dev.hearsay.net.host.HostName;
import dev.hearsay.net.probe.ProbeServer;
import dev.hearsay.node.arrival.NodeArrival;
import dev.hearsay.node.feature.Metadata;
import dev.hearsay.node.feature.NodeSetup;
import dev.hearsay.node.join.Seed;
import dev.hearsay.node.text.DatacenterName;
import dev.hearsay.node.text.HostPort;
import dev.hearsay.wire.GossipKey;
import dev.hearsay.wire.Keyring;
import dev.hearsay.wire.Trailer;
import dev.hearsay.wire.WireConfig;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Starts a member of a cluster in this JVM.
 *
 * <pre>{@code
 * try (Cluster cluster = Hearsay.builder().name("orders-1").encrypt(key).seeds("orders-gossip").open()) {
 *     cluster.state().map("flags", Codec.TEXT).put("dark-mode", "on").get();
 * }
 * }</pre>
 */
public final class Hearsay {
    /** The port of memberlist and Serf, for UDP and TCP. */
    public static final int DEFAULT_PORT = 7946;

    /** The port of the {@linkplain Builder#probeAddress probe address}, as for the agent. */
    private static final int PROBE_PORT = 7475;

    private Hearsay() {}

    /**
     * Returns a builder with the defaults: this host's name, port {@value #DEFAULT_PORT}, the LAN preset. The member stays
     * on loopback until it has a {@linkplain Builder#encrypt key} or {@linkplain Builder#tls TLS}.
     */
    public static Builder builder() {
        return new Builder();
    }

    /** Settings of a member, each with a default. Not thread-safe. */
    public static final class Builder {
        private static final int NO_PORT = -1;

        private final NodeSettings settings = new NodeSettings();
        private @Nullable String name;
        private @Nullable String bindHost;
        private boolean declinesKey;
        private boolean confined;
        private @Nullable Versions versions;
        private final Map<String, String> tags = new LinkedHashMap<>();
        private @Nullable AllowList allowed;
        private boolean validateNames;
        private @Nullable TransportMode transport;
        private @Nullable TlsConfig tls;
        private Seeds seeds = Seeds.of();
        private final List<SeedSource> sources = new ArrayList<>();
        private Prefer prefer = Prefer.NONE;
        private Bootstrap bootstrap = Bootstrap.AUTO;
        private Duration shutdownTimeout = Duration.ZERO;
        private @Nullable Duration drain;
        private @Nullable Duration readyTimeout;
        private boolean shutdownHook = true;
        private boolean acceptsTraffic = true;
        private Duration restartTime = Duration.ZERO;
        private @Nullable HostPort probeAddress;

        private Builder() {
            settings.bindPort = DEFAULT_PORT;
        }

        /** The member's name, unique in the cluster: 1 to 255 bytes of UTF-8. Default: the name of this host. */
        public Builder name(String value) {
            name = requireNonNull(value, "value is null");
            return this;
        }

        /**
         * The address to listen on: an IP address or a name of this machine, or {@code 0.0.0.0} or {@code ::} for all
         * interfaces. It may have a port: {@code host:port}, {@code [ipv6]:port}, or {@code :port} for the default address.
         * Default: {@code 0.0.0.0} with a {@linkplain #encrypt key} or TLS, and otherwise {@code 127.0.0.1}.
         *
         * @throws IllegalArgumentException if the port is not 0 to 65535
         */
        public Builder bind(String host) {
            HostPort address = split("bind", host);
            if (address.port() != NO_PORT) {
                return bind(address.host(), address.port());
            }
            bindHost = host.isEmpty() ? null : host;
            return this;
        }

        /**
         * The address and port to listen on; see {@link #bind(String)}.
         *
         * @param port 1 to 65535, or 0 for a free one; the same number for UDP and TCP. Default {@value #DEFAULT_PORT}
         */
        public Builder bind(String host, int port) {
            settings.bindPort = port("bind", port);
            return bind(withoutPort("bind", host));
        }

        /**
         * The IP address at which others reach this member, if it differs from the bound one (NAT, containers). A name is
         * looked up once. It may have a port: {@code host:port} or {@code [ipv6]:port}.
         *
         * <p>Default: the bound address. If the member listens on all interfaces, it announces the address from which
         * this machine reaches the first seed, or that of the default route. It never announces the address of a
         * container bridge or a link-local one, and it follows when the machine's address changes. An address given
         * here stays.
         */
        public Builder advertise(String host) {
            HostPort address = split("advertise", host);
            if (address.port() != NO_PORT && !address.host().isEmpty()) {
                return advertise(address.host(), address.port());
            }
            settings.advertiseHost = host;
            return this;
        }

        /**
         * The address and port at which others reach this member; see {@link #advertise(String)}.
         *
         * @param port 1 to 65535, or 0 for the bound one, which is the default
         */
        public Builder advertise(String host, int port) {
            settings.advertisePort = port("advertise", port);
            return advertise(withoutPort("advertise", host));
        }

        /**
         * Where the member looks for others, such as {@code "orders-gossip:7946"}. Give all members the same list; it may
         * include the member itself. A seed is {@code host}, {@code host:port}, {@code [ipv6]:port} or {@code ipv6}.
         * Without a port, it has this member's port. A name stands for all its addresses, and
         * {@code _service._proto.name} for the hosts and ports of its SRV records. One string may have several seeds, with commas
         * between them.
         *
         * <p>{@link #start} does not wait for the seeds. The member asks them, and looks names up again, every 5 s while
         * it is alone and every 60 s afterwards. To {@linkplain Cluster#listen listen} before the search begins, use
         * {@link Cluster#seeds} instead.
         *
         * @throws IllegalArgumentException if a seed is malformed; the message names it
         */
        public Builder seeds(String... addresses) {
            seeds = Seeds.of(requireNonNull(addresses, "addresses is null"));
            Seed.parse(seeds.addresses(), DEFAULT_PORT);
            return this;
        }

        /**
         * Names the seeds that the program passes to {@link Cluster#seeds} after the start, and asks none of them. Until a
         * member knows its seeds, it merges with any cluster that calls it or that its peer list file names. Call it
         * after {@link #encrypt} and {@link #tls}.
         *
         * @throws IllegalArgumentException if a seed is malformed, or beyond loopback for a member that must stay there
         */
        public Builder expectSeeds(String... addresses) {
            List<String> expected = List.of(requireNonNull(addresses, "addresses is null"));
            Seed.parse(expected, DEFAULT_PORT);
            confinement().checkSeeds(expected, List.of());
            settings.expectedSeeds = expected;
            return this;
        }

        /**
         * Adds a source of seeds, such as {@link JdbcSeeds}, beside the {@linkplain #seeds fixed ones}. See
         * {@link dev.hearsay.api.Pool#seeds}.
         */
        public Builder seedSource(SeedSource source) {
            sources.add(requireNonNull(source, "source is null"));
            return this;
        }

        /**
         * Internal: cuts the member off from the cluster that earlier calls describe, for a test that shares the application's
         * set-up. It forgets seeds, seed sources, voters, the bootstrap mode, the advertised and probe addresses, the state file and
         * the peer list file, and listens on a free port of loopback. Later calls apply as usual.
         */
        public Builder isolate() {
            seeds = Seeds.of();
            sources.clear();
            settings.expectedSeeds = List.of();
            bootstrap = Bootstrap.AUTO;
            settings.voters = settings.voters.withNames(List.of());
            settings.advertiseHost = null;
            settings.advertisePort = 0;
            settings.stateStore = null;
            settings.snapshotFile = null;
            probeAddress = null;
            return bind("127.0.0.1", 0);
        }

        /**
         * Which instances {@linkplain dev.hearsay.api.service.Services#prefer lookups prefer}. Default
         * {@link Prefer#NONE}.
         */
        public Builder prefer(Prefer value) {
            prefer = requireNonNull(value, "value is null");
            return this;
        }

        /**
         * The members that vote on {@linkplain dev.hearsay.api.lease.Lease leases}: usually three or five, with names
         * that outlast restarts. Give the same names to the voters and to every member that takes leases. A member that
         * joins with another list gets no lease. One string may have several names, with commas
         * between them. The setting takes 14 bytes from the {@linkplain #tag tags}. Default: none, and so no leases.
         *
         * @throws IllegalArgumentException if a name is repeated, or there are more than nine
         */
        public Builder voters(String... names) {
            settings.voters = settings.voters.withNames(Arrays.asList(requireNonNull(names, "names is null")));
            return this;
        }

        /**
         * The group whose leases this member takes. Each group has its own {@link #voters} and its own lease names, so that
         * several services can share a cluster. It takes 4 more bytes from the tags. Default: empty, the unnamed group.
         *
         * @throws IllegalArgumentException unless it has at most 64 ASCII letters, digits, dots, dashes and underscores
         */
        public Builder leaseGroup(String group) {
            settings.voters = settings.voters.withGroup(group);
            return this;
        }

        /**
         * The longest {@linkplain dev.hearsay.api.lease.Leases#withTerm term} of a lease. A voter abstains for this long after
         * its start. Like {@link #voters}, it must be the same in the whole group. Default 5 s.
         *
         * @throws IllegalArgumentException unless it is 5 s to 5 minutes
         */
        public Builder maxLeaseTerm(Duration term) {
            settings.voters = settings.voters.withMaxTerm(term);
            return this;
        }

        /**
         * The name of this member's datacenter, as in Consul. A join between clusters that name different ones is refused.
         * A member without one joins any. The name takes its length and 4 bytes from the {@linkplain #tag tags}. Default: none.
         *
         * @throws IllegalArgumentException unless it has 1 to 63 letters, digits, {@code -} and {@code _}
         */
        public Builder datacenter(String value) {
            try {
                settings.datacenter = DatacenterName.parse(requireNonNull(value, "value is null"));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("datacenter is '" + value + "': " + e.getMessage(), e);
            }
            return this;
        }

        /**
         * Adds a tag, or replaces the one with this key. All tags together have at most 487 bytes when encoded, and less
         * beside a datacenter, voters, TCP or partitions. The start refuses longer ones, and names the excess.
         */
        public Builder tag(String key, String value) {
            tags.put(requireNonNull(key, "key is null"), requireNonNull(value, "value is null"));
            return this;
        }

        /** Replaces all tags, and logs a warning if that removes any. {@link #tag} adds to them instead. */
        public Builder tags(Map<String, String> values) {
            Map<String, String> copy = new LinkedHashMap<>(requireNonNull(values, "values is null"));
            tags.keySet().removeAll(copy.keySet());
            if (!tags.isEmpty()) {
                warn("tags(...) discards the tags " + tags.keySet()
                        + " that were set before. To keep them, use tag(key, value)");
            }
            tags.clear();
            copy.forEach(this::tag);
            return this;
        }

        /**
         * Takes settings from environment variables, which a pod can fill from Kubernetes' downward API. Without this
         * call, the member reads none of these.
         *
         * <ul>
         *   <li>{@code HEARSAY_NAME}: {@link #name}
         *   <li>{@code HEARSAY_ADVERTISE}: {@link #advertise}, as {@code host} or {@code host:port}
         *   <li>{@code HEARSAY_SEEDS}: {@link #seeds}, separated by commas
         *   <li>{@code HEARSAY_BOOTSTRAP}: {@link #bootstrap}
         *   <li>{@code HEARSAY_VOTERS}: {@link #voters}, separated by commas
         *   <li>{@code HEARSAY_LABEL}: {@link #label}
         *   <li>{@code HEARSAY_ENCRYPT}: {@link #encrypt}
         *   <li>{@code HEARSAY_PROBE_ADDR}: {@link #probeAddress}
         *   <li>{@code HEARSAY_TAGS_ZONE}: the {@link #tag} {@code zone}, and likewise for other tags
         * </ul>
         *
         * <p>Variables override earlier calls, and later calls override them. An absent or empty variable
         * changes nothing, but an empty key is refused.
         *
         * @param variables usually {@link System#getenv()}
         * @throws IllegalArgumentException if an address, the label or the key is malformed; the message names the variable
         */
        public Builder environment(Map<String, String> variables) {
            for (EnvironmentVariable variable :
                    EnvironmentVariable.in(requireNonNull(variables, "variables is null"))) {
                try {
                    take(variable);
                } catch (IllegalArgumentException e) {
                    throw new IllegalArgumentException(variable.name() + ": " + e.getMessage(), e);
                }
            }
            EnvironmentVariable.mistyped(variables).forEach(Builder::warn);
            return this;
        }

        private Builder take(EnvironmentVariable variable) {
            String value = variable.value();
            return switch (variable.kind()) {
                case NAME -> name(value);
                case ADVERTISE -> {
                    Seed address = Seed.parse(value, settings.advertisePort);
                    yield advertise(address.host(), address.port());
                }
                case SEEDS ->
                    seeds(Arrays.stream(value.split(","))
                            .map(String::strip)
                            .filter(seed -> !seed.isEmpty())
                            .toArray(String[]::new));
                case BOOTSTRAP -> bootstrap(Bootstrap.parse(value));
                case VOTERS -> voters(value);
                case LABEL -> label(value);
                case ENCRYPT -> encrypt(value);
                case PROBE_ADDR -> probeAddress(value);
                case TAGS -> tag(variable.tag(), value);
            };
        }

        /** Intervals, timeouts and limits of the protocol. Default {@link Config#lan()}. */
        public Builder config(Config value) {
            settings.config = requireNonNull(value, "value is null");
            return this;
        }

        /**
         * Keys, label and compression of messages. They must agree with those of the other members. If the value has
         * no keyring, the keys from earlier calls stay, and likewise for the label. Default {@link WireConfig#PLAIN}.
         */
        public Builder wire(WireConfig value) {
            WireConfig.Builder merged = requireNonNull(value, "value is null").toBuilder();
            if (value.keyring() == null) {
                merged.keyring(settings.wire.keyring());
            }
            if (value.label().length() == 0) {
                merged.label(settings.wire.label().text());
            }
            settings.wire = merged.build();
            return this;
        }

        /**
         * The label that keeps this cluster apart from others on the same network. Members accept only messages with
         * their own label. It is no secret: use {@link #encrypt} against strangers. Default: empty, for none.
         *
         * @throws IllegalArgumentException if it has more than 255 bytes of UTF-8
         */
        public Builder label(String value) {
            settings.wire = settings.wire.toBuilder()
                    .label(requireNonNull(value, "value is null"))
                    .build();
            return this;
        }

        /**
         * Encrypts all messages with this key and accepts no others, as {@code serf agent -encrypt} does. For several
         * keys, or to introduce encryption step by step, give {@link #wire} a keyring instead. If both calls name keys,
         * the later call wins.
         *
         * <p>Without a key or {@linkplain #tls TLS}, the member stays on loopback. Its start, and a later
         * {@link Cluster#seeds} or {@link Cluster#join}, then refuse a seed source, and any host but {@code localhost} or
         * a loopback address. The key {@code "none"} lifts that, and admits anyone who can reach the port. So does the
         * environment variable {@code HEARSAY_ALLOW_UNENCRYPTED=true}, which is always read. Neither removes a key.
         *
         * @param key 16, 24 or 32 bytes in Base64, as {@code hearsay keygen} makes them; or {@code "none"}
         * @throws IllegalArgumentException if the key is malformed, or is {@code "none"} after a key; the message does not
         *     repeat it
         */
        public Builder encrypt(String key) {
            Keyring earlier = settings.wire.keyring();
            if (Confinement.isNoKey(requireNonNull(key, "key is null"))) {
                if (earlier != null) {
                    throw new IllegalArgumentException("encrypt is 'none', but a key is set: remove one of the two");
                }
                declinesKey = true;
                return this;
            }
            GossipKey parsed = GossipKey.parse(key);
            if (earlier != null && !earlier.keys().equals(List.of(parsed))) {
                warn(
                        "encrypt(...) discards the keys that were set before. To use several keys, give wire(...) one keyring with all of them");
            }
            settings.wire =
                    settings.wire.toBuilder().keyring(Keyring.of(parsed)).build();
            return this;
        }

        /**
         * How the member reaches the others, who must agree. Other modes than UDP take 4 bytes from the {@linkplain #tag tags}.
         * Default {@link TransportMode#UDP}, or {@link TransportMode#TCP} with {@link #tls}.
         */
        public Builder transport(TransportMode value) {
            transport = requireNonNull(value, "value is null");
            return this;
        }

        /** Encrypts and authenticates all traffic between members with mutual TLS 1.3, over TCP alone. Default: no TLS. */
        public Builder tls(TlsConfig value) {
            tls = requireNonNull(value, "value is null");
            return this;
        }

        /**
         * Metadata for a cluster on bare memberlist. With Serf, tags take its place.
         *
         * @param value at most 512 bytes
         */
        public Builder meta(byte[] value) {
            settings.meta = Bytes.of(requireNonNull(value, "value is null"));
            return this;
        }

        /**
         * The networks in which members may be, such as {@code 10.0.0.0/8} or {@code fd00::/8} (memberlist
         * {@code CIDRsAllowed}). An empty list refuses all members. Default: any network.
         *
         * <p>The rule looks at the address that a member announces. This member does not list one outside, and sends
         * nothing there because a packet asks for it. It does not filter packets: anybody who can reach the port is
         * still heard. Use {@link #encrypt} against strangers. Connections for requests and topics must also come from
         * these networks, so include the address of a NAT between members.
         *
         * @throws IllegalArgumentException if a network is malformed, or has bits set behind its length
         */
        public Builder allow(String... networks) {
            allowed = AllowList.of(List.of(requireNonNull(networks, "networks is null")));
            return this;
        }

        /**
         * Whether names, this member's own included, must have 1 to 128 of the characters {@code A-Z a-z 0-9 - .} (Serf
         * {@code validate_node_names}). This member does not list one with another name. Default false.
         */
        public Builder validateNames(boolean value) {
            validateNames = value;
            return this;
        }

        /**
         * The application's rule for who becomes a member. It is asked after {@link #allow} and
         * {@link #validateNames}. Default: none.
         */
        public Builder admission(Admission value) {
            settings.admission = requireNonNull(value, "value is null");
            return this;
        }

        /** Limits of user events and queries, and whether to use coordinates. Default {@link SerfConfig#DEFAULTS}. */
        public Builder serf(SerfConfig value) {
            settings.serf = requireNonNull(value, "value is null");
            return this;
        }

        /**
         * Whether this member takes part in {@linkplain Cluster#state() shared state}, and how that spreads. Default
         * {@link StateConfig#DEFAULTS}. With {@link StateConfig#OFF} the member keeps nothing and does not announce that
         * it could. Ignored on bare memberlist.
         */
        public Builder state(StateConfig value) {
            settings.state = requireNonNull(value, "value is null");
            return this;
        }

        /** Keeps shared state in a file that survives a loss of power; see {@link #stateStore(Path, boolean)}. */
        public Builder stateStore(Path file) {
            return stateStore(file, true);
        }

        /**
         * Keeps shared state, the member's own writes and those of others, in a file. A write completes when it is in the
         * file, and survives the end of the process. Default: no file.
         *
         * <p>The member locks the file while it runs, and each member needs its own. A copy on another machine is harmless.
         * The member leaves out damaged entries, logs them, and gets them from others.
         *
         * @param sync whether a write completes only when the disk has it (fsync, once for all waiting writes), so that
         *     it survives a loss of power, too. With false, a loss of power may cost the writes of the last 5 s
         */
        public Builder stateStore(Path file, boolean sync) {
            settings.stateStore = requireNonNull(file, "file is null");
            settings.stateSync = sync;
            return this;
        }

        /**
         * Saves the keys after a query has changed them ({@link Cluster#keys()}). Default: changed keys last as long as
         * the member.
         */
        public Builder keyringStore(KeyringStore value) {
            settings.keyringStore = requireNonNull(value, "value is null");
            return this;
        }

        /**
         * Saves members and clocks in a file, in Serf's format. If the file exists, the member tries to rejoin the
         * members in it, and hears no event or query a second time. Default: no file.
         *
         * @param rejoinAfterLeave whether to rejoin even if the member had left
         */
        public Builder snapshotFile(Path file, boolean rejoinAfterLeave) {
            settings.snapshotFile = requireNonNull(file, "file is null");
            settings.rejoinAfterLeave = rejoinAfterLeave;
            return this;
        }

        /**
         * The protocol versions to announce. Default {@link Versions#SERF}, on bare memberlist
         * {@link Versions#MEMBERLIST}.
         */
        public Builder versions(Versions value) {
            versions = requireNonNull(value, "value is null");
            return this;
        }

        /**
         * The first incarnation, 1 to 2^31. Default 0: the seconds since 2020 on the wall clock, so that others believe
         * a restarted member at once.
         */
        public Builder incarnation(long value) {
            settings.incarnation = value;
            return this;
        }

        /** Sets the limits of requests and connections. Default {@link MessageConfig#DEFAULTS}. */
        public Builder messages(MessageConfig config) {
            settings.messages = requireNonNull(config, "config is null");
            return this;
        }

        /**
         * Allows {@linkplain dev.hearsay.api.service.Check#script script checks}, which run programs with the rights and the environment
         * of this process. Default false: a registration with such a check is refused.
         */
        public Builder scriptChecks(boolean allowed) {
            settings.scriptChecks = allowed;
            return this;
        }

        /**
         * Whether the member may start a new cluster if it finds none. Use {@link Bootstrap#NEVER} for jobs.
         * Default {@link Bootstrap#AUTO}.
         */
        public Builder bootstrap(Bootstrap mode) {
            bootstrap = requireNonNull(mode, "mode is null");
            return this;
        }

        /**
         * How long {@link #open} waits until the member is ready. Default 3 minutes.
         *
         * @throws IllegalArgumentException unless the time is positive
         */
        public Builder readyTimeout(Duration time) {
            readyTimeout = positive("readyTimeout", time);
            return this;
        }

        /**
         * How long a graceful shutdown may take, including the {@link #drain}. Choose a little less than the supervisor's
         * grace period. The default of 25 seconds fits Kubernetes; see {@link dev.hearsay.api.GracefulLeave#timeout}.
         *
         * @throws IllegalArgumentException unless the time is positive
         */
        public Builder shutdownTimeout(Duration time) {
            shutdownTimeout = positive("shutdownTimeout", time);
            return this;
        }

        /**
         * How long a member that shuts down keeps serving, so that callers and load balancers notice. At most half of
         * the {@link #shutdownTimeout}. Default: 2 seconds if the
         * member has a service, a request handler or a {@linkplain Cluster#onShutdown server}, and otherwise zero.
         *
         * @throws IllegalArgumentException if the time is negative
         */
        public Builder drain(Duration time) {
            if (requireNonNull(time, "time is null").isNegative()) {
                throw new IllegalArgumentException("drain is " + time + ": must be zero or more");
            }
            drain = time;
            return this;
        }

        /**
         * Makes {@link Cluster#close} and SIGTERM {@linkplain Cluster#announceRestart announce a restart} within this time,
         * instead of leaving. The member then keeps its place in maps of partitions, so use it for a member that returns
         * with its name and its data. {@link Cluster#leave} still leaves for good. Default zero: every stop is a leave.
         *
         * @throws IllegalArgumentException unless the time is zero to an hour
         */
        public Builder restartTime(Duration time) {
            if (requireNonNull(time, "time is null").isNegative()
                    || time.compareTo(Duration.ofSeconds(Trailer.MAX_RESTART_SECONDS)) > 0) {
                throw new IllegalArgumentException("restartTime is " + time + ": must be zero to an hour");
            }
            restartTime = time;
            return this;
        }

        /**
         * With false, the member is not {@linkplain dev.hearsay.api.ClusterMember#serving serving} until the application
         * calls {@link dev.hearsay.api.Lifecycle#acceptTraffic acceptTraffic(true)}. Use it if handlers or a server start
         * after {@link #open}. Default true: the member serves as soon as it is ready.
         */
        public Builder acceptTraffic(boolean accepts) {
            acceptsTraffic = accepts;
            return this;
        }

        /**
         * Answers {@code /livez}, {@code /readyz} and {@code /metrics} over HTTP, as an agent's {@code -probe-addr} does,
         * from before the join until the shutdown ends. {@code /readyz} passes while the member is ready and
         * {@linkplain #acceptTraffic accepts traffic}. Anyone who reaches the address can read the metrics. On the
         * module path, the application must require {@code jdk.httpserver}. Default {@code "off"}.
         *
         * @param address such as {@code "0.0.0.0:7475"}; without a port, it has that one
         * @throws IllegalArgumentException if the address is malformed, or has no host
         */
        public Builder probeAddress(String address) {
            String text = requireNonNull(address, "address is null").strip();
            try {
                probeAddress = text.equals("off")
                        ? null
                        : HostPort.parse(text, PROBE_PORT).requireHost();
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "probeAddress is '" + address + "': " + e.getMessage() + ". Write it like 0.0.0.0:7475", e);
            }
            return this;
        }

        /**
         * Whether {@link #open} and {@link #start} install a JVM shutdown hook that closes the member at SIGTERM, SIGINT and
         * {@code System.exit}. Turn the hook off if a framework closes the member. Default true.
         */
        public Builder shutdownHook(boolean install) {
            shutdownHook = install;
            return this;
        }

        /**
         * Where listeners and functions chained to futures run. They may block there and wait for futures of the member.
         * On an executor with one thread, listeners wait for each other. Default: a few threads that all members of the
         * runtime share, and more while some are blocked.
         */
        public Builder executor(Executor value) {
            settings.executor = requireNonNull(value, "value is null");
            return this;
        }

        /** Surrounds the member's requests and handlers, for tracing. It replaces an earlier one. Default: none. */
        public Builder interceptor(RequestInterceptor value) {
            settings.interceptor = requireNonNull(value, "value is null");
            return this;
        }

        /**
         * The threads that the member runs on. Default: a runtime that all members of the JVM share, and that ends with the
         * last of them.
         */
        public Builder runtime(HearsayRuntime value) {
            settings.runtime = requireNonNull(value, "value is null");
            return this;
        }

        /**
         * Starts the member, and waits until it is {@linkplain Cluster#ready ready}. This is the recommended way to start.
         * At {@link Cluster#close} or SIGTERM, the member withdraws its services, lets callers notice, stops the
         * application's {@linkplain Cluster#onShutdown server}, hands its data over, and leaves. Must not be called on an
         * event loop of the runtime.
         *
         * @throws HearsayException as {@link #start} does; or if the member is not ready within the {@link #readyTimeout},
         *     the thread is interrupted, or the JVM exits. The message has the reason, and the ports are free again. While
         *     the JVM exits, the exception is not printed if it is uncaught
         * @throws IllegalArgumentException if a setting breaks its rule; the message names setting, value and rule
         */
        public Cluster open() {
            return Opening.open(startMember(), timeToOpen());
        }

        /**
         * Does what {@link #open} does, but returns as soon as the ports are bound. Until the member has its cluster's
         * data, reads of shared state and services throw; {@link Cluster#ready} ends that time. Beyond loopback, even a
         * member without seeds first listens 3 s for a cluster that knows it. Must not be called on an event loop of the
         * runtime.
         *
         * @throws HearsayException if an address cannot be resolved or bound, or a file cannot be used; the message is
         *     one line for people
         * @throws IllegalArgumentException if a setting breaks its rule; the message names setting, value and rule
         */
        public Cluster start() {
            refuseReadyTimeout();
            return startMember();
        }

        private void refuseReadyTimeout() {
            if (readyTimeout != null) {
                throw new IllegalArgumentException("readyTimeout is set: it has an effect only with open()");
            }
        }

        private NetCluster startMember() {
            if (settings.meta.length() > 0) {
                throw new IllegalArgumentException(
                        "meta is set: must be empty in a Serf cluster, which has tags instead");
            }
            if (settings.stateStore != null && !settings.state.enabled()) {
                throw new IllegalArgumentException("stateStore is " + settings.stateStore
                        + ": must not be set for a member that takes no part in shared state");
            }
            NodeSettings node = settings(Versions.SERF);
            Metadata metadata = new Metadata(
                    NodeSetup.capabilities(node.config, node.state, node.interceptor),
                    node.voters,
                    node.transport != TransportMode.UDP,
                    node.datacenter);
            node.meta = metadata.encode(node.name, tags, new SecureRandom().nextInt(), 0);
            NetCluster member =
                    probeAddress == null ? begin(NetCluster.start(node)) : startWithProbes(node, probeAddress);
            member.feature(NodeArrival.class).listenForCluster(timeToOpen().dividedBy(2));
            return member;
        }

        private Duration timeToOpen() {
            return readyTimeout == null ? Duration.ofMinutes(3) : readyTimeout;
        }

        private NetCluster startWithProbes(NodeSettings node, HostPort address) {
            if (ModuleLayer.boot().findModule("jdk.httpserver").isEmpty()) {
                throw new HearsayException(
                        "probeAddress needs the JDK's module jdk.httpserver: require it, or add it with --add-modules",
                        null);
            }
            return ProbeServer.around(address, node.state.enabled(), () -> begin(NetCluster.start(node)));
        }

        /**
         * Starts a member in a cluster of programs on bare memberlist, without Serf; otherwise like {@link #start()}.
         *
         * @throws HearsayException if an address cannot be resolved or bound, or a file cannot be used; the message is
         *     one line for people
         * @throws IllegalArgumentException if a setting breaks its rule; the message names setting, value and rule
         */
        public MemberlistCluster startMemberlist(Delegate delegate) {
            requireNonNull(delegate, "delegate is null");
            refuseReadyTimeout();
            if (bootstrap != Bootstrap.AUTO) {
                throw new IllegalArgumentException("bootstrap is " + bootstrap.label()
                        + ": must be auto on bare memberlist, whose members are always ready");
            }
            if (!tags.isEmpty()) {
                throw new IllegalArgumentException("tags are " + tags + ": must be empty on bare memberlist; use meta");
            }
            if (settings.stateStore != null) {
                throw new IllegalArgumentException("stateStore is " + settings.stateStore
                        + ": must not be set on bare memberlist, which shares no state");
            }
            if (!settings.voters.names().isEmpty()) {
                throw new IllegalArgumentException("voters are " + settings.voters.names()
                        + ": must be empty on bare memberlist, which has no leases");
            }
            if (!settings.datacenter.isEmpty()) {
                throw new IllegalArgumentException(
                        "datacenter is '" + settings.datacenter + "': must not be set on bare memberlist; use a label");
            }
            if (prefer != Prefer.NONE) {
                throw new IllegalArgumentException(
                        "prefer is " + prefer + ": must be NONE on bare memberlist, which has no services");
            }
            if (settings.interceptor != null) {
                throw new IllegalArgumentException(
                        "interceptor is set: must not be set on bare memberlist, which has no requests");
            }
            if (probeAddress != null || !acceptsTraffic || !restartTime.isZero()) {
                throw new IllegalArgumentException(
                        "probeAddress, acceptTraffic or restartTime is set: must not be on bare memberlist, which has no life cycle");
            }
            if (transport == TransportMode.MIXED) {
                throw new IllegalArgumentException(
                        "transport is mixed: must be udp or tcp on bare memberlist, whose members cannot announce theirs");
            }
            NodeSettings node = settings(Versions.MEMBERLIST);
            node.wire = node.wire.toBuilder().serf(false).build();
            node.delegate = delegate;
            return (MemberlistCluster) begin(NetMemberlist.start(node));
        }

        private NodeSettings settings(Versions usual) {
            if (drain != null && !shutdownTimeout.isZero() && drain.compareTo(shutdownTimeout.dividedBy(2)) > 0) {
                throw new IllegalArgumentException(
                        "drain is " + drain + ": must be at most half of the shutdown's time, " + shutdownTimeout);
            }
            NodeSettings node = settings.copy();
            node.name = name == null ? hostName() : name;
            node.versions = versions == null ? usual : versions;
            node.rules = new AdmissionRules(allowed, validateNames);
            if (tls != null && transport == TransportMode.UDP) {
                throw new IllegalArgumentException("transport is udp: must be tcp or mixed with TLS");
            }
            node.transport = transport != null ? transport : tls == null ? TransportMode.UDP : TransportMode.TCP;
            node.confinement = confinement();
            node.bindHost = node.confinement.bindHost(bindHost, node.advertiseHost);
            node.confinement.checkSeeds(seeds.addresses(), sources);
            node.expectedSeeds = seeds.addresses().isEmpty() ? node.expectedSeeds : seeds.addresses();
            node.expectsSources = !sources.isEmpty();
            node.credentials = tls == null ? null : tls.load(node.name);
            return node;
        }

        /** Internal: returns what the key and TLS that are set so far allow, so that a framework can refuse its seeds early. */
        public Confinement confinement() {
            return confined
                    ? Confinement.LOOPBACK
                    : Confinement.of(tls != null || settings.wire.keyring() != null, declinesKey);
        }

        /** Internal: keeps the member on loopback despite its key, which only this machine has. */
        public void confine() {
            confined = true;
        }

        private static void warn(String message) {
            LoggerFactory.getLogger(Hearsay.class).warn(message);
        }

        private static String hostName() {
            try {
                return HostName.get();
            } catch (UnknownHostException e) {
                throw new HearsayException("cannot find out the name of this host: give the member a name", e);
            }
        }

        private NetCluster begin(NetCluster cluster) {
            if (!acceptsTraffic) {
                cluster.lifecycle().acceptTraffic(false);
            }
            if (!restartTime.isZero()) {
                cluster.restartAtClose(restartTime);
            }
            if (bootstrap != Bootstrap.AUTO) {
                cluster.lifecycle().bootstrap(bootstrap);
            }
            try {
                cluster.seeds(seeds, sources);
            } catch (IllegalArgumentException refused) {
                cluster.close();
                throw refused;
            }
            if (prefer != Prefer.NONE) {
                cluster.services().prefer(prefer);
            }
            cluster.gracefulLeave().timeout(shutdownTimeout);
            if (drain != null) {
                cluster.gracefulLeave().drainPeriod(drain);
            }
            if (shutdownHook) {
                ShutdownHook.install(cluster);
            }
            return cluster;
        }

        private static Duration positive(String setting, Duration time) {
            if (requireNonNull(time, "time is null").isNegative() || time.isZero()) {
                throw new IllegalArgumentException(setting + " is " + time + ": must be more than zero");
            }
            return time;
        }

        private static String withoutPort(String what, String host) {
            if (split(what, host).port() != NO_PORT) {
                throw new IllegalArgumentException(
                        what + " host is '" + host + "': must have no port if the port is given separately");
            }
            return host;
        }

        private static HostPort split(String what, String host) {
            try {
                return HostPort.parse(requireNonNull(host, "host is null").strip(), NO_PORT);
            } catch (HostPort.BadPort e) {
                throw new IllegalArgumentException(what + " port is '" + e.written + "': must be 0 to 65535", e);
            } catch (IllegalArgumentException malformed) {
                // start() reports it, like any host that cannot be resolved.
                return new HostPort(host, NO_PORT);
            }
        }

        private static int port(String what, int port) {
            Bounds.range(what + " port", port, 0, 0xFFFF);
            return port;
        }
    }
}
