package dev.hearsay.sim;

import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.MemberTable;
import java.util.List;
import java.util.function.Predicate;

/** Whether nodes see the cluster as it is. */
public final class Agreement {
    private Agreement() {}

    /**
     * Whether every node that runs knows all others that run as alive, none of them as suspect, and nobody else as live: what
     * {@link Simulation#awaitAgreement} waits for. Costs a look at each entry of each table, up to the first that is wrong.
     */
    public static boolean holds(Simulation sim) {
        return sim.nodes().stream().noneMatch(dissents(sim.nodes()));
    }

    /** True of a node that runs and does not see the cluster as it is at this moment. */
    static Predicate<SimNode> dissents(List<SimNode> nodes) {
        Names running = Names.of(nodes.stream().filter(Agreement::runs).toList());
        return node -> runs(node) && misses(node.members(), running);
    }

    /** Whether the table misses one that runs, suspects one, or has one alive that does not run. */
    private static boolean misses(MemberTable table, Names running) {
        if (table.live() != running.size()) {
            return true;
        }
        for (int i = 0; i < table.size(); i++) {
            Member member = table.at(i);
            if (member.state().live() && (member.state() != MemberState.ALIVE || running.number(member.name()) < 0)) {
                return true;
            }
        }
        return false;
    }

    private static boolean runs(SimNode node) {
        return node.isUp() && !node.isPaused();
    }
}
