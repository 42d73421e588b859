package dev.hearsay.node.state.confirm;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The voters that must have a write while its member holds a lease: half of them, rounded up. The majority that elects a
 * later holder then includes one of them, and that holder fetches the write from there.
 *
 * @param voters those that share state, live or not
 */
record VoterQuorum(List<String> voters, String self) implements Quorum {
    @Override
    public Demand demand(Confirmers confirmers, Tally tally) {
        Set<String> others = new LinkedHashSet<>(confirmers.othersInRegionFirst());
        others.retainAll(voters);
        int needed = half() - (voters.contains(self) ? 1 : 0);
        return new Demand(others, needed, needed);
    }

    @Override
    public String describe(Demand demand) {
        return "this member holds a lease, so it needs a copy at " + half() + " of the voters " + voters;
    }

    private int half() {
        return (voters.size() + 1) / 2;
    }
}
