package dev.hearsay.node.lease;

import dev.hearsay.api.lease.Holder;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.node.feature.Voters;
import dev.hearsay.node.lease.LeaseMessage.Propose;
import dev.hearsay.node.lease.LeaseMessage.Release;
import dev.hearsay.node.lease.LeaseMessage.Report;
import dev.hearsay.node.lease.LeaseMessage.Survey;
import dev.hearsay.node.lease.LeaseMessage.Verdict;
import dev.hearsay.node.lease.LeaseMessage.Vote;
import dev.hearsay.node.lease.ListGuard.Standing;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Votes for one attempt at each lease, for one term at a time: the acceptor of PaxosLease (Trencséni, Gazsó and
 * Reinhardt, 2012), without its prepare phase. Only time and the candidate's release end a vote. Gossip never does.
 *
 * <p>A voter has no disk, so two rules make up for what a restart forgets. It abstains for the maximum term, which outlasts
 * every earlier vote. And it never accepts a token above its wall clock plus 5 s, in microseconds, so that this
 * sum, read at its start, is a floor above every earlier token.
 *
 * <p>A voter that has missed a release must not fail the next holder. So it agrees to a renewal beside another vote, if that
 * vote's attempt has won or can no longer win. That is safe, because only a win makes a new holder, and both votes go on
 * refusing new attempts.
 */
final class Voter {
    static final long TERM = Leases.TERM.toNanos();

    /** The most votes at a time. Further names are refused. */
    static final int MAX_VOTES = 10_000;

    /** The most votes for one name. Each but the last is for an attempt whose release was lost. */
    private static final int MAX_BESIDE = 4;

    /** How long after its vote an attempt may win, if the clocks' rates differ by 5 %. */
    private static final long UNDECIDED = Candidate.WIN_WITHIN / 95 * 100 + Time.MILLISECOND;

    /** Names share floors by hash. With one floor, proposals for different names would overtake each other. */
    private static final int FLOORS = 256;

    private final Voters voters;
    private final boolean named;
    private final long readyAt;
    private final long[] floors = new long[FLOORS];
    private final Lines lines = new Lines();
    private long highestFloor;
    private Standing standing = Standing.ADMITTED;
    private boolean disputed;

    /** By name, in the order of their last renewal. An expired vote may stand behind one with a longer term. */
    private final Map<String, List<Running>> votes = new LinkedHashMap<>();

    /** @param decidedAt when an attempt that is not known to have won can no longer win */
    private record Running(String member, long attempt, long token, boolean held, long until, long decidedAt) {
        /** The tokens only end an overlap that a broken assumption has caused. */
        boolean admits(Propose other, Time now) {
            return other.renews() && (held ? other.token() > token : now.nanos() - decidedAt >= 0);
        }

        boolean isFor(String candidate, long itsAttempt) {
            return member.equals(candidate) && attempt == itsAttempt;
        }
    }

    Voter(String self, Voters voters, Time start) {
        this.voters = voters;
        this.named = voters.names().contains(self);
        this.readyAt = start.nanos() + voters.maxTerm().toNanos();
        this.highestFloor = ceiling(start);
        Arrays.fill(floors, highestFloor);
    }

    /** Returns how long this member still abstains because of its start. */
    long startingNanos(Time now) {
        return named ? Math.max(0, readyAt - now.nanos()) : 0;
    }

    Standing standing() {
        return standing;
    }

    /** Takes the decision of the {@link ListGuard}. Only an admitted voter votes. */
    void standing(Standing value) {
        standing = value;
    }

    /** Says whether another process may be voting under this name, in which case this one abstains. */
    void disputed(boolean value) {
        disputed = value;
    }

    void onPropose(String from, Propose proposal, Time now, LeaseOutbox out) {
        expire(proposal.name(), now);
        Running running = obstacle(from, proposal, now);
        Verdict verdict = decide(from, proposal, running, now);
        long wait = 0;
        if (verdict == Verdict.AGREED) {
            agree(from, proposal, now);
        } else if (verdict == Verdict.HELD && running != null) {
            wait = running.until - now.nanos();
        } else if (verdict == Verdict.CONTENDED) {
            wait = lines.keptFromNanos(from, proposal, now);
        } else if (verdict == Verdict.STARTING) {
            wait = startingNanos(now);
        } else if (verdict == Verdict.DISAGREES || verdict == Verdict.FULL) {
            wait = Time.SECOND;
        }
        if (proposal.waits() && (verdict == Verdict.HELD || verdict == Verdict.CONTENDED)) {
            lines.onRefused(from, proposal, verdict == Verdict.HELD, ceiling(now), now);
        }
        out.send(from, new Vote(proposal.attempt(), proposal.sent(), verdict, wait, tokens(now)));
    }

    private List<Running> votesFor(String name) {
        return votes.getOrDefault(name, List.of());
    }

