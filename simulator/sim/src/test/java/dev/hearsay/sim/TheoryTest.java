package dev.hearsay.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Config;
import dev.hearsay.core.Event;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;

/** Holds the simulated protocol against what the papers say it must do. */
@Tag("slow")
class TheoryTest {
    private static Simulation joined(int nodes, long seed) {
        return joined(Simulation.of(nodes).seed(seed));
    }

    private static Simulation joined(SimulationBuilder settings) {
        Simulation sim = settings.start();
        sim.joinAll();
        sim.awaitAgreement(Duration.ofMinutes(5));
        return sim;
    }

    /**
     * SWIM, section 3.1: the first ping of a crashed member falls into period 1 / (1 - e^-1) = 1.58 on average, whatever
     * the size. From the ping to the suspicion it then takes the probe timeout, half a period, as the crashed machine
     * refuses the stream. Without guard streams, which notice it at once.
     */
    @Seeded(200)
    void a_crash_is_first_pinged_in_period_one_and_a_half_on_average(RandomSeeds seeds) {
        AtomicLong periods = new AtomicLong();
        seeds.inParallel(seed -> {
            Simulation sim = Simulation.of(16)
                    .seed(seed)
                    .config(Config.lan().toBuilder().guards(0).build())
                    .start();
            sim.joinAll().awaitAgreement(Duration.ofMinutes(5));
            Heard heard = Heard.in(sim);
            sim.run(Duration.ofMillis(1 + seed * 37 % 1_000)).crash(5);
            Duration suspected =
                    sim.runUntil(() -> !heard.all(Event.MemberSuspected.class).isEmpty(), Duration.ofSeconds(20));
            periods.addAndGet((suspected.toMillis() - 500) / 1_000 + 1);
        });
        assertTrue(
                periods.get() >= 1.33 * seeds.size() && periods.get() <= 1.83 * seeds.size(),
                () -> "the first ping falls into period " + (double) periods.get() / seeds.size());
    }

    /**
     * Push with fan-out f reaches everybody within about log(n) / log(f + 1) + ln(n) / f rounds (Pittel 1987): 2.9 for
     * n = 16 and 4.4 for n = 64 at f = 3. Members do not march in step, so news is often passed on before a whole round is
     * over, and pings carry it as well: less is possible, more is not. The growth is logarithmic all the same. With rounds on
     * the tick only, as the theory has it; what forwarding at once makes of it is in {@link NewsTest}.
     */
    @Seeded(41)
    void news_reaches_everybody_in_a_logarithmic_number_of_gossip_rounds(RandomSeeds seeds) {
        double few = roundsUntilAllKnow(seeds, 16);
        double many = roundsUntilAllKnow(seeds, 64);
        String rounds = "16 members: " + few + " rounds, 64 members: " + many;
        assertTrue(few >= 1 && few <= 2.9, rounds);
        assertTrue(many >= 1.5 && many <= 4.4, rounds);
        assertTrue(many > few && many < 2 * few, rounds);
    }

    /** The median: now and then gossip misses a member, and the next push/pull is up to 30 s away. */
    private static double roundsUntilAllKnow(RandomSeeds seeds, int nodes) {
        Bytes news = Bytes.of((byte) 7);
        List<Long> millis = Collections.synchronizedList(new ArrayList<>());
        seeds.inParallel(seed -> {
            Config rounds = Config.lan().toBuilder().forwardDelay(Duration.ZERO).build();
            Simulation sim = joined(Simulation.of(nodes).seed(seed).config(rounds))
                    .run(Duration.ofSeconds(10))
                    .updateMeta(0, news);
            Duration known = sim.runUntil(
                    () -> sim.nodes().stream()
                            .allMatch(node -> node.sees("n0").meta().equals(news)),
                    Duration.ofMinutes(2));
            millis.add(known.toMillis());
        });
        Collections.sort(millis);
        return millis.get(millis.size() / 2) / 200.0;
    }

    /** SWIM, section 5: about two messages sent per member and period while nothing happens, whatever the size. */
    @Seeded(10)
    void a_quiet_cluster_sends_two_packets_per_member_and_period(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = joined(40, seed).run(Duration.ofSeconds(30));
            long before = sim.totals().packets();
            sim.run(Duration.ofSeconds(50));
            assertTrue(
                    sim.totals().packets() - before <= 2 * 40 * 50 + 80,
                    () -> sim.totals().toString());
        });
    }
}
