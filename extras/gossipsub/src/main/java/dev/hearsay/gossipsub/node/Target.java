package dev.hearsay.gossipsub.node;

import dev.hearsay.core.Prng;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A peer that may be dialed, and when. The wait doubles with each failure. Belongs to the loop. */
final class Target {
    private static final long FIRST_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long LONGEST_WAIT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Tried in turn. Never empty. */
    List<Multiaddr> addresses;

    /** Null for a seed that was given without an id and has not answered yet. */
    @Nullable PeerId id;

    /** The number of the peer record that the addresses come from. */
    long sequence;

    /** Whether a dial has ever succeeded, in this run or an earlier one. */
    boolean proven;

    boolean dialing;

    /** Why the last attempt failed; empty if it did not. */
    String failure = "";

    /** Failed dials and short connections in a row. */
    int failures;

    private int turn;
    private long notBefore;

    Target(List<Multiaddr> addresses, long now) {
        this.addresses = addresses;
        id = addresses.get(0).peerId().orElse(null);
        notBefore = now;
    }

    Multiaddr address() {
        return addresses.get(turn % addresses.size());
    }

    boolean isDue(long now) {
        return !dialing && now - notBefore >= 0;
    }

    /** Ends the wait, because there is reason to think that a dial will succeed. */
    void reset(long now) {
        failures = 0;
        notBefore = now;
    }

    /** Moves on to the next address, and waits once all have been tried. */
    void failed(long now, String cause, Prng random) {
        turn = (turn + 1) % addresses.size();
        if (turn == 0) {
            backOff(now, cause, random);
        }
    }

    /** Waits between half and all of the backoff, so that peers that lost one seed do not return at once. */
    void backOff(long now, String cause, Prng random) {
        failure = cause;
        long wait = Math.min(LONGEST_WAIT_NANOS, FIRST_WAIT_NANOS << Math.min(failures++, 10));
        notBefore = now + wait / 2 + random.delayBelow(wait / 2);
    }
}
