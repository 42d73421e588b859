package dev.hearsay.core.state.spread;

import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Fnv;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.dissemination.Gossip;
import dev.hearsay.core.dissemination.TokenBucket;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.ProcessId;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.merge.Chunks;
import dev.hearsay.core.state.merge.StateContext;
import dev.hearsay.core.state.table.StateTable;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Carries bulk writes through the pool in batches, over streams. The writer sends a batch to the member that
 * follows it by name, which passes it to the next, and so on. Each member sends one copy, so all get the writes at the
 * rate that one may send.
 *
 * <p>A member has one batch on its way at a time, so the answer to one is the credit for the next. If the receiver fails, the batch goes to the next on its route. If
 * the receiver is slow to answer, later batches go around it. If all are slow, the batch waits, and so
 * the link paces the writer. Whatever a member misses, it finds in an exchange.
 *
 * <p>A member that has confirmed a writer's load <i>adopts</i> it, and begins its route. That neither slows nor refuses the
 * member's own writes.
 */
final class Relay {
    /** Writes are bulk once they are half a second ahead of this rate, about half of what mail can carry. */
    private static final int BULK_BYTES_PER_SECOND = 512 << 10;

    /** How many rounds a batch may take to fill. Each batch costs a connection. A guess. */
    private static final int GATHER_ROUNDS = 5;

    /** The largest batch that every member passes on whole. */
    private static final int MAX_BATCH_BYTES = 2 * Chunks.BYTES;

    /** The size of a load's first batch. On a slow link, larger ones would hold up probes and the renewal of leases. */
    private static final int LEAST_BATCH_BYTES = 16 << 10;

    /** Batches that may wait here. Beyond that, those of other writers are left to an exchange. */
    private static final int MAX_BATCHES = 32;

    /** Entries, and the members that have yet to get them. */
    private record Batch(List<Entry> entries, List<Long> route, boolean own) {}

    private record Transfer(long receiver, Batch batch, long sentAt) {}

    private final long replica;
    private final StateTable table;
    private final Counters counters;
    private final Partners partners;
    private final Sending sending;
    private final long batchBytes;
    private final long maxHeadStart;
    private final long roundNanos;

    /** How long a batch waits for the answer to the one before, or for gossip to leave it enough of the budget. */
    private final long patienceNanos;

    private final TokenBucket writeRate = new TokenBucket(BULK_BYTES_PER_SECOND);

    /** Own and adopted writes that are in no batch yet, and their bytes. */
    private final Map<EntryId, Entry> gathered = new LinkedHashMap<>();

    private long backlog;
    private long adoptedBytes;
    private long gatheringSince;
    private long lastWriteAt;

    /** By how much a fast link lets the next batch exceed {@link #batchBytes}. The writer may be that much further ahead. */
    private long headStart;

    private boolean lastWasFull;
    private final Deque<Batch> batches = new ArrayDeque<>(0);

    /** By stream. A member has at most one. */
    private final Map<Long, Transfer> transfers = new LinkedHashMap<>();

    private long lastStream;
    private long lastSentAt;
    private long carriedBytes;

    /** How long the last answered batch took, unless a later one had overtaken it. */
    private long transferNanos;

    private long lastAnswered;

    /** The quickest transfer of this load, which stands for the round trips. */
    private long leastNanos;

    /** What the link carries before it counts as congested, judged by the last answered batch. */
    private long linkBytes;

    Relay(StateContext context, Partners partners, Sending sending) {
        StateConfig config = context.config();
        this.replica = context.replica();
        this.table = context.table();
        this.counters = context.counters();
        this.partners = partners;
        this.sending = sending;
        // A batch has to fill before a waiting writer is slowed.
        long unslowed = config.maxBacklogBytes() / 8;
        long fills = unslowed - Math.min(unslowed / 2, Chunks.BYTES / 2);
        this.batchBytes = Math.min(MAX_BATCH_BYTES, Math.min(config.bytesPerSecond() / 4, fills));
        this.maxHeadStart = config.maxBacklogBytes() / 4;
        this.roundNanos = config.roundNanos();
        this.patienceNanos = config.exchangeNanos() / 2;
    }

