package dev.hearsay.examples.accounts;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/** The SQL of the service. Each statement commits by itself, so a paused process holds no lock. Thread-safe. */
final class Database {
    /** The lock lets members start at the same time. The last two statements also convert the table of release 0.7. */
    private static final String CREATE_TABLE = """
            DO $$ BEGIN
              PERFORM pg_advisory_xact_lock(hashtext('accounts'));
              CREATE TABLE IF NOT EXISTS accounts (name text NOT NULL, balance bigint NOT NULL);
              ALTER TABLE accounts DROP COLUMN IF EXISTS part, ADD COLUMN IF NOT EXISTS version bigint NOT NULL DEFAULT 0;
              CREATE UNIQUE INDEX IF NOT EXISTS accounts_by_name ON accounts (name);
            END $$""";

    private static final String READ = "SELECT balance, version FROM accounts WHERE name = ?";

    private static final String WRITE = """
            INSERT INTO accounts (name, balance, version) VALUES (?, ?, ?)
            ON CONFLICT (name) DO UPDATE SET balance = excluded.balance, version = excluded.version
            WHERE accounts.version = excluded.version - 1""";

    /** An account. One that has never been written has the version 0. */
    record Row(String name, long balance, long version) {}

    private final DataSource pool;

    Database(DataSource pool) {
        this.pool = pool;
    }

    void createTable() throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(CREATE_TABLE);
        }
    }

    Row load(String name) throws SQLException {
        try (Connection connection = pool.getConnection();
                PreparedStatement read = connection.prepareStatement(READ)) {
            read.setString(1, name);
            try (ResultSet row = read.executeQuery()) {
                return row.next() ? new Row(name, row.getLong("balance"), row.getLong("version")) : new Row(name, 0, 0);
            }
        }
    }

    /** Returns the new row. Throws, and writes nothing, if another owner has written since the old row was read. */
    Row write(Row old, long balance) throws SQLException {
        Row next = new Row(old.name(), balance, old.version() + 1);
        try (Connection connection = pool.getConnection();
                PreparedStatement write = connection.prepareStatement(WRITE)) {
            write.setString(1, next.name());
            write.setLong(2, next.balance());
            write.setLong(3, next.version());
            if (write.executeUpdate() == 0) {
                throw new IllegalStateException("nothing was deposited: another member has changed the account");
            }
        }
        return next;
    }
}
