package dev.hearsay.node.topic;

import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the one member that pushes a stream to this node, and replaces it when others are ahead for too long.
 *
 * <p>A parent that lacks a message is replaced after a few round trips, which rarely costs anything. One that is
 * sending it gets more time, because replacing it costs a second copy.
 *
 * <p>A publisher that was replaced for its silence is taken back when it speaks again. Otherwise each pause for garbage
 * collection could add a hop for good.
 *
 * <p>A {@linkplain ZoneOverlay detour} through another zone is the last resort. It is given up now and then, because the
 * members of the own zone may all follow this node, and would never be ahead of it.
 */
final class ParentChoice {
    /** How long a parent may lack a message, besides two round trips. A guess: a few pauses between announcements. */
    private static final long MIN_SILENCE_NANOS = 50_000_000;

    /** How long a parent may at first take to send a message. A guess: the largest one at about 4 Mbit/s. */
    private static final long MIN_TRANSFER_NANOS = 2_000_000_000;

    /** How far that time grows on a slow link. A guess: the largest message at about 300 kbit/s. */
    private static final long MAX_TRANSFER_NANOS = 30_000_000_000L;

    /** How long the own zone may lack a message before a detour. A guess: a graft between continents. */
    private static final long DETOUR_AFTER_NANOS = 500_000_000;

    /** How long a detour lasts. By then a hung entry has been declared failed, and replaced. */
    private static final long DETOUR_NANOS = 10_000_000_000L;

    /** A publisher that does not answer delays a gap at most this often. A guess. */
    private static final long ASK_AGAIN_NANOS = 10_000_000_000L;

    private static final Comparator<Edge> BEST_FIRST = Comparator.comparing(Edge::stale)
            .thenComparingLong(Edge::shortfall)
            .thenComparingLong(edge -> -edge.theirNext());

    /**
     * How this node stands with its parent.
     *
     * <pre>
     * NONE     to GRAFTED   a member announces a message that this node lacks
     * GRAFTED  to PUSHING   the parent answers the graft
     * either   to GRAFTED   another member stays ahead for too long, or holds what the parent would skip
     * PUSHING  to GRAFTED   the publisher is taken back
     * either   to NONE      the parent says that it does not push, is lost, or must wait for an earlier session
     * PUSHING  to NONE      a detour has had its time, or the publisher is asked for what the parent would skip
     * </pre>
     */
    private enum State {
        NONE,
        GRAFTED,
        PUSHING
    }

    private final TopicContext context;
    private final BroadcastTree tree;
    private @Nullable Edge parent;
    private State state = State.NONE;
    private long graftedAt;
    private long silenceNanos = MIN_SILENCE_NANOS;
    private long transferNanos = MIN_TRANSFER_NANOS;

    /** How far another member was at {@code behindSince}; 0 once this node has got there. */
    private long target;

    private long behindSince;
    private boolean timerSet;

    /** The publisher, if it was the parent until it fell silent. */
    private @Nullable Edge silentPublisher;

    /** How far the stream was known to go at that time. */
    private long silentAt;

    /** When the publisher was last asked for what the parent would skip; null if never. */
    private @Nullable Long publisherAskedAt;

    ParentChoice(TopicContext context, BroadcastTree tree) {
        this.context = context;
        this.tree = tree;
    }

    boolean is(Edge edge) {
        return edge == parent;
    }

    /** The parent says that it pushes. */
    void onPushing() {
        if (state == State.GRAFTED) {
            state = State.PUSHING;
            silenceNanos = Math.min(MIN_TRANSFER_NANOS, MIN_SILENCE_NANOS + 2 * (context.now() - graftedAt));
        }
    }

    /** A member says that it does not push. That may have crossed our graft. */
    void onLazy(Edge edge) {
        if (state == State.PUSHING || edge.theirNext() == 0) {
            forget(edge);
        }
    }

    void forget(Edge edge) {
        if (is(edge)) {
            parent = null;
            state = State.NONE;
        }
    }

