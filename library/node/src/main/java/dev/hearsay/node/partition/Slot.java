package dev.hearsay.node.partition;

import static java.util.Objects.requireNonNull;

import dev.hearsay.node.partition.HandoffOutbox.Discard;
import dev.hearsay.node.partition.Inventory.Item;
import dev.hearsay.node.partition.Transfers.Transfer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One partition at this node.
 *
 * <pre>
 *   from               to                 when
 *   NONE, RELEASED     ASKING             this node is the owner, and a survey begins
 *   ASKING             TAKING             all peers have answered, and none is the owner, too
 *   any of these three TAKING             this node is the owner, and a peer offers the sole copy
 *   TAKING             ACTIVE             all copies are released and have arrived: onAcquire
 *   TAKING             RELEASED           the same, but this node is no longer the owner, and passes the state on
 *   ASKING             TAKING             a silent member may hold it, and a leaving one has the latest known copy
 *   TAKING             RELEASED           that copy has arrived, and is parked here until the silence ends
 *   ASKING, TAKING     NONE or RELEASED   a peer has refused or not answered, or the map has changed and no sole copy is on its way
 *   ACTIVE             DRAINING           another member takes it, another may have held it too, or the work ends: onRelease
 *   DRAINING           RELEASED           onRelease has returned
 *   RELEASED           NONE               the owner works on a later copy or has parked this one, or the handoff has stopped
 * </pre>
 *
 * {@code src/test/spin/handoff.pml} is a model of these transitions.
 */
final class Slot {
    static final byte[] NO_STATE = new byte[0];

    enum State {
        NONE,
        ASKING,
        TAKING,
        ACTIVE,
        DRAINING,
        RELEASED
    }

    /** What a member has answered about this partition. */
    record Copy(String member, Item item) {}

    final int partition;

    /** The answers to the last survey. */
    final List<Copy> answers = new ArrayList<>();

    /** They outlive their survey, so that a change of the map does not make a slow one begin again. */
    final List<Transfer> transfers = new ArrayList<>();

    /** The takes that wait for {@code onRelease}. */
    private final List<Long> takes = new ArrayList<>();

    private State state = State.NONE;

    /** Of this node's copy. That stays after its release, because a reply may get lost. */
    private CopyHistory history = CopyHistory.NONE;

    private byte[] released = NO_STATE;

    /** The last member that has asked for this node's copy. */
    private @Nullable String taker;

    /** While TAKING, the copies that no other replaces, the oldest first. This node's own has no member. */
    private List<Copy> rivals = List.of();

    /** Whether peers have shown copies that are in conflict. Only a survey brings them together. */
    private boolean contested;

    /** While TAKING, whether the copy is only parked. */
    private boolean parks;

    /** Whether the owner has stopped its work only to merge a rival copy. It needs no more consent to go on than before. */
    private boolean merges;

    Slot(int partition) {
        this.partition = partition;
    }

    boolean is(State expected) {
        return state == expected;
    }

    boolean hasCopy() {
        return history.exists();
    }

    /** Returns whether {@code onRelease} has returned data, and another member has asked for it. */
    boolean hasSentState() {
        return is(State.RELEASED) && taker != null && released.length > 0;
    }

    /** Returns false once {@code onRelease} has returned nothing. */
    boolean mayHaveData() {
        return !is(State.RELEASED) || released.length > 0;
    }

    Item item() {
        return new Item(partition, history, is(State.ACTIVE), taker != null, false);
    }

    private void move(State to, State... from) {
        if (!List.of(from).contains(state)) {
            throw new IllegalStateException("partition " + partition + " cannot go from " + state + " to " + to);
        }
        state = to;
    }

    // ---- as the owner

    void ask() {
        move(State.ASKING, State.NONE, State.RELEASED);
        answers.clear();
    }

    /** Notes a peer's copy. One that those being taken do not cover ends that attempt. */
    void notice(CopyHistory shown) {
        List<CopyHistory> known = answers.stream()
                .map(copy -> copy.item.history())
                .filter(CopyHistory::exists)
                .toList();
        contested |= shown.exists() && known.stream().anyMatch(shown::conflictsWith);
        if (is(State.TAKING) && shown.exists() && known.stream().noneMatch(each -> each.covers(shown))) {
            cancel();
        }
    }

    /** Returns whether an offered copy is all that this node needs. */
    boolean accepts(Item offer) {
        return (is(State.NONE) || is(State.RELEASED) || is(State.ASKING))
                && !contested
                && (!hasCopy() || offer.history().replaces(history))
                && transfers.stream().noneMatch(each -> each.isInFlight() || each.hasArrived());
    }

