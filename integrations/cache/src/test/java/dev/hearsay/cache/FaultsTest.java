package dev.hearsay.cache;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FaultsTest {
    private final Instances app = new Instances(3, 1);
    private final SimulatedClusters sim = app.sim;

    @Seeded(3)
    void a_thousand_evictions_with_a_partition_leave_no_old_value(long seed) {
        int cutOff = Math.floorMod(-seed, 3);
        Instances run = new Instances(3, seed);
        Random random = new Random(seed);
        boolean apart = false;
        for (int i = 0; i < 1000; i++) {
            if (i == 400) {
                run.sim.isolate(cutOff);
                apart = true;
            } else if (i == 600) {
                run.sim.heal();
            }
            run.change(0, random.nextInt(20));
            run.sim.run(ofMillis(100));
            apart &= i < 600
                    || !run.caches.stream()
                            .allMatch(each -> each.silentMembers().isEmpty());
            for (int node = 1; node < 3; node++) {
                // A majority keeps caching while the writer is silent.
                boolean bounded = apart && (i < 600 || cutOff == 0);
                for (int key = 0; key < 20; key++) {
                    run.assertNoOlderThan(bounded ? Instances.BOUND : Duration.ZERO, node, key);
                }
            }
        }
        assertFalse(apart);
        assertTrue(run.keepsValues(cutOff));
    }

    @Seeded(3)
    void the_bound_holds_under_random_faults(long seed) {
        Instances run = new Instances(5, seed);
        Random random = new Random(seed);
        for (int fault = 0; fault < 6; fault++) {
            int paused = random.nextInt(5);
            run.sim
                    .heal()
                    .loss(random.nextDouble() / 2)
                    .isolate(random.nextInt(5))
                    .pause(paused);
            for (int step = random.nextInt(90); step > 0; step--) {
                run.change((paused + 1 + random.nextInt(4)) % 5, random.nextInt(30));
                run.sim.run(ofMillis(100));
                for (int key = 0; key < 30; key++) {
                    run.assertNoOlderThan(Instances.BOUND, random.nextInt(5), key);
                }
            }
            run.sim.resume(paused);
        }
    }

    @Test
    void a_last_message_lost_in_a_short_partition_evicts_only_its_key() {
        app.read(1, 2);
        changeUnheard();
        sim.run(ofMillis(1500)).heal();
        assertTrue(sim.cluster(1).member("n0").orElseThrow().status().live());
        sim.await(() -> app.read(1, 1) == 1, ofSeconds(2));
        assertEquals(0, app.rows(1).getIfPresent(2));
    }

    @Test
    void senderThatDiesUnheardIsAwaitedUntilItIsForcedToLeave() {
        changeUnheard();
        sim.powerOff(0).heal().run(Instances.BOUND);
        assertEquals(1, app.read(1, 1));
        assertEquals(List.of("n0"), app.caches.get(1).silentMembers());
        sim.run(ofSeconds(60));
        assertFalse(app.keepsValues(1));
        sim.await(sim.cluster(1).forceLeave("n0", false), ofSeconds(30));
        sim.run(ofSeconds(2));
        assertTrue(app.keepsValues(1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_quick_restart_does_not_hide_a_lost_invalidation(boolean withCaches) {
        changeUnheard();
        sim.await(sim.crash(0).heal().restart(0).join("n1"), ofSeconds(5));
        if (withCaches) {
            app.builder(0).start();
        }
        sim.run(Instances.BOUND);
        assertEquals(1, app.read(1, 1));
        assertTrue(app.keepsValues(1));
    }

    @Test
    void an_instance_that_was_given_up_is_heard_again() {
        giveUpAfterAMinute();
        sim.isolate(0).run(ofSeconds(70));
        changeUnheard();
        sim.run(ofSeconds(10)).heal().awaitAgreement(ofSeconds(120));
        sim.await(() -> app.read(1, 1) == 1, ofSeconds(2));
    }

    @ParameterizedTest(name = "away for {0} ms")
    @ValueSource(ints = {70_000, 73_300, 76_600})
    void anInstanceThatWasGivenUpIsWaitedForFromItsReturn(int millis) {
        giveUpAfterAMinute();
        sim.isolate(0).run(ofMillis(millis)).heal();
        sim.await(() -> sim.cluster(1).member("n0").orElseThrow().status().live(), ofSeconds(30));
        sim.isolate(0).run(ofMillis(1));
        app.read(1, 1);
        app.change(0, 1);
        sim.run(Instances.BOUND);
        assertEquals(1, app.read(1, 1));
    }

    @Test
    void a_read_after_a_pause_needs_no_timer_or_listener() {
        app.read(1, 1);
        sim.pause(1);
        app.change(0, 1);
        sim.run(Instances.BOUND);
        assertEquals(1, app.read(1, 1));
    }

    @Test
    void late_heartbeats_count_only_once_the_delay_proves_lasting() {
        AtomicLong delay = new AtomicLong();
        app.caches.get(0).close();
        app.builderWithoutCollectors(0)
                .scheduler(sim.scheduler(0), () -> sim.now().toNanos() - delay.get())
                .start();
        sim.run(ofSeconds(2)).pause(0).run(ofSeconds(8));
        delay.set(ofSeconds(8).toNanos());
        sim.resume(0).run(ofSeconds(30));
        assertEquals(List.of("n0"), app.caches.get(1).silentMembers());
        sim.run(ofSeconds(60));
        assertTrue(app.keepsValues(1));
    }

    @Test
    void burstBeyondTheLogClearsOnlyItsCache() {
        ClusterCache<Integer, Integer> other = app.caches.get(1).cache("other");
        other.get(1, key -> 7);
        IntStream.range(0, InvalidationLog.MAX_KEPT + 100).forEach(key -> {
            app.read(1, key);
            app.change(0, key);
        });
        sim.run(ofMillis(50));
        assertEquals(1, sim.cluster(0).state().snapshot().facts("n0").size(), "a flood writes no pages");
        assertEquals(0, app.rows(1).estimatedSize());
        assertEquals(7, other.getIfPresent(1));
    }

    @Test
    void lostPageClearsOnlyItsCacheWithinTheBound() {
        app.read(1, 10);
        app.caches.get(1).cache("other").get(1, key -> 7);
        sim.isolate(0);
        IntStream.range(0, 100).forEach(key -> app.change(0, key));
        sim.run(ofMillis(10)).await(sim.cluster(0).state().removeFact("hearsay.cache-page/default/0"), ofSeconds(1));
        try (LogLines log = new LogLines()) {
            sim.run(ofMillis(10)).heal().run(ofMillis(4980));
            assertEquals(1, app.read(1, 10));
            assertTrue(log.contains("member 'n0' has invalidated keys that did not arrive"), log::toString);
        }
        assertEquals(1, app.caches.get(1).clears(ClearCause.MISSED_KEYS));
        assertEquals(7, app.caches.get(1).cache("other").getIfPresent(1));
    }

    @Test
    void a_burst_in_many_caches_reaches_each() {
        for (int i = 0; i < 100; i++) {
            app.caches.get(1).cache("c" + i).get(1, key -> 7);
            app.caches.get(0).cache("c" + i).invalidate(1);
        }
        sim.run(ofMillis(50));
        IntStream.range(0, 100)
                .forEach(i -> assertNull(app.caches.get(1).cache("c" + i).getIfPresent(1)));
    }

    @Test
    void leaving_keeps_the_caches_of_the_others() {
        app.read(1, 1);
        sim.await(sim.cluster(0).leave(), ofSeconds(10));
        assertThrows(IllegalStateException.class, () -> app.change(0, 2));
        sim.cluster(0).close();
        app.caches.get(2).close();
        sim.run(ofSeconds(20));
        assertEquals(0, app.rows(1).getIfPresent(1));
        assertFalse(app.keepsValues(2));
    }

    @Test
    void an_unreadable_heartbeat_counts_as_silence() {
        sim.await(sim.cluster(0).state().fact("hearsay.cache/other", new byte[] {1, 2}), ofSeconds(1));
        ClusterCaches other = app.builder(1).group("other").start();
        sim.run(ofSeconds(6));
        assertEquals(List.of("n0"), other.silentMembers());
        assertTrue(app.keepsValues(1));
    }

    private void giveUpAfterAMinute() {
        app.caches.get(1).close();
        app.caches.set(1, app.builder(1).giveUpAfter(ofSeconds(60)).start());
        sim.run(ofSeconds(3));
    }

    private void changeUnheard() {
        app.read(1, 1);
        sim.isolate(0);
        app.change(0, 1);
        sim.run(ofMillis(100));
        assertEquals(0, app.read(1, 1));
    }
}
