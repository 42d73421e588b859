package dev.hearsay.node.state.confirm;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.Onward;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.request.Requests;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.state.confirm.Quorum.Demand;
import dev.hearsay.node.state.store.StoreWatch;
import dev.hearsay.node.state.transfer.LocalReplica;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs rounds that bring entries to a {@link Quorum}, for confirmed writes and for cooldowns. A {@link Tally} decides whom a
 * round asks, and the {@link EntryExchange} carries the requests. On the loop.
 *
 * <p>If all members are slow, asking more of them would only add to their load. So a round's patience follows the
 * <i>quickest</i> of the members' recent answers, provided that there are two to compare. One slow member thus teaches nothing.
 */
public final class Confirmations {
    /** How often waiting rounds look at the time and the member list. */
    private static final long TICK_NANOS = Tally.PATIENCE_NANOS / 5;

    /** A request's size is no sign of a hung member until a link of 500 kbit/s would have carried it. */
    private static final long SLOW_NANOS_PER_BYTE = 16_000;

    private static final long MAX_TRANSFER_NANOS = 2_500_000_000L;

    /** Leaves a second member half of a write's timeout. */
    private static final long MAX_SLOWNESS_NANOS = 5_000_000_000L;

    /** For how long, and of how many members, an answer counts as recent. Guesses. */
    private static final long RECENT_NANOS = 10_000_000_000L;

    private static final int MAX_ANSWERS = 8;

    /** When a member's last confirmation came, and how long it took beyond the time of its transfer. */
    private record Answer(long at, long delayNanos) {}

    private final EntryExchange exchange;
    private final FeatureContext context;
    private final BooleanSupplier holdsLease;
    private final Set<Round> rounds = new LinkedHashSet<>();

    /** The live members that were late, and have not confirmed in time since. */
    private final Set<String> late = new LinkedHashSet<>();

    /** The bytes of the open rounds' entries. */
    private long openBytes;

    private final Map<String, Answer> answers = new LinkedHashMap<>();

    /** When a round last found the timeouts of writes suspended, or else when this object was made. */
    private long suspendedAt;

    private boolean ticking;

    /** Hears how a round has ended. */
    public interface Outcome {
        /** Takes the reason why the quorum was not reached; null if it was. */
        void accept(@Nullable String problem);
    }

    public Confirmations(
            FeatureContext context, LocalReplica state, @Nullable StoreWatch store, BooleanSupplier holdsLease) {
        this.context = context;
        this.holdsLease = holdsLease;
        this.exchange = new EntryExchange(context, state, store);
        this.suspendedAt = context.loop().nanoTime();
    }

    /** Lets the member confirm the entries of other members. */
    public static void answer(Requests requests, Supplier<Confirmations> confirmations) {
        requests.register(
                EntryExchange.REQUEST,
                request -> confirmations.get().exchange.onRequest(request.from(), request.payload()));
    }

    /**
     * Starts a round, which may end before this returns.
     *
     * @param wanted a key whose latest version in the quorum this member gets in return; null for none
     * @param deadline on the loop's clock
     */
    public void start(Quorum quorum, List<Entry> entries, @Nullable EntryId wanted, long deadline, Outcome outcome) {
        start(new Round(quorum, entries, wanted, Onward.KEEP, () -> deadline, false, outcome));
    }

    /**
     * Like {@link #start}, for writes. If they were withheld and the confirming member does not spread them, this member does.
     * For as long as this member holds a lease, the round also waits for a {@link VoterQuorum}.
     *
     * @param since when their timeout begins, unless the member looks for its cluster beyond that time
     */
    void startWrites(Confirmation confirmation, List<Entry> entries, Onward onward, long since, Outcome outcome) {
        long timeout = confirmation.timeout().toNanos();
        LongSupplier plain = () -> (suspendedAt - since > 0 ? suspendedAt : since) + timeout;
        LongSupplier deadline = confirmation.isDefault() ? new SilenceDeadline(context.loop(), plain, timeout) : plain;
        start(new Round(confirmation.quorum(), entries, null, onward, deadline, true, outcome));
    }

    /** Dials all others when none has answered for seconds, so that {@link #isCutOff} knows which have ended. */
    public void onAlone() {
        exchange.silentMembers(Integer.MAX_VALUE);
    }

    /** Returns whether no member answers, and a write would therefore fail for want of a second copy. Not within a turn. */
    boolean isCutOff(Quorum quorum) {
        Duration alone = context.loop().conditions().age(ConditionKind.CUT_OFF);
        // The first dials need a moment. The quorums that await members let the survivor of a pair go on.
        return alone != null
                && alone.toNanos() >= Tally.PATIENCE_NANOS
                && context.lifecycle().hasArrived()
                && exchange.silentMembers(EntryExchange.MAX_DIALS) > (quorum.awaitsMembers() ? 1 : 0);
    }

    /** Returns whether every other member that shares state has left, or is known to have ended. Not within a turn. */
    public boolean haveAllOthersEnded() {
        return exchange.confirmers().others().isEmpty() && exchange.silentMembers(EntryExchange.MAX_DIALS) == 0;
    }

    private void start(Round round) {
        rounds.add(round);
        openBytes += round.bytes;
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
        answers.values().removeIf(answer -> context.loop().nanoTime() - answer.at > RECENT_NANOS);
        late.removeIf(member -> !exchange.confirmers().canAsk(member));
        List.copyOf(rounds).forEach(Round::advance);
        scheduleTick();
    }

