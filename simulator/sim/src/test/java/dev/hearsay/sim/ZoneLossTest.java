package dev.hearsay.sim;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Event;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Many members fail at the same moment. */
class ZoneLossTest {
    private static final int SEEDS = 9;

    private static Simulation settled(int members, long seed) {
        return Simulation.of(members).seed(seed).warm().start().run(ofSeconds(members));
    }

    @Seeded(SEEDS)
    @ParameterizedTest(name = "{0} of {1} within {2} ms")
    @CsvSource({"10, 30, 6600", "20, 30, 6600", "5, 7, 9000"})
    void survivorsFindManyFailuresAlmostAsFastAsOne(int victims, int members, long medianMillis, RandomSeeds seeds) {
        List<Duration> times = new ArrayList<>();
        for (long seed : seeds) {
            Simulation sim = settled(members, seed);
            IntStream.range(0, victims).forEach(sim::powerOff);
            times.add(sim.awaitAllSee(members - victims, ofSeconds(60)));
        }
        times.sort(null);

        assertTrue(times.get(times.size() / 2).toMillis() <= medianMillis, times::toString);
    }

    @Seeded(SEEDS)
    void isolatedMemberSuspectsOnlyTheTargetsOfRegularProbes(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = settled(7, seed);
            Heard heard = Heard.in(sim);

            sim.partition(sim.nodes(0, 1), sim.nodes(1, 7)).run(ofSeconds(12));

            List<String> suspects = heard.about(Event.MemberSuspected.class);
            assertTrue(suspects.size() <= 3, () -> "more than the isolated member and two targets: " + suspects);
            assertEquals(List.of(sim.node(0).name()), heard.about(Event.MemberFailed.class));
        });
    }

    @Seeded(SEEDS)
    void splitOfTwoSecondsMakesNobodyFail(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = settled(7, seed);
            Heard heard = Heard.in(sim);

            sim.partition(sim.nodes(0, 2), sim.nodes(2, 7)).run(ofSeconds(2));
            sim.heal().run(ofSeconds(30));

            assertEquals(List.of(), heard.about(Event.MemberFailed.class));
        });
    }
}
