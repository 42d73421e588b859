package dev.hearsay.node.condition;

import dev.hearsay.core.Counters.Counter;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.ConditionList;
import dev.hearsay.node.runtime.Figures;
import dev.hearsay.node.runtime.PublishedView;

/** Notices that other members' packets arrive, while this member's probes are answered only over TCP. On the loop. */
final class OutgoingPackets {
    /** With half of all packets lost, so many probes in a row get no ack in a packet less than once in 5,000 times. */
    private static final int PROBES = 30;

    /** A member gets about one ping for each probe that it sends. Without pings, the fault is {@code no_udp}. */
    private static final int PINGS = PROBES / 3;

    private final ConditionList conditions;
    private long acks;
    private long answeredAtLastAck;
    private long pingsAtLastAck;
    private boolean raised;

    OutgoingPackets(ConditionList conditions) {
        this.conditions = conditions;
    }

    void check(PublishedView view) {
        Figures figures = view.figures();
        long answered = figures.get(Counter.PROBES_ANSWERED);
        long pings = figures.get(Counter.PINGS_RECEIVED);
        if (figures.get(Counter.ACKS_RECEIVED) != acks || view.live() <= 1) {
            acks = figures.get(Counter.ACKS_RECEIVED);
            answeredAtLastAck = answered;
            pingsAtLastAck = pings;
        }
        boolean blocked = answered - answeredAtLastAck >= PROBES && pings - pingsAtLastAck >= PINGS;
        if (blocked && !raised) {
            conditions.raise(
                    ConditionKind.UDP_UNANSWERED,
                    "other members answer its probes only over TCP, so its writes spread slowly and queries miss its answers",
                    "allow outgoing UDP from this machine to the other members' gossip ports");
        } else if (raised && !blocked) {
            conditions.clear(ConditionKind.UDP_UNANSWERED);
        }
        raised = blocked;
    }
}
