package dev.hearsay.node.topic;

import dev.hearsay.core.membership.Incarnation;
import java.time.Duration;

/**
 * Where one stream stands among the sessions of its publisher, and whether it has ended. Listeners get a restarted
 * publisher's sessions in order: a later one waits for the messages that are on offer of an earlier one, and a message
 * that arrives after all is a gap. The session's {@link BroadcastTree} only carries the messages.
 */
final class Session {
    /** How long the history of an ended session stays. A guess. */
    static final long HISTORY_NANOS = Duration.ofMinutes(10).toNanos();

    /** How much younger than it is a message may look, after it has waited in the socket of a paused process. */
    private static final long MAX_HIDDEN_AGE_NANOS = Duration.ofMinutes(10).toNanos();

    /** The age of a session that has brought neither a message nor a gap. Once it has ended, it concerns nobody. */
    private static final long LONG_AGO_NANOS = Long.MAX_VALUE / 4;

    final StreamId id;

    private final TopicContext context;
    private final LocalTopic topic;
    private final BroadcastTree tree;

    /** The highest that was heard of the publishing process; 0 if none. */
    private long incarnation;

    /** Whether the member list has had the publishing process. */
    private boolean listed;

    /** Whether the publisher has recorded where the session ends. */
    private boolean endKnown;

    private long lastPublished;

    Session(TopicContext context, LocalTopic topic, BroadcastTree tree, StreamId id) {
        this.context = context;
        this.topic = topic;
        this.tree = tree;
        this.id = id;
        this.lastPublished = context.now() - LONG_AGO_NANOS;
    }

    long incarnation() {
        return topic.publishes(tree) ? context.directory().incarnation() : incarnation;
    }

    long quietNanos() {
        return context.now() - lastPublished;
    }

    void onIncarnation(long heard) {
        if (incarnation == 0 || (heard != 0 && Incarnation.newer(heard, incarnation))) {
            incarnation = heard;
        }
    }

    void onMessage(long published) {
        if (!listed && isCurrent()) {
            listed = true;
            if (!topic.publishes(tree)) {
                context.publishers().watch(this);
            }
        }
        lastPublished = published;
    }

    /** A gap does not show the age of its messages. Whoever has subscribed by now may have missed them too. */
    void onGapBeforeAnyMessage() {
        lastPublished = context.now() - HISTORY_NANOS;
    }

    boolean isCurrent() {
        return context.directory().listsProcessOf(id);
    }

    /**
     * Compares two sessions of a publisher. Membership decides if it has listed both processes. Otherwise incarnations
     * do, which rise even if the publisher's clock was set back; session numbers do not.
     */
    private boolean follows(Session other) {
        boolean current = isCurrent();
        if (current != other.isCurrent() && (current ? other.listed : listed)) {
            return current;
        }
        return (comparable(other) && incarnation() != other.incarnation())
                ? Incarnation.newer(incarnation(), other.incarnation())
                : id.session() > other.id.session();
    }

    private boolean comparable(Session other) {
        return incarnation() != 0 && other.incarnation() != 0;
    }

    /** Returns whether listeners have had a later session. One that publishes long after that is alive all the same. */
    boolean isOvertaken(long published) {
        Session last = topic.lastDelivered(this);
        return last.follows(this) && published - last.lastPublished < (comparable(last) ? MAX_HIDDEN_AGE_NANOS : 0);
    }

    boolean awaitsEarlier() {
        return topic.treesBefore(id).stream().anyMatch(earlier -> follows(earlier.session) && earlier.expectsMore());
    }

    /** Returns whether no message is expected, so that history may go. A silent publisher's session can still resume. */
    boolean isDormant() {
        return !topic.publishes(tree)
                && (!context.directory().live(id.publisher())
                        || topic.treesAfter(id).stream().anyMatch(later -> later.session.follows(this))
                        || topic.lastDelivered(this).follows(this));
    }

    boolean isRetired() {
        return quietNanos() >= HISTORY_NANOS && isDormant();
    }

    /** A retired session concerns those that may have missed its end. Telling later subscribers would keep it for ever. */
    boolean concerns(String member) {
        return !isRetired() || topic.hasSubscribedFor(member, quietNanos() - HISTORY_NANOS);
    }

    /** Skips to the recorded end. Returns false instead while a member offers more messages. */
    boolean settle(SessionEnd end) {
        endKnown = true;
        if (tree.log().next() < end.next() && !tree.expectsMore()) {
            incarnation = end.incarnation();
            tree.skipTo(end.next());
        }
        return tree.log().next() >= end.next();
    }

    /** Tells listeners that the publisher is gone. Returns false instead while a member offers more messages. */
    boolean breakOff() {
        if (tree.isClosed() || endKnown) {
            return true;
        }
        if (tree.expectsMore()) {
            return false;
        }
        topic.onBrokenOff(id, Math.max(1, tree.log().next()));
        return true;
    }
}
