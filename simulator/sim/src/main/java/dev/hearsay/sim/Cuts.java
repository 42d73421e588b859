package dev.hearsay.sim;

import java.util.Collection;
import java.util.List;

/**
 * Makes cuts that can be healed one by one, even where they overlap. Two members are connected again when the last cut
 * between them is healed. {@link Simulation#heal} heals all.
 */
public final class Cuts {
    private final Simulation sim;
    private final Faults faults;

    Cuts(Simulation sim, Faults faults) {
        this.sim = sim;
        this.faults = faults;
    }

    /** As {@link Simulation#partition}. */
    public Cut partition(Collection<SimNode> some, Collection<SimNode> others) {
        return faults.partition(some, others);
    }

    /** As {@link Simulation#cut}. */
    public Cut oneWay(Collection<SimNode> senders, Collection<SimNode> receivers) {
        return faults.cut(senders, receivers);
    }

    /** As {@link Simulation#loseRoutes}. */
    public Cut routes(Collection<SimNode> senders, Collection<SimNode> receivers) {
        return faults.loseRoutes(senders, receivers);
    }

    /** As {@link Simulation#cutLink}. */
    public Cut link(int one, int other) {
        return faults.cutLink(sim.node(one), sim.node(other));
    }

    /** Drops packets from the senders to the receivers but lets streams pass, like a firewall that blocks UDP. */
    public Cut packets(Collection<SimNode> senders, Collection<SimNode> receivers) {
        return faults.cut(Cut.Stops.PACKETS, senders, receivers);
    }

    /**
     * Blocks packets and connections from the senders to the receivers. Connections that the receivers open still work.
     * This models members that advertise an unreachable address.
     */
    public Cut unasked(Collection<SimNode> senders, Collection<SimNode> receivers) {
        return faults.cut(Cut.Stops.WHAT_COMES_UNASKED, senders, receivers);
    }

    /**
     * Silently drops packets above the given length between the two sides, like a path with a small MTU.
     *
     * @param most bytes of UDP payload in the longest packet that arrives
     */
    public Cut longPackets(Collection<SimNode> some, Collection<SimNode> others, int most) {
        return faults.narrow(some, others, most);
    }

    /** Returns the active cuts, oldest first. */
    public List<Cut> now() {
        return faults.cuts();
    }
}
