package dev.hearsay.sim;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Address;
import dev.hearsay.core.Message;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How soon members list each other again after a split, and what that costs while they cannot. */
@Tag("slow")
class HealingTest {
    @Seeded(20)
    @ParameterizedTest(name = "{1} of {0} cut off for {2} s")
    @CsvSource({"2, 1, 12", "5, 2, 12", "5, 1, 12", "5, 2, 30", "5, 1, 30", "20, 10, 30"})
    void aShortSplitHealsWithinASecond(int members, int side, int seconds, RandomSeeds seeds) {
        List<Duration> times = healingTimes(seeds, members, side, seconds);
        assertTrue(times.get(times.size() / 2).compareTo(ofSeconds(1)) <= 0, times::toString);
        assertTrue(Collections.max(times).compareTo(ofSeconds(3)) <= 0, times::toString);
    }

    @Seeded(20)
    @ParameterizedTest(name = "{1} of {0} cut off for {2} s")
    @CsvSource({"2, 1, 600", "5, 2, 600", "5, 1, 120", "20, 10, 120"})
    void aLongSplitHealsWithinFiveSeconds(int members, int side, int seconds, RandomSeeds seeds) {
        List<Duration> times = healingTimes(seeds, members, side, seconds);
        assertTrue(Collections.max(times).compareTo(ofSeconds(5)) <= 0, times::toString);
    }

    /** Returns for each seed when the last member was listed again, in ascending order. A late verdict counts, too. */
    private static List<Duration> healingTimes(RandomSeeds seeds, int members, int side, int seconds) {
        List<Duration> times = new ArrayList<>();
        for (long seed : seeds) {
            Simulation sim = Simulation.of(members).seed(seed).warm().start();
            sim.run(ofSeconds(5))
                    .partition(sim.nodes(0, side), sim.nodes(side, members))
                    .run(ofSeconds(seconds))
                    .heal();
            Duration healed = sim.now();
            Duration last = Duration.ZERO;
            for (int step = 0; step < 800; step++) {
                boolean apart =
                        sim.nodes().stream().anyMatch(node -> node.members().live() < members);
                sim.run(Duration.ofMillis(50));
                last = apart ? sim.now().minus(healed) : last;
            }
            times.add(last);
        }
        Collections.sort(times);
        System.out.printf(
                "%d of %d for %d s: median %s, worst %s%n",
                side, members, seconds, times.get(times.size() / 2), times.getLast());
        return times;
    }

    @Seeded
    void aThousandMembersTogetherSendTheDeadAFewPacketsASecond(long seed) {
        Simulation sim = Simulation.of(1000).seed(seed).warm().start();
        Set<Address> dead = new HashSet<>();
        for (int node = 0; node < 20; node++) {
            dead.add(sim.node(node).address());
            sim.powerOff(node);
        }
        sim.awaitAllSee(980, Duration.ofMinutes(2));
        AtomicInteger packets = new AtomicInteger();
        // Gossip goes to them for the first 30 s.
        sim.run(ofSeconds(30)).listen(new Simulation.Listener() {
            @Override
            public void onSent(SimNode from, Address to, Message message) {
                packets.addAndGet(dead.contains(to) ? 1 : 0);
            }
        });
        sim.run(ofSeconds(30));
        System.out.println("to the dead in 30 s: " + packets);
        assertTrue(packets.get() > 30 && packets.get() < 30 * 12, packets::toString);
    }
}
