package dev.hearsay.sim;

import static dev.hearsay.sim.SharedStateTest.bytes;
import static dev.hearsay.sim.SharedStateTest.count;
import static dev.hearsay.sim.SharedStateTest.equal;
import static dev.hearsay.sim.SharedStateTest.with;
import static dev.hearsay.sim.SharedStateTest.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Config;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Message;
import dev.hearsay.core.membership.Peers;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.Write;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.wire.MemberlistSizes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What members send and wait for while nothing happens. */
class IdleTest implements OneSeed {
    private static final int MEMBERS = 20;
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final int HEADERS = 28;

    private SimulationBuilder pool(StateConfig config) {
        return Simulation.of(MEMBERS)
                .seed(seed())
                .warm()
                .sizes(new MemberlistSizes())
                .delegates(node -> with(config));
    }

    private Simulation atRestWithState(StateConfig config) {
        Simulation sim = pool(config).start();
        write(sim, 0, new Write.MapPut("map", bytes("key"), bytes("old"), 0));
        return sim.run(MINUTE.multipliedBy(2));
    }

    /** Bytes a second and member in the next minute, with headers, by kind of message. */
    private static Map<String, Long> rates(Simulation sim) {
        Wiretap tap = Wiretap.on(sim);
        sim.run(MINUTE);
        Map<String, Long> rates = new TreeMap<>();
        for (Wiretap.Packet packet : tap.packets()) {
            long bytes = (long) new MemberlistSizes().packet(packet.message()) + HEADERS;
            rates.merge(packet.message().getClass().getSimpleName(), bytes, Long::sum);
        }
        rates.replaceAll((kind, bytes) -> Math.round(bytes / 60.0 / MEMBERS));
        return rates;
    }

    /** The lengths of names vary, and so do the pauses between exchanges. */
    private static void assertRates(Map<String, Long> expected, Map<String, Long> rates) {
        assertEquals(expected.keySet(), rates.keySet());
        expected.forEach((kind, rate) -> assertEquals(rate, rates.get(kind), 1.0, kind));
    }

    @Test
    void withoutSharedStateOnlyPingsAndAcksAreSent() {
        assertRates(
                Map.of("Ping", 80L, "Ack", 74L),
                rates(pool(StateConfig.DEFAULTS).start().run(MINUTE)));
    }

    @Test
    void sharedStateInSyncCostsAHintAndTwoExchangesAMinute() {
        assertRates(Map.of("Ping", 80L, "Ack", 84L, "State", 5L), rates(atRestWithState(StateConfig.DEFAULTS)));
    }

    @Test
    void noGossipTickRunsWithoutNews() {
        List<String> trace = new ArrayList<>();
        Simulation sim = pool(StateConfig.DEFAULTS).start().run(MINUTE);
        sim.showTrace(sim.nodes(), trace::add).run(MINUTE);
        assertFalse(trace.stream().anyMatch(line -> line.contains("GossipTick")));
        sim.updateMeta(0, bytes("news")).run(Duration.ofMillis(200));
        assertTrue(trace.stream().anyMatch(line -> line.contains("GossipTick")));
    }

    @Test
    void aMemberAtRestFetchesAMissedWriteAfterItsNextAck() {
        for (Simulation sim :
                List.of(pool(StateConfig.DEFAULTS).start().run(MINUTE), atRestWithState(StateConfig.DEFAULTS))) {
            sim.degrade(7, 1, 0);
            write(sim, 0, new Write.MapPut("map", bytes("key"), bytes("new"), 0));
            sim.run(Duration.ofMillis(600)).degrade(7, 0, 0);
            assertFalse(equal(sim));
            assertTrue(equal(sim.run(Duration.ofMillis(1_100))));
        }
    }

    @Test
    void deletionsAreForgottenAtRestAndANewcomerToTheEmptyStateAdoptsTheHorizon() {
        Simulation sim = pool(StateConfig.DEFAULTS.with(c -> c.graceNanos = 3 * MINUTE.toNanos()))
                .config(Config.lan().toBuilder()
                        .reapFailedAfter(Duration.ofSeconds(30))
                        .build())
                .start();
        write(sim, 0, new Write.MapPut("map", bytes("key"), bytes("old"), 0));
        write(sim, 0, new Write.MapRemove("map", bytes("key")));
        sim.run(MINUTE.multipliedBy(5));
        sim.nodes()
                .forEach(node -> assertEquals(1, node.core().state().entries().size()));
        sim.run(MINUTE.multipliedBy(6));
        sim.nodes()
                .forEach(node -> assertEquals(0, node.core().state().entries().size()));
        assertTrue(count(sim, Counter.STATE_EXCHANGES) < MEMBERS * 11 * 60 / 4);

        sim.crash(7).restart(7).join(7, 0).run(MINUTE);
        long horizon = sim.node(0).core().state().vitals().horizon();
        assertTrue(horizon > 0);
        assertEquals(horizon, sim.node(7).core().state().vitals().horizon());
    }

    @Test
    void membersWithoutTheCapabilityGetSerfsPayloadsAndAnExchangeEachSecond() {
        Simulation sim = pool(StateConfig.DEFAULTS)
                .peers((member, ability) -> ability != Peers.Ability.COMPACT_ACKS)
                .start();
        assertRates(Map.of("Ping", 94L, "Ack", 182L, "State", 150L), rates(sim.run(MINUTE)));
    }

    @Test
    void aPingWithANameGetsSerfsPayloadWhateverItsSenderOnceAnnounced() {
        Simulation sim = pool(StateConfig.DEFAULTS).hostile().start();
        Wiretap tap = Wiretap.on(sim);
        SimNode serf = sim.node(1);
        sim.adversary()
                .send(serf.address(), sim.node(0), new Message.Ping(7, "n0", "n1", serf.address()), Duration.ZERO);
        sim.run(Duration.ofMillis(10));
        assertTrue(tap.packets().stream()
                .anyMatch(packet -> packet.message() instanceof Message.Ack ack
                        && ack.sequence() == 7
                        && !ack.compact()
                        && ack.coordinate() != null));
    }
}