    /** Returns the transfer that brings an offered copy. */
    Transfer accept(Copy offer) {
        cancel();
        ask();
        answers.add(offer);
        transfers.clear();
        take();
        Transfer transfer = transfers.get(0);
        transfer.offered = true;
        return transfer;
    }

    /** Returns the member from which the sole copy is on its way. That move needs nobody else's consent. */
    Optional<String> source() {
        return transfers.stream()
                .filter(each -> is(State.TAKING) && rivals.size() == 1 && each.isInFlight())
                .filter(each -> each.offered || each.copy.item.active())
                .map(each -> each.copy.member)
                .findFirst();
    }

    /** Returns the member that has shown a copy, preferably an active one. */
    Optional<String> likelyHolder() {
        return answers.stream()
                .filter(copy -> copy.item.history().exists())
                .max(Comparator.comparing(copy -> copy.item.active()))
                .map(Copy::member);
    }

    /** Ends an attempt to acquire the partition, if there is one. */
    void cancel() {
        if (is(State.ASKING) || is(State.TAKING)) {
            state = hasCopy() ? State.RELEASED : State.NONE;
            rivals = List.of();
        }
    }

    /** Returns whether a peer was seen working on the latest copy, so that no member that cannot be asked is. */
    boolean foundHolder() {
        return answers.stream()
                .filter(copy -> !isReplaced(copy, answers))
                .anyMatch(copy -> copy.item.active()
                        || transfer(copy)
                                .filter(begun -> begun.copy.item.active())
                                .isPresent());
    }

    /** Returns whether this node only interrupts its work for a merge, and nobody has asked for its copy meanwhile. */
    boolean resumes() {
        return merges && taker == null && hasCopy();
    }

    private static boolean isReplaced(Copy copy, List<Copy> all) {
        return all.stream().anyMatch(other -> other.item.history().replaces(copy.item.history()));
    }

    private Optional<Transfer> transfer(Copy copy) {
        return transfers.stream()
                .filter(each -> each.copy.member.equals(copy.member)
                        && each.copy.item.lineage().equals(copy.item.lineage()))
                .findFirst();
    }

    /** Chooses the copies that count, and puts the transfers that bring them into {@link #transfers}. */
    void take() {
        move(State.TAKING, State.ASKING);
        parks = false;
        rivals = latestCopies();
        List<Transfer> needed = rivals.stream()
                .filter(copy -> !copy.member.isEmpty())
                .map(copy -> transfer(copy).orElseGet(() -> new Transfer(copy)))
                .toList();
        transfers.clear();
        transfers.addAll(needed);
        for (Transfer each : needed) {
            each.offered = false;
            each.served = rivals.size() == 1 && rivals.get(0).item.isServed();
        }
    }

    /**
     * Takes the latest copy without working on it, if a leaving member has given that copy away. The taker may have lost
     * power, and the leaver cannot wait for the failover delay. Returns whether there is such a copy.
     */
    boolean park(Predicate<String> stays) {
        List<Copy> latest = latestCopies();
        if (latest.size() != 1 || !latest.get(0).item.given()) {
            return false;
        }
        String holder = latest.get(0).member;
        if (holder.isEmpty() || stays.test(holder)) {
            return false;
        }
        take();
        parks = true;
        return true;
    }

    private List<Copy> latestCopies() {
        List<Copy> all = new ArrayList<>(answers);
        all.add(new Copy("", item()));
        // A member may have left since it sent its copy.
        transfers.stream()
                .filter(Transfer::hasArrived)
                .map(each -> each.copy)
                .filter(copy -> answers.stream().noneMatch(answer -> answer.member.equals(copy.member)))
                .forEach(all::add);
        // A parked copy and its source are one. This node's own comes first, and then one that is on its way.
        Set<CopyLineage> given = new HashSet<>();
        List<Copy> distinct = all.stream()
                .sorted(Comparator.comparing((Copy copy) -> !copy.member.isEmpty())
                        .thenComparing(copy -> transfer(copy).isEmpty()))
                .filter(copy -> !isGiven(copy) || given.add(copy.item.lineage()))
                .toList();
        return all.stream()
                .filter(copy -> copy.item.history().exists() && distinct.contains(copy))
                .filter(copy -> (copy.item.active() && answers.contains(copy)) || !isReplaced(copy, all))
                .sorted((one, other) -> Long.signum(
                        one.item.history().beganNanos() - other.item.history().beganNanos()))
                .toList();
    }

    private boolean isGiven(Copy copy) {
        return copy.item.given() || transfer(copy).filter(Transfer::hasArrived).isPresent();
    }

