package dev.hearsay.examples.accounts;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import javax.sql.DataSource;

/** The SQL of the service. Each statement commits by itself, so a paused process holds no lock. Thread-safe. */
final class Database {
    /** The lock lets members start at the same time. */
    private static final String CREATE_TABLES = """
            DO $$ BEGIN
              PERFORM pg_advisory_xact_lock(hashtext('accounts'));
              CREATE TABLE IF NOT EXISTS fences (part int PRIMARY KEY, epoch bigint NOT NULL);
              CREATE TABLE IF NOT EXISTS accounts (part int, name text, balance bigint NOT NULL, PRIMARY KEY (part, name));
            END $$""";

    private static final String RAISE_EPOCH = """
            INSERT INTO fences VALUES (?, 1)
            ON CONFLICT (part) DO UPDATE SET epoch = fences.epoch + 1 RETURNING epoch""";

    private static final String READ = "SELECT name, balance FROM accounts WHERE part = ?";

    /** FOR SHARE makes the next holder wait for this write before it raises the epoch and reads. */
    private static final String FENCED_WRITE = """
            INSERT INTO accounts SELECT part, ?, ? FROM fences WHERE part = ? AND epoch = ? FOR SHARE
            ON CONFLICT (part, name) DO UPDATE SET balance = excluded.balance""";

    /** A partition's data in memory, which is current for as long as the database has this epoch. */
    record Shard(int partition, long epoch, Map<String, Long> balances) {}

    private final DataSource pool;

    Database(DataSource pool) {
        this.pool = pool;
    }

    void createTables() throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(CREATE_TABLES);
        }
    }

    /** Fences all former holders of the partition, and then reads it. */
    Shard load(int partition) throws SQLException {
        try (Connection connection = pool.getConnection();
                PreparedStatement read = connection.prepareStatement(READ)) {
            Shard shard = new Shard(partition, raiseEpoch(connection, partition), new HashMap<>());
            read.setInt(1, partition);
            try (ResultSet rows = read.executeQuery()) {
                while (rows.next()) {
                    shard.balances().put(rows.getString("name"), rows.getLong("balance"));
                }
            }
            return shard;
        }
    }

    private static long raiseEpoch(Connection connection, int partition) throws SQLException {
        try (PreparedStatement raise = connection.prepareStatement(RAISE_EPOCH)) {
            raise.setInt(1, partition);
            try (ResultSet row = raise.executeQuery()) {
                row.next();
                return row.getLong("epoch");
            }
        }
    }

    /** Returns false, and writes nothing, if another member has loaded the partition since. */
    boolean write(Shard shard, String account, long balance) throws SQLException {
        try (Connection connection = pool.getConnection();
                PreparedStatement write = connection.prepareStatement(FENCED_WRITE)) {
            write.setString(1, account);
            write.setLong(2, balance);
            write.setInt(3, shard.partition());
            write.setLong(4, shard.epoch());
            return write.executeUpdate() == 1;
        }
    }
}
