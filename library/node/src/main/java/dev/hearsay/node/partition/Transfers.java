package dev.hearsay.node.partition;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Limits the states that are on their way to this node. Each member has a queue, so a slow one delays only its own. */
final class Transfers {
    /** Four of the largest states fit the default bound on bytes in flight. */
    private static final int MAX_FROM_ONE = 4;

    /** With {@link #MAX_FROM_ONE} from each, they fit the default bound on buffered bytes. */
    private static final int MAX_SOURCES = 4;

    /** The fetching of one copy, which never changes once it is released. */
    static final class Transfer {
        /** As it was first seen. A repeated request must not hide that it was active then. */
        final Slot.Copy copy;

        byte @Nullable [] bytes;

        /** Whether its next request rests on an offer alone, which may be outdated. */
        boolean offered;

        private boolean inFlight;

        Transfer(Slot.Copy copy) {
            this.copy = copy;
        }

        boolean isInFlight() {
            return inFlight;
        }

        Inventory.Item wanted() {
            return offered ? copy.item().reserve() : copy.item();
        }

        boolean hasArrived() {
            return bytes != null;
        }
    }

    private final Map<String, Set<Transfer>> queues = new TreeMap<>();
    private final Map<String, Integer> inFlight = new TreeMap<>();

    void add(Transfer transfer) {
        if (!transfer.inFlight && !transfer.hasArrived()) {
            queues.computeIfAbsent(transfer.copy.member(), member -> new LinkedHashSet<>())
                    .add(transfer);
        }
    }

    /** Begins as many as the limits allow. */
    void begin(Consumer<Transfer> send) {
        queues.forEach((member, queue) -> {
            Iterator<Transfer> waiting = queue.iterator();
            while (waiting.hasNext()
                    && (inFlight.containsKey(member)
                            ? inFlight.get(member) < MAX_FROM_ONE
                            : inFlight.size() < MAX_SOURCES)) {
                Transfer transfer = waiting.next();
                waiting.remove();
                transfer.inFlight = true;
                inFlight.merge(member, 1, Integer::sum);
                send.accept(transfer);
            }
        });
        queues.values().removeIf(Set::isEmpty);
    }

    void onEnd(Transfer transfer) {
        transfer.inFlight = false;
        inFlight.computeIfPresent(transfer.copy.member(), (member, count) -> count == 1 ? null : count - 1);
    }

    /** Forgets those that have not begun. */
    void cancel() {
        queues.clear();
    }

    Set<String> sources() {
        return inFlight.keySet();
    }
}
