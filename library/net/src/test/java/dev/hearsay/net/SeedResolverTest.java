package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.core.Address;
import dev.hearsay.net.dns.Lookups;
import dev.hearsay.net.dns.SmallDns;
import dev.hearsay.node.join.Seed;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a seed's name stands for, by a real DNS server whose answers change. */
class SeedResolverTest {
    @TempDir
    Path directory;

    private final HearsayRuntime runtime = HearsayRuntime.create();
    private SmallDns dns;

    @BeforeEach
    void start() throws IOException {
        dns = new SmallDns();
    }

    @AfterEach
    void stop() throws IOException {
        dns.close();
        runtime.close();
    }

    @Test
    void a_name_is_looked_up_anew_each_time_whatever_its_records_allow_to_remember() throws Exception {
        SeedResolver resolver = resolver();
        dns.host("orders.test", "10.0.0.1");
        assertEquals(List.of("10.0.0.1:7946"), resolve(resolver, "orders.test"));

        dns.host("orders.test", "10.0.0.2", "10.0.0.3");
        assertEquals(List.of("10.0.0.2:7946", "10.0.0.3:7946"), resolve(resolver, "orders.test"));

        dns.host("orders.test");
        assertEquals("cannot resolve 'orders.test': unknown host", failure(resolver, "orders.test"));
    }

    @Test
    void short_names_are_sought_in_the_search_domains_as_in_kubernetes() throws Exception {
        SeedResolver resolver =
                resolver("search shop.svc.cluster.local svc.cluster.local cluster.local", "options ndots:5");
        dns.host("orders-gossip.shop.svc.cluster.local", "10.0.0.1");

        assertEquals(List.of("10.0.0.1:7946"), resolve(resolver, "orders-gossip"));
        assertEquals(List.of("10.0.0.1:7946"), resolve(resolver, "orders-gossip.shop"));
        assertEquals("orders-gossip.shop.svc.cluster.local", dns.asked().get(0));
    }

    @Test
    void both_kinds_of_addresses_count() throws Exception {
        boolean routesIpv6 = NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .anyMatch(own -> own instanceof Inet6Address && !own.isLoopbackAddress() && !own.isLinkLocalAddress());
        assumeTrue(routesIpv6, "Netty asks for IPv6 addresses only on a machine that has one");
        dns.host("both.test", "10.0.0.1", "fd00::1");

        assertEquals(List.of("10.0.0.1:7946", "[fd00::1]:7946"), resolve(resolver(), "both.test"));
    }

    @Test
    void an_answer_too_long_for_a_packet_is_fetched_over_a_stream_and_bounded() throws Exception {
        List<String> many = new ArrayList<>();
        for (int i = 1; i <= 100; i++) {
            many.add("10.0.0." + i);
        }
        dns.host("many.test", many.toArray(new String[0]));

        assertEquals(
                SeedResolver.MAX_ADDRESSES_PER_SEED,
                resolve(resolver(), "many.test").size());
    }

    @ParameterizedTest
    @CsvSource({"3, true, true", "100, true, true", "3, false, true", "100, false, false"})
    void a_complete_list_has_all_addresses_or_fails(int pods, boolean overTcp, boolean answered) throws Exception {
        dns.host(
                "pods.test",
                IntStream.range(0, pods).mapToObj(pod -> "127.0.1." + pod).toArray(String[]::new));
        SeedResolver resolver = resolver();
        if (!overTcp) {
            dns.refuseStreams();
        }

        int found = resolver.resolve(new Seed("pods.test", "pods.test", 7946, true))
                .thenApply(List::size)
                .exceptionally(failure -> 0)
                .get(20, TimeUnit.SECONDS);

        assertEquals(answered ? pods : 0, found);
        assertTrue(resolve(resolver, "pods.test").size() >= 3, "a join still takes a part");
    }

    @ParameterizedTest
    @CsvSource({"70", "80", "150"})
    void a_long_list_needs_no_fragments(int pods) throws Exception {
        dns.host(
                "pods.test",
                IntStream.range(0, pods).mapToObj(pod -> "127.0.1." + pod).toArray(String[]::new));
        dns.loseFragments();

        var found = resolver().resolve(new Seed("pods.test", "pods.test", 7946, true));

        assertEquals(pods, found.get(20, TimeUnit.SECONDS).size());
    }

    @Test
    void a_service_has_the_ports_and_the_order_of_its_srv_records() throws Exception {
        dns.services(
                "_gossip._tcp.orders.test",
                "20 0 7003 c.test",
                "10 5 7001 a.test",
                "15 0 7002 b.test",
                "30 0 7004 gone.test");
        dns.host("a.test", "10.0.0.1").host("b.test", "10.0.0.2").host("c.test", "10.0.0.3");

        assertEquals(
                List.of("10.0.0.1:7001", "10.0.0.2:7002", "10.0.0.3:7003"),
                resolve(resolver(), "_gossip._tcp.orders.test"));
        assertEquals(
                "cannot resolve '_gossip._tcp.none.test': no SRV records",
                failure(resolver(), "_gossip._tcp.none.test"));
    }

    @Test
    void what_the_system_knows_beside_dns_is_found() throws Exception {
        assertEquals(
                InetAddress.getAllByName("localhost").length,
                resolve(resolver(), "localhost").size());
    }

    @ParameterizedTest
    @CsvSource({
        "orders.test, orders.test, 2, true",
        "orders.test, orders.test, 5, true",
        "orders.test, orders.test, 3, false",
        "orders.test, orders.test, 0, false",
        "orders, orders.shop.test, 2, true",
        "orders, orders, 2, false",
        "orders.svc.cluster.local, orders.svc.cluster.local, 5, false",
        "orders.svc.cluster.local, orders.svc.cluster.local, 2, true",
        "orders.local.test, orders.local.test, 5, true",
        "_gossip._tcp.orders.local, _gossip._tcp.orders.local, 5, false",
        "_gossip._tcp.orders.test, _gossip._tcp.orders.test, 2, true",
        "_gossip._tcp.orders.test, _gossip._tcp.orders.test, 3, false"
    })
    void errorOfDnsIsToldFromAnUnknownName(String seed, String question, int code, boolean failed) throws IOException {
        dns.fail(question, code);
        assertEquals(
                failed,
                unresolved(resolver("search shop.test other.test"), seed).isLookupFailure());
    }

    @Test
    void silentDnsIsAFailure() throws IOException {
        SeedResolver resolver = resolver();
        dns.close();
        assertTrue(unresolved(resolver, "orders.test").isLookupFailure());
    }

    private SeedResolver resolver(String... lines) throws IOException {
        Path file = dns.resolvConf(directory, lines);
        return new SeedResolver(
                runtime.resolvers(), () -> Lookups.of(runtime.nextLane().loop(), file));
    }

    private static List<String> resolve(SeedResolver resolver, String name) throws Exception {
        return resolver.resolve(Seed.parse(name, 7946)).get(20, TimeUnit.SECONDS).stream()
                .map(Address::toString)
                .toList();
    }

    private static String failure(SeedResolver resolver, String name) {
        return String.valueOf(unresolved(resolver, name).getMessage());
    }

    private static Seed.Unresolved unresolved(SeedResolver resolver, String name) {
        CompletionException failure = assertThrows(
                CompletionException.class,
                () -> resolver.resolve(Seed.parse(name, 7946)).join());
        return (Seed.Unresolved) failure.getCause();
    }
}
