package dev.hearsay.node.runtime;

import dev.hearsay.core.Address;
import dev.hearsay.core.Event;
import dev.hearsay.core.Reach;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator that others do not reach a node, or do not answer it, and what to do. */
public final class ReachAdvice {
    private static final Logger log = LoggerFactory.getLogger(ReachAdvice.class);

    private ReachAdvice() {}

    /** Returns what is wrong and what to do; empty if nothing is. */
    static String advice(Reach reach, Address announced) {
        String ports = "UDP and TCP port " + announced.port();
        return switch (reach) {
            case REACHED -> "";
            case UNREACHED ->
                "other members do not reach this node at " + announced
                        + ", the address it announces, and consider it failed: announce one that they reach (-advertise), and let "
                        + ports + " in through every firewall";
            case SUSPECTED ->
                "other members keep suspecting this node, and it refutes that each time: packets"
                        + " between them and this node get lost, or only some of them reach it at " + announced
                        + ", the address it announces: let " + ports
                        + " in from every member, or announce an address that all of them reach (-advertise)";
            case NO_PACKETS ->
                "packets of other members do not arrive at " + announced
                        + ", the address this node announces, only connections do: let UDP port "
                        + announced.port() + " in through every firewall";
            case ALONE ->
                "no other member answers this node: it is cut off from them, or they are all gone, so its member list is stale. Check its network, and whether the others are running";
        };
    }

    /**
     * Logs a change of reach.
     *
     * @param live members that take part now, this node included
     */
    public static void tell(String node, Event.ReachChanged changed, int live) {
        Address announced = changed.self().address();
        if (changed.reach() == Reach.REACHED && live < 2) {
            log.info("node '{}': no other member is missing any more", node);
        } else if (changed.reach() == Reach.REACHED) {
            log.info("node '{}': other members reach this node at {} again", node, announced);
        } else {
            log.warn("node '{}': {}", node, advice(changed.reach(), announced));
        }
    }
}
