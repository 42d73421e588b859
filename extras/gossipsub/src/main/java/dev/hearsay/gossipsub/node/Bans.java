package dev.hearsay.gossipsub.node;

import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.gossipsub.PeerId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** The peers that the application has banned, and until when. Thread-safe. */
final class Bans {
    private static final int MAX_BANS = 100_000;

    /** Longer bans would overflow the clock, and last as long as any process. */
    private static final Duration LONGEST = Duration.ofDays(36_500);

    private final Host host;
    private final Map<PeerId, Long> ends = new LinkedHashMap<>();

    Bans(Host host) {
        this.host = host;
    }

    synchronized void add(PeerId peer, Duration time) {
        if (time.isNegative() || time.isZero()) {
            throw new IllegalArgumentException("the time of a ban must be positive, not " + time);
        }
        long now = host.now();
        if (ends.size() >= MAX_BANS && !ends.containsKey(peer) && !ends.values().removeIf(end -> now - end >= 0)) {
            throw new HearsayStateException(
                    Verdict.NOT_NOW, MAX_BANS + " peers are banned, which is the limit; ban for a shorter time");
        }
        ends.put(peer, now + (time.compareTo(LONGEST) > 0 ? LONGEST : time).toNanos());
    }

    synchronized void remove(PeerId peer) {
        ends.remove(peer);
    }

    synchronized boolean contains(PeerId peer) {
        Long end = ends.get(peer);
        return end != null && host.now() - end < 0;
    }
}
