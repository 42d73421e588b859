package dev.hearsay.gossipsub.sim;

import dev.hearsay.gossipsub.Explanation.Action;
import dev.hearsay.gossipsub.router.Rpc;

/** Hears what happens in a {@link PeerNetwork}. It may read the network, and must change it only through a timer. */
public interface Observer {

    /** Two peers are connected. */
    default void connected(SimPeer dialer, SimPeer listener) {}

    /** A peer has closed a connection. */
    default void disconnected(SimPeer closer, SimPeer other) {}

    /** A peer is about to publish a message. */
    default void published(Publication publication) {}

    /** A router has decided to send a frame. A frame with a message has nothing else. */
    default void queued(SimPeer from, SimPeer to, Rpc frame) {}

    /** The last byte of a frame has left. It arrives after the latency, or later if the downlink is busy. */
    default void departed(SimPeer from, SimPeer to, Rpc frame, int bytes, long latencyNanos) {}

    /** A frame is about to be handed to a router. */
    default void arrived(SimPeer from, SimPeer to, Rpc frame) {}

    /** A validator has given its verdict, which is {@link Publication#valid}. */
    default void validated(SimPeer peer, Publication publication) {}

    /** A router has handed a message to its application. */
    default void delivered(SimPeer peer, SimPeer from, Publication publication) {}

    /** A router has made a decision about a neighbor. */
    default void decided(SimPeer peer, SimPeer about, Action action, String reason) {}

    /** A router has finished a heartbeat. */
    default void heartbeat(SimPeer peer) {}
}
