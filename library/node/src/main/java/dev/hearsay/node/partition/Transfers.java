package dev.hearsay.node.partition;

import dev.hearsay.api.message.MessageConfig;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Limits the states that are on their way to this member. Each source has a queue, so a slow one delays only its own.
 *
 * <p><b>Bytes.</b> A state's size is unknown until its release. So each take reserves an allowance, which follows the sizes
 * that the source has sent. A holder whose state is larger replies with the size, and is asked again when there is room.
 *
 * <p><b>Pace.</b> A partition serves no request from its take until its load. So the takes in flight grow only with the
 * rate at which states arrive, as in TCP's slow start. A holder that can go on serving is not asked while loads wait here.
 */
final class Transfers {
    /** The takes in flight from a source before any state has arrived. */
    private static final int FIRST_WINDOW = 4;

    /** Each arrival widens the window by one for this long. A guess that covers a round trip across an ocean. */
    private static final long WINDOW_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** An allowance is this many times the size of recent states, so that few states exceed it. A guess. */
    private static final int HEADROOM = 16;

    /** With the default bound on bytes, this allows 256 takes from one source. */
    private static final int MIN_ALLOWANCE = 256 << 10;

    /** The fetching of one copy, which never changes once it is released. */
    static final class Transfer {
        /** As it was first seen. A repeated request must not hide that it was active then. */
        final Slot.Copy copy;

        byte @Nullable [] bytes;

        /** Whether its next request rests on an offer alone, which may be outdated. */
        boolean offered;

        /** Whether the source serves the partition until it is taken. */
        boolean served;

        /** From its first request until its end, also while it waits for a larger allowance. */
        private boolean inFlight;

        /** The bytes that its request has reserved. */
        private int allowance;

        /** Whether the source has granted the take, but has sent only the size. */
        private boolean granted;

        Transfer(Slot.Copy copy) {
            this.copy = copy;
        }

        boolean isInFlight() {
            return inFlight;
        }

        int allowance() {
            return allowance;
        }

        Inventory.Item wanted() {
            return offered && !granted ? copy.item().reserve() : copy.item();
        }

        boolean hasArrived() {
            return bytes != null;
        }
    }

    private static final class Source {
        /** Those that have exceeded their allowance, or that a request or a leave waits for. */
        final Set<Transfer> urgent = new LinkedHashSet<>();

        final Set<Transfer> unserved = new LinkedHashSet<>();
        final Set<Transfer> served = new LinkedHashSet<>();

        /** The times of the arrivals within {@link #WINDOW_NANOS}. */
        final Queue<Long> arrivals = new ArrayDeque<>();

        int allowance = Pieces.MAX_WHOLE_BYTES;
        int requests;
        long reserved;

        /** Returns the queue of the next transfer, which is empty if none is due. */
        Set<Transfer> nextQueue(boolean deferred) {
            if (!urgent.isEmpty()) {
                return urgent;
            }
            return unserved.isEmpty() && !deferred ? served : unserved;
        }

        int window(long now) {
            while (!arrivals.isEmpty() && now - arrivals.element() > WINDOW_NANOS) {
                arrivals.remove();
            }
            return FIRST_WINDOW + arrivals.size();
        }
    }

    private final MessageConfig limits;
    private final Map<String, Source> sources = new TreeMap<>();
    private long reserved;

    Transfers(MessageConfig limits) {
        this.limits = limits;
    }

    private Source sourceOf(Transfer transfer) {
        return sources.computeIfAbsent(transfer.copy.member(), member -> new Source());
    }

    void add(Transfer transfer) {
        if (!transfer.inFlight && !transfer.hasArrived()) {
            Source source = sourceOf(transfer);
            List.of(source.urgent, source.unserved, source.served).forEach(queue -> queue.remove(transfer));
            (transfer.served ? source.served : source.unserved).add(transfer);
        }
    }

    /** Lets a queued transfer go ahead. */
    void hurry(Transfer transfer) {
        Source source = sourceOf(transfer);
        if (source.served.remove(transfer) || source.unserved.remove(transfer)) {
            source.urgent.add(transfer);
        }
    }

    /**
     * Begins as many as the limits allow.
     *
     * @param deferred the members that keep the partitions which they serve, for the time being
     */
    void begin(Predicate<String> deferred, long now, Consumer<Transfer> send) {
        sources.forEach((member, source) -> begin(source, deferred.test(member), now, send));
        sources.values()
                .removeIf(source ->
                        source.requests == 0 && source.nextQueue(false).isEmpty());
    }

    private void begin(Source source, boolean deferred, long now, Consumer<Transfer> send) {
        // The application's requests share the member's limit.
        int window = Math.min(source.window(now), Math.max(1, limits.maxRequestsInFlight() / 2));
        while (source.requests < window && !source.nextQueue(deferred).isEmpty()) {
            Set<Transfer> queue = source.nextQueue(deferred);
            Transfer transfer = queue.iterator().next();
            int allowance = transfer.granted ? transfer.allowance : source.allowance;
            if (!fits(allowance, source.reserved, limits.maxBytesInFlight())
                    || !fits(allowance, reserved, limits.maxBufferedBytes())) {
                return;
            }
            queue.remove(transfer);
            transfer.inFlight = true;
            transfer.allowance = allowance;
            source.requests++;
            source.reserved += allowance;
            reserved += allowance;
            send.accept(transfer);
        }
    }

    private static boolean fits(int bytes, long reserved, long limit) {
        return reserved == 0 || reserved + bytes <= limit;
    }

    void onArrived(Transfer transfer, byte[] state, long now) {
        transfer.bytes = state;
        Source source = sourceOf(transfer);
        source.arrivals.add(now);
        long wanted = Math.max((long) HEADROOM * state.length, Math.max(MIN_ALLOWANCE, source.allowance / 2));
        source.allowance = (int) Math.min(wanted, Pieces.MAX_WHOLE_BYTES);
    }

    /** Asks again for a state that exceeds its allowance. */
    void onTooLarge(Transfer transfer, int size) {
        endRequest(transfer);
        transfer.granted = true;
        transfer.allowance = size;
        Source source = sourceOf(transfer);
        source.allowance = Pieces.MAX_WHOLE_BYTES;
        source.urgent.add(transfer);
    }

    void onEnd(Transfer transfer) {
        endRequest(transfer);
        transfer.inFlight = false;
        transfer.granted = false;
    }

    private void endRequest(Transfer transfer) {
        Source source = sourceOf(transfer);
        source.requests--;
        source.reserved -= transfer.allowance;
        reserved -= transfer.allowance;
    }

    /** Forgets those that have not begun. */
    void cancel() {
        for (Source source : sources.values()) {
            source.urgent.removeIf(transfer -> !transfer.inFlight);
            source.unserved.clear();
            source.served.clear();
        }
    }

    /** Returns the members that owe a reply. */
    List<String> sources() {
        return sources.entrySet().stream()
                .filter(each -> each.getValue().requests > 0)
                .map(Map.Entry::getKey)
                .toList();
    }
}
