package dev.hearsay.examples.accounts;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.KeyRequest;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.examples.accounts.Database.Shard;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps the balances of this member's partitions in memory, and commits each change before it replies. */
final class Accounts {
    private static final Codec<Long> AMOUNT = Codec.of(
            amount -> ByteBuffer.allocate(Long.BYTES).putLong(amount).array(),
            bytes -> ByteBuffer.wrap(bytes).getLong());

    /** The key is the account, and the reply is its new balance. */
    static final RequestType<Long, Long> DEPOSIT = RequestType.of("deposit", AMOUNT, AMOUNT);

    /** Also the size of the connection pool. Loads use at most half of it. */
    static final int CONCURRENCY = 16;

    /** The database stores partition numbers, so the count must never change. */
    private static final int PARTITIONS = 64;

    private static final int MAX_ATTEMPTS = 3;

    private final Database database;

    /** Partitions run concurrently, so this map is thread-safe. A single shard need not be. */
    private final Map<Integer, Shard> shards = new ConcurrentHashMap<>();

    private Accounts(Database database) {
        this.database = database;
    }

    static Partitions start(Cluster cluster, Database database) {
        Accounts accounts = new Accounts(database);
        return Partitions.of(cluster)
                .name("accounts")
                .among("role", "^accounts$")
                .count(PARTITIONS)
                .concurrency(CONCURRENCY)
                .onAcquire((partition, state) -> accounts.acquire(partition))
                .onRelease(accounts::release)
                .onRequest(DEPOSIT, accounts::deposit)
                .build();
    }

    /** Hearsay repeats a load that throws, and loads again after a pause or a split. */
    private void acquire(int partition) {
        try {
            shards.put(partition, database.load(partition));
        } catch (SQLException e) {
            throw new IllegalStateException("cannot load partition " + partition, e);
        }
    }

    /** The database has every acknowledged write, so there is nothing to flush or hand off. */
    private byte[] release(int partition) {
        shards.remove(partition);
        return new byte[0];
    }

    private long deposit(KeyRequest<Long> request) throws SQLException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            // Only a successful write puts the shard back: after a fenced or failed one, it may be stale.
            Shard cached = shards.remove(request.partition());
            Shard shard = cached != null ? cached : database.load(request.partition());
            long balance = Math.addExact(shard.balances().getOrDefault(request.key(), 0L), request.payload());
            if (database.write(shard, request.key(), balance)) {
                shard.balances().put(request.key(), balance);
                shards.put(request.partition(), shard);
                return balance;
            }
        }
        throw new IllegalStateException("nothing was deposited: another member keeps loading this partition");
    }
}
