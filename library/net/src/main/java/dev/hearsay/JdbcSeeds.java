package dev.hearsay;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.Seeds;
import dev.hearsay.core.Address;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Lets members meet through the table {@code hearsay_seeds} in PostgreSQL, MariaDB or H2. The application creates it;
 * docs/run/machines.md has the statement. Each member needs its own instance, and encryption.
 *
 * <p>In each round a member renews its row, commits, and then reads the newest rows. It borrows a connection only for
 * that. Times come from the database's clock.
 *
 * <p>An old row does not prove that its member is gone: after an outage of the database, all rows are old. So a row is a
 * seed until it is deleted, and a member deletes old rows only after their members have had time to renew them.
 */
public final class JdbcSeeds implements SeedSource {
    /** As many as of one DNS name. One live member is enough. */
    private static final int MAX_ROWS = 32;

    private static final int MAX_POOL_CHARS = 255;

    /** The database ends a statement that waits for a lock. Both timeouts are below the member's deadline. */
    private static final int STATEMENT_SECONDS = 5;

    /** The driver gives up on a frozen database. An interrupt would not end its read. */
    private static final int NETWORK_MILLIS = 8_000;

    /** Every live member renews its row within this time, if the database works. */
    private static final Duration RENEWAL = Seeds.IN_COMPANY.multipliedBy(2);

    /** Outlasts a restart of the database, and fits a shutdown's default timeout. */
    private static final Duration WITHDRAWAL = Duration.ofSeconds(15);

    private static final int RETRY_MILLIS = 500;

    /** The SQL states of a missing table. */
    private static final Set<String> NO_TABLE = Set.of("42P01", "42S02", "42S03", "42S04");

    private static final String IS_OLD = "seen_at < CURRENT_TIMESTAMP - INTERVAL '5' MINUTE";
    private static final String RENEW =
            "UPDATE hearsay_seeds SET member_name = ?, seen_at = CURRENT_TIMESTAMP(3) WHERE pool = ? AND address = ?";
    private static final String RENEW_OWN = RENEW + " AND member_name = ?";
    private static final String OWNER = "SELECT member_name FROM hearsay_seeds WHERE pool = ? AND address = ?";
    private static final String INSERT =
            "INSERT INTO hearsay_seeds (member_name, pool, address, seen_at) VALUES (?, ?, ?, CURRENT_TIMESTAMP(3))";
    private static final String DELETE = "DELETE FROM hearsay_seeds WHERE member_name = ? AND pool = ? AND address = ?";
    private static final String DELETE_OLD = "DELETE FROM hearsay_seeds WHERE pool = ? AND " + IS_OLD;
    private static final String READ = "SELECT address, " + IS_OLD
            + ", member_name, seen_at FROM hearsay_seeds WHERE pool = ? ORDER BY seen_at DESC LIMIT " + MAX_ROWS;

    /** The starter's default name of a member: its application's name with a random suffix. */
    private static final Pattern INSTANCE = Pattern.compile("(.+)-[0-9a-f]{8}");

    private final DataSource database;
    private final String pool;
    private final LongSupplier nanoTime;

    /** The address in this member's row. */
    private @Nullable String announced;

    /** Since when no call has failed. */
    private @Nullable Long workingSince;

    /** Whether it has deleted old rows once. In a large pool they are not among those that it reads. */
    private boolean swept;

    /** The addresses of the last answer that instances of this member's application have renewed lately. */
    private volatile Set<String> siblings = Set.of();

    /** When each row of the last answer was written. */
    private Map<String, Instant> seenAt = Map.of();

    private volatile Map<String, String> renewals = Map.of();

    private interface Work {
        void run(Connection connection) throws SQLException;
    }

    JdbcSeeds(DataSource database, String pool, LongSupplier nanoTime) {
        this.database = database;
        this.pool = pool;
        this.nanoTime = nanoTime;
    }

