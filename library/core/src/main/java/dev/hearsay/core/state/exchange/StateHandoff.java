package dev.hearsay.core.state.exchange;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Event;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Timer;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.StateFrame.Stay;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.merge.Chunks;
import dev.hearsay.core.state.merge.UnreplicatedWrites;
import dev.hearsay.core.state.spread.Partners;
import dev.hearsay.core.state.table.StateTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Gives this node's entries to a member that stays, the successor, before the node leaves.
 *
 * <p>A job writes 2,000 keys and closes. Gossip has spread a third of them by then, and others ignore a member that has
 * left. So the node compares with one member, and offers it what it lacks, chunk by chunk. The reply to the last offer
 * is the receipt. A member that is leaving itself, or has no room, says so in its reply, and the node turns to another.
 * So it does after a silence, and prefers one that it has just heard from. If a silent member has restarted at another address, the new process is asked.
 *
 * <p>Usually the member lacks nothing, and its answer to the comparison, which says whether it stays, is the receipt. That
 * answer is a packet, which a busy member reads first. An offer would wait for seconds behind the joins of a rolling update,
 * in which every other member that is asked is leaving too.
 *
 * <p>If the difference is too large to be listed, the node offers its own unconfirmed writes. A member that is far
 * behind fetches the rest by itself, and the node waits while that makes progress. One that has more entries, or
 * does not fetch, is offered the rest too: the members that confirmed those may be leaving as well.
 *
 * <p>This node may hold one of a write's two copies, and the successor the other. So it then gives its data to a second
 * member in the same way. The handoff is complete even if none takes it.
 */
public final class StateHandoff {
    /** How long the handoff goes on without progress: as long as a stream may be silent by default. */
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    /** How long a comparison waits for a packet before another member is tried: a round trip between continents. */
    private static final long TICK_NANOS = 300_000_000;

    /** The first offer is small, so that even a slow link shows progress soon: within a second at 130 kbit/s. */
    private static final int FIRST_OFFER_BYTES = 16 << 10;

    /** How many members with equal data are remembered. Any other may lack something. */
    private static final int MAX_EQUAL = 64;

    private enum Step {
        /** The node is not leaving. */
        STAYING,
        /** The node is leaving, and has yet to look for a successor. */
        PREPARING,
        /** A comparison with the successor is under way, or the next tick begins one. */
        COMPARING,
        /** An offer is on its way to the successor. */
        OFFERING,
        /** Everything is handed off, or the time is up. */
        OVER
    }

    private final StateTable table;
    private final UnreplicatedWrites unreplicated;
    private final Partners partners;
    private final Push push;
    private final Exchange exchange;

    /** Members that will not keep what they are offered, or have already taken it. */
    private final Set<String> unfit = new LinkedHashSet<>();

    /** Members that were silent or unfit. None is asked again before all others were, because most may be dead. */
    private final Set<String> tried = new LinkedHashSet<>();

    /** The processes that have been responsive ever since the handoff last began with data. */
    private Map<String, Integer> candidates = new LinkedHashMap<>();

    /** The processes that have shown this node's sum since its data had this count of changes, the latest last. */
    private final Map<String, Integer> equal = new LinkedHashMap<>();

    private long equalAt;

    private Step step = Step.STAYING;
    private @Nullable Member successor;

    /** The last member that has answered this node, also before the handoff. After a silence, it is asked next. */
    private @Nullable String heard;

    /** Whether the successor has everything at the end of the push. */
    private boolean whole;

    private boolean receipt;
    private boolean given;

    /** Whether one successor has everything, and the node looks for the second. */
    private boolean second;

    /** How long the next comparison waits for a packet. It grows, for slow networks. */
    private long answerNanos = TICK_NANOS;

    /**
     * Whether the next comparison uses a stream. Each silence switches it: members ignore the packets of a node that they
     * take for failed, or whose name they still list at another address.
     */
    private boolean overStream;

    private long comparedAt;
    private long progressAt;
    private long begunAt;
    private long limitNanos;

    public StateHandoff(ExchangeContext context, Exchange exchange) {
        this.table = context.state().table();
        this.unreplicated = context.unreplicated();
        this.partners = context.partners();
        this.push = new Push(table, context.merging(), context.sending());
        this.exchange = exchange;
    }

    /** Returns whether this node is leaving, and so cannot be another's successor. */
    boolean begun() {
        return step != Step.STAYING;
    }

