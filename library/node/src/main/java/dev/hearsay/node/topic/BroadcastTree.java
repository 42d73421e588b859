package dev.hearsay.node.topic;

import dev.hearsay.core.membership.Incarnation;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * This node's place in the tree of one stream. Payloads come from one parent and go to the children. The other
 * neighbors get announcements, and graft when their own parent stays silent.
 *
 * <p>It differs from Plumtree in three ways. Edges start lazy, so the first message is not flooded. Each publisher has
 * its own tree, so publishers do not prune each other's edges. Messages are relayed in order, so an announcement is a
 * range, and the latest one makes up for all that were lost.
 */
final class BroadcastTree {

    /** Messages within this time share one announcement. A guess. */
    private static final long ANNOUNCE_PAUSE_NANOS = 10_000_000;

    /** The same for backups, whose announcements cross zones and are rarely needed. A guess. */
    private static final long BACKUP_PAUSE_NANOS = 1_000_000_000;

    /** How much younger than it is a message may look, after it has waited in the socket of a paused process. */
    private static final long MAX_HIDDEN_AGE_NANOS = 600_000_000_000L;

    /** The age of a stream that has brought neither a message nor a gap. Once it has ended, it concerns nobody. */
    private static final long LONG_AGO_NANOS = Long.MAX_VALUE / 4;

    private final TopicContext context;
    private final LocalTopic topic;
    private final StreamId id;
    private final MessageLog log;
    private final ParentChoice parent;
    private final Map<String, Edge> edges = new LinkedHashMap<>();

    /** Messages before this one are older than the node's subscription. */
    private long liveFrom;

    /** The highest that was heard of the publishing process; 0 if none. */
    private long incarnation;

    /** Whether the member list has had the publishing process. */
    private boolean listed;

    /** Whether the publisher has recorded where the stream ends. */
    private boolean endKnown;

    private long lastPublished;
    private boolean announcePaused;
    private boolean backupsDue;
    private boolean closed;
    private boolean flowing;

    BroadcastTree(TopicContext context, LocalTopic topic, StreamId id) {
        this.context = context;
        this.topic = topic;
        this.id = id;
        this.log = new MessageLog(context.retention());
        this.parent = new ParentChoice(context, this);
        this.lastPublished = context.now() - LONG_AGO_NANOS;
    }

    StreamId id() {
        return id;
    }

    MessageLog log() {
        return log;
    }

    Collection<Edge> edges() {
        return edges.values();
    }

    long subscribedAt() {
        return topic.subscribedAt();
    }

    long quietNanos() {
        return context.now() - lastPublished;
    }

    /** Returns the first message for a listener that subscribes at this moment. */
    long startFor(int history) {
        return Math.max(log.first(), Math.max(liveFrom, log.next()) - history);
    }

    boolean followsEarlierSession() {
        return !flowing && !topic.sessionsBefore(id).isEmpty();
    }

    long incarnation() {
        return topic.publishes(this) ? context.directory().incarnation() : incarnation;
    }

    /**
     * Compares two sessions of a publisher. Membership decides if it has listed both processes. Otherwise incarnations
     * do, which rise even if the publisher's clock was set back; session numbers do not.
     */
    boolean follows(BroadcastTree other) {
        boolean current = isCurrent();
        if (current != other.isCurrent() && (current ? other.listed : listed)) {
            return current;
        }
        return (comparable(other) && incarnation() != other.incarnation())
                ? Incarnation.newer(incarnation(), other.incarnation())
                : id.session() > other.id.session();
    }

    private boolean isCurrent() {
        return context.directory().listsProcessOf(id);
    }

    private boolean comparable(BroadcastTree other) {
        return incarnation() != 0 && other.incarnation() != 0;
    }

    /** A session that publishes long after its successor is alive, whatever the numbers say. */
    private boolean overtaken(long published) {
        BroadcastTree last = topic.lastDelivered(id.publisher());
        return last != null
                && last != this
                && last.follows(this)
                && published - last.lastPublished < (comparable(last) ? MAX_HIDDEN_AGE_NANOS : 0);
    }

    /** A restarted publisher's messages wait for those of its former process. */
    boolean awaitsEarlierSession() {
        return topic.sessionsBefore(id).stream().anyMatch(earlier -> follows(earlier) && earlier.expectsMore());
    }

    private boolean expectsMore() {
        return edges().stream().anyMatch(edge -> edge.ahead() && !edge.stale());
    }

