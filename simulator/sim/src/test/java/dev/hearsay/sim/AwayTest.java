package dev.hearsay.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Config;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Event;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measured local health: a node that was itself away accuses nobody before it has read what waited for it. What Lifeguard
 * leaves on the table, because it only infers local health from missing answers.
 */
class AwayTest {
    private static final int MEMBERS = 24;
    private static final List<Integer> SURVIVORS =
            IntStream.range(0, MEMBERS).filter(node -> node != 7).boxed().toList();

    /**
     * A member is suspected; one of those who heard of it is away while the member refutes, and past the end of the
     * suspicion. Returns how often it gives the member up when it goes on, although the refutation is waiting for it.
     */
    private static long wrongVerdicts(Config config, long seed) {
        Simulation sim = Simulation.of(MEMBERS).seed(seed).config(config).start();
        sim.joinAll();
        sim.awaitAgreement(Duration.ofMinutes(5));
        sim.pause(6);
        sim.runUntil(() -> suspects(sim.node(5)), Duration.ofSeconds(60));
        sim.pause(5).run(Duration.ofSeconds(3)).resume(6).run(Duration.ofSeconds(37));
        Heard heard = Heard.in(sim);
        sim.resume(5).run(Duration.ofSeconds(5));
        assertEquals(
                config.measuredHealth() ? 1 : 0,
                heard.of(sim.node(5), Event.LocalPause.class).size());
        return heard.of(sim.node(5), Event.MemberFailed.class).stream()
                .filter(failed -> failed.member().name().equals("n6"))
                .count();
    }

    private static boolean suspects(SimNode node) {
        var seen = node.sees("n6");
        return seen != null && seen.state() == MemberState.SUSPECT;
    }

    @Seeded(value = 10, full = 200)
    void a_suspicion_that_ended_while_this_node_was_away_is_no_verdict(RandomSeeds seeds) {
        seeds.inParallel(seed -> assertEquals(0, wrongVerdicts(Config.lan(), seed)));
    }

    @Seeded(10)
    void without_the_measure_it_is_sometimes_one(RandomSeeds seeds) {
        Config blind = Config.lan().toBuilder().measuredHealth(false).build();
        AtomicLong wrong = new AtomicLong();
        seeds.inParallel(seed -> wrong.addAndGet(wrongVerdicts(blind, seed)));
        assertTrue(wrong.get() > 0, "no wrong verdicts: the other test proves nothing");
    }

    private static Simulation settled(long seed) {
        return Simulation.of(MEMBERS).seed(seed).start().joinAll().run(Duration.ofSeconds(15));
    }

    /** Kills n7, pauses the others for 300 ms after that delay, and returns how many know of the kill a second later. */
    private static int informedOfKill(long seed, int delayMillis, List<Integer> paused) {
        Simulation sim = settled(seed);
        Heard heard = Heard.in(sim);
        sim.crash(7).run(Duration.ofMillis(delayMillis));
        paused.forEach(sim::pause);
        sim.run(Duration.ofMillis(300));
        paused.forEach(sim::resume);
        sim.run(Duration.ofSeconds(1));
        return heard.all(Event.MemberFailed.class).size();
    }

    @Seeded(10)
    @ParameterizedTest
    @ValueSource(ints = {0, 120, 280})
    void a_node_that_was_away_at_the_verdict_on_a_killed_process_accepts_it(int delayMillis, RandomSeeds seeds) {
        seeds.inParallel(seed -> assertEquals(MEMBERS - 1, informedOfKill(seed, delayMillis, List.of(5))));
    }

    @Seeded(10)
    @ParameterizedTest
    @ValueSource(ints = {120, 200, 280})
    void a_stall_of_all_nodes_between_the_refusals_does_not_lose_the_verdict(int delayMillis, RandomSeeds seeds) {
        seeds.inParallel(seed -> assertEquals(MEMBERS - 1, informedOfKill(seed, delayMillis, SURVIVORS)));
    }

    /** The second connections begin about 150 ms after the kill, so some refusals wait through the stall. */
    @Seeded(10)
    @ParameterizedTest
    @ValueSource(longs = {150_400, 150_700, 151_000})
    void a_refusal_that_waited_through_a_stall_does_not_condemn_a_process_that_was_back_in_time(
            long delayMicros, RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = settled(seed);
            Heard heard = Heard.in(sim);
            sim.crash(7).run(Duration.ofNanos(delayMicros * 1000));
            SURVIVORS.forEach(sim::pause);
            sim.run(Duration.ofMillis(50)).restart(7).join(7, 0).run(Duration.ofMillis(400));
            SURVIVORS.forEach(sim::resume);
            sim.run(Duration.ofSeconds(10));
            assertEquals(List.of(), heard.about(Event.MemberFailed.class));
        });
    }

    @Seeded
    void every_pause_of_half_a_probe_timeout_is_noticed_by_the_node_itself(long seed) {
        Simulation sim = Simulation.of(5).seed(seed).start();
        sim.joinAll().run(Duration.ofSeconds(5));
        for (int millis : List.of(100, 249, 250, 3_000)) {
            sim.pause(2).run(Duration.ofMillis(millis)).resume(2).run(Duration.ofSeconds(3));
        }
        assertEquals(2, sim.node(2).core().counters().get(Counter.LOCAL_PAUSES));
        assertEquals(
                Duration.ofSeconds(3).toNanos(),
                sim.node(2).core().vitals().local().lastPauseNanos());
        for (SimNode node : sim.nodes()) {
            assertTrue(node.index() == 2 || node.core().counters().get(Counter.LOCAL_PAUSES) == 0, node::toString);
        }
    }
}