    /** Stops this node from becoming another's successor, ahead of {@link #begin}. */
    public void prepare() {
        if (step == Step.STAYING) {
            step = Step.PREPARING;
        }
    }

    /**
     * Begins the handoff, or shortens the limit of the one under way. {@link Event.StateHandedOff} follows within the
     * limit.
     */
    public void begin(long limit, long now, Outbox out) {
        if (underWay()) {
            limitNanos = Math.min(limitNanos - (now - begunAt), limit);
            begunAt = now;
            return;
        }
        begunAt = now;
        progressAt = now;
        limitNanos = limit;
        // An offer of nothing does not count, because entries may still arrive.
        candidates = hasData() ? partners.responsive() : new LinkedHashMap<>();
        second = false;
        unfit.clear();
        tried.clear();
        compare(now, out);
        tickAgain(now, out);
    }

    /** See {@link Timer.StateHandoffTick}. */
    public void onTick(long now, Outbox out) {
        if (!underWay()) {
            return;
        }
        refreshCandidates();
        // The driver times out a silent stream.
        boolean streaming = step == Step.OFFERING || exchange.streaming();
        if (now - begunAt >= limitNanos || (!streaming && now - progressAt >= PATIENCE_NANOS && !awaitsFirstAnswer())) {
            end(out);
        } else if (successor != null && !partners.isRunning(successor.name())) {
            compare(now, out);
        } else if (!streaming && now - comparedAt >= answerNanos) {
            if (successor != null) {
                answerNanos += TICK_NANOS;
                overStream = !overStream;
                tried.add(successor.name());
            }
            compare(now, out);
        }
        tickAgain(now, out);
    }

    /**
     * A node that keeps pausing suspects nobody, even if it is cut off. Members that it lists as alive would never count as
     * {@linkplain #hasNewCandidate new candidates}, so it keeps asking them.
     */
    private boolean awaitsFirstAnswer() {
        return successor != null && !second && !isTransferring() && !candidates.isEmpty();
    }

    private void tickAgain(long now, Outbox out) {
        if (underWay()) {
            out.schedule(Math.max(0, Math.min(TICK_NANOS, limitNanos - (now - begunAt))), new Timer.StateHandoffTick());
        }
    }

    private boolean underWay() {
        return step == Step.COMPARING || step == Step.OFFERING;
    }

    private void compare(long now, Outbox out) {
        push.cancel();
        Member next = table.size() == 0 ? null : pickSuccessor();
        if (next == null && awaitsFailedMember(now)) {
            step = Step.COMPARING;
            successor = null;
            return;
        }
        if (next == null) {
            end(out);
            return;
        }
        step = Step.COMPARING;
        successor = overStream || next.claimed() == MemberState.SUSPECT ? partners.latestProcess(next, now) : next;
        comparedAt = now;
        // This node ignores the packets of a process that it does not list.
        exchange.inspect(successor, overStream || !successor.equals(next), this::onCompared, now, out);
    }

    /** A verdict takes less time than a long pause, and must not cost the writes that only this node has. */
    private boolean awaitsFailedMember(long now) {
        return partners.anyFailedSince(now - PATIENCE_NANOS) && hasUnconfirmedWrites();
    }

    /** Prefers other members to one whose process is known to have ended. */
    public void passOver(String name, long now, Outbox out) {
        (second ? unfit : tried).add(name);
        if (step == Step.COMPARING
                && successor != null
                && successor.name().equals(name)
                && (second || partners.pickSuccessor(tried) != null)) {
            compare(now, out);
        }
    }

    /** Returns whether a member has appeared or returned since {@link #begin}, so that another attempt may succeed. */
    public boolean hasNewCandidate() {
        return refreshCandidates() > 0;
    }

    /** Drops the candidates that have gone silent, and returns how many other processes are responsive. */
    private int refreshCandidates() {
        Map<String, Integer> responsive = partners.responsive();
        candidates.entrySet().removeIf(each -> !each.getValue().equals(responsive.get(each.getKey())));
        return responsive.size() - candidates.size();
    }

    /** Notes the sum of a member's state, from an ack or a summary. */
    public void onSum(Member from, long sum) {
        heard = from.name();
        tried.remove(heard);
        if (sum != table.sum() || table.dataChanges() == 0) {
            return;
        }
        if (equalAt != table.dataChanges()) {
            equalAt = table.dataChanges();
            equal.clear();
        }
        equal.remove(from.name());
        equal.put(from.name(), partners.process(from));
        if (equal.size() > MAX_EQUAL) {
            equal.remove(equal.keySet().iterator().next());
        }
    }

