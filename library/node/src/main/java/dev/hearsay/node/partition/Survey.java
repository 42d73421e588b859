package dev.hearsay.node.partition;

import dev.hearsay.node.partition.HandoverOutbox.Question.Purpose;
import dev.hearsay.node.partition.Inventory.Item;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** An owner's question to all peers about the partitions that nobody has offered to it. */
final class Survey {
    /** A verdict on a member that runs takes longer than this with every preset. */
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** By partition. All are ASKING. */
    final Map<Integer, Slot> slots = new TreeMap<>();

    /** The members that may hold partitions according to a peer, and cannot be asked. */
    final Set<String> outOfReach = new TreeSet<>();

    /** Why the answers are incomplete; null if they are not. */
    @Nullable String failure;

    /** Whether a partition may have gone from a peer that had yet to answer to one that already had. */
    boolean overtaken;

    private final Set<String> asked = new HashSet<>();
    private final long began;
    private boolean repeated;
    private int unanswered;

    Survey(List<Slot> wanted, long now) {
        began = now;
        for (Slot slot : wanted) {
            slot.ask();
            slots.put(slot.partition, slot);
        }
    }

    void onAnswer(String member, Inventory answer, long now) {
        unanswered--;
        // The margin is for clocks that run at different rates.
        overtaken |= answer.unmovedNanos() / 2 <= now - began;
        for (Item item : answer.items()) {
            Slot slot = slots.get(item.partition());
            if (slot != null) {
                slot.answers.add(new Slot.Copy(member, item));
            }
        }
    }

    void onUnanswered(String why) {
        unanswered--;
        failure = why;
    }

    /** Asks all peers, and then those that the answers have added. Returns whether the survey is over. */
    boolean advance(HandoverPeers peers, Questions questions, long now) {
        if (unanswered > 0 || failure != null) {
            return unanswered == 0;
        }
        List<String> running = peers.running();
        if (asked.containsAll(running)
                && !repeated
                && now - began >= SLOW_NANOS
                && !slots.values().stream().allMatch(Slot::foundHolder)) {
            // This node may have counted as failed meanwhile, so that a peer has acquired partitions since its answer.
            repeated = true;
            asked.clear();
            outOfReach.clear();
            slots.values().forEach(slot -> slot.answers.clear());
        }
        List<Item> items = slots.values().stream().map(Slot::item).toList();
        for (String peer : running) {
            if (asked.add(peer)) {
                unanswered++;
                questions.add(Purpose.SURVEY, peer, items);
            }
        }
        return unanswered == 0;
    }
}
