package dev.hearsay.sim;

import dev.hearsay.core.Address;
import dev.hearsay.sim.digest.Digest;

/** A process learns that its machine refused a packet. */
final class SendFailed extends OwnInput {
    private final Address address;

    SendFailed(long time, SimProcess process, long sequence, Address address) {
        super(time, process, sequence, Digest.SEND_FAILURE, address.hashCode());
        this.address = address;
    }

    @Override
    void deliver(SimProcess to, long localNow) {
        to.core().onSendFailed(address, localNow, to);
    }

    @Override
    Object content() {
        return "no route to " + address;
    }
}
