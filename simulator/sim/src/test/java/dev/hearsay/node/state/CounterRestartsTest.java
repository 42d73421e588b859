package dev.hearsay.node.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.StateBackup;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.StoreCopy;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Later processes continue the entries of counters and sets, and every count stays exact. */
@Tag("slow")
class CounterRestartsTest implements OneSeed {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private SimulatedClusters sim;

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 12})
    void graceful_restarts_add_no_entries(int members) {
        start(members, seed());
        for (int i = 0; i < 48; i++) {
            int node = i % members;
            restart(node);
            add(node, 1);
            await(set(node).add("element"));
            // Most processes pass this share on without having used it.
            await(state(node).counter("rare-" + i % 5).add(1));
        }
        assertCount(48);
        assertEquals(members, entries(StateKind.COUNTER, "c"));
        assertEquals(members, entries(StateKind.SET, "s"));
        assertTrue(entries(StateKind.COUNTER, "rare-0") <= members);

        await(set(0).remove("element"));
        sim.run(SECOND);
        assertFalse(set(1).contains("element"));
    }

    @Seeded(value = 10, full = 200)
    void entries_stay_few_when_a_process_starts_while_another_leaves(long seed) {
        start(5, seed);
        await(sim.terminate(4));
        for (int i = 0; i < 60; i++) {
            CompletableFuture<Boolean> left = sim.terminate(i % 5);
            join((i + 4) % 5);
            add((i + 4) % 5, 1);
            await(left);
        }
        assertCount(60);
        assertTrue(entries(StateKind.COUNTER, "c") <= 8, entries(StateKind.COUNTER, "c") + " entries");
    }

    @Test
    void a_time_to_live_covers_the_counts_of_its_process_only() {
        inherit(100);
        add(1, 3);
        await(counter(1).add(1, Duration.ofHours(1)));
        await(set(1).add("element", Duration.ofHours(1)));
        assertCount(104);
        sim.run(Duration.ofHours(1));
        assertCount(100);
        assertTrue(set(0).contains("element"));
    }

    @Test
    void an_import_after_a_clear_keeps_the_counts_of_later_processes() throws IOException {
        inherit(100);
        byte[] backup = export(0);
        await(counter(1).clear());
        add(1, 3);
        assertCount(3);
        restore(0, backup);
        assertCount(103);
    }

    @Test
    void a_share_that_was_reset_is_not_passed_on() throws IOException {
        start(3, seed());
        add(1, 100);
        byte[] backup = export(1);
        await(counter(1).clear());
        add(1, 0);
        restart(1);
        add(1, 3);
        restore(1, backup);
        assertCount(103);
    }

    @Test
    void an_import_on_an_empty_member_keeps_the_counts_of_later_processes() throws IOException {
        inherit(100);
        byte[] backup = export(0);
        add(1, 3);
        sim.crash(2).restoreStore(2, StoreCopy.EMPTY).isolate(2).run(SECOND).restart(2);
        restore(2, backup);
        await(sim.heal().cluster(2).join("n0"));
        assertCount(103);
        add(1, 1);
        assertCount(104);
    }

    @Test
    void an_old_state_file_does_not_undo_a_clear_and_an_import() throws IOException {
        inherit(100);
        byte[] backup = export(0);
        add(1, 3);
        sim.run(SECOND).crash(2);
        await(counter(0).clear());
        restore(0, backup);
        join(2);
        assertCount(100);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5000})
    void an_import_undoes_a_clear_that_was_concurrent_with_an_addition(int concurrent) throws IOException {
        inherit(100);
        add(0, 20);
        byte[] before = export(0);
        sim.run(SECOND).isolate(1);
        await(counter(0).clear());
        add(1, concurrent);
        sim.heal();
        assertCount(concurrent);

        add(1, 1);
        byte[] after = export(2);
        restore(0, after);
        assertCount(concurrent + 1);
        // A share that has more than the backup does not show whether the clear came before the export.
        boolean exact = concurrent < 100;
        int count = concurrent + (exact ? 121 : 21);
        for (int time = 0; time < 2; time++) {
            if (exact) {
                restore(0, before);
            } else {
                restoreInexactly(0, before);
            }
            assertCount(count);
        }
        restore(0, after);
        assertCount(count);
        await(counter(2).clear());
        assertCount(0);
    }

    @Test
    void an_import_after_a_clear_keeps_what_the_same_process_has_added_since() throws IOException {
        start(3, seed());
        add(1, 100);
        byte[] backup = export(0);
        sim.run(SECOND);
        await(counter(0).clear());
        sim.run(SECOND);
        add(1, 3);
        sim.run(SECOND).isolate(1);
        restore(0, backup);
        add(1, 4);
        sim.heal();
        assertCount(107);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_import_over_an_old_state_file_counts_nothing_twice(boolean addedSinceClear) throws IOException {
        start(3, seed());
        add(1, 100);
        sim.run(SECOND);
        await(counter(0).clear());
        sim.run(SECOND);
        if (addedSinceClear) {
            add(1, 3);
        }
        sim.run(SECOND).crash(2);
        add(1, 50);
        byte[] backup = export(0);
        add(1, 1);
        sim.isolate(2).restart(2);
        if (addedSinceClear) {
            restoreInexactly(2, backup);
        } else {
            restore(2, backup);
        }
        await(sim.heal().cluster(2).join("n0"));
        assertCount(addedSinceClear ? 54 : 51);
    }

    /** One member clears, so that no two clears can see the same count. The old state file is from before all clears. */
    @Seeded(value = 10, full = 200)
    void clears_are_exact_through_deploys_splits_kills_and_old_state_files(long seed) {
        start(4, seed);
        Random random = new Random(seed);
        long rest = 0;
        StoreCopy old = StoreCopy.EMPTY;
        for (int step = 0; step < 40; step++) {
            int node = 1 + random.nextInt(3);
            switch (random.nextInt(8)) {
                case 0 -> sim.heal().isolate(random.nextInt(4));
                case 1, 2 -> sim.heal();
                case 3 -> sim.crash(node);
                case 4 -> sim.setClock(node, Duration.ofSeconds(random.nextInt(600) - 300));
                default -> await(sim.terminate(node));
            }
            if (!sim.simulation().node(node).isUp()) {
                var _ = sim.restart(node).join(running(node));
            }
            sim.run(Duration.ofMillis(random.nextInt(3000)));
            old = step == 5 ? sim.copyStore(1) : old;
            for (int each = 3; each >= 0; each--) {
                if (each == 2 && step > 5 && random.nextInt(5) == 0) {
                    rest -= counter(0).value();
                    await(counter(0).clear());
                }
                int amount = random.nextInt(1000) - 300;
                add(each, amount);
                rest += amount;
            }
        }
        sim.heal();
        for (int node = 0; node < 4; node++) {
            await(sim.setClock(node, Duration.ZERO).cluster(node).join(running(node)));
        }
        sim.run(Duration.ofSeconds(30)).crash(1).restoreStore(1, old);
        join(1);
        assertCount(rest);
    }

    @Test
    void a_silent_keeper_delays_a_start_by_at_most_a_second() {
        start(3, seed());
        add(1, 100);
        await(sim.terminate(1));
        int keeper = entries(StateKind.FACT, "n0") > 0 ? 0 : 2;
        sim.cutLink(1, keeper);
        await(sim.restart(1).join(sim.name(2 - keeper)));
        sim.await(sim.cluster(1).ready(), Duration.ofMillis(1100));
        add(1, 1);
        assertCount(101);
    }

    /** A replaced state file returns at the end, so every acknowledged addition survives somewhere and the sum is exact. */
    @Seeded(value = 10, full = 200)
    void counts_are_exact_after_splits_kills_imports_and_old_state_files(long seed) throws IOException {
        start(5, seed);
        Random random = new Random(seed);
        List<StoreCopy> files = new ArrayList<>(List.of(StoreCopy.EMPTY));
        for (int node = 0; node < 5; node++) {
            add(node, 1);
            restart(node);
        }
        byte[] backup = export(0);
        long sum = 5;
        for (int step = 0; step < 60; step++) {
            int node = random.nextInt(5);
            int other = (node + 1 + random.nextInt(4)) % 5;
            switch (random.nextInt(12)) {
                case 0 -> sim.heal().isolate(node, other);
                case 1, 2 -> sim.heal();
                case 3 -> sim.setClock(node, Duration.ofSeconds(random.nextInt(600) - 300));
                case 4 -> sim.crash(node);
                case 5 -> {
                    files.add(sim.crash(node).copyStore(node));
                    sim.restoreStore(node, files.get(random.nextInt(files.size())));
                    sim.restart(node);
                    restore(node, backup);
                    sim.crash(node);
                }
                case 6 -> {
                    // The split falls between a request and its reply.
                    sim.after(
                            Duration.ofNanos(random.nextInt(3_000_000)),
                            () -> sim.heal().isolate(other));
                    await(sim.terminate(node));
                }
                case 7 -> await(CompletableFuture.allOf(sim.terminate(node), sim.terminate(other)));
                default -> await(sim.terminate(node));
            }
            for (int each = 0; each < 5; each++) {
                if (!sim.simulation().node(each).isUp()) {
                    var _ = sim.restart(each).join(running(each));
                }
            }
            sim.run(Duration.ofMillis(random.nextInt(3000)));
            for (int each = 0; each < 5; each++) {
                int amount = random.nextInt(1000) - 300;
                add(each, amount);
                sum += amount;
            }
        }
        sim.heal();
        for (int node = 0; node < 5; node++) {
            await(sim.setClock(node, Duration.ZERO).cluster(node).join(running(node)));
        }
        for (StoreCopy file : files) {
            sim.run(Duration.ofSeconds(30)).crash(0).restoreStore(0, file);
            join(0);
        }
        assertCount(sum);
    }

    private void start(int members, long seed) {
        sim = SimulatedClusters.of(members).seed(seed).durable().start().joinAll(LIMIT);
    }

    /** Starts three members, of which n1 holds the ticket for a count and an element. */
    private void inherit(long count) {
        start(3, seed());
        add(1, count);
        await(set(1).add("element"));
        restart(1);
    }

    private void restart(int node) {
        await(sim.terminate(node));
        join(node);
    }

    private void join(int node) {
        var _ = sim.restart(node).join(running(node));
        await(sim.cluster(node).ready());
    }

    private List<String> running(int except) {
        return sim.simulation().nodes().stream()
                .filter(node -> node.isUp() && node.index() != except)
                .map(node -> node.name())
                .toList();
    }

    private byte[] export(int node) throws IOException {
        sim.run(SECOND);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        state(node).backup().exportTo(out);
        return out.toByteArray();
    }

    private void restore(int node, byte[] backup) throws IOException {
        sim.run(SECOND);
        sim.await(() -> !"1".equals(state(node).stats().get("fetching")), LIMIT);
        await(state(node).backup().importFrom(new ByteArrayInputStream(backup), StateBackup.Existing.OVERWRITE));
    }

    private void restoreInexactly(int node, byte[] backup) {
        Throwable failure = assertThrows(CompletionException.class, () -> restore(node, backup));
        assertTrue(failure.getMessage().endsWith("[c]"), failure.getMessage());
    }

    private void assertCount(long expected) {
        sim.run(Duration.ofMinutes(1));
        for (int node = 0; node < sim.size(); node++) {
            if (sim.simulation().node(node).isUp()) {
                assertEquals(expected, counter(node).value(), "the count of n" + node);
            }
        }
    }

    private long entries(int kind, String name) {
        return sim.simulation().node(0).core().state().entries().keySet().stream()
                .filter(id -> id.kind() == kind && id.collection().equals(name))
                .count();
    }

    private void add(int node, long amount) {
        await(counter(node).add(amount));
    }

    private void await(CompletableFuture<?> future) {
        sim.await(future, LIMIT);
    }

    private State.SharedCounter counter(int node) {
        return state(node).counter("c");
    }

    private State.SharedSet<String> set(int node) {
        return state(node).set("s", Codec.TEXT);
    }

    private State state(int node) {
        return sim.cluster(node).state().confirmedBy(0);
    }
}
