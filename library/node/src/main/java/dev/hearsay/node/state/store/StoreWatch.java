package dev.hearsay.node.state.store;

import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.NodeLoop;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Waits for a {@link StateStore}, and treats a disk that hangs as one that refuses. If the oldest wait lasts too long, all
 * waits fail, and so do later ones, until the store answers again.
 *
 * <p>Time is counted in ticks, so a pause of the process counts as one. A change for which nobody waits gets a wait at the
 * next tick, so a member that only receives writes notices the fault too. On the loop; the store answers on any thread.
 */
public final class StoreWatch {
    private static final long TICK_NANOS = 1_000_000_000;

    /** The first tick comes within a second, so a partner hears the refusal before its write fails after 10 s. */
    private static final int MAX_TICKS = 7;

    /** A large batch gets one more tick for so many bytes, which a slow disk writes in that time. A guess. */
    private static final long BYTES_PER_TICK = 4 << 20;

    private final StateStore store;
    private final NodeLoop loop;
    private long changedBytes;
    private boolean ticking;

    /** Guarded by this object, like the fields below. */
    private final SequencedSet<Wait> open = new LinkedHashSet<>();

    private long savedBytes;
    private boolean hangs;

    public StoreWatch(StateStore store, NodeLoop loop) {
        this.store = store;
        this.loop = loop;
    }

    /** See {@link StateStore#admit}. */
    public void admit() {
        store.admit();
    }

    /** Notes that the store has been given a change of about that size. */
    public void onChanged(long bytes) {
        changedBytes += bytes;
        scheduleTick();
    }

    /** See {@link StateStore#whenKept}. */
    public void whenKept(Consumer<@Nullable IOException> done) {
        begin(done, store::whenKept);
    }

    /** See {@link StateStore#whenDeleted}. */
    public void whenDeleted(Consumer<@Nullable IOException> done) {
        begin(done, store::whenDeleted);
    }

    private void begin(Consumer<@Nullable IOException> done, Consumer<Wait> ask) {
        Wait wait = new Wait(done, changedBytes);
        if (tryOpen(wait)) {
            scheduleTick();
            ask.accept(wait);
        } else {
            wait.fail();
        }
    }

    private synchronized boolean tryOpen(Wait wait) {
        return !hangs && open.add(wait);
    }

    private void scheduleTick() {
        if (!ticking && !loop.stopped()) {
            ticking = true;
            loop.schedule(this::onTick, TICK_NANOS);
        }
    }

    private void onTick() {
        ticking = false;
        if (loop.stopped()) {
            return;
        }
        if (hasUnwatchedChanges()) {
            whenKept(failure -> {});
        } else {
            takeOverdue().forEach(Wait::fail);
        }
    }

    private synchronized boolean hasUnwatchedChanges() {
        return open.isEmpty() && savedBytes < changedBytes;
    }

    private synchronized List<Wait> takeOverdue() {
        if (open.isEmpty()) {
            return List.of();
        }
        Wait oldest = open.getFirst();
        if (oldest.ticksLeft < 0) {
            // Its batch may have all changes so far.
            oldest.ticksLeft = MAX_TICKS + (changedBytes - savedBytes) / BYTES_PER_TICK;
        }
        if (oldest.ticksLeft-- > 0) {
            scheduleTick();
            return List.of();
        }
        hangs = true;
        loop.conditions()
                .raise(
                        ConditionKind.STORE_FAILING,
                        "the disk of its state store hangs, so no change is saved",
                        "repair the disk, or replace this member. It saves its changes when the disk answers again");
        List<Wait> overdue = List.copyOf(open);
        open.clear();
        return overdue;
    }

    /** Returns whether the wait's caller still lacks an answer. */
    private synchronized boolean onAnswer(Wait wait, boolean saved) {
        savedBytes = Math.max(savedBytes, wait.upToBytes);
        // A store that refuses has raised the condition itself, and will clear it.
        if (hangs && saved) {
            loop.conditions().clear(ConditionKind.STORE_FAILING);
        }
        hangs = false;
        return open.remove(wait);
    }

    private final class Wait implements Consumer<@Nullable IOException> {
        final Consumer<@Nullable IOException> done;
        final long upToBytes;

        /** Negative until a tick finds this wait to be the oldest. */
        long ticksLeft = -1;

        Wait(Consumer<@Nullable IOException> done, long upToBytes) {
            this.done = done;
            this.upToBytes = upToBytes;
        }

        @Override
        public void accept(@Nullable IOException failure) {
            if (onAnswer(this, failure == null)) {
                done.accept(failure);
            }
        }

        void fail() {
            done.accept(new IOException("the disk of the state store hangs"));
        }
    }
}
