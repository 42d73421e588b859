package dev.hearsay.gossipsub.node;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.membership.AllowList;
import dev.hearsay.gossipsub.Identity;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.PeerException;
import dev.hearsay.gossipsub.Scoring;
import dev.hearsay.gossipsub.router.RouterConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks a peer's settings, and starts it on a driver. */
public final class NodeBuilder implements Peer.Builder {
    private final Function<HostSettings, Host> driver;
    private final List<Multiaddr> listen = new ArrayList<>();
    private final List<Multiaddr> announce = new ArrayList<>();
    private final List<Multiaddr> seeds = new ArrayList<>();
    private final List<Multiaddr> direct = new ArrayList<>();
    private final Set<DnsAddr> dnsSeeds = new LinkedHashSet<>();
    private final RouterConfig.Builder routing = RouterConfig.builder();
    private Supplier<Identity> identity;
    private @Nullable List<String> exempt;
    private @Nullable Integer maxPerAddress;
    private @Nullable List<String> allowed;
    private @Nullable Path addressBook;
    private Scoring scoring = Scoring.defaults();
    private boolean actsAsSeed;
    private boolean mplex;
    private int meshTarget = 6;
    private int maxMessageBytes = 1 << 20;
    private int maxConnections = 200;

    /** Makes a builder whose peers run on the driver's hosts, and by default have a new identity each. */
    public NodeBuilder(Function<HostSettings, Host> driver, Supplier<Identity> newIdentity) {
        this.driver = driver;
        identity = newIdentity;
    }

    @Override
    public Peer.Builder identity(Identity identity) {
        requireNonNull(identity, "identity is null");
        this.identity = () -> identity;
        return this;
    }

    @Override
    public Peer.Builder identity(Path file) {
        requireNonNull(file, "file is null");
        identity = () -> {
            try {
                return Identity.loadOrCreate(file);
            } catch (IOException e) {
                throw new PeerException(String.valueOf(e.getMessage()), e, false, false);
            }
        };
        return this;
    }

    @Override
    public Peer.Builder listen(String address) {
        Multiaddr parsed = Multiaddr.parse(address);
        if (parsed.isName() || parsed.peerId().isPresent()) {
            throw new IllegalArgumentException(
                    "cannot listen on " + parsed + ": write an IP address and a port, as /ip4/0.0.0.0/tcp/4001");
        }
        return add(listen, parsed);
    }

    @Override
    public Peer.Builder announce(String address) {
        return add(announce, dialable(address).withoutPeerId());
    }

    @Override
    public Peer.Builder seed(String address) {
        DnsAddr listing = DnsAddr.parse(requireNonNull(address, "address is null"));
        if (listing == null) {
            return add(seeds, dialable(address));
        }
        dnsSeeds.add(listing);
        return this;
    }

    @Override
    public Peer.Builder direct(String address) {
        Multiaddr parsed = dialable(address);
        if (parsed.peerId().isEmpty()) {
            throw new IllegalArgumentException("a direct peer is trusted, so name its id: " + parsed + "/p2p/ID");
        }
        return add(direct, parsed);
    }

    @Override
    public Peer.Builder allow(String... networks) {
        allowed = extend(allowed, networks);
        return this;
    }

    @Override
    public Peer.Builder exempt(String... networks) {
        exempt = extend(exempt, networks);
        return this;
    }

    @Override
    public Peer.Builder maxConnectionsPerAddress(int connections) {
        if (connections < 1) {
            throw new IllegalArgumentException("maxConnectionsPerAddress must be at least 1, not " + connections);
        }
        maxPerAddress = connections;
        return this;
    }

    @Override
    public Peer.Builder heartbeat(Duration interval) {
        routing.heartbeat(requireNonNull(interval, "interval is null"));
        return this;
    }

    @Override
    public Peer.Builder rememberIds(Duration time) {
        routing.rememberIds(requireNonNull(time, "time is null"));
        return this;
    }

    @Override
    public Peer.Builder addressBook(Path file) {
        addressBook = requireNonNull(file, "file is null");
        return this;
    }

    @Override
    public Peer.Builder actAsSeed() {
        actsAsSeed = true;
        return this;
    }

    @Override
    public Peer.Builder scoring(Scoring scoring) {
        this.scoring = requireNonNull(scoring, "scoring is null");
        return this;
    }

    @Override
    public Peer.Builder mesh(int low, int target, int high) {
        routing.mesh(low, target, high);
        meshTarget = target;
        return this;
    }

    @Override
    public Peer.Builder maxMessageBytes(int bytes) {
        if (bytes < 1 << 10 || bytes > 16 << 20) {
            throw new IllegalArgumentException("maxMessageBytes must be 1 KiB to 16 MiB, not " + bytes);
        }
        maxMessageBytes = bytes;
        return this;
    }

    @Override
    public Peer.Builder maxConnections(int connections) {
        if (connections < 10) {
            throw new IllegalArgumentException("maxConnections must be at least 10, not " + connections);
        }
        maxConnections = connections;
        return this;
    }

    @Override
    public Peer.Builder mplex() {
        mplex = true;
        return this;
    }

    @Override
    public Peer start() {
        RouterConfig router = routing.scoring(scoring).seed(actsAsSeed).build();
        AddressFile file = addressBook == null ? null : new AddressFile(addressBook);
        List<Multiaddr> saved = file == null ? List.of() : file.load();
        String version = NodeBuilder.class.getPackage().getImplementationVersion();
        int perAddress = maxPerAddress != null
                ? maxPerAddress
                : Math.max(AddressLimits.DEFAULTS.maxConnections(), scoring.peersPerAddress());
        HostSettings host = new HostSettings(
                identity.get(),
                List.copyOf(listen),
                List.copyOf(announce),
                mplex,
                maxMessageBytes,
                maxConnections,
                new AddressLimits(perAddress, exempt == null ? null : AllowList.of(exempt)),
                version == null ? "hearsay" : "hearsay/" + version);
        NodeSettings settings = new NodeSettings(
                host,
                router,
                actsAsSeed,
                meshTarget,
                List.copyOf(seeds),
                List.copyOf(dnsSeeds),
                List.copyOf(direct),
                allowed,
                file,
                saved);
        PeerNode node = new PeerNode(driver.apply(host), settings);
        node.start();
        return node;
    }

    private Peer.Builder add(List<Multiaddr> list, Multiaddr address) {
        if (!list.contains(address)) {
            list.add(address);
        }
        return this;
    }

    private static Multiaddr dialable(String address) {
        Multiaddr parsed = Multiaddr.parse(address);
        if (parsed.isWildcard() || parsed.port() == 0) {
            throw new IllegalArgumentException(
                    parsed + " cannot be dialed: write the peer's own IP address or name, and its port");
        }
        return parsed;
    }

    private static List<String> extend(@Nullable List<String> earlier, String... networks) {
        List<String> all = new ArrayList<>(earlier == null ? List.of() : earlier);
        all.addAll(List.of(networks));
        var _ = AllowList.of(all);
        return List.copyOf(all);
    }
}
