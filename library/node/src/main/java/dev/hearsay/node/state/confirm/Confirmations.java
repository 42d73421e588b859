package dev.hearsay.node.state.confirm;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.request.Requests;
import dev.hearsay.node.state.confirm.Quorum.Demand;
import dev.hearsay.node.state.store.StateStore;
import dev.hearsay.node.state.transfer.LocalReplica;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs rounds that bring entries to a {@link Quorum}, for confirmed writes and for cooldowns. A {@link Tally} decides whom a
 * round asks, and the {@link EntryExchange} carries the requests. On the loop.
 */
public final class Confirmations {
    /** How often waiting rounds look at the time and the member list. */
    private static final long TICK_NANOS = Tally.PATIENCE_NANOS / 5;

    private final EntryExchange exchange;
    private final FeatureContext context;
    private final Set<Round> rounds = new LinkedHashSet<>();

    /** The live members that were late, and have not confirmed over a direct link since. */
    private final Set<String> late = new LinkedHashSet<>();

    private boolean ticking;

    /** Hears how a round has ended. */
    public interface Outcome {
        /** Takes the reason why the quorum was not reached; null if it was. */
        void accept(@Nullable String problem);
    }

    public Confirmations(FeatureContext context, LocalReplica state, @Nullable StateStore store) {
        this.context = context;
        this.exchange = new EntryExchange(context, state, store);
    }

    /** Lets the member confirm the entries of other members. */
    public static void answer(Requests requests, Supplier<Confirmations> confirmations) {
        requests.register(
                EntryExchange.REQUEST, request -> confirmations.get().exchange.onRequest(request.payload()));
    }

    /**
     * Starts a round, which may end before this returns.
     *
     * @param wanted a key whose latest version in the quorum this member gets in return; null for none
     * @param deadline on the loop's clock
     */
    public void start(Quorum quorum, List<Entry> entries, @Nullable EntryId wanted, long deadline, Outcome outcome) {
        Round round = new Round(quorum, entries, wanted, deadline, outcome);
        rounds.add(round);
        round.advance();
        scheduleTick();
    }

    private void scheduleTick() {
        if (!ticking && !rounds.isEmpty() && !context.loop().stopped()) {
            ticking = true;
            context.loop().schedule(this::onTick, TICK_NANOS);
        }
    }

    private void onTick() {
        ticking = false;
        late.removeIf(member -> !exchange.confirmers().canAsk(member));
        List.copyOf(rounds).forEach(Round::advance);
        scheduleTick();
    }

    private final class Round implements Tally.Peers {
        private final Quorum quorum;
        private final List<Entry> entries;
        private final @Nullable EntryId wanted;
        private final long deadline;
        private final Outcome outcome;
        private final Tally tally = new Tally(context.name(), this);

        Round(Quorum quorum, List<Entry> entries, @Nullable EntryId wanted, long deadline, Outcome outcome) {
            this.quorum = quorum;
            this.entries = entries;
            this.wanted = wanted;
            this.deadline = deadline;
            this.outcome = outcome;
        }

        void advance() {
            if (context.loop().stopped()) {
                return;
            }
            long now = context.loop().nanoTime();
            Demand demand = quorum.demand(exchange.confirmers(), tally);
            if (demand.members().isEmpty() && context.lifecycle().phase().arriving()) {
                if (now - deadline >= 0) {
                    end("this member has not joined its cluster yet");
                }
            } else if (tally.isReached(demand)) {
                end(null);
            } else {
                tally.ask(demand, now);
                if (tally.isLost(demand) || now - deadline >= 0) {
                    end(quorum.describe(demand) + tally.obstacles(demand));
                }
            }
        }

        private void end(@Nullable String problem) {
            rounds.remove(this);
            outcome.accept(problem);
        }

        @Override
        public void ask(String member, String receiver) {
            long confirmers = quorum.comparesConfirmers() ? exchange.confirmers().digest : 0;
            exchange.ask(
                    receiver,
                    new ConfirmRequest(member, confirmers, wanted, entries),
                    reply -> onReply(member, receiver, reply));
        }

        private void onReply(String member, String receiver, ConfirmReply reply) {
            boolean direct = member.equals(receiver);
            if (direct && reply.standing() == Standing.CONFIRMED) {
                late.remove(member);
            }
            Standing standing =
                    exchange.merge(reply) ? quorum.judge(reply, exchange.confirmers()) : Standing.NO_ROOM_HERE;
            if (!rounds.contains(this)) {
                return;
            }
            // A forwarder that cannot reach the member may know that the member has left.
            if (!direct && standing == Standing.UNREACHABLE && quorum.comparesConfirmers()) {
                context.loop().compareMembers(receiver);
            }
            if (tally.onAnswer(member, direct, standing, reply.standing() == Standing.LEAVING)) {
                advance();
            }
        }

        @Override
        public boolean isLive(String member) {
            return exchange.confirmers().canAsk(member);
        }

        @Override
        public boolean wasLate(String member) {
            return late.contains(member);
        }

        @Override
        public void onLate(String member) {
            late.add(member);
        }
    }
}
