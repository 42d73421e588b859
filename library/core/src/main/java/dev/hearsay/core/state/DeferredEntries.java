package dev.hearsay.core.state;

import dev.hearsay.core.Outbox;
import java.util.ArrayList;
import java.util.List;

/**
 * What an earlier process of this member has left, and is stamped ahead of the clock: as a rule because a machine without a battery starts
 * with a clock that is behind. It comes in as soon as the clock allows. What has been written in its place since this process began, stands.
 */
final class DeferredEntries {
    /**
     * An entry that waits.
     *
     * @param own whether an earlier process of this node has written it, and perhaps nobody else has it
     */
    private record Waiting(Entry entry, boolean own) {}

    private final StateContext context;
    private final FutureStamps future;
    private final UnreplicatedWrites unreplicated;
    private final EntryReceiver receiver;
    private final List<Waiting> waiting = new ArrayList<>();
    private long since;

    DeferredEntries(
            StateContext context, FutureStamps future, UnreplicatedWrites unreplicated, EntryReceiver receiver) {
        this.context = context;
        this.future = future;
        this.unreplicated = unreplicated;
        this.receiver = receiver;
    }

    /** Keeps an entry for later if it has to wait. */
    boolean waits(Entry entry, boolean own, long now) {
        since = now;
        return future.isAhead(entry, now) && waiting.add(new Waiting(entry, own));
    }

    /** Those that wait. */
    List<Entry> waiting() {
        return waiting.stream().map(Waiting::entry).toList();
    }

    /** Takes what the clock allows by now; each interval. */
    void onTick(long now, Outbox out) {
        if (waiting.isEmpty()) {
            return;
        }
        StateTable table = context.table();
        List<Waiting> due = new ArrayList<>(waiting);
        due.removeIf(each -> each.entry.time() >= future.latest(now));
        waiting.removeAll(due);
        for (Waiting each : due) {
            Entry known = table.find(each.entry.id());
            Entry newer = known != null && each.entry.supersedes(known) && isNew(known) ? known : null;
            receiver.receive(null, each.entry, StateFrame.Pushed.OLD, now, out);
            if (newer != null) {
                receiver.receive(null, newer.again(each.entry.time() + 1, newer.writer()), 0, now, out);
            } else if (each.own && table.find(each.entry.hash()) != null) {
                unreplicated.left(each.entry);
            }
        }
    }

    /** Whether it was written since this process began. */
    private boolean isNew(Entry known) {
        return known.writer() == context.replica()
                || known.stamp() > HybridClock.at(context.clock().wallMillis(since));
    }
}
