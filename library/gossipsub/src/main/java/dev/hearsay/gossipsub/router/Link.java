package dev.hearsay.gossipsub.router;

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

    /** Whether it has entered the mesh since we last gossiped. */
    boolean newInMesh;

    /** Whether neither side may graft the other before {@link #backoffEnd}. */
    boolean backingOff;

    long backoffStart;
    long backoffEnd;

    /** How many peers a seed has last suggested to it. */
    int suggested;

    // Fading counts for P2, P3, P3b and P4.
    double firstDeliveries;
    double meshMessages;
    double meshDeliveries;
    double meshFailures;
    double invalid;

    Link(Neighbor peer, Topic topic) {
        this.peer = peer;
        this.topic = topic;
    }

    /** Starts a backoff, unless one that ends later is running. */
    void backOff(long now, long seconds) {
        long end = now + seconds * Context.SECOND;
        if (!backingOff || end - backoffEnd > 0) {
            backingOff = true;
            backoffStart = now;
            backoffEnd = end;
        }
    }

    /** Returns whether nothing would be lost by forgetting it. */
    boolean isIdle() {
        return !subscribed && !backingOff && meshMessages == 0 && meshFailures == 0 && invalid == 0;
    }
}