    private final class Round implements Tally.Peers {
        private final Quorum quorum;
        private final List<Entry> entries;
        private final @Nullable EntryId wanted;
        private final LongSupplier deadline;
        private final boolean ofWrites;
        private final Outcome outcome;
        private final Onward onward;
        private final long bytes;
        private final Tally tally;
        private final long transferNanos;

        private int width;
        private int asked;
        private boolean confirmed;

        /** Whether a member has promised to spread the entries. */
        private boolean spread;

        Round(
                Quorum quorum,
                List<Entry> entries,
                @Nullable EntryId wanted,
                Onward onward,
                LongSupplier deadline,
                boolean ofWrites,
                Outcome outcome) {
            // All members get the entries from this one, so none has to pass them on.
            this.onward = quorum.comparesConfirmers() ? Onward.KEEP : onward;
            this.bytes = entries.stream().mapToLong(Entry::bytes).sum();
            this.tally = new Tally(context.name(), this);
            this.transferNanos = Math.min(MAX_TRANSFER_NANOS, (openBytes + bytes) * SLOW_NANOS_PER_BYTE);
            this.quorum = quorum;
            this.entries = entries;
            this.wanted = wanted;
            this.deadline = deadline;
            this.ofWrites = ofWrites;
            this.outcome = outcome;
        }

        void advance() {
            if (context.loop().stopped()) {
                return;
            }
            long now = context.loop().nanoTime();
            Demand demand = quorum.demand(exchange.confirmers(), tally);
            boolean suspended = ofWrites && context.lifecycle().suspendsTimeouts();
            suspendedAt = suspended ? now : suspendedAt;
            boolean overdue = now - deadline.getAsLong() >= 0;
            if (demand.members().isEmpty() && !context.lifecycle().hasArrived()) {
                context.promises().limiter().onNobodyConfirms();
                if (overdue || !context.lifecycle().phase().arriving()) {
                    end("this member has not joined its cluster yet");
                }
            } else if (awaitsOnlyVoters(demand, now, overdue)) {
                return;
            } else if (tally.isReached(demand)) {
                onReached(demand);
            } else if (demand.members().isEmpty() && quorum.awaitsMembers() && !overdue) {
                context.promises().limiter().onNobodyConfirms();
            } else {
                width = demand.width();
                tally.ask(demand, now);
                if ((tally.isLost(demand) && !suspended) || overdue) {
                    end(quorum.describe(demand) + tally.obstacles(demand));
                }
            }
        }

        /**
         * Asks the voters first, because their copies count for the round's own demand too. If they are late, that demand is
         * pursued as well. Their refusal ends no round, because the loss of the lease may still complete it.
         */
        private boolean awaitsOnlyVoters(Demand own, long now, boolean overdue) {
            if (!ofWrites || !holdsLease.getAsBoolean()) {
                return false;
            }
            Quorum voters = new VoterQuorum(
                    Confirmers.sharingState(context.setup().voters().names(), context.members()), context.name());
            Demand demand = voters.demand(exchange.confirmers(), tally);
            width = demand.width();
            boolean waits = !tally.isReached(demand) && (tally.ask(demand, now) || tally.isReached(own));
            if (waits && overdue) {
                end(voters.describe(demand) + tally.obstacles(demand));
            }
            return waits;
        }

        private void onReached(Demand demand) {
            if (tally.foundNoRoom()) {
                context.loop()
                        .conditions()
                        .observe(
                                ConditionKind.COPIES_REFUSED,
                                "its writes have completed with one copy, because no other member takes them"
                                        + tally.obstacles(demand),
                                "raise the limits of those members' state, or repair their disks. Until then, do not kill this member");
            }
            if (onward.replacesWriter() && !spread && !demand.members().isEmpty()) {
                context.loop().turn((node, now, out) -> node.state().spread(entries, now, out));
            }
            end(null);
        }

        private void end(@Nullable String problem) {
            rounds.remove(this);
            openBytes -= bytes;
            outcome.accept(problem);
        }

        @Override
        public void ask(String member, String receiver) {
            long confirmers = quorum.comparesConfirmers() ? exchange.confirmers().digest : 0;
            // Of several members that are asked at once, only the first passes the entries on.
            Onward task = (width == 1 && !confirmed) || asked == 0 ? onward : Onward.KEEP;
            asked++;
            long sentAt = context.loop().nanoTime();
            exchange.ask(
                    receiver,
                    new ConfirmRequest(member, confirmers, wanted, entries, task),
                    reply -> onReply(member, receiver, sentAt, reply));
        }

        private void onReply(String member, String receiver, long sentAt, ConfirmReply reply) {
            boolean direct = member.equals(receiver);
            if (direct && reply.standing() == Standing.CONFIRMED) {
                onConfirmed(member, context.loop().nanoTime() - sentAt);
            }
            spread |= reply.spreads();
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

        private void onConfirmed(String member, long nanos) {
            if (answers.size() < MAX_ANSWERS || answers.containsKey(member)) {
                answers.put(member, new Answer(context.loop().nanoTime(), Math.max(0, nanos - transferNanos)));
            }
            if (nanos < Tally.PATIENCE_NANOS + slownessNanos()) {
                late.remove(member);
            }
            confirmed = true;
        }

        @Override
        public long slownessNanos() {
            long quickest = answers.size() < 2 ? 0 : MAX_SLOWNESS_NANOS;
            for (Answer answer : answers.values()) {
                quickest = Math.min(quickest, answer.delayNanos);
            }
            return Math.min(MAX_SLOWNESS_NANOS, transferNanos + 3 * quickest);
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