    /** Returns the latest vote that stands in a proposal's way, or null. */
    private @Nullable Running obstacle(String from, Propose proposal, Time now) {
        Running found = null;
        int others = 0;
        for (Running vote : votesFor(proposal.name())) {
            if (!vote.isFor(from, proposal.attempt()) && (++others == MAX_BESIDE || !vote.admits(proposal, now))) {
                found = vote;
            }
        }
        return found;
    }

    private Verdict decide(String from, Propose proposal, @Nullable Running obstacle, Time now) {
        Verdict state = state(proposal.voters(), now);
        if (state != Verdict.AGREED) {
            return state;
        } else if (proposal.term() < TERM || proposal.term() > voters.maxTerm().toNanos()) {
            return Verdict.DISAGREES;
        } else if (obstacle != null) {
            return obstacle.held ? Verdict.HELD : Verdict.CONTENDED;
        } else if (lines.keptFromNanos(from, proposal, now) > 0) {
            return Verdict.CONTENDED;
        } else if (votes.size() >= MAX_VOTES && !votes.containsKey(proposal.name())) {
            return Verdict.FULL;
        }
        boolean fits = new Tokens(floors[slot(proposal.name())], ceiling(now)).accepts(proposal.token());
        return fits || proposal.renews() ? Verdict.AGREED : Verdict.BAD_TOKEN;
    }

    private void agree(String from, Propose proposal, Time now) {
        long until = now.nanos() + proposal.term();
        long decidedAt = now.nanos() + UNDECIDED;
        List<Running> all = Objects.requireNonNullElseGet(votes.remove(proposal.name()), () -> new ArrayList<>(1));
        all.removeIf(vote -> vote.isFor(from, proposal.attempt()));
        all.add(new Running(from, proposal.attempt(), proposal.token(), proposal.renews(), until, decidedAt));
        votes.put(proposal.name(), all);
        lines.onAgreed(from, proposal);
        if (!proposal.renews()) {
            floors[slot(proposal.name())] = proposal.token();
            highestFloor = Math.max(highestFloor, proposal.token());
        }
    }

    void onRelease(String from, Release release, Time now, LeaseOutbox out) {
        List<Running> all = votesFor(release.name());
        Running running = all.stream()
                .filter(vote -> vote.isFor(from, release.attempt()))
                .findFirst()
                .orElse(null);
        if (running != null && all.size() > 1) {
            all.remove(running);
        } else if (running != null) {
            votes.remove(release.name());
            if (running.held) {
                lines.offer(release.name(), tokens(now), now, out);
            } else {
                lines.openRace(release.name(), out);
            }
        } else if (release.attempt() == Release.DECLINES) {
            lines.onDeclined(from, release.name(), tokens(now), now, out);
        }
    }

    void onTimer(Time now, LeaseOutbox out) {
        lines.onTimer(now, out);
    }

    /** A member that holds a lease does not stand aside for rival voters, who may wait out a shorter term than its own. */
    void onSurvey(String from, Survey survey, boolean holds, Time now, LeaseOutbox out) {
        expire(survey.name(), now);
        List<Holder> leases = new ArrayList<>();
        for (String name : survey.name().isEmpty() ? votes.keySet() : List.of(survey.name())) {
            votesFor(name).stream()
                    .filter(vote -> vote.held && vote.until - now.nanos() > 0)
                    .reduce((earlier, later) -> later)
                    .ifPresent(vote -> leases.add(new Holder(name, vote.member, vote.token, 1)));
        }
        Verdict state = state(survey.voters(), now);
        if (state == Verdict.DISAGREES && (holds || standing == Standing.CONTENDING)) {
            state = Verdict.CONTENDED;
        }
        out.send(from, new Report(survey.id(), state, tokens(now), leases));
    }

    private Verdict state(int digest, Time now) {
        if (!named || standing != Standing.ADMITTED || digest != voters.digest()) {
            return Verdict.DISAGREES;
        }
        return disputed || startingNanos(now) > 0 ? Verdict.STARTING : Verdict.AGREED;
    }

    private void expire(String name, Time now) {
        votes.computeIfPresent(name, (same, all) -> haveExpired(all, now) ? null : all);
        Iterator<List<Running>> oldest = votes.values().iterator();
        while (oldest.hasNext() && haveExpired(oldest.next(), now)) {
            oldest.remove();
        }
    }

    /** Removes the votes that have expired, and returns whether those were all. */
    private static boolean haveExpired(List<Running> all, Time now) {
        all.removeIf(vote -> vote.until - now.nanos() <= 0);
        return all.isEmpty();
    }

    private Tokens tokens(Time now) {
        return new Tokens(highestFloor, ceiling(now));
    }

    private static long ceiling(Time now) {
        return now.plus(TERM).wallMicros();
    }

    private static int slot(String name) {
        return Math.floorMod(name.hashCode(), FLOORS);
    }
}
