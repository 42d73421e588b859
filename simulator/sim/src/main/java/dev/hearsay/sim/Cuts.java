package dev.hearsay.sim;

import java.util.Collection;
import java.util.List;

/**
 * Makes cuts that can be healed one by one, even where they overlap. Two members are connected again when the last cut
 * between them is healed. {@link Simulation#heal} heals all.
 */
public final class Cuts {
    private final Engine engine;
    private final Faults faults;

    Cuts(Engine engine, Faults faults) {
        this.engine = engine;
        this.faults = faults;
    }

    /** As {@link Simulation#partition}. */
    public Cut partition(Collection<SimNode> some, Collection<SimNode> others) {
        faults.note(-1, text(some, others));
        faults.note(-1, text(others, some));
        excuse(some, others);
        return add(new Cut(faults, "partition of " + some + " and " + others, some, others, true, Cut.Stops.ALL, -1));
    }

    /**
     * As {@link #partition}, but by a firewall's {@code REJECT}: new connections are refused, and open ones carry
     * nothing more.
     */
    public Cut rejecting(Collection<SimNode> some, Collection<SimNode> others) {
        String text = "a firewall rejects between " + some + " and " + others;
        faults.note(-1, text);
        excuse(some, others);
        return add(new Cut(faults, text, some, others, true, Cut.Stops.ALL_REJECTING, -1));
    }

    /** As {@link Simulation#cut}. */
    public Cut oneWay(Collection<SimNode> senders, Collection<SimNode> receivers) {
        return stop(Cut.Stops.ALL, text(senders, receivers), senders, receivers);
    }

    /** As {@link Simulation#loseRoutes}. */
    public Cut routes(Collection<SimNode> senders, Collection<SimNode> receivers) {
        return stop(Cut.Stops.ALL_KNOWINGLY, "no route " + senders + " -> " + receivers, senders, receivers);
    }

    /** As {@link Simulation#cutLink}. */
    public Cut link(int one, int other) {
        SimNode first = engine.nodes().get(one);
        SimNode second = engine.nodes().get(other);
        String text = "cut the link between " + first + " and " + second;
        faults.note(-1, text);
        // Nobody is excused, because all others reach both ends.
        return add(new Cut(faults, text, List.of(first), List.of(second), true, Cut.Stops.ALL, -1));
    }

    /** Drops packets from the senders to the receivers but lets streams pass, like a firewall that blocks UDP. */
    public Cut packets(Collection<SimNode> senders, Collection<SimNode> receivers) {
        return stopPart(Cut.Stops.PACKETS, senders, receivers);
    }

    /**
     * Blocks packets and connections from the senders to the receivers. Connections that the receivers open still work.
     * This models members that advertise an unreachable address.
     */
    public Cut unasked(Collection<SimNode> senders, Collection<SimNode> receivers) {
        return stopPart(Cut.Stops.WHAT_COMES_UNASKED, senders, receivers);
    }

    /**
     * Silently drops packets above the given length between the two sides, like a path with a small MTU.
     *
     * @param most bytes of UDP payload in the longest packet that arrives
     */
    public Cut longPackets(Collection<SimNode> some, Collection<SimNode> others, int most) {
        String text = "packets above " + most + " bytes are lost between " + some + " and " + others;
        faults.note(-1, text);
        // Nobody is excused, because the important messages are short or go over streams.
        return add(new Cut(faults, text, some, others, true, Cut.Stops.LONG_PACKETS, most));
    }

    /** Returns the active cuts, oldest first. */
    public List<Cut> now() {
        return engine.links().cuts();
    }

    /** Blocks the TCP connections that the senders open to the receivers, as a firewall that admits only UDP does. */
    public Cut connections(Collection<SimNode> senders, Collection<SimNode> receivers) {
        String text = text(senders, receivers) + ": connections";
        faults.note(-1, text);
        excuse(senders, receivers);
        return add(new Cut(faults, text, senders, receivers, false, Cut.Stops.WHAT_COMES_UNASKED, Integer.MAX_VALUE));
    }

    /** Blocks a part of what the senders send. */
    private Cut stopPart(Cut.Stops what, Collection<SimNode> senders, Collection<SimNode> receivers) {
        return stop(what, text(senders, receivers) + ": " + what, senders, receivers);
    }

    private Cut stop(Cut.Stops what, String text, Collection<SimNode> senders, Collection<SimNode> receivers) {
        faults.note(-1, text);
        excuse(senders, receivers);
        return add(new Cut(faults, text, senders, receivers, false, what, -1));
    }

    private static String text(Collection<SimNode> senders, Collection<SimNode> receivers) {
        return "cut " + senders + " -> " + receivers;
    }

    private void excuse(Collection<SimNode> some, Collection<SimNode> others) {
        some.forEach(faults::excuse);
        others.forEach(faults::excuse);
    }

    private Cut add(Cut cut) {
        engine.links().add(cut);
        return cut;
    }
}
