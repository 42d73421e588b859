package dev.hearsay.node.state;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.lease.Cooldowns;
import dev.hearsay.api.lease.LeaseException;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cooldowns under crashes and load, in virtual time. */
class CooldownsTest implements OneSeed {
    private SimulatedClusters pool;

    private void start(SimulatedClustersBuilder builder) {
        pool = builder.start().joinAll(ofSeconds(30)).run(ofSeconds(8));
    }

    private Cooldowns at(int node) {
        return pool.cluster(node).cooldowns();
    }

    private <T> T await(CompletableFuture<T> future) {
        return pool.await(future, ofSeconds(60));
    }

    private void count(int times) {
        for (int i = 0; i < times; i++) {
            State state = pool.cluster(i % 3).state();
            pool.after(ofMillis(10L * i), () -> {
                var _ = state.confirmedBy(0).counter("hits").add(1);
            });
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "true, 3", "false, 0", "false, 3"})
    void cooldownSurvivesACrashRightAfterItsStart(boolean voters, int holder) {
        SimulatedClustersBuilder builder = SimulatedClusters.of(5)
                .seed(seed())
                .state(StateConfig.DEFAULTS.with(config -> config.mode = StateConfig.Mode.PULL));
        start(voters ? builder.voters(0, 1, 2) : builder);
        await(at(holder).start("mail", ofHours(1)));
        pool.powerOff(holder);
        assertTrue(await(at(4).isActive("mail")));
    }

    @Test
    void checksTakeOneRoundTripBesideABusyCounter() {
        start(SimulatedClusters.of(5).seed(seed()).voters(0, 1, 2));
        await(at(4).isActive("opens the links"));
        count(400);
        pool.run(ofSeconds(1));
        Duration began = pool.now();
        IntStream.range(0, 8)
                .mapToObj(job -> at(4).isActive("job" + job))
                .toList()
                .forEach(check -> assertFalse(await(check)));
        assertTrue(
                pool.now().minus(began).toMillis() < 2, pool.now().minus(began).toString());
    }

    @Test
    void cutOffStartWritesNothingAndSparesTheNextHoldersCooldown() {
        start(SimulatedClusters.of(4).seed(seed()).voters(0, 1, 2));
        pool.isolate(3);
        var alone = at(3).start("alone", ofHours(1));
        var overtaken = at(3).start("mail", ofHours(1));
        pool.run(ofSeconds(1));
        await(at(0).start("mail", ofHours(1)));
        pool.run(ofMillis(100));
        var late = at(3).start("mail", ofHours(1));
        for (var start : List.of(alone, overtaken, late)) {
            assertInstanceOf(
                    LeaseException.class,
                    assertThrows(CompletionException.class, () -> await(start)).getCause());
        }
        pool.heal().run(ofSeconds(60));
        assertFalse(await(at(1).isActive("alone")));
        assertTrue(await(at(1).isActive("mail")));
    }

    @Test
    void startThatLosesItsMajoritySaysThatItMayHaveBeenApplied() {
        start(SimulatedClusters.of(4).seed(seed()).voters(0, 1, 2));
        pool.cluster(3).state().map(Cooldowns.MAP, Codec.TEXT).watch((job, holder) -> pool.isolate(3));
        String message = assertThrows(CompletionException.class, () -> await(at(3).start("mail", ofHours(1))))
                .toString();
        assertTrue(message.contains("may have been applied"), message);
    }

    @Test
    void cooldownThatHasNotArrivedCanBeEnded() {
        start(SimulatedClusters.of(4)
                .seed(seed())
                .voters(0, 1, 2)
                .state(StateConfig.DEFAULTS.with(config -> config.mode = StateConfig.Mode.PULL)));
        await(at(0).start("mail", ofHours(1)));
        await(at(3).start("mail", Duration.ZERO));
        assertFalse(await(at(3).isActive("mail")));
    }

    @ParameterizedTest
    @CsvSource({"3, 0", "3, 60", "5, 0", "5, 60"})
    void cooldownWithoutVotersWorksAcrossOneCutLink(int members, int secondsSinceCut) {
        start(SimulatedClusters.of(members).seed(seed()));
        int far = members - 1;
        pool.cutLink(0, far).run(ofSeconds(secondsSinceCut));
        assertFalse(pool.await(at(far).isActive("mail"), ofSeconds(1)));
        pool.await(at(far).start("mail", ofHours(1)), ofMillis(50));
        assertTrue(await(at(0).isActive("mail")));
    }

    @Test
    void silentVoterDelaysNothing() {
        start(SimulatedClusters.of(4).seed(seed()).voters(0, 1, 2));
        pool.pause(0);
        assertFalse(pool.await(at(3).isActive("mail"), ofMillis(10)));
        pool.await(at(3).start("mail", ofHours(1)), ofMillis(10));
    }

    @Test
    void nameThatIsTooLongIsNotActiveAndCannotStart() {
        start(SimulatedClusters.of(3).seed(seed()).voters(0, 1, 2));
        String name = "x".repeat(1_000);
        assertFalse(await(at(0).isActive(name)));
        assertInstanceOf(
                IllegalArgumentException.class,
                assertThrows(CompletionException.class, () -> await(at(0).start(name, ofHours(1))))
                        .getCause());
    }
}
