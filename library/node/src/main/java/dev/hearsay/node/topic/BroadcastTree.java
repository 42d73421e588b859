package dev.hearsay.node.topic;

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
 *
 * <p>{@link ParentChoice} has the states of the parent, {@link Edge} those of a neighbor, and {@link Session} orders the
 * streams of a publisher.
 */
final class BroadcastTree {

    /** Messages within this time share one announcement. A guess. */
    private static final long ANNOUNCE_PAUSE_NANOS = 10_000_000;

    /** The same for backups, whose announcements cross zones and are rarely needed. A guess. */
    private static final long BACKUP_PAUSE_NANOS = 1_000_000_000;

    /**
     * How far this node has got in the stream.
     *
     * <pre>
     * NEW         to POSITIONED   the parent says where it begins, this node publishes, or a record names the stream's end
     * POSITIONED  to FLOWING      the first message arrives, unless it must wait for an earlier session
     * any         to CLOSED       the topic forgets the stream
     * </pre>
     *
     * A gap moves the position, but not the state. Only a POSITIONED or FLOWING node announces the stream.
     */
    private enum State {
        NEW,
        POSITIONED,
        FLOWING,
        CLOSED
    }

    final Session session;

    private final TopicContext context;
    private final LocalTopic topic;
    private final StreamId id;
    private final MessageLog log;
    private final ParentChoice parent;
    private final Map<String, Edge> edges = new LinkedHashMap<>();
    private State state = State.NEW;

    /** Messages before this one are older than the node's subscription. */
    private long liveFrom;

    private boolean announceTimerSet;
    private boolean backupTimerSet;

    BroadcastTree(TopicContext context, LocalTopic topic, StreamId id) {
        this.context = context;
        this.topic = topic;
        this.id = id;
        this.log = new MessageLog(context.retention());
        this.parent = new ParentChoice(context, this);
        this.session = new Session(context, topic, this, id);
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

    boolean isClosed() {
        return state == State.CLOSED;
    }

    /** Returns the first message for a listener that subscribes at this moment. */
    long startFor(int history) {
        return Math.max(log.first(), Math.max(liveFrom, log.next()) - history);
    }

    /** Returns whether the first message is still to come, and may have to wait for an earlier session. */
    boolean mayAwaitEarlierSession() {
        return state != State.FLOWING && !topic.treesBefore(id).isEmpty();
    }

    /** Returns whether a member offers messages that this node lacks. */
    boolean expectsMore() {
        return edges().stream().anyMatch(edge -> edge.ahead() && !edge.stale());
    }

    boolean hasEdge(String member) {
        return edges.containsKey(member);
    }

    /** Returns whether the member is known to have got as far as this node. */
    boolean hasReached(String member) {
        return hasEdge(member) && edge(member).caughtUp();
    }

    /** Reports the messages before a sequence as a gap, and goes on there. */
    void skipTo(long sequence) {
        onGap(Math.max(1, log.next()), sequence - 1);
        moveTo(sequence, context.now());
        spread();
    }

    /** Starts at a sequence, which is history up to {@code live}. */
    void start(long sequence, long live) {
        liveFrom = live;
        moveTo(sequence, live < sequence ? context.now() : subscribedAt());
        topic.onStart(this);
        if (live < sequence) {
            onGap(live, sequence - 1);
        }
    }

    private void moveTo(long sequence, long time) {
        log.restartAt(sequence, time);
        state = state == State.NEW ? State.POSITIONED : state;
    }

    private void onGap(long first, long last) {
        if (state != State.FLOWING) {
            session.onGapBeforeAnyMessage();
        }
        topic.onGap(id, first, last);
    }

    void append(Batch batch, long published) {
        session.onMessage(published);
        state = State.FLOWING;
        long first = log.next();
        log.append(batch, published);
        spread();
        topic.deliver(session, first, batch, published, liveFrom);
    }

    void onFrame(String member, TopicHead head, byte[] body) {
        session.onIncarnation(head.incarnation());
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
        if (state == State.NEW) {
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
        if (state != State.FLOWING && session.awaitsEarlier()) {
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
        if (state != State.NEW && edge.member().equals(id.publisher())) {
            edge.announce();
        }
    }

    private void spread() {
        edges.values().forEach(context.scheduler()::wake);
        if (!announceTimerSet) {
            announceAndPause();
        }
    }

    private void announceAndPause() {
        announceNews();
        announceTimerSet = true;
        long announced = log.next();
        context.loop()
                .schedule(
                        () -> {
                            announceTimerSet = false;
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
        if (!backupTimerSet && !backups.isEmpty()) {
            backupTimerSet = true;
            context.loop().schedule(this::announceToBackups, BACKUP_PAUSE_NANOS);
        }
    }

    private void announceToBackups() {
        backupTimerSet = false;
        topic.backups().stream()
                .filter(this::concerns)
                .forEach(member -> edge(member).announceNews());
    }

    /** Returns the edge to the publisher, if that runs and has not said lately what it holds. */
    @Nullable Edge publisherWithoutOffer() {
        String publisher = id.publisher();
        if (!session.isCurrent()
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

    /** Returns whether this node announces the stream to a member. */
    boolean concerns(String member) {
        return (state == State.POSITIONED || state == State.FLOWING) && session.concerns(member);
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
        state = State.CLOSED;
        context.publishers().forget(session);
        log.clear();
        edges.values().forEach(context.scheduler()::cancel);
        edges.values().forEach(parent::forget);
        edges.clear();
    }

    private Edge edge(String member) {
        return edges.computeIfAbsent(
                member, name -> new Edge(context, id, log, session::incarnation, topic::onCatchingUp, name));
    }
}