    boolean hasEdge(String member) {
        return edges.containsKey(member);
    }

    /** Returns whether the member is known to have got as far as this node. */
    boolean hasReached(String member) {
        return hasEdge(member) && edge(member).caughtUp();
    }

    /** Skips to the end of the stream. Returns false instead while a member offers more messages. */
    boolean settle(SessionEnd end) {
        endKnown = true;
        if (log.next() >= end.next()) {
            return true;
        }
        if (expectsMore()) {
            return false;
        }
        incarnation = end.incarnation();
        skipTo(end.next());
        return true;
    }

    /** Tells listeners that the publisher is gone. Returns false instead while a member offers more messages. */
    boolean breakOff() {
        if (closed || endKnown) {
            return true;
        }
        if (expectsMore()) {
            return false;
        }
        topic.onBrokenOff(id, Math.max(1, log.next()));
        return true;
    }

    private void skipTo(long sequence) {
        onGap(Math.max(1, log.next()), sequence - 1);
        log.restartAt(sequence, context.now());
        spread();
    }

    /** Starts at a sequence, which is history up to {@code live}. */
    void start(long sequence, long live) {
        liveFrom = live;
        log.restartAt(sequence, live < sequence ? context.now() : subscribedAt());
        topic.onStart(this);
        if (live < sequence) {
            onGap(live, sequence - 1);
        }
    }

    /** A gap does not show the age of its messages. Whoever has subscribed by now may have missed them too. */
    private void onGap(long first, long last) {
        if (!flowing) {
            lastPublished = context.now() - LocalTopic.ENDED_HISTORY_NANOS;
        }
        topic.onGap(id, first, last);
    }

    void append(Batch batch, long published) {
        noteListing();
        lastPublished = published;
        flowing = true;
        long first = log.next();
        log.append(batch, published);
        spread();
        if (!overtaken(published)) {
            topic.onMessages(this, first, batch);
        } else {
            // A parent that was still fetching the history has reported its end too early. No message looks older than
            // it is. A message of this member's former process is history, however young its travel makes it look.
            boolean history = published - subscribedAt() < 0 || topic.isOfPredecessor(id);
            topic.onOvertaken(id, first, log.next() - 1, history ? log.next() : liveFrom);
        }
    }

    private void noteListing() {
        if (!listed && isCurrent()) {
            listed = true;
            if (!topic.publishes(this)) {
                context.publishers().watch(this);
            }
        }
    }

    void onFrame(String member, TopicHead head, byte[] body) {
        if (incarnation == 0 || (head.incarnation() != 0 && Incarnation.newer(head.incarnation(), incarnation))) {
            incarnation = head.incarnation();
        }
        Edge edge = edge(member);
        edge.onHead(head);
        switch (head.type()) {
            case IHAVE -> {
                parent.onLazy(edge);
                confirm(edge);
            }
            case GRAFT -> edge.onGraft(head);
            case PRUNE -> edge.onPrune();
            case PUSHING -> onPushing(edge, head);
            case GOSSIP -> onGossip(edge, head, Batch.of(body));
            case BATCH -> onBatch(edge, head, body);
        }
        parent.review();
    }

    private void onPushing(Edge edge, TopicHead head) {
        if (!parent.is(edge)) {
            edge.prune();
            return;
        }
        parent.onPushing();
        if (!log.started()) {
            long live = Math.max(1, head.detail());
            if (live >= head.sequence() || !parent.avoidGap(edge)) {
                start(head.sequence(), live);
                spread();
            }
        } else if (head.sequence() > log.next() && !parent.avoidGap(edge)) {
            skipTo(head.sequence());
        }
    }

    private void onBatch(Edge edge, TopicHead head, byte[] body) {
        Batch batch = Batch.decode(body);
        if (batch == null || head.sequence() + batch.count() > head.next()) {
            context.counters().add(TopicCount.FRAMES_DROPPED, 1);
        } else {
            onGossip(edge, head, batch);
        }
    }

    private void onGossip(Edge edge, TopicHead head, Batch batch) {
        Batch news = log.continuation(head.sequence(), batch);
        if (!flowing && awaitsEarlierSession()) {
            parent.forget(edge);
        } else if (news != null) {
            context.counters().add(TopicCount.DUPLICATES, batch.count() - news.count());
            context.counters().add(TopicCount.RECEIVED, news.count());
            append(news, context.now() - head.detail());
            confirm(edge);
        } else {
            context.counters().add(TopicCount.DUPLICATES, batch.count());
        }
        if (!parent.is(edge)) {
            edge.prune();
        }
    }

