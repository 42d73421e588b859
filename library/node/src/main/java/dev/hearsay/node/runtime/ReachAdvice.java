package dev.hearsay.node.runtime;

import dev.hearsay.core.Address;
import dev.hearsay.core.Event;
import dev.hearsay.core.Reach;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator that others do not reach a node, or do not answer it, and what to do. */
public final class ReachAdvice {
    private static final Logger log = LoggerFactory.getLogger(ReachAdvice.class);

    private ReachAdvice() {}

    private record Advice(ConditionKind kind, String detail, String remedy) {}

    /** Returns what is wrong and what to do; empty if nothing is. */
    static String advice(Reach reach, Address announced) {
        Advice advice = find(reach, announced);
        return advice == null ? "" : advice.detail + ". Remedy: " + advice.remedy;
    }

    private static @Nullable Advice find(Reach reach, Address announced) {
        String ports = "UDP and TCP port " + announced.port();
        return switch (reach) {
            case REACHED -> null;
            case UNREACHED ->
                new Advice(
                        ConditionKind.UNREACHABLE,
                        "other members do not reach this member at " + announced
                                + ", the address it announces, and consider it failed",
                        "announce one that they reach (-advertise), and let " + ports + " in through every firewall");
            case SUSPECTED ->
                new Advice(
                        ConditionKind.OFTEN_SUSPECTED,
                        "other members keep suspecting this member, and it refutes that each time: packets"
                                + " between them and this member get lost, or only some of them reach it at "
                                + announced
                                + ", the address it announces",
                        "let " + ports
                                + " in from every member, or announce an address that all of them reach (-advertise)");
            case NO_PACKETS ->
                new Advice(
                        ConditionKind.NO_UDP,
                        "packets of other members do not arrive at " + announced
                                + ", the address this member announces, only connections do",
                        "let UDP port " + announced.port() + " in through every firewall");
            case ALONE ->
                new Advice(
                        ConditionKind.CUT_OFF,
                        "no other member answers this member: it is cut off from them, or they are all gone, so its member list is stale",
                        "check its network, and whether the others are running");
        };
    }

    /**
     * Replaces the condition of the former reach with that of the new one.
     *
     * @param live members that take part now, this node included
     */
    public static void tell(String node, Event.ReachChanged changed, int live, ConditionList conditions) {
        Address announced = changed.self().address();
        for (Reach reach : Reach.values()) {
            Advice advice = find(reach, announced);
            if (advice != null && reach == changed.reach()) {
                conditions.raise(advice.kind, advice.detail, advice.remedy);
            } else if (advice != null) {
                conditions.clear(advice.kind);
            }
        }
        if (changed.reach() == Reach.REACHED && live < 2) {
            log.info("member '{}': no other member is missing any more", node);
        } else if (changed.reach() == Reach.REACHED) {
            log.info("member '{}': other members reach this member at {} again", node, announced);
        }
    }
}
