package dev.hearsay.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Config;
import dev.hearsay.core.Event;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** How fast one of twenty members is missed, by how it is gone; and who is spared. */
@Tag("slow")
class DetectionTest {
    private static final int NODES = 20;
    private static final int VICTIM = 5;

    private enum Fault {
        KILLED,
        STOPPED
    }

    /** Until all others list it as failed: milliseconds, in order. The first probe varies so much that a median needs 100 seeds. */
    private static List<Long> untilAllKnow(RandomSeeds seeds, Config config, Fault fault) {
        List<Long> millis = Collections.synchronizedList(new ArrayList<>());
        seeds.inParallel(seed -> {
            Simulation sim = joined(config, seed);
            if (fault == Fault.KILLED) {
                sim.crash(VICTIM);
            } else {
                sim.pause(VICTIM);
            }
            millis.add(sim.awaitAllSee(NODES - 1, Duration.ofMinutes(2)).toMillis());
        });
        Collections.sort(millis);
        return millis;
    }

    private static Simulation joined(Config config, long seed) {
        Simulation sim = Simulation.of(NODES).seed(seed).config(config).start();
        sim.joinAll();
        sim.awaitAgreement(Duration.ofMinutes(5));
        // Each has probed each by then, at any phase of the period.
        return sim.run(Duration.ofMillis(60_000 + seed * 37 % 1_000));
    }

    private static void within(List<Long> millis, long median, long ninetiethPercentile) {
        long m = millis.get(millis.size() / 2);
        long p = millis.get(millis.size() * 9 / 10);
        assertTrue(
                m <= median && p <= ninetiethPercentile,
                () -> "median " + m + " ms, 90th percentile " + p + " ms, worst " + millis.get(millis.size() - 1));
    }

    @Seeded(value = 100, full = 200)
    void a_killed_process_is_missed_by_all_within_a_third_of_a_second(RandomSeeds seeds) {
        within(untilAllKnow(seeds, Config.lan(), Fault.KILLED), 330, 333);
    }

    @Seeded(value = 100, full = 200)
    void a_stopped_process_is_missed_by_all_within_five_seconds(RandomSeeds seeds) {
        within(untilAllKnow(seeds, Config.lan(), Fault.STOPPED), 5_000, 7_000);
    }

    @Seeded(value = 100, full = 200)
    void memberlists_own_settings_take_as_long_as_memberlist(RandomSeeds seeds) {
        within(untilAllKnow(seeds, Config.memberlist(), Fault.KILLED), 8_000, 9_500);
        assertTrue(
                untilAllKnow(seeds, Config.memberlist(), Fault.STOPPED).get(0) >= 5_200,
                "sooner than the shortest suspicion");
    }

    @Seeded(value = 10, full = 200)
    void a_process_that_is_back_within_the_gone_timeout_is_not_given_up(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = joined(Config.lan(), seed);
            Heard heard = Heard.in(sim);
            // Steps of 15 ms, down from the last moment.
            Duration down = Duration.ofMillis(299 - seed % 20 * 15);
            sim.crash(VICTIM).run(down).restart(VICTIM).join(VICTIM, 0);
            sim.run(Duration.ofSeconds(30)).awaitAgreement(Duration.ofMinutes(5));
            assertEquals(List.of(), heard.about(Event.MemberFailed.class));
        });
    }

    @Seeded(value = 10, full = 200)
    void a_late_confirmation_is_not_taken_for_a_local_pause(RandomSeeds seeds) {
        // Confirmations come only in turn, and the eighth usually after the deadline that it sets.
        Config config =
                Config.lan().toBuilder().secondOpinions(0).confirmations(8).build();
        seeds.inParallel(seed -> {
            Simulation sim = joined(config, seed);
            sim.listen(new Simulation.Listener() {
                @Override
                public void onEvent(SimNode node, Event event) {
                    assertFalse(event instanceof Event.LocalPause, () -> node.name() + ": " + event);
                }
            });
            sim.pause(VICTIM).awaitAllSee(NODES - 1, Duration.ofMinutes(2));
        });
    }

    @Seeded(value = 10, full = 200)
    void pauses_below_the_shortest_suspicion_cost_nobody_its_place(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = joined(Config.lan(), seed);
            Heard heard = Heard.in(sim);
            for (int i = 0; i < 3; i++) {
                long pause = 3_800 - seed * 131 % 3_300;
                sim.pause(VICTIM + i).run(Duration.ofMillis(pause)).resume(VICTIM + i);
                sim.run(Duration.ofSeconds(5));
            }
            sim.run(Duration.ofSeconds(40));
            assertEquals(List.of(), heard.about(Event.MemberFailed.class));
        });
    }
}
