package dev.hearsay.net.store;

import static dev.hearsay.net.store.WriteQueue.MARK_NANOS;
import static dev.hearsay.net.store.WriteQueue.PACE_NANOS;
import static dev.hearsay.net.store.WriteQueue.RETRY_NANOS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.net.store.VirtualWriter.Disk;
import dev.hearsay.net.store.WriteQueue.State;
import dev.hearsay.net.store.WriteQueue.Waiter;
import dev.hearsay.seeds.Seeded;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteQueueTest {
    /** How long a write takes on a disk that is not slow. */
    private static final long TICK_NANOS = 1_000_000;

    private static final int KEYS = 5;

    private final VirtualWriter writer = new VirtualWriter();

    /** The whole state after each change. */
    private final List<Map<EntryId, Entry>> history = new ArrayList<>(List.of(Map.of()));

    private final List<Reply> answers = new ArrayList<>();

    private static final class Reply {
        boolean given;

        @Nullable IOException failure;
    }

    @Seeded(50)
    void answersAreTrueAndTheFileCatchesUp(long seed) {
        Random random = new Random(seed);
        for (int phase = 0; phase < 10; phase++) {
            for (int i = 0; i < 100; i++) {
                if (random.nextInt(4) == 0) {
                    writer.disk = Disk.values()[random.nextInt(Disk.values().length)];
                    writer.writeNanos = random.nextInt(8) == 0 ? 2000 * TICK_NANOS : TICK_NANOS;
                }
                act(random);
                pause(random);
            }
            writer.disk = Disk.WORKING;
            writer.writeNanos = TICK_NANOS;
            writer.run(2000 * TICK_NANOS + RETRY_NANOS + 10 * TICK_NANOS);
            assertEquals(state(), writer.file);
            assertEquals(State.HEALTHY, writer.queue.state());
            assertTrue(answers.stream().allMatch(reply -> reply.given));
        }
        act(random);
        writer.synced(history.size());
        writer.close();
        writer.run(2 * TICK_NANOS);
        assertEquals(State.ENDED, writer.queue.state());
        assertEquals(state(), writer.file);
        assertEquals(history.size(), writer.marks.synced());
    }

    /** A round may begin between a change and its caller's wait. */
    private void act(Random random) {
        int key = random.nextInt(KEYS);
        switch (random.nextInt(6)) {
            case 0 -> put(key);
            case 1 -> change(id(key), null);
            case 2 -> writer.synced(history.size());
            case 3 -> {
                put(key);
                pause(random);
                whenKept();
            }
            default -> {
                delete(key);
                pause(random);
                whenDeleted(key);
            }
        }
    }

    private void pause(Random random) {
        if (random.nextBoolean()) {
            writer.run(random.nextInt(random.nextInt(10) == 0 ? 3000 : 4) * TICK_NANOS);
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            WORKING, HEALTHY,        true,  true
            FULL,    DELETIONS_ONLY, false, true
            BROKEN,  FAILING,        false, false
            """)
    void diskDecidesStateAndAnswers(Disk disk, State state, boolean putKept, boolean deletionKept) {
        writer.disk = disk;
        put(0);
        var put = whenKept();
        delete(1);
        var deletion = whenDeleted(1);
        writer.run(2 * TICK_NANOS);
        assertEquals(state, writer.queue.state());
        assertEquals(putKept, answer(put) == null);
        assertEquals(deletionKept, answer(deletion) == null);
    }

    @Test
    void changesOfOtherMembersCostTenWritesASecond() {
        for (int i = 0; i < 10_000; i++) {
            put(i % KEYS);
            writer.run(TICK_NANOS);
        }
        assertEquals(100, writer.writes, 1);
    }

    @Test
    void idleWriterWakesForAChangeAndSyncsItSoon() {
        writer.run(Upkeep.TIDY_NANOS / 2);
        put(0);
        writer.run(PACE_NANOS);
        assertEquals(state(), writer.file);
        assertEquals(0, writer.tidyings);
        writer.run(Upkeep.TIDY_NANOS / 2);
        assertEquals(1, writer.tidyings);
    }

    @Test
    void markAloneIsWrittenRarely() {
        writer.synced(7);
        writer.run(MARK_NANOS - TICK_NANOS);
        assertEquals(0, writer.writes);
        writer.run(PACE_NANOS);
        assertEquals(7, writer.marks.synced());
    }

    @Test
    void failingWriterRestsLongerThanItWorks() {
        writer.disk = Disk.BROKEN;
        writer.writeNanos = 10 * TICK_NANOS;
        for (int i = 0; i < 1000; i++) {
            put(0);
            whenKept();
            writer.run(TICK_NANOS);
        }
        assertEquals(20, writer.writes);
        writer.run(100 * TICK_NANOS);
        writer.writes = 0;
        writer.run(10 * RETRY_NANOS);
        assertEquals(10, writer.writes, 1);
    }

    @Test
    void deletionOnAFullDiskSkipsTheRest() {
        writer.disk = Disk.FULL;
        put(0);
        delete(1);
        whenDeleted(1);
        writer.run(2 * TICK_NANOS);
        delete(2);
        var second = whenDeleted(2);
        writer.run(2 * TICK_NANOS);
        assertNull(answer(second));
    }

    @Test
    void overwrittenDeletionIsNotAcknowledged() {
        writer.disk = Disk.FULL;
        delete(0);
        var deletion = whenDeleted(0);
        put(0);
        delete(1);
        writer.run(2 * TICK_NANOS);
        assertNotNull(answer(deletion));
    }

    private static @Nullable IOException answer(Reply answer) {
        assertTrue(answer.given);
        return answer.failure;
    }

    private static EntryId id(int key) {
        return new EntryId(StateKind.MAP, "m", Bytes.of("key" + key), 0);
    }

    private Map<EntryId, Entry> state() {
        return history.get(history.size() - 1);
    }

    private void put(int key) {
        change(id(key), Entry.of(id(key), history.size(), 1, 0, Bytes.EMPTY));
    }

    private void delete(int key) {
        change(id(key), Entry.of(id(key), 0, 1, 0, Bytes.EMPTY).deletedAt(history.size(), 1));
    }

    private void change(EntryId id, @Nullable Entry after) {
        Map<EntryId, Entry> next = new HashMap<>(state());
        next.compute(id, (same, before) -> after);
        history.add(next);
        writer.change(id, after);
    }

    private Reply whenKept() {
        return await(
                false, IntStream.range(0, KEYS).mapToObj(WriteQueueTest::id).toList());
    }

    private Reply whenDeleted(int key) {
        return await(true, List.of(id(key)));
    }

    /** A success must mean that the file has these entries as they are at this call, or later versions. */
    private Reply await(boolean forDeletions, List<EntryId> ids) {
        int from = history.size() - 1;
        Reply answer = new Reply();
        answers.add(answer);
        writer.add(new Waiter(
                failure -> {
                    assertFalse(answer.given, "a caller is answered twice");
                    answer.given = true;
                    answer.failure = failure;
                    if (failure == null) {
                        ids.forEach(id -> assertInFile(id, history.subList(from, history.size())));
                    }
                },
                forDeletions));
        return answer;
    }

    private void assertInFile(EntryId id, List<Map<EntryId, Entry>> states) {
        Entry stored = writer.file.get(id);
        assertTrue(
                states.stream().anyMatch(state -> Objects.equals(stored, state.get(id))),
                () -> "a success, although the file has the earlier " + stored);
    }
}
