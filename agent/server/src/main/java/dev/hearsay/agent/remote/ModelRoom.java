package dev.hearsay.agent.remote;

import dev.hearsay.learning.ModelTooLargeException;
import dev.hearsay.learning.Offer;
import dev.hearsay.learning.SharedModel;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Keeps clients' models from filling the agent's heap. A model can be in memory four times: as posted, as merged, and in two replaced
 * versions that peers still read. So the offered models may take a fifth of the heap, and so may those that clients move at one time.
 * A running mean takes up to twice a model's size, so a smoothed model counts seven fifths. Thread-safe.
 */
public final class ModelRoom {
    /** Says how to get more room, after a {@link ModelTooLargeException}. */
    public static final String ADVICE =
            "To take it, raise model_max_bytes (at most 1 GiB), and give the agent a heap of five times all its "
                    + "models, or seven times with smooth=true, as in HEARSAY_OPTS=-Xmx4g. DELETE frees the models of earlier runs";

    /** As long as other calls wait for the cluster. */
    private static final int WAIT_SECONDS = 120;

    private static final int COPIES = 5;

    private final long capacity;
    private final int movableBytes;
    private final Semaphore movable;
    private final Map<String, Long> offered = new ConcurrentHashMap<>();

    /** Bytes that a transfer may use until it releases them. */
    public interface Reservation {
        void release();
    }

    /** Divides a heap of this many bytes. */
    public ModelRoom(long heapBytes) {
        capacity = heapBytes / COPIES;
        movableBytes = (int) Math.min(capacity, Integer.MAX_VALUE);
        movable = new Semaphore(movableBytes, true);
    }

    /** Returns how long a model that is posted under this name may be. */
    public int limitFor(String model, boolean smooth) {
        long others = offered.entrySet().stream()
                .filter(entry -> !entry.getKey().equals(model))
                .mapToLong(Map.Entry::getValue)
                .sum();
        return (int) Math.max(0, Math.min(Integer.MAX_VALUE, (capacity - others) * COPIES / copies(smooth)));
    }

    public void onOffered(String model, int bytes, boolean smooth) {
        offered.merge(model, (long) bytes * copies(smooth) / COPIES, Math::max);
    }

    private static int copies(boolean smooth) {
        return smooth ? COPIES + 2 : COPIES;
    }

    /** Frees the room of the models that are no longer offered. */
    public void retain(Predicate<String> isOffered) {
        for (String model : offered.keySet()) {
            offered.computeIfPresent(model, (name, bytes) -> isOffered.test(name) ? bytes : null);
        }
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
