package dev.hearsay.node.lease;

import dev.hearsay.node.feature.Voters;
import dev.hearsay.node.lease.LeaseMessage.Report;
import dev.hearsay.node.lease.LeaseMessage.Survey;
import dev.hearsay.node.lease.LeaseMessage.Verdict;
import dev.hearsay.node.lease.LeaseOutbox.Timer;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this voter may vote while some members, the dissenters, name other voters. The list that is in use
 * keeps granting, and a list that comes later is refused. {@code lists.pml} is the model.
 *
 * <p>A voter first shows that it contends, and then asks the dissenters. So of two rivals, at least one sees the other.
 * Silence is no consent, because a dissenter that has failed may run on beyond a split. The exception is one that does
 * not vote and has no longer term: its leases end with the votes of its list, which this voter waits out anyway.
 *
 * <pre>
 * any        -- no majority of its list names that list ---------------&gt; ASIDE
 * ASIDE      -- a majority does, or the dissenters are gone -----------&gt; CONTENDING
 * CONTENDING -- all dissenters have stood aside for a term ------------&gt; ADMITTED
 * CONTENDING -- a voter of its own list votes, and no dissenter does --&gt; ADMITTED
 * ADMITTED   -- it meets a dissenter before its first term is over ----&gt; CONTENDING
 * ADMITTED   -- a dissenter keeps voting: the two lists began apart ---&gt; CONTENDING
 * </pre>
 */
final class ListGuard {
    private static final long ROUND = Time.SECOND;

    /** Longer than a rival's round and the age of an answer together, so that the rival cannot miss both voters. */
    private static final long FOLLOW_AFTER = 3 * ROUND;

    /** The most dissenters that are asked, because each needs a link. The others count as silent. */
    private static final int MAX_ASKED = 256;

    enum Standing {
        ASIDE,
        CONTENDING,
        ADMITTED
    }

    private record Dissenter(int digest, boolean mustAnswer) {}

    private final String self;
    private final Voters voters;
    private final Voter voter;
    private final Map<String, Dissenter> dissenters = new TreeMap<>();
    private final Set<String> supporters = new TreeSet<>();
    private final Map<String, Verdict> answers = new TreeMap<>();

    /** Negative, unlike the ids of {@link Surveys}. */
    private long round;

    private long roundEnds;
    private boolean asking;
    private boolean rivalVoted;
    private long changedAt;
    private @Nullable Long clearSince;

    ListGuard(String self, Voters voters, Voter voter) {
        this.self = self;
        this.voters = voters;
        this.voter = voter;
    }

    /** Returns a live view of the dissenters' names, in order. */
    Set<String> dissenters() {
        return dissenters.keySet();
    }

    /** Takes the digest of the voters that a member names, or 0 for none, and {@link Voters#needConsentOf}. */
    void onVoters(String member, int digest, boolean mustAnswer, Time now, LeaseOutbox out) {
        boolean undisputed = dissenters.isEmpty();
        dissenters.remove(member);
        supporters.remove(member);
        if (digest == voters.digest() && voters.names().contains(member)) {
            supporters.add(member);
        } else if (digest != voters.digest() && digest != 0 && voters.digest() != 0) {
            dissenters.put(member, new Dissenter(digest, mustAnswer));
        }
        if (!voters.names().contains(self)) {
            return;
        }
        boolean disputed = !dissenters.isEmpty();
        if (disputed && supporters.size() < voters.majority()) {
            become(Standing.ASIDE, now);
        } else if (voter.standing() == Standing.ASIDE || (undisputed && disputed && voter.startingNanos(now) > 0)) {
            become(Standing.CONTENDING, now);
        }
        if (!asking) {
            ask(now, out);
        }
    }

    void onReport(String from, Report report, Time now) {
        if (report.id() == round && now.nanos() - roundEnds <= 0) {
            answers.put(from, report.verdict());
        }
    }

    /** Ends a round, and begins the next. */
    void onTimer(Time now, LeaseOutbox out) {
        boolean rivalVotes = dissenters.keySet().stream().anyMatch(this::votes);
        if (voter.standing() == Standing.CONTENDING) {
            contend(rivalVotes, now);
        } else if (voter.standing() == Standing.ADMITTED && rivalVotes && rivalVoted) {
            // In the first round, the rival may not have heard of this list yet.
            become(Standing.CONTENDING, now);
        }
        rivalVoted = rivalVotes;
        ask(now, out);
    }

    private void contend(boolean rivalVotes, Time now) {
        if (!dissenters.entrySet().stream().allMatch(this::standsAside)) {
            clearSince = null;
        } else if (clearSince == null) {
            clearSince = now.nanos();
        }
        boolean follows = !rivalVotes
                && roundEnds - changedAt >= FOLLOW_AFTER
                && supporters.stream().anyMatch(this::votes);
        if (follows
                || (clearSince != null
                        && now.nanos() - clearSince >= voters.maxTerm().toNanos())) {
            become(Standing.ADMITTED, now);
        }
    }

    private boolean standsAside(Map.Entry<String, Dissenter> dissenter) {
        Verdict answer = answers.get(dissenter.getKey());
        return answer == null ? !dissenter.getValue().mustAnswer : answer == Verdict.DISAGREES;
    }

    private boolean votes(String member) {
        return answers.get(member) == Verdict.AGREED;
    }

    private void become(Standing next, Time now) {
        if (voter.standing() != next) {
            voter.standing(next);
            changedAt = now.nanos();
            clearSince = null;
            discardRound();
        }
    }

    private void discardRound() {
        round--;
        answers.clear();
    }

    private void ask(Time now, LeaseOutbox out) {
        discardRound();
        asking = voter.standing() == Standing.CONTENDING
                || (voter.standing() == Standing.ADMITTED && !dissenters.isEmpty());
        if (!asking) {
            return;
        }
        dissenters.entrySet().stream()
                .limit(MAX_ASKED)
                .forEach(each -> out.send(each.getKey(), new Survey(round, each.getValue().digest, Surveys.ANY_NAME)));
        if (voter.standing() == Standing.CONTENDING) {
            supporters.forEach(member -> out.send(member, new Survey(round, voters.digest(), Surveys.ANY_NAME)));
        }
        roundEnds = now.nanos() + ROUND;
        out.schedule(new Timer(Timer.Kind.LIST, 0, roundEnds));
    }
}
