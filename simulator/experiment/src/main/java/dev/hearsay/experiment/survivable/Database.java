package dev.hearsay.experiment.survivable;

import dev.hearsay.experiment.survivable.Mishaps.Outage;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The database of all processes, which both sides of a split reach. A call that fails has changed nothing. */
final class Database {
    /** The application gives each call a timeout, as the manual demands. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final SimulatedClusters clusters;
    private final Map<Integer, Row> carts = new HashMap<>();
    private final Map<String, Long> bids = new HashMap<>();
    private final Map<Integer, Long> prices = new HashMap<>();
    private Outage outage = Outage.NONE;
    private Duration outageEnds = Duration.ZERO;

    /** A partition's data, behind the manual's fence. */
    record Row(long epoch, long items) {
        static final Row EMPTY = new Row(0, 0);
    }

    Database(SimulatedClusters clusters) {
        this.clusters = clusters;
    }

    void beginOutage(Outage kind, int millis) {
        outage = kind;
        outageEnds = clusters.now().plusMillis(millis);
    }

    boolean isAvailable() {
        return clusters.now().compareTo(outageEnds) >= 0;
    }

    /** Waits for a connection, on a callback's thread. Every blocking use of the database begins with this call. */
    void connect() {
        if (!isAvailable() && outage == Outage.STALLS) {
            clusters.sleep(stall());
        }
        if (!isAvailable()) {
            throw unavailable();
        }
    }

    private Duration stall() {
        Duration left = outageEnds.minus(clusters.now());
        return left.compareTo(TIMEOUT) < 0 ? left : TIMEOUT;
    }

    private Bugs.Failure unavailable() {
        return new Bugs.Failure("the database " + Script.words(outage));
    }

    // ---- the partitions' table

    /** Raises the epoch, which fences all earlier holders. */
    Row load(int partition) {
        Row row = new Row(row(partition).epoch + 1, row(partition).items);
        carts.put(partition, row);
        return row;
    }

    /** Returns false, and changes nothing, if the row's epoch is outdated. */
    boolean update(int partition, Row row) {
        boolean current = row(partition).epoch == row.epoch;
        if (current) {
            carts.put(partition, row);
        }
        return current;
    }

    Row row(int partition) {
        return carts.getOrDefault(partition, Row.EMPTY);
    }

    // ---- the entities' table

    long bids(String lot) {
        return bids.getOrDefault(lot, 0L);
    }

    /** Throws, and changes nothing, unless the lot has that many bids so far. */
    void addBid(String lot, long expected) {
        if (!isAvailable()) {
            throw unavailable();
        }
        if (bids(lot) != expected) {
            throw new Bugs.Failure("the version of " + lot + " is stale");
        }
        bids.put(lot, expected + 1);
    }

    // ---- the cached table

    long price(int article) {
        return prices.getOrDefault(article, 0L);
    }

    /** Returns false if the database is not available. */
    boolean raisePrice(int article) {
        if (isAvailable()) {
            prices.merge(article, 1L, Long::sum);
        }
        return isAvailable();
    }

    /** Reads at once, and answers a little later, so that a write can overtake the answer. */
    CompletableFuture<Long> readPrice(int article, ScheduledExecutorService scheduler) {
        if (!isAvailable() && outage == Outage.REFUSES) {
            throw unavailable();
        }
        long price = price(article);
        CompletableFuture<Long> answer = new CompletableFuture<>();
        var _ = scheduler.schedule(
                () -> isAvailable() ? answer.complete(price) : answer.completeExceptionally(unavailable()),
                isAvailable() ? 2 : stall().toMillis(),
                TimeUnit.MILLISECONDS);
        return answer;
    }
}
