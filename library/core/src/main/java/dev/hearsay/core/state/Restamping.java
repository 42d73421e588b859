package dev.hearsay.core.state;

import dev.hearsay.core.Event;
import dev.hearsay.core.Outbox;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Repairs the writes that a node made while its clock was ahead.
 *
 * <p>Other members refuse those writes, and the hybrid clock would go on from their stamps. Once the wall clock is set
 * back and most members agree with it, the node gives its unreplicated writes the stamps that they should have had.
 * Whatever others wrote or deleted after them therefore wins. If the members disagree, setting the clock back was the
 * mistake, and nothing changes.
 */
final class Restamping {
    private final StateContext context;
    private final StateTable table;
    private final HybridClock clock;
    private final OtherClocks others;
    private final FutureStamps future;
    private final Merging merging;
    private final UnreplicatedWrites unreplicated;
    private final Spreading spreading;
    private final OwnFacts ownFacts;
    private final Corrections corrections;

    Restamping(
            StateContext context,
            OtherClocks others,
            FutureStamps future,
            Merging merging,
            UnreplicatedWrites unreplicated,
            Spreading spreading,
            OwnFacts ownFacts,
            Corrections corrections) {
        this.context = context;
        this.table = context.table();
        this.clock = context.clock();
        this.others = others;
        this.future = future;
        this.merging = merging;
        this.unreplicated = unreplicated;
        this.spreading = spreading;
        this.ownFacts = ownFacts;
        this.corrections = corrections;
    }

    /** Reports a wrong clock, and restamps if that is due. Called each interval. */
    void onTick(long now, Outbox out) {
        others.extrapolate(now);
        others.tell(now, out);
        catchUp(now, out);
    }

    /**
     * Restamps if that is due. Call it before each merge: an own write that is still stamped ahead would give way to
     * any other.
     */
    void catchUp(long now, Outbox out) {
        long latest = future.latest(now);
        if (clock.last() <= latest || !others.agree(now)) {
            return;
        }
        others.extrapolate(now);
        others.tell(now, out);
        long aheadMillis = HybridClock.millis(clock.last()) - clock.wallMillis(now);
        clock.restart();
        table.entries().values().forEach(future.seen()::note);
        write(corrections.forSetBack(now), now, out);
        List<UnreplicatedWrites.Restamped> restamped =
                unreplicated.setRight(clock, latest, others.accepted(), latest - HybridClock.at(clock.wallMillis(now)));
        for (UnreplicatedWrites.Restamped write : restamped) {
            Entry entry = write.entry();
            Origins past = write.past().origins();
            write(corrections.forRestamp(table.find(entry.id()), entry, past, write.since(), now), now, out);
            put(entry, now, out);
        }
        for (Entry entry : table.entries().values()) {
            if (entry.time() <= latest) {
                clock.witness(entry.time());
            }
        }
        ownFacts.onRestamped(latest);
        out.emit(new Event.StateStampsSet(restamped.size(), aheadMillis));
    }

    /**
     * Restores {@code before} with a stamp after that of {@code back}, a version that had given way to it and was
     * merged again.
     */
    void stand(@Nullable Entry before, Entry back, long now, Outbox out) {
        long after = back.time() + 1;
        clock.witness(after);
        put(
                before == null
                        ? back.deletedAt(after, back.writer()).from(back)
                        : before.again(after, before.writer())
                                .from(context.origin())
                                .following(before)
                                .following(back),
                now,
                out);
    }

    /**
     * Ranks a version that is not in the table below the table's, if its stamp is wrong. Returns whether it did.
     *
     * @param past includes the versions that it may have replaced
     */
    boolean demote(Entry version, Entry known, Origins past, long now, Outbox out) {
        if (!future.isWrong(version, now)) {
            return false;
        }
        write(corrections.forOvertaking(version, known, past, now), now, out);
        return merging.order().demotes(version, known);
    }

    private void write(List<Entry> entries, long now, Outbox out) {
        for (Entry entry : entries) {
            unreplicated.wrote(table.find(entry.id()), entry, now, clock);
            put(entry, now, out);
        }
    }

    private void put(Entry entry, long now, Outbox out) {
        merging.put(entry, out);
        spreading.spread(entry, 0, now, out);
    }
}
