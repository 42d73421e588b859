package dev.hearsay.gossipsub.router;

import dev.hearsay.gossipsub.MessageId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One neighbor's part in one topic. It outlives the subscription for as long as it holds a backoff or a penalty. */
final class Link {
    final Neighbor peer;
    Topic topic;

    /** Whether it is among the topic's subscribers. */
    boolean subscribed;

    boolean inMesh;
    int heartbeatsInMesh;

    /** How much it has used of the time in which P3 does not yet apply. Unlike P1, this survives a short absence. */
    int heartbeatsOnTrial;

    /** Whether it may have missed messages since we last gossiped: it is new in the mesh, or our stream broke. */
    boolean catchingUp;

    /** The heartbeat in which we last announced messages to it from outside the mesh. */
    int announcedAt;

    /** Messages that it has declined, though perhaps for another topic. The next heartbeat announces them. */
    final List<MessageId> withheld = new ArrayList<>();

    /** The format of the ids that it last announced. */
    @Nullable IdFormat shownFormat;

    /** The heartbeat in which it last sent or announced a valid message, or {@link Router#NEVER}. */
    int deliveredAt = Router.NEVER;

    /** Whether neither side may graft the other before {@link #backoffEnd}. */
    boolean backingOff;

    long backoffStart;
    long backoffEnd;

    /** When we last pruned the neighbor because we left the topic. */
    long leftAt = Router.NEVER;

    /** Whether the backoff dates from an earlier connection. A neighbor that has restarted cannot know of it. */
    boolean backoffInherited;

    /** How many peers a seed has last suggested to it. */
    int suggested;

    // Fading counts for P2, P3, P3b, P4 and P7.
    double firstDeliveries;
    double meshMessages;
    double meshDeliveries;
    double meshFailures;
    double invalid;
    double earlyGrafts;

    Link(Neighbor peer, Topic topic) {
        this.peer = peer;
        this.topic = topic;
    }

    /** Starts a backoff, unless one that ends later is running. */
    void backOff(long now, long seconds) {
        long end = now + seconds * Context.SECOND;
        if (!backingOff || end - backoffEnd > 0) {
            backoffInherited = false;
            backingOff = true;
            backoffStart = now;
            backoffEnd = end;
        }
    }

    /** Returns whether nothing would be lost by forgetting it. */
    boolean isIdle() {
        return !subscribed && !backingOff && meshMessages == 0 && meshFailures == 0 && invalid == 0 && earlyGrafts == 0;
    }

    /** Returns whether the neighbor must know that it may not graft. */
    boolean forbidsGraft(long now) {
        return backingOff && !backoffInherited && now - backoffEnd < 0 && peer.contact.version() != Version.V1_0;
    }

    /** Forgets what the next connection cannot build on. Penalties stay, and rewards do not. */
    void onDisconnected() {
        firstDeliveries = 0;
        suggested = 0;
        backoffInherited = true;
        shownFormat = null;
        deliveredAt = Router.NEVER;
        withheld.clear();
    }
}
