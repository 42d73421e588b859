package dev.hearsay.node;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Codec;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * One slow member among prompt ones. It can read what a prompt member gets, but not the helpers' pings and the
 * accusations that its late answers would draw.
 */
class BusyMemberTest {
    private static final int SLOW = 0;
    private static final int OBSERVER = 1;
    private static final Duration VERDICT = ofSeconds(60);

    @Seeded(2)
    @ParameterizedTest
    @CsvSource({"3, 0, 250", "5, 0, 150", "5, 0, 250", "12, 0, 100", "3, 9, 50"})
    void aBusyMemberIsDeclaredFailedOnlyAfterItsDeath(int members, int joins, int millisPerInput, RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            try (SimulatedClusters sim = SimulatedClusters.of(members + joins)
                    .seed(seed)
                    .seeds(SLOW)
                    .blockingLimit(Duration.ZERO)
                    .bootstrapWaits()
                    .start()) {
                IntStream.range(members, sim.size()).forEach(sim::crash);
                sim.run(ofSeconds(70));
                List<String> failed = new ArrayList<>();
                sim.cluster(OBSERVER).listen(event -> {
                    if (event.kind() == MemberEvent.Kind.FAILED) {
                        failed.add(event.member().name());
                    }
                });

                sim.simulation().slow(SLOW, ofMillis(millisPerInput));
                IntStream.range(members, sim.size()).forEach(sim::restart);
                sim.run(ofSeconds(60));

                assertEquals(List.of(), failed);
                assertEquals(sim.size(), sim.simulation().node(SLOW).members().live());

                sim.powerOff(sim.size() - 1);
                sim.await(() -> sim.simulation().node(SLOW).members().live() == sim.size() - 1, VERDICT);
                sim.powerOff(SLOW);
                sim.await(() -> failed.contains(sim.name(SLOW)), VERDICT);
            }
        });
    }

    /** It never empties its socket, so it gives no verdict of its own. But the socket does not overflow yet. */
    @Seeded(2)
    void anOverloadedMemberTakesTheVerdictOfOthers(RandomSeeds seeds) {
        int writesPerSecond = 20;
        seeds.inParallel(seed -> {
            try (SimulatedClusters sim =
                    SimulatedClusters.of(5).seed(seed).together().start()) {
                var map = sim.cluster(OBSERVER).state().map("m", Codec.TEXT);
                sim.simulation().slow(SLOW, ofMillis(10));
                for (int write = 0; write < 40 * writesPerSecond; write++) {
                    if (write == 15 * writesPerSecond) {
                        sim.powerOff(4);
                    }
                    var _ = map.put("k" + write % 200, "v" + write);
                    sim.run(ofMillis(1000 / writesPerSecond));
                }

                assertEquals(4, sim.simulation().node(SLOW).members().live());
            }
        });
    }
}
