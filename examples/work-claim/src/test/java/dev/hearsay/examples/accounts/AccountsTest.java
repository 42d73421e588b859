package dev.hearsay.examples.accounts;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.net.LocalPostgres;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** Members in virtual time, with a real PostgreSQL server. Each deposit adds 1, so no balance may be acknowledged twice. */
@Tag("slow")
class AccountsTest {
    private static LocalPostgres postgres;
    private static HikariDataSource pool;

    private final Database database = new Database(pool);
    private final SimulatedClusters clusters = SimulatedClusters.of(6).seed(1).start();
    private final Map<Integer, Entities<Account>> members = new TreeMap<>();
    private final Map<String, List<Long>> acknowledged = new TreeMap<>();
    private final Random random = new Random(1);
    private String accountPrefix;
    private int unacknowledged;

    @BeforeAll
    static void startDatabase(@TempDir Path folder) throws IOException, SQLException {
        postgres = new LocalPostgres(folder);
        pool = new HikariDataSource();
        pool.setJdbcUrl(postgres.url());
        pool.setMaximumPoolSize(1);
        pool.setInitializationFailTimeout(ofMinutes(2).toMillis());
        try (Connection connection = pool.getConnection();
                Statement earlier = connection.createStatement()) {
            earlier.execute(
                    "CREATE TABLE accounts (part int, name text, balance bigint NOT NULL, PRIMARY KEY (part, name));"
                            + "INSERT INTO accounts VALUES (3, 'saved earlier', 40)");
        }
        new Database(pool).createTable();
    }

    @AfterAll
    static void stopDatabase() throws InterruptedException {
        if (postgres != null) {
            pool.close();
            postgres.stop();
        }
    }

    @BeforeEach
    void startThreeMembers(TestInfo test) {
        accountPrefix = test.getDisplayName();
        List.of(0, 1, 2).forEach(node -> {
            start(node);
            clusters.await(clusters.cluster(node).ready(), ofMinutes(1));
        });
        depositFor(5, 0, 1, 2);
    }

    @AfterEach
    void stopMembers() {
        clusters.close();
    }

    @Test
    void rollingUpdateFailsNoRequest() throws SQLException {
        for (int old = 0; old < 3; old++) {
            start(old + 3);
            depositFor(3, old + 1, old + 2);
            var _ = clusters.cluster(old).leave().thenRun(clusters.cluster(old)::close);
            depositFor(3, old + 1, old + 2, old + 3);
        }
        assertNothingIsLost(3, 4, 5);
        assertEquals(0, unacknowledged);
    }

    @Test
    void tableOfAnEarlierReleaseKeepsItsBalances() {
        assertEquals(
                42, members.get(0).request("saved earlier", Account.DEPOSIT, 2L).join());
    }

    @Test
    void killLosesNoAcknowledgedWrite() throws SQLException {
        clusters.crash(2);
        depositFor(5, 0, 1);
        assertNothingIsLost(0, 1);
    }

    @Test
    void longPauseLosesNoAcknowledgedWrite() throws SQLException {
        clusters.pause(2);
        depositFor(45, 0, 1);
        clusters.resume(2);
        depositFor(10, 0, 1, 2);
        assertNothingIsLost(0, 1, 2);
    }

    @Test
    void splitLosesNoAcknowledgedWrite() throws SQLException {
        clusters.isolate(2);
        depositFor(70, 0, 2);
        assertEquals("1024", clusters.cluster(2).stats().get("hearsay.partitions_held"));
        clusters.heal();
        depositFor(10, 0, 1, 2);
        assertNothingIsLost(0, 1, 2);
    }

    private void start(int node) {
        clusters.cluster(node).seeds(Seeds.of(clusters.name(Math.max(0, node - 1))));
        members.put(node, Account.entities(clusters.cluster(node), database));
    }

    private void depositFor(int seconds, int... senders) {
        for (int round = 0; round < 4 * seconds; round++) {
            for (int sender : senders) {
                String account = accountPrefix + random.nextInt(12);
                unacknowledged++;
                var _ = members.get(sender)
                        .request(account, Account.DEPOSIT, 1L)
                        .thenAccept(balance -> {
                            unacknowledged--;
                            acknowledged
                                    .computeIfAbsent(account, first -> new ArrayList<>())
                                    .add(balance);
                        });
            }
            clusters.run(ofMillis(250));
        }
    }

    private void assertNothingIsLost(int... survivors) throws SQLException {
        clusters.run(ofSeconds(15));
        int failed = unacknowledged;
        depositFor(5, survivors);
        assertEquals(failed, unacknowledged, "requests still fail after the fault");

        long surplus = 0;
        for (String account : acknowledged.keySet()) {
            List<Long> balances = acknowledged.get(account);
            long stored = database.load(account).balance();
            assertEquals(balances.size(), Set.copyOf(balances).size(), "a write was overwritten: " + balances);
            assertTrue(balances.stream().allMatch(balance -> balance <= stored), "a write is missing");
            surplus += stored - balances.size();
        }
        assertTrue(surplus <= unacknowledged, "a deposit ran twice");
    }
}
