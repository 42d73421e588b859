package dev.hearsay.cache;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.Verdict;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes this instance's {@link Heartbeat} as a fact. Unlike user events, facts are repaired within seconds, replace
 * each other in a burst, and do not reach the handlers of Serf agents. Thread-safe.
 */
final class Publisher {
    private static final Logger LOG = LoggerFactory.getLogger(Publisher.class);

    /** Invalidations that follow a heartbeat within this time share the next one. */
    private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Group group;
    private final ScheduledExecutorService scheduler;
    private final InvalidationLog log;
    private final Pages pages;
    private final boolean reopened;
    private List<Integer> failed = List.of();
    private byte[] written = {};
    private Heartbeat.Sender writtenBy = Heartbeat.Sender.UNKNOWN;
    private Mode mode = Mode.NO_COLLECTORS;
    private long sentNanos;
    private long writtenSequence;
    /** How many transactions have invalidations to repeat. Until they have, no heartbeat may claim to be the last. */
    private int openWrites;

    private boolean scheduled;
    private boolean closed;
    private volatile boolean retired;
    private volatile boolean refused;

    /** The heartbeat in this session's will; null if there is none, or its write has failed. */
    private volatile @Nullable Heartbeat will;

    Publisher(Group group, ScheduledExecutorService scheduler, long session, boolean reopened) {
        this.group = group;
        this.scheduler = scheduler;
        this.log = new InvalidationLog(session, group.stalenessNanos());
        this.pages = new Pages(group, log);
        this.reopened = reopened;
    }

    /** Returns whether this instance has left the group, which is final. */
    boolean isRetired() {
        return retired;
    }

    /** Returns whether this instance takes part in the group. */
    boolean active() {
        return !retired && !refused;
    }

    void add(Invalidation invalidation) {
        if (!offer(invalidation)) {
            throw hasLeft();
        }
    }

    /** Returns false if the invalidation can no longer reach the others. */
    synchronized boolean offer(Invalidation invalidation) {
        if (!acceptsWrites()) {
            return false;
        }
        long now = group.ticker().read();
        log.add(invalidation, now);
        if (retired) {
            write();
        } else if (now - sentNanos >= BATCH_NANOS) {
            publish();
        } else if (!scheduled) {
            var _ = scheduler.schedule(this::publish, sentNanos + BATCH_NANOS - now, TimeUnit.NANOSECONDS);
            scheduled = true;
        }
        return true;
    }

    synchronized void beginWrite() {
        if (!acceptsWrites()) {
            throw hasLeft();
        }
        openWrites++;
    }

    synchronized void endWrite() {
        if (--openWrites == 0 && retired) {
            write();
        }
    }

    private boolean acceptsWrites() {
        return (!closed || openWrites > 0)
                && !group.refusesWrites()
                && group.cluster().self().status() != ClusterMember.Status.LEFT;
    }

    private IllegalStateException hasLeft() {
        return new HearsayStateException(
                Verdict.REFUSED, "cannot invalidate: this instance has left the cache group " + group.name());
    }

    synchronized Position position() {
        return log.position();
    }

    /** See {@link InvalidationLog#after}. */
    synchronized Batch after(long number) {
        return log.after(number);
    }

    /** Returns whether the last heartbeat is in the state. It may have been refused, outranked, or ended by a leap of the clock. */
    private boolean isPublished() {
        String self = group.cluster().self().name();
        return !refused && Arrays.equals(written, group.fact(self, group.factKey()));
    }

    /** Sets these parts of the following heartbeats, and writes one if this interval needs it. */
    synchronized void tick(Mode next, List<Integer> failedInstances) {
        log.expire(group.ticker().read());
        boolean due =
                next.periodic() || next != mode || pages.hasExpired() || !sender().equals(writtenBy) || !isPublished();
        mode = next;
        failed = failedInstances;
        if (due) {
            publish();
        }
    }

    synchronized void publish() {
        if (!closed) {
            ClusterMember.Status status = group.cluster().self().status();
            retired |= (status == ClusterMember.Status.LEAVING
                            && !group.cluster().self().draining())
                    || status == ClusterMember.Status.LEFT;
            write();
        }
    }

    /** Writes what waits, and tells the others not to wait for more. Later invalidations are written at once. */
    synchronized void retire() {
        retired = true;
        write();
    }

    synchronized void close() {
        closed = true;
        retire();
    }

    private Heartbeat.Sender sender() {
        return new Heartbeat.Sender(group.cluster().self().processId(), reopened);
    }

    private void write() {
        scheduled = false;
        // The member warns of a refused write, which matters only if the write has a new invalidation.
        if (group.refusesWrites() && writtenSequence == log.position().sequence()) {
            refused = true;
            return;
        }
        writtenSequence = log.position().sequence();
        sentNanos = group.ticker().read();
        log.expire(sentNanos);
        pages.update();
        writtenBy = sender();
        Heartbeat heartbeat = log.heartbeat(sentNanos, retired && openWrites == 0, failed, mode, writtenBy);
        updateWill(heartbeat);
        written = heartbeat.encode();
        var _ = group.cluster()
                .state()
                .fact(group.factKey(), written)
                .whenComplete((done, failure) -> written(failure));
    }

    /** Copies the first heartbeat with an invalidation, and the last heartbeat, into the {@linkplain Wills will}. */
    private void updateWill(Heartbeat heartbeat) {
        Heartbeat before = will;
        boolean due = before == null
                ? heartbeat.sequence() > 0
                : heartbeat.retired() && (!before.retired() || before.sequence() < heartbeat.sequence());
        if (!due) {
            return;
        }
        will = heartbeat;
        // Sessions of one process share a key, so that reopening the caches adds no fact.
        long id = writtenBy.isKnown() ? Integer.toUnsignedLong(writtenBy.process()) : heartbeat.session();
        var _ = group.cluster()
                .state()
                .fact(Wills.keyPrefix(group) + Long.toHexString(id), heartbeat.encode())
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        will = null;
                    }
                });
    }

    private void written(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        // A write that only the disk has refused still spreads.
        boolean lost = cause != null && !(cause instanceof IOException);
        if (lost && active()) {
            LOG.warn(
                    "Cache group {} is bypassed while it cannot write to shared state: {}",
                    group.name(),
                    String.valueOf(cause));
        }
        refused = lost;
    }
}