    /** Returns, for each holder of a younger state, the item that makes it stop. */
    List<Copy> yields() {
        return rivals.stream()
                .skip(1)
                .filter(copy -> copy.item.active())
                .map(copy -> new Copy(copy.member, new Item(partition, successor(0), true, false, false)))
                .toList();
    }

    private CopyHistory successor(int fork) {
        List<CopyHistory> histories =
                rivals.stream().map(copy -> copy.item.history()).toList();
        return histories.get(0).next(histories, fork);
    }

    /**
     * Begins the work or parks the copy if all copies have arrived, and returns whether the work began.
     *
     * @param salt above 0 and peculiar to this node, so that two members do not choose the same origin
     */
    boolean acquireIfComplete(HandoffClock.Time now, int salt, HandoffOutbox out) {
        if (!is(State.TAKING) || !transfers.stream().allMatch(Transfer::hasArrived)) {
            return false;
        }
        if (parks) {
            // The copy stays as it is, and counts as given. So the silent member's copy still replaces it.
            Copy source = rivals.get(0);
            history = source.item.history();
            endTaking(State.RELEASED, requireNonNull(transfers.get(0).bytes));
            taker = source.member;
            return false;
        }
        boolean ownCounts = rivals.stream().anyMatch(copy -> copy.member.isEmpty());
        boolean forks = (ownCounts && taker != null) || transfers.stream().anyMatch(each -> each.copy.item.given());
        out.acquire(
                partition,
                rivals.stream()
                        .map(copy -> transfer(copy).map(each -> each.bytes).orElse(released))
                        .toList());
        if (!ownCounts && taker == null) {
            out.discarded(partition, released, Discard.OUTRANKED);
        }
        history = rivals.isEmpty()
                ? new CopyHistory(new CopyLineage(now.poolMillis() - salt, 0), now.nanos(), List.of())
                : successor(forks ? salt : 0);
        endTaking(State.ACTIVE, NO_STATE);
        return true;
    }

    /** Keeps the sole copy for the next owner, without working on it. */
    void keep(byte[] bytes) {
        history = successor(0);
        endTaking(State.RELEASED, bytes);
    }

    private void endTaking(State next, byte[] bytes) {
        move(next, State.TAKING);
        released = bytes;
        taker = null;
        contested = false;
        merges = false;
        rivals = List.of();
        answers.clear();
        transfers.clear();
    }

    /**
     * Ends the owner's work if the shown copy is in conflict, so that a survey brings both together. Even the winning
     * copy is acquired again, because the other holder may have written to a database.
     */
    void meet(Item theirs, HandoffOutbox out) {
        CopyHistory other = theirs.history();
        if (other.exists() && !history.replaces(other)) {
            release(out);
            merges = true;
        }
    }

    /** Makes this state younger than any that began while the process was frozen. */
    void outdate(long now) {
        if (hasCopy()) {
            history = history.withBeginning(now);
        }
        transfers.clear();
    }

    // ---- as the holder

    /** Ends the work, if there is any. */
    void release(HandoffOutbox out) {
        merges = false;
        if (is(State.ACTIVE)) {
            state = State.DRAINING;
            out.release(partition);
        }
    }

    void onReleased(byte[] bytes, HandoffOutbox out) {
        move(State.RELEASED, State.DRAINING);
        released = bytes;
        for (int i = 0; i < takes.size(); i++) {
            out.give(takes.get(i), bytes, i > 0);
        }
        takes.clear();
    }

    /** Answers a take as soon as the work has ended. Returns false to refuse it. */
    boolean give(long request, String member, Item wanted, HandoffOutbox out) {
        // Whoever saw the sole copy must look again if another member has taken it since. An offer is good only once.
        boolean overtaken = taker != null && (wanted.reserved() || (wanted.isSoleCopy() && !taker.equals(member)));
        if (overtaken || is(State.TAKING) || !hasCopy() || !history.lineage().equals(wanted.lineage())) {
            return false;
        }
        if (is(State.RELEASED)) {
            out.give(request, released, taker != null);
        } else {
            takes.add(request);
            release(out);
        }
        taker = member;
        return true;
    }

    /** Forgets the released copy. The reason is null if the state lives on elsewhere. */
    void drop(@Nullable Discard why, HandoffOutbox out) {
        move(State.NONE, State.RELEASED);
        if (why != null) {
            out.discarded(partition, released, why);
        }
        history = CopyHistory.NONE;
        released = NO_STATE;
        taker = null;
    }

    /** Returns a slot with the same draining or released copy, for the next handoff on this node. */
    Slot inherit() {
        Slot heir = new Slot(partition);
        heir.state = state;
        heir.history = history;
        heir.released = released;
        heir.taker = taker;
        return heir;
    }
}
