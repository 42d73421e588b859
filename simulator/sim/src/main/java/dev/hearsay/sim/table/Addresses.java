package dev.hearsay.sim.table;

import dev.hearsay.core.Address;
import dev.hearsay.sim.SimNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of machines, counted up from 10.0.0.1. A machine is found by that count, because the hash codes of
 * neighboring addresses collide: eight share one in a large simulation.
 */
public final class Addresses {
    private static final int PORT = 7946;

    private final List<@Nullable SimNode> machines = new ArrayList<>();

    /** Returns an address that no machine has had. */
    public Address next() {
        machines.add(null);
        int host = machines.size();
        return Address.ipv4(10, host >> 16, (host >> 8) & 0xFF, host & 0xFF, PORT);
    }

    /** Registers a machine under the address that it has got from {@link #next}. */
    public void taken(SimNode machine) {
        machines.set(index(machine.address()), machine);
    }

    /** Returns the machine that has the address, or null. */
    public @Nullable SimNode at(Address address) {
        int index = index(address);
        SimNode machine = index >= 0 && index < machines.size() ? machines.get(index) : null;
        return machine != null && machine.address().equals(address) ? machine : null;
    }

    /** Returns the machine index that the last three bytes of any address stand for; -1 or more. */
    static int index(Address address) {
        int end = address.ipLength();
        return (address.ipByte(end - 3) << 16 | address.ipByte(end - 2) << 8 | address.ipByte(end - 1)) - 1;
    }
}