    /**
     * Takes an own write if it is part of a bulk load. Returns false if gossip has to spread it.
     *
     * @param room how many writes may wait. Further ones are left to an exchange, as in the {@link HotQueue}
     */
    boolean offer(Entry write, int room, long now) {
        boolean bulk = isBulk(now);
        writeRate.drain(sending.bytes(write));
        if (!bulk || partners.successors().isEmpty()) {
            return false;
        }
        // A waiting writer is slowed before two batches have gathered, however small its writes are.
        if (gathered.size() >= room && backlog() >= 2 * batchBytes) {
            counters.count(Counter.STATE_HOT_DROPPED);
        } else {
            gather(write, now);
        }
        return true;
    }

    /** Returns whether this node's writes are a bulk load. */
    boolean isBulk(long now) {
        // A writer that a slow link holds back stays below the rate, but its load goes on.
        return !writeRate.halfFull(now) || backlog - adoptedBytes >= batchBytes / 2;
    }

    /** Counts an own write that another member spreads. */
    void onWithheld(Entry write) {
        writeRate.drain(sending.bytes(write));
        carriedBytes += write.bytes();
    }

    /** Takes a write that this node has confirmed, unless as much waits as {@link #passOn} would keep. */
    void adopt(Entry write, long now) {
        if (adoptedBytes >= (long) MAX_BATCHES * MAX_BATCH_BYTES) {
            counters.count(Counter.STATE_HOT_DROPPED);
        } else if (partners.successors().size() > 1) {
            gather(write, now);
        } else {
            carriedBytes += write.bytes();
        }
    }

    private void countGathered(Entry write, long sign) {
        backlog += sign * write.bytes();
        adoptedBytes += write.writer() == replica ? 0 : sign * write.bytes();
    }

    /** Takes a write for the next batch. */
    void gather(Entry write, long now) {
        gatheringSince = gathered.isEmpty() ? now : gatheringSince;
        lastWriteAt = now;
        Entry replaced = gathered.put(write.id(), write);
        countGathered(write, 1);
        if (replaced != null) {
            countGathered(replaced, -1);
        }
        carriedBytes += write.bytes();
    }

    /** Queues a batch that this node has received and merged, for the rest of its route. */
    void passOn(StateFrame.Relayed batch) {
        carriedBytes += batch.entries().stream().mapToLong(Entry::bytes).sum();
        Batch stuck = batches.size() < MAX_BATCHES ? null : takeFirst(each -> !each.own && awaitsReceiver(each));
        if (stuck != null) {
            counters.add(Counter.STATE_HOT_DROPPED, stuck.entries.size());
        }
        if (batches.size() >= MAX_BATCHES || batch.route().size() > Gossip.MAIL + 2 * partners.live()) {
            counters.add(Counter.STATE_HOT_DROPPED, batch.entries().size());
        } else if (!batch.route().isEmpty()) {
            batches.add(new Batch(stillHeld(batch.entries()), batch.route(), false));
        }
    }

    /** Sends the next batch, if one is ready and the last was answered. */
    void send(long now, Outbox out) {
        while (!isIdle() && maySend(now)) {
            if (isDue(now) && batches.stream().noneMatch(Batch::own)) {
                batches.add(ownBatch());
            }
            Batch next = takeFirst(batch -> !awaitsReceiver(batch));
            if (next == null) {
                return;
            }
            transfer(next, now, out);
        }
    }

    private boolean isDue(long now) {
        boolean loadHasEnded = lastWasFull && now - lastWriteAt >= roundNanos / 2;
        return !gathered.isEmpty()
                && (backlog >= batchBytes + headStart / 2
                        || now - gatheringSince >= GATHER_ROUNDS * roundNanos
                        || loadHasEnded);
    }

    private @Nullable Batch takeFirst(Predicate<Batch> wanted) {
        for (Iterator<Batch> all = batches.iterator(); all.hasNext(); ) {
            Batch batch = all.next();
            if (wanted.test(batch)) {
                all.remove();
                return batch;
            }
        }
        return null;
    }

    private boolean awaitsReceiver(Batch batch) {
        return nextOn(batch.route) == null
                && partners.successors().stream().anyMatch(member -> batch.route.contains(nameHash(member)));
    }

    private boolean maySend(long now) {
        // Going around helps against one slow receiver. On a slow link it only adds to the queue, so back off.
        long patience = transfers.containsKey(lastStream)
                ? Math.max(patienceNanos, 2 * transferNanos) * transfers.size()
                : patienceNanos;
        boolean overdue = lastStream == 0 || now - lastSentAt >= patience;
        return overdue
                ? sending.budget().open(now)
                : !transfers.containsKey(lastStream) && sending.affords(batchBytes, now);
    }

