package dev.hearsay.net.dns;

import dev.hearsay.net.transport.Transport;
import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import io.netty.channel.ReflectiveChannelFactory;
import io.netty.channel.socket.DatagramChannel;
import io.netty.handler.codec.dns.DefaultDnsQuestion;
import io.netty.handler.codec.dns.DefaultDnsRecordDecoder;
import io.netty.handler.codec.dns.DnsRawRecord;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.resolver.HostsFileEntriesProvider;
import io.netty.resolver.dns.DnsNameResolver;
import io.netty.resolver.dns.DnsNameResolverBuilder;
import io.netty.resolver.dns.NoopAuthoritativeDnsServerCache;
import io.netty.resolver.dns.NoopDnsCache;
import io.netty.resolver.dns.NoopDnsCnameCache;
import io.netty.resolver.dns.UnixResolverDnsServerAddressStreamProvider;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One look-up: {@code /etc/hosts} first, then the DNS servers. It reads the system's files anew, uses no cache, and
 * leaves nothing open. It blocks, so it must not run on an event loop. One thread at a time.
 *
 * <p>On macOS, those files do not say how names resolve: a VPN, for example, adds servers for its domains. So addresses
 * come from the JVM's resolver there, which asks the system and has a cache.
 */
public final class DnsLookup implements AutoCloseable {
    /** How long a server has to answer before the next one is asked. */
    private static final long QUERY_TIMEOUT_MILLIS = 2_000;

    /** Fills the smallest MTU of IPv6. Netty would offer 4,096 bytes, which arrive in fragments, and many networks drop those. */
    private static final int MAX_PACKET_BYTES = 1232;

    private final EventLoop loop;
    private final Path resolvConf;
    private final boolean asksJvm;
    private final FailedQuestions failed = new FailedQuestions();
    private final Truncations truncations = new Truncations();
    /** Made only if the hosts file has no answer, because it loads many classes. */
    private @Nullable DnsNameResolver resolver;

    /**
     * A service as an SRV record names it (RFC 2782).
     *
     * @param priority the lowest first
     * @param weight how large a share of those with the same priority begin with it
     * @param port where it listens
     * @param target a name with a dot at its end
     */
    public record Service(int priority, int weight, int port, String target) {}

    /** Makes a look-up with the system's files. Its packets go through the loop. */
    public static DnsLookup ofSystem(EventLoop loop) {
        boolean isMacOs = System.getProperty("os.name").startsWith("Mac");
        return new DnsLookup(loop, Path.of("/etc/resolv.conf"), isMacOs);
    }

    /**
     * Uses another file in place of {@code /etc/resolv.conf}, or Netty's defaults for the platform if that does not
     * exist.
     *
     * @param asksJvm whether addresses come from the JVM's resolver. SRV records always come from DNS
     */
    DnsLookup(EventLoop loop, Path resolvConf, boolean asksJvm) {
        this.loop = loop;
        this.resolvConf = resolvConf;
        this.asksJvm = asksJvm;
    }

