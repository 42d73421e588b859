package dev.hearsay.sim;

import dev.hearsay.core.Address;

/** Lets the node's tests put a machine behind NAT. */
public final class NatAccess {
    private NatAccess() {}

    /** Makes the machine's packets come from an address at which it receives nothing. */
    public static void sendFrom(SimNode machine, Address source) {
        machine.packetSource = source;
    }
}
