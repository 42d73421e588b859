package dev.hearsay.node.lease;

import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.lease.LeaseMessage.Answer;
import dev.hearsay.node.lease.LeaseMessage.Ask;
import dev.hearsay.node.lease.LeaseMessage.Drop;
import dev.hearsay.node.lease.LeaseMessage.Fetch;
import dev.hearsay.node.lease.LeaseMessage.Fetched;
import dev.hearsay.node.lease.LeaseMessage.Freed;
import dev.hearsay.node.lease.LeaseMessage.Held;
import dev.hearsay.node.lease.LeaseMessage.Marked;
import dev.hearsay.node.lease.LeaseMessage.OfClaims;
import dev.hearsay.node.lease.LeaseMessage.OfLeases;
import dev.hearsay.node.lease.LeaseMessage.Propose;
import dev.hearsay.node.lease.LeaseMessage.Release;
import dev.hearsay.node.lease.LeaseMessage.Report;
import dev.hearsay.node.lease.LeaseMessage.Settled;
import dev.hearsay.node.lease.LeaseMessage.Survey;
import dev.hearsay.node.lease.LeaseMessage.Sync;
import dev.hearsay.node.lease.LeaseMessage.Turn;
import dev.hearsay.node.lease.LeaseMessage.Verdict;
import dev.hearsay.node.lease.LeaseMessage.Vote;
import dev.hearsay.node.lease.LeaseMessage.Want;
import dev.hearsay.node.lease.ReleasedWrites.Scope;
import dev.hearsay.node.state.transfer.StateFetches;
import dev.hearsay.node.state.transfer.StateFetches.Mark;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Lets the holder of a lock read what earlier holders wrote. This layer lies between the links and the {@link LeaseProtocol},
 * adds a {@link Mark} to releases and votes, and takes it off again. It delays neither, so mutual exclusion does not
 * depend on it. library/node/design/leases.md has the argument. On the loop.
 *
 * <pre>
 * holder                 voter                    next holder
 *   | -- Release, mark --&gt; |                          |
 *   | &lt;-- Fetch ---------- | &lt;-- Propose ------------ |
 *   | -- Fetched --------&gt; | -- Vote, PENDING ------&gt; |
 *                          | -- Settled, mark ------&gt; |
 *                          | &lt;-- Fetch -------------- |
 *                          | -- Fetched ------------&gt; | granted
 * </pre>
 */
final class Visibility {
    /** Hears the marks of the votes for this member's attempts. */
    interface Votes {
        void onAgreed(String voter, long attempt, Mark mark);
    }

    final StateFetches fetches;
    final VoterArrival arrival;

    private final ReleasedWrites released;
    private final BiConsumer<String, LeaseMessage> send;
    private final Predicate<String> votesOnClaims;
    private final Votes votes;

    /** The lease of the last proposal. A voter answers at once, and its vote does not repeat the name. */
    private Scope proposed = Scope.ALL_LEASES;

    Visibility(
            FeatureContext context,
            long seed,
            BiConsumer<String, LeaseMessage> send,
            Predicate<String> votesOnClaims,
            Votes votes) {
        this.fetches = context.feature(StateFetches.class);
        fetches.connect(seed, (member, request) -> send.accept(member, new Fetch(request)));
        this.released = new ReleasedWrites(context.loop(), fetches, send);
        this.arrival =
                new VoterArrival(context.loop(), context.name(), context.setup().voters(), send);
        this.send = send;
        this.votesOnClaims = votesOnClaims;
        this.votes = votes;
    }

    /**
     * Sends a message of the protocol.
     *
     * @param endsGrant whether it gives back a lock that the application has held, as opposed to an attempt
     */
    void send(String member, LeaseMessage message, boolean endsGrant) {
        Mark mark = switch (message) {
            case Vote vote when vote.verdict() == Verdict.AGREED -> released.markVote(proposed, member, vote.attempt());
            case Answer answer
            when answer.verdict() == Verdict.AGREED -> {
                // A claim waits for every voter, and must not wait for a first fetch. The ready voters have the
                // releasers' writes.
                Mark recent = fetches.markOfRecent();
                yield recent != null ? recent : released.markVote(Scope.CLAIMS, member, answer.attempt());
            }
            case Report _ -> fetches.mark();
            case OfLeases _, OfClaims _, Marked _, Settled _, Fetch _, Fetched _ ->
                endsGrant ? fetches.mark() : Mark.EMPTY;
        };
        send.accept(member, Marked.of(message, mark));
    }

    /** Handles a message's mark, and then passes the message on. */
    void onMessage(String from, LeaseMessage received, Consumer<LeaseMessage> protocol) {
        LeaseMessage message = received.unmarked();
        Mark mark = received instanceof Marked marked ? marked.mark() : Mark.EMPTY;
        switch (message) {
            case Propose proposal -> proposed = Scope.of(proposal.name());
            case Release release -> released.fetch(Scope.of(release.name()), from, mark, () -> true);
            case Drop _ -> released.fetch(Scope.CLAIMS, from, mark, () -> votesOnClaims.test(from));
            case Survey survey -> {
                if (arrival.objects(from, survey)) {
                    return;
                }
            }
            case Report report -> {
                if (arrival.onReport(from, report)) {
                    released.fetch(Scope.ALL_LEASES, from, mark, () -> true);
                }
            }
            case Vote vote when vote.verdict() == Verdict.AGREED -> votes.onAgreed(from, vote.attempt(), mark);
            case Answer answer when answer.verdict() == Verdict.AGREED -> votes.onAgreed(from, answer.attempt(), mark);
            case Settled settled -> votes.onAgreed(from, settled.attempt(), mark);
            case Fetch fetch -> fetches.answer(from, fetch.request(), reply -> send.accept(from, new Fetched(reply)));
            case Fetched fetched -> fetches.onReply(from, fetched.reply());
            case Vote _, Answer _, Freed _, Turn _, Ask _, Held _, Want _, Sync _, Marked _ -> {}
        }
        protocol.accept(message);
    }
}