    private <T> CompletableFuture<T> askDns(Function<DnsNameResolver, Future<T>> question) {
        try {
            resolver = resolver == null ? make() : resolver;
            return toStage(question.apply(resolver));
        } catch (IOException | IllegalArgumentException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private DnsNameResolver make() throws IOException {
        Transport transport = Transport.best();
        DnsNameResolverBuilder builder = new DnsNameResolverBuilder(loop)
                .datagramChannelFactory(() -> {
                    DatagramChannel channel = new ReflectiveChannelFactory<>(transport.datagramType()).newChannel();
                    channel.pipeline().addFirst(truncations);
                    return channel;
                })
                .maxPayloadSize(MAX_PACKET_BYTES)
                // For answers that do not fit into a packet.
                .socketChannelType(transport.streamType())
                .queryTimeoutMillis(QUERY_TIMEOUT_MILLIS)
                .dnsQueryLifecycleObserverFactory(failed::observe)
                .resolveCache(NoopDnsCache.INSTANCE)
                .cnameCache(NoopDnsCnameCache.INSTANCE)
                .authoritativeDnsServerCache(NoopAuthoritativeDnsServerCache.INSTANCE)
                // Netty reads that file once in the life of a JVM.
                .hostsFileEntriesResolver((name, types) -> null);
        if (Files.isReadable(resolvConf)) {
            ResolvConf names = ResolvConf.read(resolvConf);
            builder.searchDomains(names.search())
                    .ndots(names.ndots())
                    .nameServerProvider(
                            new UnixResolverDnsServerAddressStreamProvider(resolvConf.toString(), "/etc/resolver"));
        }
        return builder.build();
    }

    /** Finds all IPv4 and IPv6 addresses of a name. Fails if there are none. */
    public CompletableFuture<List<InetAddress>> addresses(String name) {
        return asksJvm ? askJvm(name) : askHostsFileAndDns(name);
    }

    /** Finds a name's addresses, and fails if some may be missing. It never asks the JVM, which would not tell. */
    public CompletableFuture<List<InetAddress>> allAddresses(String name) {
        return askHostsFileAndDns(name)
                .thenCompose(found -> truncations.mayHaveCut(found)
                        ? CompletableFuture.failedFuture(new IOException("the answer for '" + name + "' is truncated"))
                        : CompletableFuture.completedFuture(found));
    }

    private static CompletableFuture<List<InetAddress>> askJvm(String name) {
        try {
            return CompletableFuture.completedFuture(List.of(InetAddress.getAllByName(name)));
        } catch (UnknownHostException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<List<InetAddress>> askHostsFileAndDns(String name) {
        HostsFileEntriesProvider hosts = HostsFileEntriesProvider.parser().parseSilently();
        String key = name.toLowerCase(Locale.ROOT);
        List<InetAddress> known = new ArrayList<>(hosts.ipv4Entries().getOrDefault(key, List.of()));
        known.addAll(hosts.ipv6Entries().getOrDefault(key, List.of()));
        return known.isEmpty() ? askDns(dns -> dns.resolveAll(name)) : CompletableFuture.completedFuture(known);
    }

    /** Finds the targets of a name's SRV records, in the order in which to try them. Fails if there are none. */
    public CompletableFuture<List<Service>> services(String name) {
        return askDns(dns -> dns.resolveAll(new DefaultDnsQuestion(name, DnsRecordType.SRV)))
                .thenApply(DnsLookup::services);
    }

    private static List<Service> services(List<DnsRecord> records) {
        List<Service> services = new ArrayList<>();
        for (DnsRecord record : records) {
            Service service = record instanceof DnsRawRecord raw ? service(raw.content()) : null;
            if (service != null) {
                services.add(service);
            }
            ReferenceCountUtil.release(record);
        }
        return inOrder(services, ThreadLocalRandom.current());
    }

    /**
     * Orders services by priority, and randomly by weight within one (RFC 2782). Those without weight come last. Each
     * draws an exponential number with its weight as the rate, so it is the smallest in proportion to that weight.
     */
    static List<Service> inOrder(List<Service> services, RandomGenerator random) {
        Map<Service, Double> turns = new HashMap<>();
        for (Service each : services) {
            double turn = -Math.log(1 - random.nextDouble());
            turns.put(each, each.weight == 0 ? Double.MAX_VALUE / 2 * (1 + random.nextDouble()) : turn / each.weight);
        }
        return services.stream()
                .sorted(Comparator.comparingInt(Service::priority).thenComparing(turns::get))
                .toList();
    }

    /** Reads an SRV record. Returns null if it is too short, or says that there is no such service. */
    private static @Nullable Service service(ByteBuf content) {
        if (content.readableBytes() < 7) {
            return null;
        }
        int priority = content.readUnsignedShort();
        int weight = content.readUnsignedShort();
        int port = content.readUnsignedShort();
        String target = DefaultDnsRecordDecoder.decodeName(content);
        return port == 0 || target.equals(".") ? null : new Service(priority, weight, port, target);
    }

    /** Returns why DNS has left a question open. Empty if it has answered all, be it with "no such name". Any thread. */
    public Optional<String> failure() {
        return failed.first();
    }

    /** Ends what is still under way. */
    @Override
    public void close() {
        if (resolver != null) {
            resolver.close();
        }
    }

    private static <T> CompletableFuture<T> toStage(Future<T> future) {
        CompletableFuture<T> stage = new CompletableFuture<>();
        future.addListener(done -> {
            if (done.isSuccess()) {
                stage.complete(future.getNow());
            } else {
                stage.completeExceptionally(done.cause());
            }
        });
        return stage;
    }
}
