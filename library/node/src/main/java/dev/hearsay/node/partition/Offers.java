package dev.hearsay.node.partition;

import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.node.partition.HandoffOutbox.Discard;
import dev.hearsay.node.partition.HandoffOutbox.Question;
import dev.hearsay.node.partition.HandoffOutbox.Timer;
import dev.hearsay.node.partition.Inventory.Item;
import dev.hearsay.node.partition.Slot.State;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The holder's side of a move: offers copies to their owners, and drops each once the owner's copy replaces it. */
final class Offers {
    /** How long a state that was sent at the end of a leave waits for its receipt: a round trip across an ocean. */
    private static final long RECEIPT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final String self;
    private final Slots slots;
    private final Moves moves;
    private final Questions questions;
    private final HandoffClock clock;
    private final HandoffOutbox out;

    /** Once a leave has timed out: when each state that was sent counts as lost, unless its owner shows it. */
    private final Map<Integer, Long> receiptsDue = new TreeMap<>();

    private boolean awaitsReceipts;
    private @Nullable Discard stoppedFor;

    Offers(String self, Slots slots, Moves moves, Questions questions, HandoffClock clock, HandoffOutbox out) {
        this.self = self;
        this.slots = slots;
        this.moves = moves;
        this.questions = questions;
        this.clock = clock;
        this.out = out;
    }

    /** Offers those of the copies that other members own. */
    void offer(Collection<Slot> copies, PartitionMap map) {
        Map<String, List<Item>> offers = new TreeMap<>();
        for (Slot slot : copies) {
            if (!map.owns(self, slot.partition) && !slot.is(State.TAKING)) {
                offers.computeIfAbsent(map.ownersOf(slot.partition).get(0), owner -> new ArrayList<>())
                        .add(slots.show(slot.partition));
            }
        }
        offers.forEach((owner, items) -> questions.add(Question.Purpose.OFFER, owner, items));
    }

    void onAnswer(Question offer, Inventory owners, PartitionMap map) {
        for (Item theirs : owners.items()) {
            Slot slot = slots.find(theirs.partition()).orElse(null);
            if (slot != null
                    && !map.owns(self, slot.partition)
                    && theirs.reserved()
                    && makesNeedless(theirs, slot.item())) {
                if (!theirs.active()) {
                    // A survey that has asked the owner before it parked the copy must not conclude that there is none.
                    moves.onGiven(slot.partition, clock.nanos());
                }
                releaseOrDrop(slot, slot.item().given() ? null : Discard.OUTRANKED);
            }
        }
        List<Slot> remaining = offer.items().stream()
                .flatMap(item -> slots.find(item.partition()).stream())
                .toList();
        if (remaining.stream().anyMatch(slot -> slot.is(State.DRAINING))) {
            clock.retry("this member's onRelease has not returned, or waits for another callback");
        } else if (!remaining.isEmpty()) {
            clock.retry(
                    offer.member()
                            + " has not acquired its partitions: it is still loading others, has no onAcquire, or cannot reach all members");
        }
    }

    /** Returns whether the owner works on a later copy, or has parked this one. */
    private static boolean makesNeedless(Item theirs, Item ours) {
        return theirs.active()
                ? theirs.history().replaces(ours.history())
                : theirs.given() && ours.given() && theirs.history().covers(ours.history());
    }

    private void releaseOrDrop(Slot slot, @Nullable Discard why) {
        slot.release(out);
        if (slot.is(State.RELEASED)) {
            slot.drop(why, out);
            slots.remove(slot);
            clock.onProgress();
        }
    }

    /** Discards the copies of a stopped handoff, and asks the owners for the receipts that are still awaited. */
    void askForReceipts(PartitionMap map) {
        giveUpAll(awaitsReceipts);
        offer(slots.all().stream().filter(Slot::hasSentState).toList(), map);
    }

    void onStopped(@Nullable Discard why) {
        stoppedFor = why;
    }

    /** @param withReceipts whether to wait a moment for the owners to confirm the states that were sent */
    void giveUpAll(boolean withReceipts) {
        awaitsReceipts = withReceipts;
        List.copyOf(slots.all()).forEach(this::giveUp);
    }

    /** Discards a copy, unless it may just have arrived. Owners confirm only when asked, and releases outlast the leave. */
    void giveUp(Slot slot) {
        long now = clock.nanos();
        if (awaitsReceipts
                && slot.hasSentState()
                && receiptsDue.computeIfAbsent(slot.partition, any -> now + RECEIPT_NANOS) - now > 0) {
            clock.wakeIn(Timer.Kind.RECEIPT, HandoffClock.FIRST_RETRY_NANOS);
        } else {
            releaseOrDrop(slot, stoppedFor);
        }
    }

    /** Compares this member's copy with one that a peer has shown. */
    void compare(Slot slot, Item theirs, PartitionMap map) {
        if (!map.owns(self, slot.partition)) {
            if (theirs.active() && theirs.lineage().beats(slot.item().lineage())) {
                slot.release(out);
            }
        } else if (slot.is(State.ACTIVE)) {
            slot.meet(theirs, out);
        } else if (theirs.history().exists() && !slot.is(State.TAKING)) {
            // The last survey may have missed this copy.
            clock.retry();
        }
    }
}
