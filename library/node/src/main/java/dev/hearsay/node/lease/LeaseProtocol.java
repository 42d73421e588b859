package dev.hearsay.node.lease;

import dev.hearsay.core.Prng;
import dev.hearsay.node.feature.Voters;
import dev.hearsay.node.lease.LeaseOutbox.Timer;
import org.jspecify.annotations.Nullable;

/** Makes one process's state machines, and routes messages and timers to them. */
final class LeaseProtocol {
    final Voter voter;
    final Candidate candidate;
    final Surveys surveys;
    final Claimant claimant;
    final ListGuard guard;

    /** The seed must differ from those of this member's earlier processes. */
    LeaseProtocol(String self, Voters voters, ClaimTable table, Claimant.MemberDetails details, long seed, Time start) {
        Prng random = new Prng(seed);
        this.voter = new Voter(self, voters, start);
        this.candidate = new Candidate(voters, random);
        this.guard = new ListGuard(self, voters, voter);
        this.surveys = new Surveys(voters, guard.dissenters());
        this.claimant = new Claimant(self, table, details, random);
    }

    /** Returns the id of the request that is making an attempt, or null if the attempt has ended. */
    @Nullable Long requestOf(long attempt) {
        Long lease = candidate.requestOf(attempt);
        return lease != null ? lease : claimant.requestOf(attempt);
    }

    void onMessage(String from, LeaseMessage message, Time now, LeaseOutbox out) {
        switch (message) {
            case LeaseMessage.Propose proposal -> voter.onPropose(from, proposal, now, out);
            case LeaseMessage.Vote vote -> candidate.onVote(from, vote, now, out);
            case LeaseMessage.Release release -> voter.onRelease(from, release, now, out);
            case LeaseMessage.Freed freed -> candidate.onFreed(freed.name(), now, out);
            case LeaseMessage.Turn turn -> candidate.onTurn(from, turn, now, out);
            case LeaseMessage.Survey survey -> voter.onSurvey(from, survey, candidate.holdsAny(), now, out);
            case LeaseMessage.Report report -> {
                surveys.onReport(from, report, out);
                guard.onReport(from, report, now);
            }
            case LeaseMessage.OfClaims ofClaims -> claimant.onMessage(from, ofClaims, now, out);
            // Visibility has handled these.
            case LeaseMessage.Marked _, LeaseMessage.Settled _, LeaseMessage.Fetch _, LeaseMessage.Fetched _ -> {}
        }
    }

    void onTimer(Timer timer, Time now, LeaseOutbox out) {
        switch (timer.kind()) {
            case LEASE -> candidate.onTimer(timer, now, out);
            case OFFER -> voter.onTimer(now, out);
            case SURVEY -> surveys.end(timer.request(), out);
            case LIST -> guard.onTimer(now, out);
            case CLAIM -> claimant.onTimer(timer, now, out);
            case CLAIM_REPAIR -> claimant.onRepairTimer(now, out);
        }
    }
}
