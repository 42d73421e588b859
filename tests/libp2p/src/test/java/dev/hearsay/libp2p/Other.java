package dev.hearsay.libp2p;

import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import java.util.List;

/** A running peer of another implementation. */
interface Other extends AutoCloseable {
    /** Returns its address, with its id. */
    Multiaddr address();

    default PeerId id() {
        return address().peerId().orElseThrow();
    }

    void dial(Multiaddr address);

    /** Fails unless the peer there answers libp2p's ping. */
    void ping(Multiaddr address);

    void subscribe(String topic);

    /** Returns the ids of its neighbors that have subscribed. */
    List<String> subscribers(String topic);

    void publish(String topic, byte[] data);

    /** Returns what it has received, each as {@link Ours#line}. */
    List<String> received();

    @Override
    void close();
}
