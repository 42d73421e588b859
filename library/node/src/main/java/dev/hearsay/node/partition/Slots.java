package dev.hearsay.node.partition;

import dev.hearsay.node.partition.Inventory.Item;
import dev.hearsay.node.partition.Slot.State;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The partitions that this node owns or has a copy of. */
final class Slots {
    private final int salt;
    private final HandoffOutbox out;
    private final Map<Integer, Slot> slots = new TreeMap<>();

    /** The acquired partitions whose {@code onAcquire} has yet to end. */
    private final Set<Integer> loading = new TreeSet<>();

    /** @param salt see {@link Slot#acquireIfComplete} */
    Slots(int salt, HandoffOutbox out) {
        this.salt = salt;
        this.out = out;
    }

    Optional<Slot> find(int partition) {
        return Optional.ofNullable(slots.get(partition));
    }

    Slot findOrAdd(int partition) {
        return slots.computeIfAbsent(partition, Slot::new);
    }

    /** Returns a view, ordered by partition. */
    Collection<Slot> all() {
        return slots.values();
    }

    void remove(Slot slot) {
        slots.remove(slot.partition);
    }

    boolean isEmpty() {
        return slots.isEmpty();
    }

    /** Returns what peers get to see of a partition. */
    Item show(int partition) {
        Slot slot = slots.get(partition);
        return slot == null ? Item.none(partition) : slot.item().withLoading(loading.contains(partition));
    }

    boolean holds(int partition) {
        Slot slot = slots.get(partition);
        return slot != null && slot.is(State.ACTIVE);
    }

    void acquireIfComplete(Slot slot, HandoffClock.Time now) {
        if (slot.acquireIfComplete(now, salt, out)) {
            loading.add(slot.partition);
        }
    }

    int loads() {
        return loading.size();
    }

    void onLoadEnded(int partition) {
        loading.remove(partition);
    }

    void releaseAll() {
        slots.values().forEach(slot -> slot.release(out));
    }

    /** Takes over the copies of an earlier handoff on this node. */
    void inherit(Slots earlier) {
        earlier.slots.values().forEach(Slot::cancel);
        earlier.slots.forEach((partition, slot) -> slots.put(partition, slot.inherit()));
    }
}
