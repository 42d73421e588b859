package dev.hearsay.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.state.StateConfig;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A member knows that others do not take what it writes, and so can tell whoever writes there. */
class ClockAheadTest {
    private static final Duration JUMP = Duration.ofMinutes(10);

    private static long ahead(Simulation sim, int node) {
        SimNode at = sim.node(node);
        return at.core().state().aheadMillis(at.localTime(sim.now().toNanos()));
    }

    private static void set(Simulation sim, int node, Duration by) {
        sim.command(node, "clock " + by, (core, now, out) -> {
            core.state().onClock(core.state().wallMillis(now) + by.toMillis(), now);
        });
    }

    @Test
    void it_is_known_within_seconds_of_the_jump_and_until_the_clock_is_right_again() {
        Seeds.each(50, seed -> {
            int nodes = 2 + (int) (seed % 6);
            Simulation sim = Simulation.of(nodes)
                    .seed(seed)
                    .warm()
                    .delegates(node -> SharedStateTest.with(StateConfig.DEFAULTS))
                    .start();
            sim.run(Duration.ofSeconds(10));
            assertEquals(0, ahead(sim, 0));
            set(sim, 0, JUMP);
            sim.run(Duration.ofSeconds(10));
            assertTrue(Math.abs(ahead(sim, 0) - JUMP.toMillis()) < 1000, () -> "ahead by " + ahead(sim, 0) + " ms");
            for (int other = 1; other < nodes; other++) {
                assertEquals(0, ahead(sim, other), "the others are right, or behind");
            }
            set(sim, 0, JUMP.negated());
            sim.run(Duration.ofSeconds(10));
            assertEquals(0, ahead(sim, 0));
        });
    }
}
