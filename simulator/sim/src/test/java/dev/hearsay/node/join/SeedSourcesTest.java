package dev.hearsay.node.join;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Condition;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.Seeds;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members meet through a table, in virtual time. {@code -Dhearsay.starts=1000} repeats the cold starts that often. */
class SeedSourcesTest implements OneSeed {
    private static final Duration OUTAGE = ofMinutes(10);

    private final List<String> rows = new ArrayList<>();
    private final int[] holders = new int[32];
    private boolean stopped;
    private int calls;
    private SimulatedClusters pool = SimulatedClusters.of(3).seed(seed()).start();

    private final SeedSource table = new SeedSource() {
        @Override
        public List<String> seeds(ClusterMember self) throws IOException {
            withdraw(self);
            rows.add(0, self.name());
            return rows.stream().limit(32).toList();
        }

        @Override
        public void withdraw(ClusterMember self) throws IOException {
            calls++;
            if (stopped) {
                throw new IOException("connection refused");
            }
            rows.remove(self.name());
        }
    };

    @Seeded(10)
    @ParameterizedTest
    @CsvSource({"0, 1, 2", "30, 2, 15"})
    void tenThatStartAtOnceFormOneClusterWithoutTwoHolders(
            int deadRows, int meetSeconds, int holdSeconds, RandomSeeds seeds) {
        long met = 0;
        long held = 0;
        for (long seed : seeds) {
            pool = SimulatedClusters.of(10 + deadRows).seed(seed).start();
            rows.clear();
            Arrays.fill(holders, 0);
            IntStream.range(10, pool.size())
                    .forEach(dead -> rows.add(pool.powerOff(dead).name(dead)));
            Random random = new Random(seed);
            IntStream.range(0, 10)
                    .forEach(node -> pool.delaySeedSources(node, ofMillis(20 + random.nextInt(40)))
                            .after(ofMillis(random.nextInt(50)), () -> startWithPartitions(node)));
            pool.awaitAgreement(ofSeconds(meetSeconds));
            met = Math.max(met, pool.now().toMillis());
            pool.await(() -> held() == holders.length, ofSeconds(holdSeconds).minus(pool.now()));
            held = Math.max(held, pool.now().toMillis());
            pool.run(ofSeconds(3));
        }
        System.out.println(
                "worst start with " + deadRows + " dead rows: met in " + met + " ms, held in " + held + " ms");
    }

    @Test
    void aFailingSourceIsNotAnEmptyList() {
        stopped = true;
        startWithPartitions(0);
        CompletableFuture<Void> joined = pool.cluster(0).ready();
        pool.run(OUTAGE);
        assertEquals(0, held());
        assertFalse(joined.isDone());
        assertEquals(List.of("cut_off", "seed_source_failing"), conditions(0));
        assertEquals(String.valueOf(calls), pool.cluster(0).stats().get("hearsay.seed_source_failures"));

        stopped = false;
        pool.await(() -> joined.isDone() && held() == holders.length, ofSeconds(10));
        assertEquals(List.of(), conditions(0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOutageCostsNoEventAndNoRequest(boolean frozen) {
        IntStream.range(0, 3).forEach(this::start);
        pool.cluster(1).onRequest("echo", request -> request.payload());
        List<MemberEvent> events = new ArrayList<>();
        pool.cluster(0).listen(events::add);
        pool.run(ofSeconds(10));
        events.clear();
        stopped = !frozen;
        pool.delaySeedSources(0, frozen ? OUTAGE : Duration.ZERO);
        for (int second = 0; second < OUTAGE.toSeconds(); second++) {
            pool.run(ofSeconds(1)).await(pool.cluster(0).request("n1", "echo", new byte[1]), ofSeconds(1));
        }
        assertEquals(List.of(), events);
        assertEquals(List.of("seed_source_failing"), conditions(0));

        stopped = false;
        pool.delaySeedSources(0, Duration.ZERO).await(() -> conditions(0).isEmpty(), ofMinutes(3));
    }

    @ParameterizedTest
    @CsvSource({"false, 10", "true, 90"})
    void aWaitingNewcomerJoinsWhenTheTableReturns(boolean emptied, int seconds) {
        start(0);
        start(1);
        pool.run(ofMinutes(1));
        stopped = true;
        start(2);
        pool.run(OUTAGE);
        rows.removeIf(row -> emptied);
        stopped = false;
        pool.awaitAgreement(ofSeconds(seconds));
    }

    @Test
    void theLastAnswerServesDuringAnOutage() {
        rows.add(pool.crash(1).name(1));
        start(0);
        pool.run(ofSeconds(1));
        stopped = true;
        Cluster late = pool.run(ofMinutes(1)).restart(1);
        pool.await(() -> late.members().size() == 2, ofSeconds(10));
    }

    @Test
    void aHungSourceGetsOneCallAndDelaysNoOtherSeed() {
        pool.crash(2).delaySeedSources(0, OUTAGE);
        pool.cluster(0).pool().seeds(Seeds.of("n1"), List.of(table));
        pool.awaitAgreement(ofSeconds(1));
        pool.await(pool.cluster(0).ready(), ofSeconds(11));
        pool.run(ofMinutes(19));
        assertEquals(1, calls);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void anIdleMemberAsksAboutOnceAMinute(int members) {
        IntStream.range(0, members).forEach(this::start);
        pool.run(ofMinutes(1));
        calls = 0;
        pool.run(ofMinutes(30));
        assertEquals(1, calls / 30.0 / members, 0.15);
    }

    @Test
    void aLeaveWithdrawsButDoesNotWaitForAFrozenTable() {
        IntStream.range(0, 3).forEach(this::start);
        pool.run(ofSeconds(10)).await(pool.cluster(0).leave(), ofSeconds(2));
        assertFalse(rows.contains("n0"));
        pool.delaySeedSources(1, OUTAGE).await(pool.cluster(1).leave(), ofSeconds(3));
        pool.run(ofMinutes(20));
        assertEquals(List.of("n2"), rows);
    }

    @Test
    void aJoinRefusesACommand() {
        assertThrows(IllegalArgumentException.class, () -> pool.cluster(0).join("exec=/bin/true"));
    }

    private void start(int node) {
        pool.cluster(node).pool().seeds(Seeds.of(), List.of(table));
    }

    private void startWithPartitions(int node) {
        start(node);
        pool.cluster(node)
                .partitions()
                .amongAll()
                .onConflictKeepOlder()
                .count(holders.length)
                .onAcquire((partition, state) -> assertEquals(1, ++holders[partition], "holders"))
                .onRelease(partition -> {
                    holders[partition]--;
                    return new byte[0];
                })
                .build();
    }

    private int held() {
        return IntStream.of(holders).sum();
    }

    private List<String> conditions(int node) {
        return pool.cluster(node).conditions().current().stream()
                .map(Condition::name)
                .toList();
    }
}
