package dev.hearsay.gossipsub.router;

/**
 * The sizes of a router's shared tables, or the bounds on them.
 *
 * @param seenIds ids of recent messages; the oldest is forgotten first
 * @param cachedBytes messages that neighbors can ask for; the oldest is forgotten first
 * @param requests messages that have been asked for; further requests are sent, but not tracked
 * @param retainedPeers scores of disconnected peers; the oldest is forgotten first
 */
public record Footprint(int seenIds, long cachedBytes, int requests, int retainedPeers) {
    /** About 60 MB of ids, which lasts two minutes at 2,000 messages a second, and 64 MiB of messages. */
    public static final Footprint DEFAULT_BOUNDS = new Footprint(250_000, 64 << 20, 20_000, 2000);

    /** Returns whether no table exceeds its bound. */
    public boolean isWithin(Footprint bounds) {
        return seenIds <= bounds.seenIds
                && cachedBytes <= bounds.cachedBytes
                && requests <= bounds.requests
                && retainedPeers <= bounds.retainedPeers;
    }
}
