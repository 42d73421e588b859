package dev.hearsay.net.store;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.net.store.EntryStore.Marks;
import dev.hearsay.net.store.WriteQueue.Answer;
import dev.hearsay.net.store.WriteQueue.Step;
import dev.hearsay.net.store.WriteQueue.Waiter;
import dev.hearsay.net.store.WriteQueue.Write;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Stands in for the writer's thread and the disk, in virtual time. Like the thread, it sleeps until its time or a wake-up. */
final class VirtualWriter {
    enum Disk {
        WORKING,
        /** Takes only deletions. */
        FULL,
        BROKEN
    }

    final Map<EntryId, Entry> file = new HashMap<>();
    final WriteQueue queue;
    Marks marks = Marks.NONE;
    Disk disk = Disk.WORKING;
    long writeNanos = TimeUnit.MILLISECONDS.toNanos(1);
    int writes;
    int tidyings;

    /** The clock wraps around during a test. */
    private long now = Long.MAX_VALUE - TimeUnit.SECONDS.toNanos(10);

    private final Upkeep upkeep = new Upkeep(now);
    private long restingSince = now;

    /** The end of the write that is under way, or else of the sleep. */
    private long due = now;

    private @Nullable Write writing;

    VirtualWriter() {
        queue = new WriteQueue(marks, file::containsKey, upkeep, now);
    }

    void change(EntryId id, @Nullable Entry after) {
        wakeIf(queue.change(id, after));
    }

    void synced(long stamp) {
        wakeIf(queue.setSynced(stamp));
    }

    void add(Waiter waiter) {
        queue.add(waiter);
        wakeIf(true);
    }

    void close() {
        queue.close();
        wakeIf(true);
    }

    private void wakeIf(boolean wake) {
        if (wake && writing == null) {
            due = now;
        }
    }

    void run(long nanos) {
        long end = now + nanos;
        while (queue.state() != WriteQueue.State.ENDED && due - end <= 0) {
            now = due;
            if (writing != null) {
                carryOut(queue.onResult(writing, store(writing), now));
            } else {
                long sleep = queue.sleepNanos(restingSince, now);
                if (sleep > 0) {
                    due = now + sleep;
                } else {
                    carryOut(queue.begin(now));
                }
            }
        }
        now = end;
    }

    private void carryOut(Step step) {
        if (step instanceof Write write) {
            writing = write;
            due = now + writeNanos;
            return;
        }
        writing = null;
        Answer answer = (Answer) step;
        if (answer.ofAll() != null) {
            queue.onFailureReported(answer.batch(), now);
        }
        answer.deliver();
        if (upkeep.mayTidy(now)) {
            tidyings++;
            upkeep.onTidied(false, now);
        }
        upkeep.onCompacted(false);
        restingSince = now;
        if (step.batch().last()) {
            queue.end().waiters().forEach(waiter -> waiter.done().accept(new IOException("closed")));
        }
    }

    private @Nullable IOException store(Write write) {
        writes++;
        boolean grows = write.changes().values().stream()
                .anyMatch(change -> change.isPresent() && !change.get().deleted());
        if (disk == Disk.BROKEN || (disk == Disk.FULL && grows)) {
            return new IOException("the disk is " + disk);
        }
        write.changes().forEach((id, change) -> file.compute(id, (same, before) -> change.orElse(null)));
        marks = write.batch().marks();
        return null;
    }
}
