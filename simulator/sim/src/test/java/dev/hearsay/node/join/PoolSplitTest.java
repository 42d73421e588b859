package dev.hearsay.node.join;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.Seeds;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PoolSplitTest implements OneSeed {
    private final SimulatedClusters pool = SimulatedClusters.of(3).seed(seed()).start();
    private final Map<String, String> renewed = new TreeMap<>();

    @BeforeEach
    void listAll() {
        pool.cluster(0).pool().seeds(Seeds.of(), List.of(new SeedSource() {
            @Override
            public List<String> seeds(ClusterMember self) {
                return List.of(pool.address(0), pool.address(1), pool.address(2));
            }

            @Override
            public Map<String, String> renewals() {
                return renewed;
            }
        }));
    }

    private String splitAfter(int minutes) {
        return pool.run(Duration.ofMinutes(minutes)).cluster(0).conditions().current().stream()
                .filter(each -> each.name().equals("pool_split"))
                .map(each -> each.detail().replaceFirst(".*join: ", ""))
                .collect(Collectors.joining());
    }

    @Test
    void memberThatRenewsItsRowIsNamedUntilItJoins() {
        pool.isolate(2);
        renewed.putAll(Map.of(pool.address(1), "n1", pool.address(2), "n2"));
        assertEquals("'n2' at " + pool.address(2), splitAfter(2));
        pool.heal();
        assertEquals("", splitAfter(2));
    }

    @Test
    void silentAddressIsNamedOnlyAfterATableWouldHaveDroppedIt() {
        pool.powerOff(2);
        assertEquals("", splitAfter(9));
        assertEquals(pool.address(2), splitAfter(3));
    }

    @Test
    void memberThatKeepsTakingTheOwnRowIsNamedUntilItStops() {
        renewed.put(pool.address(0), "twin");
        assertEquals("'twin' at this member's own address " + pool.address(0), splitAfter(2));
        renewed.clear();
        assertEquals("", splitAfter(5));
    }
}
