package dev.hearsay.net.dns;

import dev.hearsay.net.transport.Transport;
import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One look-up: {@code /etc/hosts} first, then the DNS servers, each with what the system's files say at this moment. Nothing is taken
 * from a cache, and nothing stays open afterwards. It reads files: not on an event loop. One thread at a time.
 */
public final class DnsLookup implements AutoCloseable {
    /** A server that does not answer for so long is given up for the next one. */
    private static final long QUERY_TIMEOUT_MILLIS = 2_000;

    private final EventLoop loop;
    private final Path resolvConf;
    /** Made when the hosts file is not enough: most of what is to be loaded is behind it. */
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

    /** With the files of the system; packets are sent and received on the loop. */
    public static DnsLookup ofSystem(EventLoop loop) {
        return new DnsLookup(loop, Path.of("/etc/resolv.conf"));
    }

    /** The same with another file in place of {@code /etc/resolv.conf}; where there is none, with what Netty knows of the platform. */
    DnsLookup(EventLoop loop, Path resolvConf) {
        this.loop = loop;
        this.resolvConf = resolvConf;
    }

    private DnsNameResolver dns() throws IOException {
        DnsNameResolver made = resolver;
        if (made == null) {
            made = make();
            resolver = made;
        }
        return made;
    }

    private DnsNameResolver make() throws IOException {
        Transport transport = Transport.best();
        DnsNameResolverBuilder builder = new DnsNameResolverBuilder(loop)
                .datagramChannelType(transport.datagramType())
                // For answers that do not fit into a packet.
                .socketChannelType(transport.streamType())
                .queryTimeoutMillis(QUERY_TIMEOUT_MILLIS)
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

    /** All addresses of the name, IPv4 and IPv6; fails if there are none. */
    public CompletableFuture<List<InetAddress>> addresses(String name) {
        HostsFileEntriesProvider hosts = HostsFileEntriesProvider.parser().parseSilently();
        String key = name.toLowerCase(Locale.ROOT);
        List<InetAddress> known = new ArrayList<>(hosts.ipv4Entries().getOrDefault(key, List.of()));
        known.addAll(hosts.ipv6Entries().getOrDefault(key, List.of()));
        if (!known.isEmpty()) {
            return CompletableFuture.completedFuture(known);
        }
        try {
            return toStage(dns().resolveAll(name));
        } catch (IOException | IllegalArgumentException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** The services that the SRV records of that name tell, in the order in which to try them this time; fails if there are none. */
    public CompletableFuture<List<Service>> services(String name) {
        try {
            return toStage(dns().resolveAll(new DefaultDnsQuestion(name, DnsRecordType.SRV)))
                    .thenApply(DnsLookup::services);
        } catch (IOException | IllegalArgumentException e) {
            return CompletableFuture.failedFuture(e);
        }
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
     * By priority; of equals, each comes first as often as its weight says (RFC 2782), and one without weight after those that have some. The
     * least of random numbers with exponential distributions belongs to each as often as its rate says.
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

    /** Priority, weight, port and target; null if it is too short, or says that there is no such service. */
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