    /** The publisher waits to hear that somebody has its messages. */
    private void confirm(Edge edge) {
        if (log.started() && edge.member().equals(id.publisher())) {
            edge.announce();
        }
    }

    private void spread() {
        edges.values().forEach(context.scheduler()::wake);
        if (!announcePaused) {
            announceAndPause();
        }
    }

    private void announceAndPause() {
        announceNews();
        announcePaused = true;
        long announced = log.next();
        context.loop()
                .schedule(
                        () -> {
                            announcePaused = false;
                            if (log.next() > announced) {
                                announceAndPause();
                            }
                        },
                        ANNOUNCE_PAUSE_NANOS);
    }

    void announceNews() {
        List<String> backups = topic.backups();
        for (String member : topic.neighbors()) {
            if (concerns(member) && !backups.contains(member)) {
                edge(member).announceNews();
            }
        }
        if (!backupsDue && !backups.isEmpty()) {
            backupsDue = true;
            context.loop().schedule(this::announceToBackups, BACKUP_PAUSE_NANOS);
        }
    }

    private void announceToBackups() {
        backupsDue = false;
        topic.backups().stream()
                .filter(this::concerns)
                .forEach(member -> edge(member).announceNews());
    }

    /** Returns the edge to the publisher, if that runs and has not said lately what it holds. */
    @Nullable Edge publisherWithoutOffer() {
        String publisher = id.publisher();
        if (!isCurrent()
                || !context.directory().live(publisher)
                || publisher.equals(context.directory().self())) {
            return null;
        }
        Edge edge = edge(publisher);
        return !edge.hasOffer() || edge.stale() ? edge : null;
    }

    boolean isDetour(Edge edge) {
        return topic.isDetour(edge.member(), id);
    }

    /** A retired stream concerns those that may have missed its end. Telling later subscribers would keep it for ever. */
    boolean concerns(String member) {
        return log.started() && !closed && (!topic.isRetired(this) || topic.subscribedDuring(member, this));
    }

    /** Repeats the announcement, in case the member has forgotten it. */
    void remind(String member) {
        if (concerns(member)) {
            edge(member).announce();
        }
    }

    /** Reminds a member that is not known to have caught up. A prune makes it answer with its position. */
    void remindIfBehind(String member) {
        if (concerns(member) && !edge(member).caughtUp()) {
            Edge edge = edge(member);
            if (!parent.is(edge)) {
                edge.prune();
            }
            edge.announce();
        }
    }

    /** The member has a new subscription, and may have forgotten the stream. */
    void onResubscribed(String member) {
        if (edges.containsKey(member)) {
            edge(member).onResubscribed();
        }
        if (topic.neighbors().contains(member)) {
            remind(member);
        }
    }

    /** Forgets all about a member. If it is still a neighbor, the edge starts anew. */
    void reset(String member) {
        reset(member, false);
    }

    /**
     * Frames to or from the member may have been lost. If it was ahead, it is asked once more: it may not have noticed
     * the loss, and then does not repeat its announcement.
     */
    void onLoss(String member) {
        reset(member, true);
    }

    private void reset(String member, boolean askAgain) {
        Edge edge = edges.remove(member);
        if (edge != null) {
            context.scheduler().cancel(edge);
            parent.forget(edge);
            if (askAgain && edge.ahead() && !edge.recalled()) {
                edge(member).recall(edge);
            }
            parent.review();
            announceNews();
        }
    }

    /**
     * Drops the messages. The position stays, so that nothing is delivered twice and members that lag hear of a gap. Each
     * call repeats it to those that are not known to have got there. A prune makes them answer with their own.
     */
    void retire() {
        log.clear();
        for (String member : topic.neighbors()) {
            if (concerns(member) && edge(member).theirNext() < log.next()) {
                edge(member).prune();
                edge(member).announce();
            }
        }
    }

    /** The stream is forgotten. */
    void close() {
        closed = true;
        context.publishers().forget(this);
        log.clear();
        edges.values().forEach(context.scheduler()::cancel);
        edges.values().forEach(parent::forget);
        edges.clear();
    }

    private Edge edge(String member) {
        return edges.computeIfAbsent(
                member, name -> new Edge(context, id, log, this::incarnation, topic::onCatchingUp, name));
    }
}
