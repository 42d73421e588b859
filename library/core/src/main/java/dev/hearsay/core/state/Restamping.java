package dev.hearsay.core.state;

import dev.hearsay.core.Event;
import dev.hearsay.core.Outbox;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Brings a node back whose clock was ahead for a while. Others refuse what it has written then, and its hybrid clock would go on from there.
 * When the clock has been set back, and those of most members agree with it, the node writes what only it has anew, with the stamps that it
 * would have had: so whatever others have written or deleted meanwhile stands. If they do not agree, it is the setting back that was wrong,
 * and all stays as it is.
 */
final class Restamping {
    private final StateTable table;
    private final HybridClock clock;
    private final OtherClocks others;
    private final FutureStamps future;
    private final Merging merging;
    private final UnreplicatedWrites unreplicated;
    private final Spreading spreading;

    Restamping(
            StateContext context,
            OtherClocks others,
            FutureStamps future,
            Merging merging,
            UnreplicatedWrites unreplicated,
            Spreading spreading) {
        this.table = context.table();
        this.clock = context.clock();
        this.others = others;
        this.future = future;
        this.merging = merging;
        this.unreplicated = unreplicated;
        this.spreading = spreading;
    }

    /** Looks whether there is anything to do; each interval. */
    void onTick(long now, Outbox out) {
        others.tell(now, out);
        catchUp(now, out);
    }

    /** Restamps if that is due. It has to precede each merge: an own write with a stamp that is still ahead would give way to any other. */
    void catchUp(long now, Outbox out) {
        long latest = future.latest(now);
        if (clock.last() <= latest || !others.agree(now)) {
            return;
        }
        others.tell(now, out);
        long aheadMillis = HybridClock.millis(clock.last()) - clock.wallMillis(now);
        List<Entry> anew = unreplicated.setRight(clock, latest);
        anew.forEach(entry -> put(entry, now, out));
        long last = 0;
        for (Entry entry : table.entries().values()) {
            long time = Math.max(entry.stamp(), entry.time());
            last = time <= latest ? Math.max(last, time) : last;
        }
        clock.goBackTo(last);
        out.emit(new Event.StateStampsSet(anew.size(), aheadMillis));
    }

    /** A version has come back that had given way to what was here until now: that stands, with a stamp behind the other's. */
    void stand(@Nullable Entry before, Entry back, long now, Outbox out) {
        long after = back.time() + 1;
        clock.witness(after);
        put(before == null ? back.deletedAt(after, back.writer()) : before.again(after, before.writer()), now, out);
    }

    private void put(Entry entry, long now, Outbox out) {
        merging.put(entry, out);
        spreading.spread(entry, 0, now, out);
    }
}
