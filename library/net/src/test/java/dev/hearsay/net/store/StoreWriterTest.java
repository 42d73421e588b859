package dev.hearsay.net.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.StoreOverrun;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.net.Await;
import dev.hearsay.net.store.EntryStore.Kept;
import dev.hearsay.net.store.EntryStore.Marks;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.ConditionList;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StoreWriterTest {
    private static final EntryId ID = new EntryId(StateKind.MAP, "m", Bytes.EMPTY, 0);

    /** A disk that writes when the test lets it. */
    private static final class SlowDisk implements EntryStore {
        final Semaphore allowed = new Semaphore(0);
        final List<Map<EntryId, Optional<Entry>>> written = new ArrayList<>();
        volatile boolean broken;
        volatile boolean takesOnlyDeletions;
        volatile boolean mad;
        volatile boolean closed;
        volatile long missingBytes;

        @Override
        public long missingBytes() {
            return missingBytes;
        }

        @Override
        public boolean compact() {
            return false;
        }

        @Override
        public void write(Map<EntryId, Optional<Entry>> changes, Marks marks) throws IOException {
            allowed.acquireUninterruptibly();
            if (mad) {
                throw new IllegalStateException("thrown on purpose by a test");
            }
            if (broken
                    || (takesOnlyDeletions
                            && !changes.values().stream()
                                    .allMatch(each -> each.orElseThrow().deleted()))) {
                throw new IOException("no space left");
            }
            synchronized (written) {
                written.add(new LinkedHashMap<>(changes));
            }
        }

        @Override
        public boolean tidy() {
            return false;
        }

        @Override
        public boolean contains(EntryId id) {
            return id.equals(ID);
        }

        @Override
        public long bytes() {
            return 1;
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    private final SlowDisk disk = new SlowDisk();
    private final StoreWriter writer = writerWithoutFile("test");

    private static Entry entry(long stamp) {
        return Entry.of(ID, stamp, 1, 0, Bytes.EMPTY);
    }

    private CompletableFuture<@Nullable IOException> kept() {
        CompletableFuture<@Nullable IOException> kept = new CompletableFuture<>();
        writer.whenKept(kept::complete);
        return kept;
    }

    @Test
    void a_write_is_acknowledged_when_its_batch_is_on_the_disk_and_not_before() throws Exception {
        writer.start(Thread::new);
        writer.changed(ID, entry(1));
        CompletableFuture<@Nullable IOException> first = kept();
        Await.until("the disk is busy", () -> disk.allowed.hasQueuedThreads());
        assertTrue(!first.isDone());
        for (int stamp = 2; stamp <= 100; stamp++) {
            writer.changed(ID, entry(stamp));
        }
        CompletableFuture<@Nullable IOException> second = kept();
        disk.allowed.release(2);
        assertEquals(null, first.get(20, TimeUnit.SECONDS));
        assertEquals(null, second.get(20, TimeUnit.SECONDS));
        assertEquals(
                List.of(Map.of(ID, Optional.of(entry(1))), Map.of(ID, Optional.of(entry(100)))),
                disk.written,
                "what came meanwhile is one batch, and the last of it counts");
        writer.close().get(20, TimeUnit.SECONDS);
        assertTrue(disk.closed);
    }

    @Test
    void what_a_disk_refuses_is_told_and_written_when_it_takes_it_again() throws Exception {
        disk.broken = true;
        disk.allowed.release();
        writer.changed(ID, entry(1));
        CompletableFuture<@Nullable IOException> refused = kept();
        writer.start(Thread::new);
        IOException failure = refused.get(20, TimeUnit.SECONDS);
        assertEquals("no space left", failure == null ? "" : failure.getMessage());
        disk.broken = false;
        disk.allowed.release(10);
        Await.until("it is written after all", () -> writer.figures().get("store_batches") == 1);
        assertEquals(List.of(Map.of(ID, Optional.of(entry(1)))), disk.written);
        assertEquals(1, writer.figures().get("store_failures"));
        writer.close().get(20, TimeUnit.SECONDS);
    }

    @Test
    void aRefusedWriteDoesNotWaitForThePeriodicRetry() {
        disk.broken = true;
        disk.allowed.release(1000);
        writer.start(Thread::new);
        assertTimeoutPreemptively(Duration.ofSeconds(30), () -> {
            for (int stamp = 1; stamp <= 100; stamp++) {
                writer.changed(ID, entry(stamp));
                assertTrue(kept().get() != null);
            }
            disk.broken = false;
            assertEquals(null, kept().get());
            writer.close().get();
        });
    }

    @Test
    void aFailingStoreHasOneConditionAndSoNamesOneAmount() throws Exception {
        disk.missingBytes = 1;
        disk.broken = true;
        disk.allowed.release(10);
        StoreWriter tight = writerWithoutFile("tight");
        ConditionList conditions = new ConditionList("test", System::nanoTime);
        tight.reportTo(conditions, death -> {});
        assertTrue(conditions.has(ConditionKind.STORE_NEARLY_FULL));

        tight.changed(ID, entry(1));
        tight.start(Thread::new);
        tight.close().get(20, TimeUnit.SECONDS);

        assertTrue(conditions.has(ConditionKind.STORE_FAILING));
        assertFalse(conditions.has(ConditionKind.STORE_NEARLY_FULL));
    }

    @Test
    void nobody_waits_for_a_writer_that_has_failed() throws Exception {
        disk.allowed.release(10);
        disk.mad = true;
        writer.start(Thread::new);
        writer.changed(ID, entry(1));
        assertTrue(kept().get(20, TimeUnit.SECONDS) != null);
        Await.until("it has ended", () -> disk.closed);
        writer.changed(ID, entry(2));
        assertTrue(kept().get(20, TimeUnit.SECONDS) != null, "nor for what comes later");
        writer.close().get(20, TimeUnit.SECONDS);
    }

    private void comeAndGo(int from, int to) {
        for (int key = from; key < to; key++) {
            EntryId id = new EntryId(StateKind.MAP, "m", Bytes.of("key" + key), 0);
            writer.changed(id, Entry.of(id, 1, 1, 0, Bytes.EMPTY));
            writer.changed(id, null);
        }
    }

    @Test
    void entriesThatComeAndGoWhileTheDiskFailsLeaveNothingBehind() throws Exception {
        disk.broken = true;
        disk.allowed.release(100);
        writer.changed(ID, entry(1));
        comeAndGo(0, 1000);
        writer.start(Thread::new);
        assertTrue(kept().get(20, TimeUnit.SECONDS) != null);
        long pending = writer.figures().get("store_pending");
        disk.broken = false;
        writer.close().get(20, TimeUnit.SECONDS);
        assertEquals(List.of(Map.of(ID, Optional.of(entry(1)))), disk.written);
        assertEquals(1, pending);
    }

    @Test
    void entriesThatComeAndGoWhileTheDiskHangsAreBounded() {
        comeAndGo(0, 2 * StoreWriter.MAX_WAITING);
        assertEquals(StoreWriter.MAX_WAITING, writer.figures().get("store_pending"));
    }

    @Test
    void onlyADeletionIsAcknowledgedWhenTheDiskTakesNothingElse() throws Exception {
        EntryId other = new EntryId(StateKind.MAP, "other", Bytes.EMPTY, 0);
        disk.takesOnlyDeletions = true;
        disk.allowed.release(100);
        writer.changed(other, Entry.of(other, 1, 1, 0, Bytes.EMPTY));
        CompletableFuture<@Nullable IOException> put = kept();
        writer.changed(ID, entry(1).deletedAt(2, 1));
        CompletableFuture<@Nullable IOException> deletion = new CompletableFuture<>();
        writer.whenDeleted(deletion::complete);
        writer.start(Thread::new);
        assertTrue(put.get(20, TimeUnit.SECONDS) != null);
        assertEquals(null, deletion.get(20, TimeUnit.SECONDS));
        writer.close().get(20, TimeUnit.SECONDS);
        assertEquals(List.of(Map.of(ID, Optional.of(entry(1).deletedAt(2, 1)))), disk.written);
    }

    @Test
    void refusedDeletionThatIsOverwrittenIsNotAcknowledged() throws Exception {
        EntryId other = new EntryId(StateKind.MAP, "other", Bytes.EMPTY, 0);
        disk.broken = true;
        writer.changed(ID, entry(1).deletedAt(2, 1));
        writer.start(Thread::new);
        Await.until("the disk is busy", () -> disk.allowed.hasQueuedThreads());
        CompletableFuture<@Nullable IOException> deletion = new CompletableFuture<>();
        writer.whenDeleted(deletion::complete);
        writer.changed(ID, entry(3));
        writer.changed(other, Entry.of(other, 1, 1, 0, Bytes.EMPTY).deletedAt(2, 1));
        disk.allowed.release();
        Await.until("it has refused", () -> writer.figures().get("store_failures") == 1);
        disk.takesOnlyDeletions = true;
        disk.broken = false;
        disk.allowed.release(100);
        assertTrue(deletion.get(20, TimeUnit.SECONDS) != null);
        writer.close().get(20, TimeUnit.SECONDS);
    }

    @Test
    void anInterruptedWriterReportsItsDeath() throws Exception {
        writer.start(task -> new Thread(() -> {
            Thread.currentThread().interrupt();
            task.run();
        }));
        Await.until("it has ended", () -> disk.closed);
        CompletableFuture<Throwable> death = new CompletableFuture<>();
        writer.reportTo(new ConditionList("test", System::nanoTime), death::complete);
        assertTrue(death.get(20, TimeUnit.SECONDS).getCause() instanceof InterruptedException);
    }

    @Test
    void closing_writes_what_still_waits() throws Exception {
        writer.changed(ID, null);
        writer.start(Thread::new);
        disk.allowed.release(10);
        writer.close().get(20, TimeUnit.SECONDS);
        assertEquals(List.of(Map.of(ID, Optional.empty())), disk.written);
    }

    @Test
    void own_writes_are_refused_when_too_many_wait_for_the_disk() {
        for (int i = 0; i < StoreWriter.MAX_WAITING; i++) {
            writer.admit();
            writer.whenKept(failure -> {});
        }
        assertThrows(StoreOverrun.class, writer::admit);
    }

    private StoreWriter writerWithoutFile(String name) {
        return new StoreWriter(
                name, disk, new Kept(List.of(), Marks.NONE, 0), new StoreConditions(name, null, () -> false, ""));
    }
}