    /**
     * Turns to a member that holds more of what the parent would skip. Returns false if there is none. The publisher is
     * asked first if it has made no offer, because it need not be a neighbor.
     */
    boolean avoidGap(Edge current) {
        Edge other = bestOther(true);
        Edge publisher = tree.publisherWithoutOffer();
        if (other != null && !other.stale() && other.shortfall() < current.shortfall()) {
            graft(other);
        } else if (publisher != null
                && (publisherAskedAt == null || context.now() - publisherAskedAt >= ASK_AGAIN_NANOS)) {
            publisherAskedAt = context.now();
            // A prune is answered with an announcement.
            publisher.prune();
            current.prune();
            forget(current);
        } else {
            return false;
        }
        return true;
    }

    private boolean awaitsPublisher() {
        return publisherAskedAt != null
                && context.now() - publisherAskedAt < MIN_TRANSFER_NANOS
                && tree.publisherWithoutOffer() != null;
    }

    /** Called after anything that may change the choice. */
    void review() {
        long now = context.now();
        if (behind() && tree.log().next() >= target) {
            target = 0;
            allowTransfer(Math.max(3 * (now - behindSince), transferNanos - transferNanos / 8));
        }
        endDetour(now);
        takePublisherBack();
        Edge other = bestOther(true);
        if (other == null && state == State.GRAFTED) {
            other = parent; // The graft may need repeating.
        }
        if (other == null) {
            target = 0;
            return;
        }
        if (!behind()) {
            target = other.theirNext();
            behindSince = now;
        }
        // Otherwise the timer leaves time for a better offer, or for news of the earlier session.
        Edge first = state == State.NONE ? bestOther(false) : null;
        if (first != null && first.shortfall() == 0 && !tree.mayAwaitEarlierSession()) {
            graft(first);
        }
        if (!timerSet) {
            timerSet = true;
            context.loop().schedule(this::onTimer, silenceNanos / 2);
        }
    }

    /** Waits until no message is known to be under way, which would come twice. */
    private void takePublisherBack() {
        Edge publisher = silentPublisher;
        if (publisher != null && state == State.PUSHING && publisher.theirNext() > silentAt && !publisher.ahead()) {
            silentPublisher = null;
            if (!is(publisher) && tree.edges().contains(publisher) && !tree.isDetour(publisher)) {
                graft(publisher);
            }
        }
    }

    private void endDetour(long now) {
        if (parent != null
                && state == State.PUSHING
                && !parent.ahead()
                && tree.isDetour(parent)
                && now - graftedAt >= DETOUR_NANOS) {
            parent.prune();
            forget(parent);
        }
    }

    private void onTimer() {
        timerSet = false;
        if (context.loop().stopped()) {
            return;
        }
        Edge other = bestOther(context.now() - behindSince >= DETOUR_AFTER_NANOS);
        Edge candidate = other == null && state == State.GRAFTED ? parent : other;
        boolean sending = parent != null && (parent.ahead() || state == State.GRAFTED) && parent.theirNext() > 0;
        boolean overdue = behind() && context.now() - behindSince >= (sending ? transferNanos : silenceNanos);
        if (candidate != null && overdue && !tree.session.awaitsEarlier() && !awaitsPublisher()) {
            if (sending) {
                // This node's own link may be the slow one.
                allowTransfer(2 * transferNanos);
            } else if (parent != null && parent.member().equals(tree.id().publisher())) {
                silentPublisher = parent;
                silentAt = target;
            }
            graft(candidate);
        }
        review();
    }

    private boolean behind() {
        return target > 0;
    }

    private void allowTransfer(long nanos) {
        transferNanos = Math.max(MIN_TRANSFER_NANOS, Math.min(MAX_TRANSFER_NANOS, nanos));
    }

    private @Nullable Edge bestOther(boolean detours) {
        Edge best = null;
        for (Edge edge : tree.edges()) {
            if (!is(edge)
                    && edge.ahead()
                    && (detours || !tree.isDetour(edge))
                    && (best == null || BEST_FIRST.compare(edge, best) < 0)) {
                best = edge;
            }
        }
        return best;
    }

    private void graft(Edge edge) {
        if (parent != null) {
            parent.prune();
        }
        parent = edge;
        state = State.GRAFTED;
        graftedAt = context.now();
        behindSince = graftedAt;
        edge.graft(tree.subscribedAt());
        context.counters().add(TopicCount.GRAFTS, 1);
    }
}
