package dev.hearsay.agent.remote;

import dev.hearsay.learning.ModelTooLargeException;
import dev.hearsay.learning.Offer;
import dev.hearsay.learning.SharedModel;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Keeps clients' models from filling the agent's heap. A model can be in memory four times: as posted, as merged, and in two replaced
 * versions that peers still read. So the offered models may take a fifth of the heap, and so may those that clients move at one time.
 * Thread-safe.
 */
public final class ModelRoom {
    /** The longest model, however large the heap is. */
    public static final int MAX_BYTES = 256 << 20;

    /** Says how to get more room, after a {@link ModelTooLargeException}. */
    public static final String ADVICE = "A model may have 256 MiB, and all of an agent's models a fifth of its heap";

    /** As long as other calls wait for the cluster. */
    private static final int WAIT_SECONDS = 120;

    private final long capacity;
    private final int movableBytes;
    private final Semaphore movable;
    private final Map<String, Integer> offered = new ConcurrentHashMap<>();

    /** Bytes that a transfer may use until it releases them. */
    public interface Reservation {
        void release();
    }

    /** Divides a heap of this many bytes. */
    public ModelRoom(long heapBytes) {
        capacity = heapBytes / 5;
        movableBytes = (int) Math.min(capacity, Integer.MAX_VALUE);
        movable = new Semaphore(movableBytes, true);
    }

    /** Returns how long a model that is posted under this name may be. */
    public int limitFor(String model) {
        long others = offered.entrySet().stream()
                .filter(entry -> !entry.getKey().equals(model))
                .mapToLong(Map.Entry::getValue)
                .sum();
        return (int) Math.max(0, Math.min(MAX_BYTES, capacity - others));
    }

    public void onOffered(String model, int bytes) {
        offered.put(model, bytes);
    }

    public void onWithdrawn(String model) {
        offered.remove(model);
    }

    /**
     * Waits until so many bytes may be moved.
     *
     * @throws IllegalStateException if they do not fit, or other transfers take too long
     */
    public Reservation reserve(long bytes) {
        if (bytes > movableBytes) {
            throw new IllegalStateException(
                    "the model has " + bytes + " bytes, which is more than a fifth of the agent's heap");
        }
        try {
            if (movable.tryAcquire((int) Math.max(0, bytes), WAIT_SECONDS, TimeUnit.SECONDS)) {
                return () -> movable.release((int) Math.max(0, bytes));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new IllegalStateException("other models under way take the agent's memory: try again");
    }

    /** Reserves the size that a member has announced for its model. */
    public Reservation reserveToFetch(SharedModel model, String member) {
        return reserve(model.offers().stream()
                .filter(offer -> offer.member().equals(member))
                .mapToLong(Offer::size)
                .sum());
    }
}
