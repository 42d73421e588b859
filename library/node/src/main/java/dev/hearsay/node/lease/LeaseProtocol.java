package dev.hearsay.node.lease;

import dev.hearsay.core.Prng;
import dev.hearsay.node.lease.LeaseOutbox.Timer;
import dev.hearsay.node.runtime.Voters;
import java.util.Set;
import java.util.TreeSet;

/** Makes one process's state machines, and routes messages and timers to them. */
final class LeaseProtocol {
    final Voter voter;
    final Candidate candidate;
    final Surveys surveys;
    final Claimant claimant;

    private final Voters voters;
    private final Set<String> dissenters = new TreeSet<>();

    /** The seed must differ from those of this member's earlier processes. */
    LeaseProtocol(String self, Voters voters, ClaimTable table, Claimant.Roster roster, long seed, Time start) {
        Prng random = new Prng(seed);
        this.voters = voters;
        this.voter = new Voter(self, voters, start);
        this.candidate = new Candidate(voters, random);
        this.surveys = new Surveys(voters, dissenters);
        this.claimant = new Claimant(self, table, roster, random);
    }

    /** Takes the digest of the voters that a member names, or 0 for none. */
    void onVoters(String member, int digest) {
        boolean differs = digest != 0 && voters.digest() != 0 && digest != voters.digest();
        if (differs) {
            dissenters.add(member);
        } else {
            dissenters.remove(member);
        }
        voter.disputed(!dissenters.isEmpty());
    }

    void onMessage(String from, LeaseMessage message, Time now, LeaseOutbox out) {
        if (message instanceof LeaseMessage.Propose proposal) {
            voter.onPropose(from, proposal, now, out);
        } else if (message instanceof LeaseMessage.Vote vote) {
            candidate.onVote(from, vote, now, out);
        } else if (message instanceof LeaseMessage.Release release) {
            voter.onRelease(from, release, out);
        } else if (message instanceof LeaseMessage.Freed freed) {
            candidate.onFreed(freed.name(), now, out);
        } else if (message instanceof LeaseMessage.Survey survey) {
            voter.onSurvey(from, survey, now, out);
        } else if (message instanceof LeaseMessage.Report report) {
            surveys.onReport(from, report, out);
        } else if (message instanceof LeaseMessage.OfClaims ofClaims) {
            claimant.onMessage(from, ofClaims, now, out);
        }
    }

    void onTimer(Timer timer, Time now, LeaseOutbox out) {
        switch (timer.kind()) {
            case LEASE -> candidate.onTimer(timer, now, out);
            case SURVEY -> surveys.end(timer.request(), out);
            case CLAIM -> claimant.onTimer(timer, now, out);
            case CLAIM_REPAIR -> claimant.onRepairTimer(now, out);
        }
    }
}
