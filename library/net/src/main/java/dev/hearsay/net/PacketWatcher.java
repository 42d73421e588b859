package dev.hearsay.net;

import dev.hearsay.core.Address;
import dev.hearsay.core.Message;

/** Sees the packets of a node, for the agent's dashboard. Streams and links are no packets. */
@FunctionalInterface
public interface PacketWatcher {
    /** Called on the node's loop for each packet that it sends or has decoded. Must neither block nor throw. */
    void onPacket(boolean sent, Address peer, Message message);
}
