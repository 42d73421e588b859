package dev.hearsay.node.state;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.core.Address;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.NatAccess;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Some members' packets do not come from their advertised addresses. */
class PacketSourceTest implements OneSeed {
    private SimulatedClusters pool;

    /** Among 40 members, the regular probes would take too long to introduce the two. */
    @ParameterizedTest
    @CsvSource({"2, others", "2, newcomer", "2, all", "40, others", "40, newcomer", "40, all"})
    void newcomerFetchesTheState(int members, String behindNat) {
        int newcomer = members - 1;
        pool = SimulatedClusters.of(members).seed(seed()).start();
        IntStream.range(1, newcomer).forEach(i -> pool.await(pool.cluster(i).join("n0"), ofSeconds(5)));
        pool.await(map(0).put("k", new byte[1]), ofSeconds(5));
        pool.run(ofSeconds(5));
        translate(i -> behindNat.equals("all") || behindNat.equals("newcomer") == (i == newcomer));

        pool.await(pool.cluster(newcomer).join("n0"), ofSeconds(5));
        pool.await(pool.cluster(newcomer).state().caughtUp("n0"), ofSeconds(6));

        assertEquals(1, map(newcomer).size());
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 20_000})
    void gossipBringsWritesAtOnce(int bytes) {
        pool = SimulatedClusters.of(4).seed(seed()).together().start();
        translate(i -> true);
        pool.run(ofSeconds(10));

        var _ = map(0).put("k", new byte[bytes]);
        pool.run(ofMillis(300));

        IntStream.range(0, 4).forEach(i -> assertEquals(1, map(i).size()));
    }

    private void translate(IntPredicate members) {
        IntStream.range(0, pool.size()).filter(members).forEach(i -> {
            SimNode machine = pool.simulation().node(i);
            NatAccess.sendFrom(machine, Address.ipv4(192, 0, 2, 1, 40_000 + i));
        });
    }

    private State.SharedMap<byte[]> map(int member) {
        return pool.cluster(member).state().confirmedBy(0).map("m", Codec.BYTES);
    }
}
