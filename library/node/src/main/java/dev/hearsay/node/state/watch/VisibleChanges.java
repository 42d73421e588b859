package dev.hearsay.node.state.watch;

import dev.hearsay.core.Event;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.node.feature.FeatureContext;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the changes that a reader would see: those that writes make, and those that time makes. One timer serves all
 * expiries. A member has this from its first watcher on. On the loop.
 */
final class VisibleChanges {
    /** Expiries in one turn, so that many at once do not hold up the loop. A guess. */
    private static final int EXPIRY_BATCH = 1024;

    /** The clock counts milliseconds, so two calculations of the same moment can differ by this much. */
    private static final long ROUNDING_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long MAX_SLEEP_MILLIS = TimeUnit.DAYS.toMillis(1);

    private final FeatureContext context;
    private final Consumer<StateNews.Changed> news;
    private final Runnable onTimer;
    private final Expiries data;
    private final Expiries facts;

    private boolean indexed;
    private @Nullable Runnable cancelTimer;
    private long timerDue;

    /**
     * Reports expiries from this moment on. Any thread.
     *
     * @param onTimer has to call {@link #followTime}
     */
    VisibleChanges(FeatureContext context, Consumer<StateNews.Changed> news, Runnable onTimer) {
        this.context = context;
        this.news = news;
        this.onTimer = onTimer;
        this.data = new Expiries(context::poolMillis);
        this.facts = new Expiries(context::factMillis);
    }

    private Expiries expiries(Entry entry) {
        return entry.id().kind() == StateKind.FACT ? facts : data;
    }

    private void index(SharedState core) {
        indexed = true;
        core.entries().values().forEach(entry -> expiries(entry).addExisting(entry));
    }

    /** @param watched false if nobody listens, so that only the expiries have to be kept up to date */
    void onChanged(Event.StateChanged event, SharedState core, boolean watched) {
        Entry before = event.before();
        Entry after = event.after();
        if (!indexed) {
            index(core);
            if (before != null) {
                expiries(before).addExisting(before);
            }
        }
        if (after != null) {
            expiries(after).addNew(after);
        }
        if (watched) {
            report(event, core);
        }
        if (before != null) {
            expiries(before).remove(before);
        }
    }

    private void report(Event.StateChanged event, SharedState core) {
        Entry subject = event.after() != null ? event.after() : event.before();
        if (subject != null) {
            // Watchers hear of a set's elements, not of each member's additions.
            long owner = subject.id().kind() == StateKind.SET ? 0 : subject.id().owner();
            new StateChanges(core.replica(), entry -> expiries(entry).isVisible(entry))
                    .tell(event, core.entries(), change -> news.accept(new StateNews.Changed(change, owner)));
        }
    }

    /** Reports what has expired, or holds again because the clock has stepped back, and sets the timer. */
    void followTime(SharedState core) {
        if (!indexed) {
            index(core);
        }
        boolean dataSteppedBack = data.readClock();
        if (facts.readClock() || dataSteppedBack) {
            for (Entry entry : core.entries().values()) {
                if (expiries(entry).addExisting(entry)) {
                    report(new Event.StateChanged(null, entry, 0), core);
                }
            }
        }
        if (millisUntilNext() <= 0) {
            expire(EXPIRY_BATCH, core);
        }
        if (millisUntilNext() != Long.MAX_VALUE) {
            wakeIn(TimeUnit.MILLISECONDS.toNanos(Math.max(0, Math.min(millisUntilNext(), MAX_SLEEP_MILLIS))));
        }
    }

    private long millisUntilNext() {
        return Math.min(data.millisUntilNext(), facts.millisUntilNext());
    }

    private void expire(int most, SharedState core) {
        Consumer<Entry> asDeletion = entry -> report(new Event.StateChanged(entry, entry.expiryTombstone(), 0), core);
        data.expire(most, asDeletion);
        facts.expire(most, asDeletion);
    }

    private void wakeIn(long nanos) {
        long due = context.loop().nanoTime() + nanos;
        if (cancelTimer == null || timerDue - due > ROUNDING_NANOS) {
            stop();
            timerDue = due;
            cancelTimer = context.loop().schedule(this::wake, nanos);
        }
    }

    private void wake() {
        cancelTimer = null;
        onTimer.run();
    }

    void stop() {
        if (cancelTimer != null) {
            cancelTimer.run();
        }
    }

    /** Reports all expiries that are due, and returns a reader of what is visible after them, for any thread. */
    StateChanges freeze(SharedState core) {
        followTime(core);
        expire(Integer.MAX_VALUE, core);
        long dataTime = data.time();
        long factTime = facts.time();
        return new StateChanges(
                core.replica(), entry -> entry.holds(entry.id().kind() == StateKind.FACT ? factTime : dataTime));
    }
}
