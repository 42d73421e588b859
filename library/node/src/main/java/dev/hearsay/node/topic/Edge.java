package dev.hearsay.node.topic;

import dev.hearsay.node.link.Frame;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** One stream between this node and one member: what the member holds, and what it is owed. */
final class Edge {
    /** A longer message is announced first, so that the child does not take its transfer for silence. */
    private static final int LONG_MESSAGE_BYTES = 8 << 10;

    /** How long an offer stands without a further frame. Neighbors repeat theirs every 30 s while this node lags. */
    private static final long OFFER_NANOS = 40_000_000_000L;

    /** How long it stands after a graft: the time in which a dead connection is noticed. */
    private static final long ANSWER_NANOS = 10_000_000_000L;

    private static final byte[] NO_BODY = {};

    /** The body of a graft. Without it, a member of 0.10.0 pushes no batches. */
    private static final byte[] TAKES_BATCHES = {1};

    private final TopicContext context;
    private final StreamId stream;
    private final MessageLog log;
    private final LongSupplier incarnation;
    private final Runnable onCatchingUp;
    private final String member;

    private long theirFirst;
    private long theirNext;
    private long staleAt;

    /** Whether what the member holds is known only from before a link was lost. */
    private boolean recalled;

    /** Whether the member has sent a frame since its subscription last changed. */
    private boolean heard;

    /** The member's clock minus ours, too low by one transit. A subscription thus never seems younger than it is. */
    private @Nullable Long clockOffset;

    /** The next message to push; 0 while the edge is lazy. */
    private long cursor;

    private long graftedFrom;
    private long liveFrom;

    /** The member is catching up until it has reached this message. */
    private long backlogEnd;

    private long announced;
    private boolean announcementDue;
    private TopicHead.@Nullable Type request;
    private long subscribedAt;

    Edge(
            TopicContext context,
            StreamId stream,
            MessageLog log,
            LongSupplier incarnation,
            Runnable onCatchingUp,
            String member) {
        this.context = context;
        this.stream = stream;
        this.log = log;
        this.incarnation = incarnation;
        this.onCatchingUp = onCatchingUp;
        this.member = member;
    }

    String member() {
        return member;
    }

    long theirNext() {
        return theirNext;
    }

    /** Returns whether a graft would bring this node forward. */
    boolean ahead() {
        return hasOffer() && theirNext > log.next();
    }

    /** Returns whether the member has said all that a graft needs. A stream's first graft also needs the member's clock. */
    boolean hasOffer() {
        return theirNext > 0 && (log.started() || clockOffset != null);
    }

    /**
     * Returns whether the member may no longer hold what it offered. One that has restarted or unsubscribed drops
     * grafts without an answer. It may also just be slow, so it is still asked, but nothing waits for it.
     */
    boolean stale() {
        return context.now() - staleAt >= 0;
    }

    /** Returns how many messages this node would skip by following the member. */
    long shortfall() {
        return Math.max(0, theirFirst - Math.max(1, log.next()));
    }

    /** Returns whether the member is known to have got as far as this node. */
    boolean caughtUp() {
        return heard && theirNext >= log.next();
    }

    void onResubscribed() {
        heard = false;
    }

    boolean recalled() {
        return recalled;
    }

    /** Takes over what the member had announced on a lost edge. */
    void recall(Edge lost) {
        theirFirst = lost.theirFirst;
        theirNext = lost.theirNext;
        clockOffset = lost.clockOffset;
        recalled = true;
        staleAt = context.now() + OFFER_NANOS;
    }

    void onHead(TopicHead head) {
        heard = true;
        recalled = false;
        staleAt = context.now() + OFFER_NANOS;
        theirFirst = head.first();
        theirNext = head.next();
        if (head.type() == TopicHead.Type.IHAVE) {
            clockOffset = head.detail() - context.now();
        }
    }

    void onGraft(TopicHead head) {
        if (log.started()) {
            liveFrom = head.sequence() == 0 ? log.firstSince(head.detail()) : 0;
            cursor = head.sequence() == 0 ? log.historyBefore(liveFrom) : head.sequence();
            graftedFrom = cursor;
            backlogEnd = log.firstUnconfirmed();
        }
        announce();
    }

    void onPrune() {
        cursor = 0;
        announce();
    }

    void graft(long since) {
        subscribedAt = since;
        long now = context.now();
        staleAt = now + Math.min(staleAt - now, ANSWER_NANOS);
        request = TopicHead.Type.GRAFT;
        context.scheduler().wake(this);
    }

    void prune() {
        request = TopicHead.Type.PRUNE;
        context.scheduler().wake(this);
    }

    void announce() {
        announcementDue = true;
        context.scheduler().wake(this);
    }

    /** Announces on a lazy edge, unless the member knows or has it all. */
    void announceNews() {
        if (cursor == 0 && Math.max(announced, theirNext) < log.next()) {
            announce();
        }
    }

    boolean hasFrame() {
        return request != null || announcementDue || (cursor > 0 && cursor < log.next());
    }

    Frame takeFrame() {
        if (request != null) {
            TopicHead.Type type = request;
            request = null;
            return frame(
                    type,
                    log.next(),
                    clockOffset == null ? 0 : subscribedAt + clockOffset,
                    type == TopicHead.Type.GRAFT ? TAKES_BATCHES : NO_BODY);
        }
        boolean due = announcementDue;
        boolean unannounced = announced <= cursor;
        announcementDue = false;
        announced = log.next();
        if (cursor == 0) {
            return frame(TopicHead.Type.IHAVE, 0, context.now(), NO_BODY);
        }
        if (due
                || cursor < log.first()
                || (unannounced && log.get(cursor).batch().body().length > LONG_MESSAGE_BYTES)) {
            cursor = Math.max(cursor, log.first());
            // Not the cursor: a child that has pruned and grafted meanwhile would take it for a gap.
            return frame(TopicHead.Type.PUSHING, Math.max(graftedFrom, log.first()), liveFrom, NO_BODY);
        }
        MessageLog.Kept kept = log.get(cursor);
        long sequence = cursor;
        Batch batch = kept.batch().from(kept.index(sequence));
        cursor += batch.count();
        if (sequence < backlogEnd) {
            onCatchingUp.run();
        }
        return frame(
                batch.count() == 1 ? TopicHead.Type.GOSSIP : TopicHead.Type.BATCH,
                sequence,
                Math.max(0, context.now() - kept.published()),
                batch.body());
    }

    private Frame frame(TopicHead.Type type, long sequence, long detail, byte[] body) {
        return new Frame(
                Frame.Kind.TOPIC,
                new TopicHead(type, stream, log.first(), log.next(), sequence, detail, incarnation.getAsLong())
                        .encode(),
                body);
    }
}