    /** Returns whether that process of a member has had all of the data that this node has. */
    public boolean wasEqualTo(String member, int process) {
        return equalAt == table.dataChanges() && Integer.valueOf(process).equals(equal.get(member));
    }

    /** Returns whether the state has more than facts. */
    public boolean hasData() {
        return table.entries().values().stream().anyMatch(StateHandoff::isData);
    }

    /** Returns how many of the application's writes on this member no other member has confirmed. */
    public int unconfirmedWrites() {
        return receipt
                ? 0
                : (int) unreplicated.entries().stream()
                        .filter(StateHandoff::isData)
                        .count();
    }

    public boolean hasUnconfirmedWrites() {
        return !receipt && unreplicated.entries().stream().anyMatch(StateHandoff::isData);
    }

    private static boolean isData(Entry entry) {
        return StateKind.isData(entry.id().kind());
    }

    /** Returns whether a member has confirmed or fetched some entries, and none has all. An offer without a reply is no progress. */
    public boolean isTransferring() {
        return underWay() && !second && progressAt - begunAt > 0;
    }

    private @Nullable Member pickSuccessor() {
        boolean afterSilence = !unfit.containsAll(tried);
        tried.addAll(unfit);
        // If most members are dead, trying them in turn would outlast the shutdown.
        Member answering = afterSilence && heard != null && !tried.contains(heard) ? partners.staying(heard) : null;
        if (answering != null) {
            return answering;
        }
        Member untried = partners.pickSuccessor(tried);
        if (untried != null) {
            return untried;
        }
        tried.clear();
        return partners.pickSuccessor(unfit);
    }

    private void onCompared(@Nullable List<Entry> missing, int count, Stay stay, long now, Outbox out) {
        if (step != Step.COMPARING || successor == null) {
            return;
        }
        whole = missing != null || count > table.size() || now - progressAt >= PATIENCE_NANOS / 2;
        List<Entry> lacking = new ArrayList<>(missing == null ? unreplicated.entries() : missing);
        if (missing == null && whole) {
            table.entries().values().stream()
                    .filter(entry -> !unreplicated.entries().contains(entry))
                    .forEach(lacking::add);
        }
        if (whole && lacking.isEmpty() && stay == Stay.STAYS) {
            onTaken(now, out);
        } else if (whole && lacking.isEmpty() && stay == Stay.LEAVES) {
            onDeclined(now, out);
        } else if (whole || !lacking.isEmpty()) {
            step = Step.OFFERING;
            push.begin(successor.address(), lacking, false);
            push.sendNext(isTransferring() ? Chunks.BYTES : FIRST_OFFER_BYTES, out);
        } else {
            successor = null;
        }
    }

    /** Takes the end of any stream, with its reply; null if it has failed. */
    public void onEnded(long stream, @Nullable StateFrame reply, long now, Outbox out) {
        List<Entry> offered = push.chunk();
        Push.Outcome outcome = push.onEnded(stream, reply);
        switch (outcome) {
            // The next tick tries again.
            case FAILED -> step = Step.COMPARING;
            case DECLINED -> onDeclined(now, out);
            case TAKEN -> {
                offered.forEach(unreplicated::remove);
                onTaken(now, out);
            }
            case UNRELATED -> {}
        }
    }

    private void onDeclined(long now, Outbox out) {
        unfit.add(requireNonNull(successor).name());
        compare(now, out);
    }

    private void onTaken(long now, Outbox out) {
        progressAt = now;
        if (push.hasMore()) {
            push.sendNext(Chunks.BYTES, out);
        } else if (!whole) {
            compare(now, out);
        } else if (second || !hasData()) {
            receipt = true;
            end(out);
        } else {
            receipt = true;
            second = true;
            unfit.add(requireNonNull(successor).name());
            compare(now, out);
        }
    }

    /** Returns whether a member that stays has confirmed everything. */
    public boolean hasReceipt() {
        return receipt;
    }

    /** Notes a write of the application, or an offer of another member, listed or not. */
    public void onGiven() {
        given = true;
    }

    /** Returns whether anybody has {@linkplain #onGiven given} this process data, and so may count on its copies. */
    public boolean wasGivenData() {
        return given;
    }

    /** Counts another member's fetch from this node as progress. */
    void onFetched(long now) {
        progressAt = now;
    }

    private void end(Outbox out) {
        step = Step.OVER;
        push.cancel();
        out.emit(new Event.StateHandedOff());
    }
}
