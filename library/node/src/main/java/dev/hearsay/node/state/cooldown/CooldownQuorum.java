package dev.hearsay.node.state.cooldown;

import dev.hearsay.node.state.confirm.Confirmers;
import dev.hearsay.node.state.confirm.Quorum;
import dev.hearsay.node.state.confirm.Quorum.Demand;
import dev.hearsay.node.state.confirm.Standing;
import dev.hearsay.node.state.confirm.Tally;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Who has to confirm a read or write of a cooldown.
 *
 * <p>Any two majorities of the voters share a member, so a read meets every completed write. Without voters, the first
 * live members stand in. That list changes as members come and go, so all on it must confirm.
 *
 * @param voters those that share state, live or not
 */
record CooldownQuorum(List<String> voters) implements Quorum {
    private static final int STAND_INS = 3;

    @Override
    public Demand demand(Confirmers confirmers, Tally tally) {
        if (!voters.isEmpty()) {
            return new Demand(new LinkedHashSet<>(voters), voters.size() / 2 + 1, voters.size());
        }
        Set<String> standIns = confirmers.live.stream()
                .filter(member -> !tally.standing(member).isRefusal() && tally.standing(member) != Standing.NOT_YET)
                .limit(STAND_INS)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        return standIns.isEmpty()
                ? new Demand(confirmers.live, 1, STAND_INS)
                : new Demand(standIns, standIns.size(), STAND_INS);
    }

    @Override
    public String describe(Demand demand) {
        return "it needs the state of " + demand.needed() + " of " + demand.members();
    }
}
