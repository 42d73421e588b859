package dev.hearsay.sim;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Named.named;

import dev.hearsay.core.Config;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Event;
import dev.hearsay.seeds.OneSeed;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Settings that suspect healthy members all the time, so that every member soon has a bad reputation. */
class EagerDetectorsTest implements OneSeed {
    static Stream<Named<Config>> settings() {
        return Stream.of(
                named("a timeout of one interval", HeartbeatsTest.counting(h -> h.withTimeout(ofSeconds(1)))),
                named("a timeout of 1 ms", HeartbeatsTest.counting(h -> h.withTimeout(ofMillis(1)))),
                named(
                        "the lowest phi",
                        HeartbeatsTest.counting(h -> h.withThreshold(0.5).withAcceptablePause(ZERO))),
                named(
                        "bare pings and a long memory",
                        Config.lan().toBuilder()
                                .protocolPeriod(ofMillis(700))
                                .probeTimeout(ofMillis(300))
                                .indirectProbes(0)
                                .streamProbes(false)
                                .healthMax(1)
                                .flapHalfLife(ofHours(1))
                                .build()));
    }

    @ParameterizedTest
    @MethodSource("settings")
    void crashIsNoticedAlthoughAccusationsAreIgnored(Config config) {
        Simulation sim = Simulation.of(12)
                .seed(seed())
                .warm()
                .config(config)
                .network(Network.lan().withLatency(Latency.uniform(ofMillis(1), ofMillis(500))))
                .start();
        Heard heard = Heard.in(sim);
        sim.run(ofSeconds(60)).powerOff(1);
        assertTrue(HeartbeatsTest.total(sim, Counter.ACCUSATIONS_IGNORED) > 0);

        sim.runUntil(() -> heard.all(Event.MemberFailed.class).size() == 11, ofSeconds(30));

        assertEquals(List.of("n1"), heard.about(Event.MemberFailed.class));
    }
}