    /**
     * Returns a source that has not touched the database yet.
     *
     * @param database the primary, not a replica
     * @param pool the cluster's name in the table: the same for all members that should meet
     * @throws IllegalArgumentException unless that name has 1 to 255 characters
     */
    public static JdbcSeeds of(DataSource database, String pool) {
        if (requireNonNull(pool, "pool is null").isBlank() || pool.length() > MAX_POOL_CHARS) {
            throw new IllegalArgumentException(
                    "pool is '" + pool + "': must have 1 to " + MAX_POOL_CHARS + " characters");
        }
        return new JdbcSeeds(requireNonNull(database, "database is null"), pool, System::nanoTime);
    }

    @Override
    public synchronized List<String> seeds(ClusterMember self) throws SQLException {
        Long since = workingSince;
        workingSince = null;
        List<String> seeds = new ArrayList<>();
        Map<String, String> renewed = new HashMap<>();
        withConnection(connection -> {
            announce(connection, self, renewed);
            boolean anyOld = read(connection, seeds, renewed, application(self.name()));
            if (seeds.size() < MAX_ROWS && !seeds.contains(announced)) {
                throw new SQLException(
                        "the row that was just written is missing: read from the primary, not a replica");
            }
            if ((anyOld || !swept) && since != null && nanoTime.getAsLong() - since >= RENEWAL.toNanos()) {
                update(connection, DELETE_OLD, pool);
                swept = true;
            }
        });
        workingSince = since == null ? nanoTime.getAsLong() : since;
        renewals = Map.copyOf(renewed);
        return List.copyOf(seeds);
    }

    @Override
    public Map<String, String> renewals() {
        return renewals;
    }

    /** Deletes the row. While the database is unreachable, it tries again until its timeout or an interrupt. */
    @Override
    public synchronized void withdraw(ClusterMember self) throws SQLException {
        String address = announced;
        if (address == null) {
            return;
        }
        long began = nanoTime.getAsLong();
        while (true) {
            try {
                withConnection(connection -> update(connection, DELETE, self.name(), pool, address));
                return;
            } catch (SQLException e) {
                if (!isTemporary(e) || nanoTime.getAsLong() - began >= WITHDRAWAL.toNanos() || !pause()) {
                    throw e;
                }
            }
        }
    }

    /** Returns 15 s, because a row that stays can keep the next start waiting for five minutes. */
    @Override
    public Duration withdrawalTimeout() {
        return WITHDRAWAL;
    }

    /** Class 08 has the failures of a connection, and 57P those of a PostgreSQL that stops or starts. */
    private static boolean isTemporary(SQLException e) {
        return e instanceof SQLTransientException
                || e instanceof SQLNonTransientConnectionException
                || String.valueOf(e.getSQLState()).matches("08...|57P..");
    }

