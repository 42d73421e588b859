package dev.hearsay.examples.coin;

import dev.hearsay.gossipsub.Peer;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Where the {@link Story} plays: on sockets, or in virtual time. */
interface Stage {
    /** Returns a builder for a peer that listens. */
    Peer.Builder peer();

    /** Runs a task after a delay. */
    void after(Duration delay, Runnable task);

    /** Returns when the condition holds, and throws if that takes more than a minute. */
    void await(String what, BooleanSupplier condition);
}
