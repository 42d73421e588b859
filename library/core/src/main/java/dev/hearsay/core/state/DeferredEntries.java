package dev.hearsay.core.state;

import dev.hearsay.core.Outbox;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Holds back stored entries that are stamped ahead of the clock, until the clock has caught up with them.
 *
 * <p>The usual cause is a machine without a battery, which starts with its clock behind. A value that was written under
 * the same id since this process began wins over the stored one.
 */
final class DeferredEntries {
    /**
     * A deferred entry.
     *
     * @param own whether an earlier process of this node wrote it, so that no other member may have it
     */
    private record Waiting(Entry entry, boolean own) {}

    /** How far synchronized clocks may differ. A guess. */
    private static final long SYNCHRONIZED_MILLIS = 250;

    private final StateContext context;
    private final FutureStamps future;
    private final VersionOrder order;
    private final UnreplicatedWrites unreplicated;
    private final Restamping restamping;
    private final EntryReceiver receiver;
    private final Map<EntryId, Waiting> waiting = new TreeMap<>();
    private final Set<Long> predecessors = new TreeSet<>();

    /**
     * For ids that wait, the greatest stamp that was replaced, or arrived before its time. Members had taken stamps of the wrong clock, up to
     * the allowed skew, so such a version may be older than this process.
     */
    private final Map<EntryId, Long> earlyStamps = new TreeMap<>();

    /** How far origins had got beyond the time at which this process began. */
    private final Origins stored = new Origins();

    private long since;

    /** Whether other members had stamps that are ahead too, so that this clock may well be the wrong one. */
    private boolean accepted;

    DeferredEntries(
            StateContext context,
            FutureStamps future,
            VersionOrder order,
            UnreplicatedWrites unreplicated,
            Restamping restamping,
            EntryReceiver receiver) {
        this.context = context;
        this.future = future;
        this.order = order;
        this.unreplicated = unreplicated;
        this.restamping = restamping;
        this.receiver = receiver;
    }

    /** Notes when this process restores its store, the replica numbers of those before it, and when they were last in sync. */
    void begin(Set<Long> own, long inStep, long now) {
        accepted = inStep > future.latest(now);
        predecessors.addAll(own);
        since = now;
    }

    /** Notes the stamp of a version that the store once had. */
    void onErased(long origin, long stamp, long now) {
        if (stamp > HybridClock.at(context.clock().wallMillis(now))) {
            stored.note(origin, stamp);
        }
    }

    /** Defers an entry if it is ahead of the clock, and returns whether it did. */
    boolean waits(Entry entry, boolean own, long now) {
        if (entry.time() > HybridClock.at(context.clock().wallMillis(now))) {
            stored.note(entry);
        }
        boolean ahead = future.isAhead(entry, now);
        if (ahead) {
            waiting.put(entry.id(), new Waiting(entry, own));
            accepted |= !own;
            if (entry.replaced() <= future.latest(now)) {
                earlyStamps.put(entry.id(), entry.replaced());
                context.clock().witness(entry.replaced());
            }
        }
        return ahead;
    }

    /** Returns an own write, ranked above any entry that waits under its id. The store keeps only the write. */
    Entry aboveWaiting(Entry write) {
        Waiting later = waiting.get(write.id());
        return later == null ? write : write.above(later.entry);
    }

    /** See {@link SharedState#isProvisional}. */
    boolean outranks(Entry version) {
        Waiting later = accepted ? waiting.get(version.id()) : null;
        return later != null && version.id().kind() == StateKind.MAP && order.supersedes(later.entry, version);
    }

    /** Returns whether a waiting entry has deleted or overwritten this version, which therefore must not come back meanwhile. */
    boolean replaces(Entry version, long now) {
        Waiting later = waiting.isEmpty() ? null : waiting.get(version.id());
        if (later == null || !later.entry.supersedes(version) || future.isAhead(version, now)) {
            return false;
        }
        // Members state their facts again after a wrong clock. A correction may be gone before the clock catches up.
        if (version.intact() && (version.id().kind() == StateKind.FACT || order.supersedes(version, later.entry))) {
            waiting.remove(version.id());
            earlyStamps.remove(version.id());
            return false;
        }
        // Once the table has a new version, a greater one may have overwritten that.
        if (context.table().find(version.id()) == null
                && version.stamp() > HybridClock.at(context.clock().wallMillis(now) + SYNCHRONIZED_MILLIS)
                && (version.stamp() <= future.latest(since) || future.isAlmostAhead(version, now))) {
            earlyStamps.merge(version.id(), version.stamp(), Math::max);
        }
        return !isNew(version, now);
    }

    /** Learns of old versions that the store does not show, unless the vector might include successors of a new one. */
    void onVersionVector(Entry vector) {
        if (waiting.keySet().stream()
                .noneMatch(id -> StateKind.isData(id.kind()) && context.table().find(id) != null)) {
            stored.note(vector);
        }
    }

    /** Returns the deferred entries. */
    List<Entry> waiting() {
        return waiting.values().stream().map(Waiting::entry).toList();
    }

    /** Merges the entries that the clock has caught up with. Called each interval. */
    void onTick(long now, Outbox out) {
        if (waiting.isEmpty()) {
            return;
        }
        StateTable table = context.table();
        List<Waiting> due = new ArrayList<>(waiting.values());
        due.removeIf(each -> each.entry.time() >= future.latest(now));
        for (Waiting each : due) {
            waiting.remove(each.entry.id());
            Entry known = table.find(each.entry.id());
            Entry newer = known != null && order.supersedes(each.entry, known) && isNew(known, now) ? known : null;
            long early = earlyStamps.getOrDefault(each.entry.id(), 0L);
            earlyStamps.remove(each.entry.id());
            // A copy of the newer version with a greater stamp would override changes that have not arrived yet.
            if (newer != null && newer.stamp() > early && restamping.demote(each.entry, newer, stored, now, out)) {
                Merging.setAsideOvertaken(each.entry, out);
                continue;
            }
            receiver.receive(null, each.entry, StateFrame.Pushed.OLD, now, out);
            if (newer != null) {
                receiver.receive(
                        null,
                        newer.again(each.entry.time() + 1, newer.writer())
                                .from(context.origin())
                                .following(each.entry),
                        0,
                        now,
                        out);
            } else if (each.own && table.find(each.entry.hash()) != null) {
                unreplicated.left(each.entry);
            }
        }
    }

    /** A restamped version may have overwritten a new one in the table, so then only its origin counts. */
    private boolean isStored(Entry version) {
        return context.table().find(version.id()) == null
                ? stored.includes(version)
                : version.issued() <= stored.last(version.origin());
    }

    /** Returns whether the entry was written since this process began. */
    private boolean isNew(Entry known, long now) {
        return known.writer() == context.replica()
                || (!predecessors.contains(known.writer())
                        && (!isStored(known) || future.hasEarlierRelease(now))
                        && known.stamp() > earlyStamps.getOrDefault(known.id(), 0L)
                        && known.stamp() > HybridClock.at(context.clock().wallMillis(since)));
    }
}
