package dev.hearsay.agent.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.Services;
import dev.hearsay.net.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The zone as {@code dig} reads it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class DigTest {
    private static final int MANY = 600;

    private Cluster cluster;
    private Cluster oddlyNamed;
    private DnsServer server;

    @BeforeAll
    void start() throws Exception {
        cluster = Hearsay.builder().name("N1.lan").bind("127.0.0.1", 0).start();
        oddlyNamed = Hearsay.builder().name("no host name").bind("127.0.0.1", 0).start();
        oddlyNamed.join("127.0.0.1:" + cluster.self().address().getPort()).get();
        oddlyNamed.services().register(Service.of("odd", 1)).get();
        Services services = cluster.services();
        for (Service service : List.of(
                Service.of("Web", 81).withId("w1").withTags("Blue", "1.2"),
                Service.of("web", 82).withId("w2").withAddress("192.0.2.10").withWeights(5, 2),
                Service.of("web", 83).withId("w3").withAddress("2001:db8::1").withTags("six"),
                Service.of("twice", 1).withId("t1"),
                Service.of("twice", 2).withId("t2"),
                Service.of("outer", 84).withAddress("DB.example.com"),
                Service.of("inner", 85).withAddress("n1.lan.node.consul"),
                Service.of("circle", 86).withAddress("circle.service.consul"),
                Service.of("mixed", 1).withId("m1").withAddress("db.example.com"),
                Service.of("mixed", 2).withId("m2"))) {
            services.register(service).get();
        }
        services.register(Service.of("sick", 1), Check.ttl(Duration.ofHours(1))).get();
        services.register(
                        Service.of("weak", 1).withAddress("192.0.2.10").withWeights(5, 2),
                        Check.ttl(Duration.ofHours(1)))
                .get();
        services.report("service:weak", HealthStatus.WARNING, "").get();
        Await.until(
                "the other member's service is known",
                () -> !services.instances("odd").isEmpty());
        CompletableFuture.allOf(IntStream.range(0, MANY)
                        .mapToObj(i ->
                                Service.of("big", 80).withId("b" + i).withAddress("10.0." + i / 256 + "." + i % 256))
                        .map(services::register)
                        .toArray(CompletableFuture<?>[]::new))
                .get();
        server = DnsServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                cluster,
                new Naming("consul", "dc1"),
                () -> new DnsOptions(false, 0, 0),
                () -> true);
    }

    @AfterAll
    void stop() {
        server.close();
        oddlyNamed.close();
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            web.service.dc1.consul AAAA      | 2001:db8::1
            bLUE.web.service.consul A +tcp   | 127.0.0.1
            1.2.web.service.consul A +noedns | 127.0.0.1
            twice.service.consul A           | 127.0.0.1
            _twice._tcp.service.consul SRV   | 1 1 1 n1.lan.node.dc1.consul., 1 1 2 n1.lan.node.dc1.consul.
            _web._six.consul SRV             | 1 1 83 20010db8000000000000000000000001.addr.dc1.consul.
            weak.service.consul SRV          | 1 2 1 c000020a.addr.dc1.consul.
            odd.service.consul SRV           | 1 1 1 7f000001.addr.dc1.consul.
            outer.service.consul A           | db.example.com.
            outer.service.consul SRV         | 1 1 84 db.example.com.
            inner.service.consul A           | n1.lan.node.consul., 127.0.0.1
            mixed.service.consul A           | 127.0.0.1
            n1.LAN.node.dc1.consul A         | 127.0.0.1
            C000020A.addr.consul A           | 192.0.2.10
            consul NS                        | n1.lan.node.dc1.consul.
            """)
    void aNameHasItsRecords(String question, String records) throws IOException {
        assertEquals(records, dig(question + " +short").replace("\n", ", "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            web.service.consul A          | 127.0.0.1 192.0.2.10
            web.service.dc1.dc.consul ANY | 127.0.0.1 192.0.2.10 2001:db8::1
            """)
    void theAddressesOfAServiceComeInEveryOrder(String question, String addresses) throws IOException {
        int times = 40;
        List<String> all =
                dig("+short " + (question + " ").repeat(times).strip()).lines().toList();
        List<String> expected = List.of(addresses.split(" "));
        Set<String> first = new HashSet<>();
        for (int i = 0; i < times; i++) {
            List<String> answer = all.subList(i * expected.size(), (i + 1) * expected.size());
            assertEquals(expected, answer.stream().sorted().toList());
            first.add(answer.get(0));
        }
        assertEquals(Set.of("127.0.0.1", "192.0.2.10"), first);
    }

    @Test
    void aTruncatedAnswerHasTheSameAddressesInAnotherOrder() throws IOException {
        List<String> one = dig("big.service.consul A +short +ignore").lines().toList();
        List<String> other = dig("big.service.consul A +short +ignore").lines().toList();
        assertEquals(Set.copyOf(one), Set.copyOf(other));
        assertNotEquals(one, other);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            none.service.consul A, NXDOMAIN
            1\\.2.web.service.consul A, NXDOMAIN
            \\255.service.consul A, NXDOMAIN
            sick.service.consul SRV, NXDOMAIN
            red.web.service.consul A, NXDOMAIN
            web.service.dc2.consul A, NXDOMAIN
            n2.node.consul A, NXDOMAIN
            c00002.addr.consul A, NXDOMAIN
            twice.service.consul AAAA, NOERROR
            web.service.consul TXT, NOERROR
            n1.lan.node.consul SRV, NOERROR
            consul A, NOERROR
            dc.consul A, NOERROR
            dc1.consul A, NOERROR
            service.consul NS, NOERROR
            _tcp.service.dc1.consul A, NOERROR
            2.web.service.consul A, NOERROR
            lan.node.consul A, NOERROR
            """)
    void onlyANameWithNothingAtOrBelowItDoesNotExist(String question, String code) throws IOException {
        assertHas(
                dig(question),
                "status: " + code,
                "qr aa rd; QUERY: 1, ANSWER: 0, AUTHORITY: 1",
                "consul. 0 IN SOA ns.consul. hostmaster.consul. ",
                " 3600 600 86400 0\n");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            example.com A, REFUSED
            proconsul A, REFUSED
            service\\.consul A, REFUSED
            . NS, REFUSED
            consul CH TXT, REFUSED
            consul AXFR +comments, REFUSED
            consul SOA +opcode=update, NOTIMP
            consul SOA +edns=1 +noednsnegotiation, BADVERS
            consul SOA +header-only, FORMERR
            circle.service.consul A, SERVFAIL
            """)
    void recursionTransfersAndUpdatesGetAnError(String question, String code) throws IOException {
        assertHas(dig(question + " +norecurse"), "status: " + code, "flags: qr;");
    }

    @Test
    void theAnswerKeepsTheLetterCaseOfTheQuestionAndHasTheAddressesOfItsTargets() throws IOException {
        assertEquals("""
                ;Blue.WeB.Service.CONSUL. IN SRV
                Blue.WeB.Service.CONSUL. 0 IN SRV 1 1 81 n1.lan.node.dc1.consul.
                n1.lan.node.dc1.consul. 0 IN A 127.0.0.1""", dig("Blue.WeB.Service.CONSUL SRV +noall +question +answer +additional"));
    }

    @ParameterizedTest
    @CsvSource({"+noedns, 29, 500", "+bufsize=100, 29, 511", "+bufsize=1232, 74, 1231", "+bufsize=30000, 509, 8191"})
    void aPacketHasAsManyCompressedRecordsAsFit(String size, int records, int bytes) throws IOException {
        assertHas(
                dig("big.service.consul A +ignore " + size),
                "qr aa tc rd;",
                "ANSWER: " + records + ",",
                "rcvd: " + bytes);
    }

    @Test
    void aTruncatedAnswerIsTheStartOfTheWholeWhichComesOverTcp() throws IOException {
        List<String> start =
                dig("big.service.consul SRV +short +ignore").lines().toList();
        List<String> whole = dig("big.service.consul SRV +short").lines().toList();
        assertEquals(MANY, whole.size());
        assertEquals(whole.subList(0, 26), start);
        // The last targets lie beyond the reach of a pointer.
        assertEquals(
                whole.stream()
                        .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                        .toList(),
                dig("big.service.consul SRV +tcp +noall +additional")
                        .lines()
                        .map(line -> line.substring(0, line.indexOf(' ')))
                        .toList());
    }

    @Test
    void anotherDomainIsAnsweredOnceTheNodeIsReady() throws IOException {
        AtomicBoolean ready = new AtomicBoolean();
        try (DnsServer other = DnsServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                cluster,
                new Naming("SD.example.", "East"),
                () -> new DnsOptions(false, 0, 0),
                ready::get)) {
            String question = "blue.web.service.east.sd.example SRV";
            assertHas(Programs.dig(other.address(), question), "SERVFAIL");
            ready.set(true);
            assertHas(Programs.dig(other.address(), question), "81 n1.lan.node.east.sd.example.");
        }
    }

    private String dig(String arguments) throws IOException {
        return Programs.dig(server.address(), arguments);
    }

    private static void assertHas(String output, String... parts) {
        for (String part : parts) {
            assertTrue(output.contains(part), () -> "no '" + part + "' in\n" + output);
        }
    }
}
