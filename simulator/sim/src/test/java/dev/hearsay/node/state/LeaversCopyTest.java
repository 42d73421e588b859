package dev.hearsay.node.state;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A completed write still has two copies after one of its holders has left. The first member writes, and the second confirms. */
class LeaversCopyTest implements OneSeed {
    /** Nothing spreads by itself. */
    private static final StateConfig NO_GOSSIP = StateConfig.DEFAULTS.with(config -> {
        config.mode = StateConfig.Mode.PULL;
        config.exchangeNanos = ofMinutes(60).toNanos();
    });

    private static SimulatedClusters afterWrites(long seed, boolean stored) {
        SimulatedClusters pool = SimulatedClusters.of(3)
                .seed(seed)
                .together()
                .state(NO_GOSSIP)
                .durable(node -> stored)
                .start()
                .run(ofSeconds(3));
        State all = pool.cluster(0).state().confirmedByAll();
        all.map("m", Codec.TEXT).put("removed", "v").join();
        all.set("s", Codec.TEXT).add("removed").join();
        State state = pool.cluster(0).state();
        state.map("m", Codec.TEXT).put("k", "v").join();
        state.map("m", Codec.TEXT).remove("removed").join();
        state.set("s", Codec.TEXT).add("e").join();
        state.set("s", Codec.TEXT).remove("removed").join();
        state.register("r", Codec.TEXT).set("v").join();
        state.counter("c").add(7).join();
        return pool;
    }

    private static List<Object> contents(State state) {
        return List.of(
                state.map("m", Codec.TEXT).all(),
                state.set("s", Codec.TEXT).all(),
                state.register("r", Codec.TEXT).values(),
                state.counter("c").value());
    }

    @Seeded(4)
    @ParameterizedTest
    @CsvSource({"1, false, false", "1, true, false", "1, true, true", "0, false, false", "0, false, true"})
    void writesSurviveALeaveAndThenACrash(int leaver, boolean cut, boolean stored, RandomSeeds seeds) {
        for (long seed : seeds) {
            try (SimulatedClusters pool = afterWrites(seed, stored)) {
                if (cut) {
                    pool.cutLink(0, 2);
                }
                pool.terminate(leaver).join();
                pool.crash(1 - leaver);

                assertEquals(
                        List.of(Map.of("k", "v"), List.of("e"), List.of("v"), 7L),
                        contents(pool.cluster(2).state()));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oneSuccessorSufficesIfTheOtherIsDown(boolean refuses) {
        try (SimulatedClusters pool = afterWrites(seed(), false)) {
            var _ = refuses ? pool.crash(2) : pool.powerOff(2);
            assertFalse(pool.await(pool.cluster(1).shutdown(), ofSeconds(refuses ? 4 : 15))
                    .lostData());
        }
    }
}
