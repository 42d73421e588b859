package dev.hearsay;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.net.Await;
import dev.hearsay.net.Crash;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The table in H2, whose connections have auto-commit off. */
class JdbcSeedsTest {
    private static final String KEY = "T9jncgl9mbLus+baTTa7q7nPSUrXwbDi2dhbtqir37s=";

    private final JdbcDataSource database = new JdbcDataSource();
    private final List<Cluster> nodes = new ArrayList<>();
    private long now;
    private final JdbcSeeds table = new JdbcSeeds(database, "shop", () -> now);
    private Connection admin;
    private ClusterMember self;

    @BeforeEach
    void createTheTableAsTheErrorSays() throws SQLException {
        database.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";AUTOCOMMIT=OFF");
        admin = database.getConnection();
        self = start(builder("self")).self();
        String error = assertThrows(SQLException.class, () -> table.seeds(self)).getMessage();
        sql(error.substring(error.indexOf("CREATE TABLE")));
    }

    @AfterEach
    void close() throws SQLException {
        Crash.now(nodes);
        admin.close();
    }

    @Test
    void membersMeetAndALeaveDeletesItsRow() throws SQLException {
        Cluster one = start(builder("one").encrypt(KEY).seedSource(JdbcSeeds.of(database, "shop")));
        Cluster other = start(builder("other").encrypt(KEY).seedSource(JdbcSeeds.of(database, "shop")));
        Await.until("they have met", () -> one.members().size() == 2);
        other.leave().join();
        Await.until(
                "its row is gone",
                () -> assertDoesNotThrow(() -> Set.copyOf(table.seeds(self)))
                        .equals(Set.of(address(self), address(one.self()))));
        assertEquals(
                List.of(address(self)), JdbcSeeds.of(database, "another pool").seeds(self));
    }

    @Test
    void aLeaveDeletesItsRowAfterARestartOfTheDatabase() throws SQLException {
        AtomicInteger refusals = new AtomicInteger();
        DataSource restarting = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    if (refusals.getAndDecrement() > 0) {
                        throw new SQLException("the database system is starting up", "57P03");
                    }
                    return method.invoke(database, arguments);
                });
        Cluster one = start(builder("one").encrypt(KEY).seedSource(JdbcSeeds.of(restarting, "shop")));
        Await.until("it has a row", () -> assertDoesNotThrow(() -> sql("SELECT COUNT(*) FROM hearsay_seeds")) == 1);
        refusals.set(3);
        one.leave().join();
        assertEquals(0, sql("SELECT COUNT(*) FROM hearsay_seeds"));
    }

    @Test
    void aNodeWithoutEncryptionRefusesTheTable() {
        assertTrue(assertThrows(
                        IllegalArgumentException.class,
                        () -> start(builder("plain").seedSource(table)))
                .getMessage()
                .contains("need encryption"));
    }

    @Test
    void aMemberCommitsItsRowAndThenReadsTheNewest() throws SQLException {
        for (int age = 40; age > 0; age--) {
            row("127.0.0.1:" + age, age);
        }
        List<String> seeds = table.seeds(self);
        assertEquals(List.of(address(self), "127.0.0.1:1", "127.0.0.1:2"), seeds.subList(0, 3));
        assertEquals(32, seeds.size());
        assertEquals(41, sql("SELECT COUNT(*) FROM hearsay_seeds"));
    }

    @Test
    void oldRowsStayUntilTheirMembersCouldHaveRenewedThem() throws SQLException {
        table.seeds(self);
        row("127.0.0.1:1", 10);
        row("127.0.0.1:2", 4);
        sql("ALTER TABLE hearsay_seeds RENAME TO away");
        assertThrows(SQLException.class, () -> afterMinutes(10));
        sql("ALTER TABLE away RENAME TO hearsay_seeds");
        for (int rows : List.of(3, 3, 3, 2)) {
            assertEquals(rows, afterMinutes(1).size());
        }
    }

    @Test
    void anIdleRoundTakesTwoStatementsAndKeepsNoConnection() throws SQLException {
        table.seeds(self);
        afterMinutes(3);
        sql("SET QUERY_STATISTICS TRUE");
        afterMinutes(1);
        assertEquals(
                2,
                sql(
                        "SELECT SUM(execution_count) FROM information_schema.query_statistics WHERE sql_statement LIKE '%hearsay_seeds%'"));
        assertEquals(1, sql("SELECT COUNT(*) FROM information_schema.sessions"));
    }

    @Test
    void aNewAddressReplacesTheOldRow() throws SQLException {
        table.seeds(self);
        ClusterMember moved = start(builder("self")).self();
        assertEquals(List.of(address(moved)), table.seeds(moved));
    }

    @Test
    void aLeaveSparesTheRowOfASuccessor() throws SQLException {
        table.seeds(self);
        sql("UPDATE hearsay_seeds SET member_name = 'successor'");
        table.withdraw(self);
        assertEquals(1, sql("SELECT COUNT(*) FROM hearsay_seeds"));
    }

    @Test
    void renewalsNameWhoHasWrittenSinceTheLastCallButNoPredecessor() throws SQLException {
        row(address(self), 1);
        row("127.0.0.1:1", 1);
        row("127.0.0.1:2", 1);
        table.seeds(self);
        assertEquals(Map.of(), table.renewals());
        sql(
                "UPDATE hearsay_seeds SET member_name = 'rival', seen_at = CURRENT_TIMESTAMP WHERE address <> '127.0.0.1:2'");
        table.seeds(self);
        assertEquals(Map.of(address(self), "rival", "127.0.0.1:1", "rival"), table.renewals());
        table.seeds(self);
        assertEquals(Map.of(), table.renewals());
    }

    private List<String> afterMinutes(int minutes) throws SQLException {
        now += Duration.ofMinutes(minutes).toNanos();
        return table.seeds(self);
    }

    private void row(String address, int minutesOld) throws SQLException {
        sql("INSERT INTO hearsay_seeds VALUES ('shop', '" + address + "', 'gone', CURRENT_TIMESTAMP - INTERVAL '"
                + minutesOld + "' MINUTE)");
    }

    private int sql(String text) throws SQLException {
        admin.setAutoCommit(true);
        try (Statement statement = admin.createStatement()) {
            return statement.execute(text) && statement.getResultSet().next()
                    ? statement.getResultSet().getInt(1)
                    : 0;
        }
    }

    private static String address(ClusterMember member) {
        return "127.0.0.1:" + member.address().getPort();
    }

    private static Hearsay.Builder builder(String name) {
        return Hearsay.builder().name(name).bind("127.0.0.1", 0);
    }

    private Cluster start(Hearsay.Builder builder) {
        Cluster node = builder.start();
        nodes.add(node);
        return node;
    }
}