    private Batch ownBatch() {
        // Each batch costs a connection, but each member on a route delays it by its whole transfer.
        long shortRoute = MAX_BATCH_BYTES / Math.max(1, partners.successors().size() / 2);
        long most = sending.isCapped() ? batchBytes : Math.max(batchBytes, shortRoute);
        long bytes = Math.min(most, Math.max(LEAST_BATCH_BYTES, linkBytes));
        long writer = gathered.values().iterator().next().writer();
        Iterable<Entry> ofWriter = () -> gathered.values().stream()
                .filter(entry -> entry.writer() == writer)
                .iterator();
        List<Entry> entries = sending.heads().firstChunk(ofWriter, bytes);
        lastWasFull = backlog >= batchBytes;
        long taken = 0;
        for (Entry entry : entries) {
            gathered.remove(entry.id());
            countGathered(entry, -1);
            taken += entry.bytes();
        }
        // It shrinks no faster than the backlog, or writers that have waited could be refused.
        headStart = Math.max(Math.max(0, headStart - taken), Math.min(maxHeadStart, bytes - batchBytes));
        List<Long> route = partners.successors().stream()
                .filter(member -> writer == replica || partners.process(member) != ProcessId.ofReplica(writer))
                .map(Relay::nameHash)
                .toList();
        return new Batch(entries, route, true);
    }

    private void transfer(Batch batch, long now, Outbox out) {
        Member next = nextOn(batch.route);
        // Its registers may have grown since it was made.
        List<Entry> entries =
                sending.heads().firstChunk(stillHeld(batch.entries), Math.max(MAX_BATCH_BYTES, 2 * batchBytes));
        if (next == null || entries.isEmpty()) {
            counters.add(Counter.STATE_HOT_DROPPED, entries.size());
            return;
        }
        long receiver = nameHash(next);
        List<Long> rest = batch.route.stream().filter(name -> name != receiver).toList();
        if (transfers.isEmpty() && (lastStream == 0 || now - lastSentAt >= transferNanos + patienceNanos)) {
            // At the start of a load, the link counts as slow until it proves otherwise.
            transferNanos = patienceNanos / 2;
            leastNanos = Long.MAX_VALUE;
        }
        lastStream = sending.request(next.address(), new StateFrame.Relayed(entries, rest), out);
        lastSentAt = now;
        transfers.put(lastStream, new Transfer(receiver, new Batch(entries, rest, batch.own), now));
    }

    /** Returns this node's nearest successor on a route that owes it no answer; null if there is none. */
    private @Nullable Member nextOn(List<Long> route) {
        for (Member member : partners.successors()) {
            long name = nameHash(member);
            if (route.contains(name) && transfers.values().stream().noneMatch(open -> open.receiver == name)) {
                return member;
            }
        }
        return null;
    }

    /** Returns the table's own copies of these entries, so nothing that was refused or replaced is passed on. */
    private List<Entry> stillHeld(List<Entry> entries) {
        return table.findAll(entries.stream().map(Entry::hash).toList());
    }

    private static long nameHash(Member member) {
        return Fnv.text(Fnv.START, member.name());
    }

    /** Notes that a stream was answered or has failed. */
    void onEnded(long stream, boolean answered, long now) {
        Transfer ended = transfers.remove(stream);
        if (ended != null && !answered) {
            batches.addFirst(ended.batch);
        } else if (ended != null && stream > lastAnswered) {
            lastAnswered = stream;
            transferNanos = now - ended.sentAt;
            double bytes = (double)
                    ended.batch.entries.stream().mapToLong(Entry::bytes).sum();
            leastNanos = Math.min(leastNanos, transferNanos);
            linkBytes = (long) (bytes * (leastNanos + patienceNanos / 2) / Math.max(1, transferNanos));
        }
    }

    /** Returns whether a batch is on its way over a link that is too slow for the load. */
    boolean isCongested(long now) {
        return transfers.containsKey(lastStream) && Math.max(transferNanos, now - lastSentAt) >= patienceNanos / 2;
    }

    boolean isIdle() {
        return gathered.isEmpty() && batches.isEmpty();
    }

    /** Returns whether that own write waits for a batch. */
    boolean holds(Entry entry) {
        return !gathered.isEmpty() && entry.equals(gathered.get(entry.id()));
    }

    /** Returns the bytes of the own writes that wait for a batch, beyond the {@link #headStart}. */
    long backlog() {
        return Math.max(0, backlog - adoptedBytes - headStart);
    }

    /** Returns the bytes of all entries that were ever written or received in bulk. */
    long carriedBytes() {
        return carriedBytes;
    }
}