    /** Returns false if the thread is interrupted. */
    private static boolean pause() {
        try {
            Thread.sleep(RETRY_MILLIS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns true, because a dump of production that is restored elsewhere has production's addresses. */
    @Override
    public boolean requiresEncryption() {
        return true;
    }

    /** Returns false only for another instance of this Spring application, because applications may share a table. */
    @Override
    public boolean mayBeForeign(String seed) {
        return !siblings.contains(requireNonNull(seed, "seed is null"));
    }

    private void announce(Connection connection, ClusterMember self, Map<String, String> renewed) throws SQLException {
        String address = Address.of(
                        self.address().getAddress().getAddress(), self.address().getPort())
                .toString();
        if (update(connection, RENEW_OWN, self.name(), pool, address, self.name()) == 0) {
            // At the first call, the row may be that of the address's former process.
            if (address.equals(announced)) {
                owner(connection, address)
                        .filter(name -> !name.equals(self.name()))
                        .ifPresent(name -> renewed.put(address, name));
            }
            takeRow(connection, self, address);
        }
        if (announced != null && !announced.equals(address)) {
            update(connection, DELETE, self.name(), pool, announced);
        }
        announced = address;
    }

    private Optional<String> owner(Connection connection, String address) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(OWNER);
                ResultSet row = bind(statement, pool, address).executeQuery()) {
            return row.next() ? Optional.of(row.getString(1)) : Optional.empty();
        }
    }

    private void takeRow(Connection connection, ClusterMember self, String address) throws SQLException {
        if (update(connection, RENEW, self.name(), pool, address) == 0) {
            try {
                update(connection, INSERT, self.name(), pool, address);
            } catch (SQLException e) {
                // Class 23 has the duplicate key: the address's former process may have written meanwhile.
                if (!String.valueOf(e.getSQLState()).startsWith("23")
                        || update(connection, RENEW, self.name(), pool, address) == 0) {
                    throw e;
                }
            }
        }
    }

    /** Adds the newest addresses to the list, and returns whether any is old. */
    private boolean read(Connection connection, List<String> addresses, Map<String, String> renewed, String application)
            throws SQLException {
        Set<String> same = new HashSet<>();
        Map<String, Instant> times = new HashMap<>();
        boolean anyOld = false;
        try (PreparedStatement statement = connection.prepareStatement(READ);
                ResultSet rows = bind(statement, pool).executeQuery()) {
            while (rows.next()) {
                String address = rows.getString(1);
                Instant time = rows.getTimestamp(4).toInstant();
                addresses.add(address);
                times.put(address, time);
                if (!address.equals(announced) && !time.equals(seenAt.getOrDefault(address, time))) {
                    renewed.put(address, rows.getString(3));
                }
                anyOld |= rows.getBoolean(2);
                if (!rows.getBoolean(2)
                        && !application.isEmpty()
                        && application.equals(application(rows.getString(3)))) {
                    same.add(address);
                }
            }
        }
        siblings = same;
        seenAt = times;
        return anyOld;
    }

    /** Returns the application that a member's name shows; empty if it shows none. */
    private static String application(String member) {
        Matcher name = INSTANCE.matcher(member);
        return name.matches() ? name.group(1) : "";
    }

    private static int update(Connection connection, String sql, String... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            return bind(statement, values).executeUpdate();
        }
    }

    private static PreparedStatement bind(PreparedStatement statement, String... values) throws SQLException {
        statement.setQueryTimeout(STATEMENT_SECONDS);
        for (int i = 0; i < values.length; i++) {
            statement.setString(i + 1, values[i]);
        }
        return statement;
    }

    /** Commits each statement, and returns the connection to its pool as it was. */
    private void withConnection(Work work) throws SQLException {
        try (Connection connection = database.getConnection()) {
            int timeout = connection.getNetworkTimeout();
            boolean autoCommit = connection.getAutoCommit();
            connection.setNetworkTimeout(Runnable::run, NETWORK_MILLIS);
            try {
                connection.setAutoCommit(true);
                work.run(connection);
            } catch (SQLException e) {
                if (NO_TABLE.contains(String.valueOf(e.getSQLState()))) {
                    throw new SQLException(
                            "the table is missing. Create it with: " + definition(connection), e.getSQLState(), e);
                }
                throw e;
            } finally {
                if (!connection.isClosed()) {
                    connection.setAutoCommit(autoCommit);
                    connection.setNetworkTimeout(Runnable::run, timeout);
                }
            }
        }
    }

    private static String definition(Connection connection) throws SQLException {
        boolean alwaysUtc = connection.getMetaData().getDatabaseProductName().matches("MariaDB|MySQL");
        return "CREATE TABLE hearsay_seeds (pool VARCHAR(255) NOT NULL, address VARCHAR(64) NOT NULL,"
                + " member_name VARCHAR(255) NOT NULL, seen_at TIMESTAMP(3)" + (alwaysUtc ? "" : " WITH TIME ZONE")
                + " NOT NULL, PRIMARY KEY (pool, address));";
    }

    @Override
    public String toString() {
        return "the table hearsay_seeds";
    }
}
