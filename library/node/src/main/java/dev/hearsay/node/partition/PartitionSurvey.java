package dev.hearsay.node.partition;

import dev.hearsay.node.partition.HandoffOutbox.Question.Purpose;
import dev.hearsay.node.partition.Inventory.Item;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An owner's question to all peers about the partitions that nobody has offered to it. */
final class PartitionSurvey {
    /** A verdict on a member that runs takes longer than this with every preset. */
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** By partition. All are ASKING. */
    final Map<Integer, Slot> slots = new TreeMap<>();

    /** The members that may hold partitions according to a peer, and cannot be asked. */
    final Set<String> outOfReach = new TreeSet<>();

    /** Why the answers are incomplete; null if they are not. */
    private @Nullable String failure;

    /** Whether a partition may have gone from a peer that had yet to answer to one that already had. */
    private boolean overtaken;

    private final Set<String> asked = new HashSet<>();
    private final long began;
    private boolean repeated;
    private int unanswered;

    PartitionSurvey(List<Slot> wanted, long now) {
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

    /**
     * Passes each partition that may be taken or parked to the consumer, as TAKING, and ends the attempt for the others.
     *
     * @param arrived whether this member has met its whole cluster
     */
    void conclude(boolean arrived, HandoffPeers peers, Questions questions, HandoffClock clock, Consumer<Slot> take) {
        boolean knowsAll = arrived && peers.in(HandoffPeers.State.SILENT).isEmpty();
        outOfReach.addAll(peers.unseenHolders(clock.nanos()));
        if (peers.mayHaveMissedSuccessor(clock.nanos())) {
            outOfReach.add("members that joined during this member's outage");
        }
        Map<String, List<Item>> yields = new TreeMap<>();
        for (Slot slot : slots.values()) {
            String obstacle = obstacle(slot);
            if (obstacle == null && (slot.foundHolder() || slot.resumes() || (knowsAll && outOfReach.isEmpty()))) {
                slot.take();
                slot.yields()
                        .forEach(copy -> yields.computeIfAbsent(copy.member(), member -> new ArrayList<>())
                                .add(copy.item()));
                take.accept(slot);
            } else {
                if (obstacle == null && slot.park(peers::inMap)) {
                    take.accept(slot);
                } else {
                    slot.cancel();
                }
                // An arrival and the end of a silence restart the handoff by themselves.
                if (obstacle != null || knowsAll) {
                    clock.retry(
                            obstacle != null
                                    ? obstacle
                                    : outOfReach + " may still hold partitions, and cannot be asked");
                }
            }
        }
        yields.forEach((member, items) -> questions.add(Purpose.YIELD, member, items));
    }

    /** Returns why the answers do not allow taking the partition, or null. */
    private @Nullable String obstacle(Slot slot) {
        String obstacle = slot.answers.stream()
                .filter(copy -> copy.item().reserved())
                .map(copy -> otherMap(copy.member()))
                .findFirst()
                .orElse(failure);
        return obstacle == null && overtaken && !slot.foundHolder()
                ? "partitions keep moving between other members"
                : obstacle;
    }

    static String otherMap(String member) {
        return member + " has another map: all members must have the same settings and see the same members";
    }

    /** Asks all peers, and then those that the answers have added. Returns whether the survey is over. */
    boolean advance(HandoffPeers peers, Questions questions, long now) {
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
