package dev.hearsay.sim;

import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.MemberTable;
import dev.hearsay.sim.table.Names;
import java.util.List;
import java.util.function.Predicate;

/** Checks whether nodes see the cluster as it really is. */
public final class Agreement {
    private Agreement() {}

    /**
     * Returns whether every running node sees exactly the running nodes as alive, and suspects none.
     * {@link Simulation#awaitAgreement} waits for this. It reads each entry of each table at most once.
     */
    public static boolean holds(Simulation sim) {
        List<SimNode> nodes = sim.nodes();
        if (!countsAgree(nodes)) {
            return false;
        }
        Names running = running(nodes);
        return !sim.mayBelieve(member -> wrong(member, running))
                || nodes.stream().noneMatch(dissents(nodes));
    }

    /**
     * Returns whether each running node counts as many live members as run. This settles most polls without reading an
     * entry.
     */
    private static boolean countsAgree(List<SimNode> nodes) {
        int running = 0;
        int live = 0;
        for (SimNode node : nodes) {
            if (runs(node)) {
                int counted = node.members().live();
                if (running++ > 0 && counted != live) {
                    return false;
                }
                live = counted;
            }
        }
        return live == running;
    }

    /** Returns a test for running nodes whose view is wrong at this moment. */
    static Predicate<SimNode> dissents(List<SimNode> nodes) {
        Names running = running(nodes);
        return node -> runs(node) && misses(node.members(), running);
    }

    /** Returns whether the table lacks a running node, suspects one, or lists a stopped one as live. */
    private static boolean misses(MemberTable table, Names running) {
        if (table.live() != running.size()) {
            return true;
        }
        for (int i = 0; i < table.size(); i++) {
            if (wrong(table.at(i), running)) {
                return true;
            }
        }
        return false;
    }

    private static boolean wrong(Member member, Names running) {
        return member.state().live() && (member.state() != MemberState.ALIVE || running.number(member.name()) < 0);
    }

    private static Names running(List<SimNode> nodes) {
        return Names.of(nodes.stream().filter(Agreement::runs).toList());
    }

    private static boolean runs(SimNode node) {
        return node.isUp() && !node.isPaused();
    }
}
