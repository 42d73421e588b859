package dev.hearsay.experiment.survivable;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.experiment.survivable.Database.Row;
import dev.hearsay.experiment.survivable.Script.Trait;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The partitions of one process. Each has a row in the database, which its holder loads, writes through, and reads from memory.
 * In most runs it also has a number that exists only in memory, and that the ledger keeps for it.
 */
final class Carts {
    private static final String READ = "read";
    private static final Codec<Long> ITEMS = Application.numbers(0);

    private final Application application;
    private final int machine;
    private final Script script;
    private final Ledger ledger;
    private final Database database;
    private final Bugs bugs;
    private final Codec<Long> data;
    private final Map<Integer, Row> rows = new HashMap<>();

    /** The partitions whose {@code onAcquire} has thrown. Their {@code onRelease} has nothing to do. */
    private final Set<Integer> failedLoads = new HashSet<>();

    private final Partitions partitions;

    Carts(Application application, Cluster cluster, World world) {
        this.application = application;
        this.machine = application.machine();
        this.script = world.script();
        this.ledger = world.ledger();
        this.database = world.database();
        this.bugs = world.bugs();
        this.data =
                Application.numbers(script.setup().hasLargeValues() ? Setup.PARTITION_BYTES / script.partitions() : 0);
        Partitions.Builder builder = cluster.partitions().among("role", Application.NAME);
        if (!script.hasDefaultPartitions()) {
            builder.count(script.partitions()).concurrency(script.concurrency());
        }
        if (script.fault().lasts() > Script.LONG_SPLIT) {
            // Both sides hold every partition. Without this, a stopping member rightly reports the discarded copies.
            builder.onConflict((older, newer) -> older);
        } else {
            builder.onConflictKeepOlder();
        }
        this.partitions = builder.onAcquire(this::acquire)
                .onRelease(this::release)
                .onRequest(Application.NAME, request -> {
                    addItem(request.partition(), request.key());
                    return request.payload();
                })
                .onRequest(
                        READ, request -> ITEMS.encode(row(request.partition()).items()))
                .build();
    }

    private void acquire(int partition, byte[] state) {
        failedLoads.add(partition);
        bugs.maybeThrow("onAcquire or its codec");
        database.connect();
        failedLoads.remove(partition);
        ledger.onAcquire(machine, partition, state.length == 0 ? 0 : data.decode(state));
        rows.put(partition, database.load(partition));
        application.work(script.pace().onAcquire());
    }

    private byte[] release(int partition) {
        if (failedLoads.remove(partition)) {
            bugs.maybeThrow("onRelease");
            return new byte[0];
        }
        application.work(script.pace().onRelease());
        rows.remove(partition);
        long updates = ledger.onRelease(machine, partition);
        bugs.maybeThrow("onRelease or its codec", () -> ledger.onReleaseFailed(partition));
        return script.has(Trait.HANDS_NOTHING_OVER) ? new byte[0] : data.encode(updates);
    }

    private void addItem(int partition, String key) {
        ledger.verifyHolds(machine, partition);
        bugs.maybeThrow("a key's handler");
        database.connect();
        ledger.onHandlerBegun(machine, partition);
        application.work(script.pace().keyHandler());
        Row row = row(partition);
        // A holder that is fenced raises the epoch and reloads, as the manual says.
        while (!database.update(partition, new Row(row.epoch(), row.items() + 1))) {
            row = database.load(partition);
        }
        rows.put(partition, database.row(partition));
        ledger.onUpdate(machine, partition, key);
    }

    private Row row(int partition) {
        return requireNonNull(rows.get(partition), "the partition is not loaded");
    }

    CompletableFuture<?> add(String key, byte[] payload) {
        return partitions.request(key, Application.NAME, payload);
    }

    /** Asks the key's holder, and compares the answer with the database. No write may be under way. */
    CompletableFuture<?> verifyRead(String key) {
        int partition = partitions.partition(key);
        return partitions
                .request(key, READ, new byte[0])
                .thenAccept(reply -> ledger.verifyAgainstDatabase(
                        machine,
                        "partition " + partition,
                        ITEMS.decode(reply),
                        database.row(partition).items()));
    }

    void close() {
        partitions.close();
    }
}
