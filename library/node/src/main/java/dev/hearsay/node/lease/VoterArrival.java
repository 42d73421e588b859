package dev.hearsay.node.lease;

import dev.hearsay.core.membership.Member;
import dev.hearsay.node.feature.Voters;
import dev.hearsay.node.lease.LeaseMessage.Report;
import dev.hearsay.node.lease.LeaseMessage.Survey;
import dev.hearsay.node.lease.LeaseMessage.Verdict;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.state.transfer.StateFetches.Mark;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Greets each other voter once in this voter's life. The answer has two uses. Its {@link Mark} leads to the released writes
 * that a restart may have lost. And it shows that the cluster lists this voter at its address: after a restart elsewhere,
 * holders send their renewals to the old address until the old process is declared failed.
 *
 * <p>A voter that lists the name at another address objects, because a second process may vote under it. This voter abstains
 * as long as a live voter objects.
 *
 * <p>A greeting is a survey. Its id has a hash of the sender's address. On the loop.
 */
final class VoterArrival {
    /** How long before its first vote a voter greets. Its own start has usually brought the state by then. */
    private static final long GREET_AHEAD = 3 * Time.SECOND;

    /** Outlasts the suspicion of the old process in all but large clusters. A cut link must not keep a voter unready. */
    private static final long MAX_WAIT = 60 * Time.SECOND;

    private static final long POLL = 100 * Time.MILLISECOND;

    /** The upper half of a greeting's id, which neither {@link Surveys} nor the {@link ListGuard} reaches. */
    private static final long GREETING = Long.MIN_VALUE;

    /** The id of the report that objects. It is no greeting's, so the report does not count as an answer. */
    private static final long OBJECTION = GREETING | 1L << Integer.SIZE;

    private final NodeLoop loop;
    private final String self;
    private final Voters voters;
    private final BiConsumer<String, LeaseMessage> send;
    private final Set<String> unheard = new TreeSet<>();
    private final Set<String> greeting = new HashSet<>();
    private final Set<String> objecting = new TreeSet<>();
    private boolean listed;

    VoterArrival(NodeLoop loop, String self, Voters voters, BiConsumer<String, LeaseMessage> send) {
        this.loop = loop;
        this.self = self;
        this.voters = voters;
        this.send = send;
        if (voters.names().contains(self)) {
            unheard.addAll(voters.names());
            unheard.remove(self);
        }
    }

    void onMember(String member, long nanosUntilVoting) {
        if (awaits(member) && greeting.add(member)) {
            loop.schedule(() -> greet(member), Math.max(0, nanosUntilVoting - GREET_AHEAD));
        }
    }

    private void greet(String voter) {
        if (!loop.stopped() && awaits(voter)) {
            send.accept(voter, new Survey(greetingOf(self), voters.digest(), Surveys.ANY_NAME));
            loop.schedule(() -> greet(voter), Time.SECOND);
        } else {
            greeting.remove(voter);
        }
    }

    private boolean awaits(String voter) {
        Member member = unheard.contains(voter) ? loop.member(voter) : null;
        return member != null && LeaseDriver.mustAnswer(member) && voters.digestOf(member.meta()) != 0;
    }

    private long greetingOf(String name) {
        Member member = loop.member(name);
        return GREETING
                | (member == null
                        ? 0
                        : Integer.toUnsignedLong(member.address().toString().hashCode()));
    }

    private static boolean isGreeting(long id) {
        return id >>> Integer.SIZE == GREETING >>> Integer.SIZE;
    }

    /** Objects if a survey is the greeting of a voter that this member lists at another address, and returns whether it has. */
    boolean objects(String from, Survey survey) {
        boolean objects = isGreeting(survey.id()) && survey.id() != greetingOf(from);
        if (objects) {
            send.accept(from, new Report(OBJECTION, Verdict.DISAGREES, new Tokens(0, 0), List.of()));
        }
        return objects;
    }

    /** Returns whether a live voter lists another process under this voter's name. */
    boolean isDisputed() {
        return !objecting.isEmpty() && objecting.stream().anyMatch(this::awaits);
    }

    /** Returns whether a report is a voter's first answer to the greeting. */
    boolean onReport(String from, Report report) {
        boolean first = isGreeting(report.id()) && unheard.remove(from);
        listed |= first;
        if (first) {
            objecting.remove(from);
        } else if (report.id() == OBJECTION && unheard.contains(from)) {
            objecting.add(from);
        }
        return first;
    }

    /** Runs the action once another voter has answered and none objects, or none is live. Gossip tells the holders as fast as that voter. */
    void whenListed(Runnable action) {
        poll(loop.nanoTime() + MAX_WAIT, action);
    }

    private void poll(long deadline, Runnable action) {
        if ((listed && !isDisputed()) || unheard.stream().noneMatch(this::awaits) || loop.nanoTime() - deadline >= 0) {
            action.run();
        } else if (!loop.stopped()) {
            loop.schedule(() -> poll(deadline, action), POLL);
        }
    }
}
