package dev.hearsay.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.Write;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.time.Duration;

/** Paths on which long packets vanish without a word: a router with a smaller MTU whose ICMP is filtered. */
class LongPacketsTest {
    /** What a path with an MTU of 1,280 carries over IPv4. */
    private static final int TUNNEL = 1252;

    /** The least that there is (RFC 791: 576 bytes). */
    private static final int LEAST = 548;

    private static Simulation behind(int most, int nodes, long seed) {
        Simulation sim = Simulation.of(nodes)
                .seed(seed)
                .delegates(node -> SharedStateTest.with(StateConfig.DEFAULTS))
                .peers((member, ability) -> true)
                .start();
        sim.joinAll();
        sim.awaitAgreement(Duration.ofMinutes(5));
        sim.cuts().longPackets(sim.nodes(0, 1), sim.nodes(1, nodes), most);
        return sim;
    }

    private static Write value(int bytes) {
        return new Write.MapPut("m", SharedStateTest.bytes("k" + bytes), Bytes.of(new byte[bytes]), 0);
    }

    @Seeded(20)
    void values_of_every_length_arrive_within_seconds_both_ways(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = behind(seed % 2 == 0 ? TUNNEL : LEAST, 2 + (int) seed % 5, seed);
            for (int bytes = 400; bytes < 1500; bytes += 50) {
                SharedStateTest.write(sim, bytes / 50 % 2, value(bytes));
                sim.runUntil(() -> SharedStateTest.equal(sim), Duration.ofSeconds(5));
            }
        });
    }

    @Seeded
    void many_values_at_once_arrive_as_well(long seed) {
        Simulation sim = behind(TUNNEL, 3, seed);
        for (int bytes = 1200; bytes < 1400; bytes++) {
            SharedStateTest.write(sim, 0, value(bytes));
        }
        sim.runUntil(() -> SharedStateTest.equal(sim), Duration.ofSeconds(60));
    }

    /** Much news at once: it fills packets, but not to the brim, so that pings with news arrive as well. */
    @Seeded
    void news_reaches_who_lives_behind_a_tunnel_in_packets(long seed) {
        int nodes = 60;
        Simulation sim = behind(TUNNEL, nodes, seed);
        long before = sim.node(0).core().counters().get(Counter.STREAM_PINGS_RECEIVED);
        for (int i = 1; i < nodes; i++) {
            sim.updateMeta(i, Bytes.of(new byte[300 + i]));
        }
        sim.runUntil(
                () -> sim.nodes(1, nodes).stream()
                        .allMatch(each -> sim.node(0).sees(each.name()).meta().length() > 300),
                Duration.ofSeconds(5));
        sim.run(Duration.ofSeconds(30));
        assertEquals(before, sim.node(0).core().counters().get(Counter.STREAM_PINGS_RECEIVED), "no ping got lost");
        assertTrue(sim.nodes(1, nodes).stream().allMatch(each -> each.sees("n0").state() == MemberState.ALIVE));
    }
}
