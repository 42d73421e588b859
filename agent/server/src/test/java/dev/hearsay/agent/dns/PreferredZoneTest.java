package dev.hearsay.agent.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.service.Prefer;
import dev.hearsay.api.service.Service;
import dev.hearsay.sim.cluster.SimulatedClusters;
import io.netty.handler.codec.dns.DnsRecordType;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Member 0 answers. Each member is a zone, and the last one is in another region. */
class PreferredZoneTest {
    private final SimulatedClusters pool = SimulatedClusters.of(4)
            .together()
            .tags(node -> Map.of("zone", "z" + node, "region", node < 3 ? "eu" : "us"))
            .start();

    @ParameterizedTest
    @CsvSource({"2, 2, 2, 2", "4, 5, 6, 4", "2, 3, 3, 8", "1, 4, 4, 9", "0, 1, 2, 3", "0, 0, 0, 7"})
    void anAnswerHasTheZoneIfThatIsLargeEnough(int own, int second, int third, int records) {
        offer(own, second, third, 7);
        assertEquals(records, count("web", DnsRecordType.SRV));
    }

    @Test
    void aTagOrAddressFamilyThatTheZoneLacksIsFoundElsewhere() {
        var _ = pool.cluster(1)
                .services()
                .register(Service.of("web", 99).withTags("rare").withAddress("::1"));
        offer(2, 1, 1, 1);
        assertEquals(1, count("web", DnsRecordType.A));
        assertEquals(1, count("web", DnsRecordType.AAAA));
        assertEquals(1, count("rare.web", DnsRecordType.SRV));
    }

    private void offer(int... instances) {
        pool.cluster(0).services().prefer(Prefer.ZONE);
        for (int node = 0; node < instances.length; node++) {
            for (int port = 1; port <= instances[node]; port++) {
                var _ = pool.cluster(node)
                        .services()
                        .register(Service.of("web", port).withId("w" + port));
            }
        }
        pool.run(Duration.ofSeconds(2));
    }

    private int count(String name, DnsRecordType type) {
        return new Zone(pool.cluster(0), new Naming("consul", "dc1"), () -> new DnsOptions(false, 0, 0))
                .answer(DnsNames.canonical(name + ".service.consul"), type)
                .records()
                .size();
    }
}
