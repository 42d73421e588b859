package dev.hearsay.cache.spring;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.cache.ClusterCaches;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.Cache;
import org.springframework.cache.support.SimpleValueWrapper;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Snapshots, failed commits and shutdowns, on two simulated instances. Instance 0 runs the transactions. */
class TransactionsTest {
    private final SimulatedClusters sim =
            SimulatedClusters.of(2).seed(1).together().start();
    private final GenericApplicationContext context = new GenericApplicationContext();
    private final List<HearsayCacheManager> managers = new ArrayList<>();
    private final Database database = new Database();
    private final JdbcTransactionManager manager = new JdbcTransactionManager(database);
    private final TransactionTemplate transaction = new TransactionTemplate(manager);

    @BeforeEach
    void start() {
        for (int node = 0; node < 2; node++) {
            managers.add(HearsayCacheManager.startUnconfirmed(ClusterCaches.builder(sim.cluster(node))
                    .scheduler(sim.scheduler(node), () -> sim.now().toNanos())));
        }
        context.registerBean(HearsayCacheManager.class, () -> managers.get(0));
        context.registerBean(JdbcTransactionManager.class, () -> manager);
        transaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        context.refresh();
        sim.run(ofSeconds(3));
    }

    @AfterEach
    void stop() {
        context.close();
    }

    private Cache prices(int node) {
        return managers.get(node).getCache("prices");
    }

    private void fill(int node, String key) {
        prices(node).get(key, () -> 500);
    }

    @Test
    void putIfAbsentHasOneWinnerInCallbacksAfterACommit() {
        List<Boolean> won = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            transaction.executeWithoutResult(status ->
                    TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                        @Override
                        public void afterCompletion(int outcome) {
                            won.add(prices(0).putIfAbsent("mail sent", true) == null);
                        }
                    }));
        }
        assertEquals(List.of(true, false), won);
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void putIfAbsentHasOneWinnerUntilThatRollsBack(boolean rivalHasTransaction, boolean commits) {
        TransactionTemplate rival = new TransactionTemplate(manager);
        rival.setPropagationBehavior(
                rivalHasTransaction
                        ? TransactionDefinition.PROPAGATION_REQUIRES_NEW
                        : TransactionDefinition.PROPAGATION_NOT_SUPPORTED);

        transaction.executeWithoutResult(status -> {
            assertNull(prices(0).putIfAbsent("tea", 1));
            rival.executeWithoutResult(
                    other -> assertEquals(new SimpleValueWrapper(1), prices(0).putIfAbsent("tea", 2)));
            if (!commits) {
                status.setRollbackOnly();
            }
        });

        assertEquals(commits ? new SimpleValueWrapper(1) : null, prices(0).putIfAbsent("tea", 3));
        assertEquals(commits ? 1 : 3, prices(0).get("tea", Integer.class));
    }

    private boolean wins() {
        return prices(0).putIfAbsent("guard", 1) == null;
    }

    private boolean rivalWins() {
        return CompletableFuture.supplyAsync(this::wins, task -> new Thread(task).start())
                .join();
    }

    @ParameterizedTest
    @CsvSource({"own,false", "own,true", "evict,false", "evict,true", "clear,false"})
    void putIfAbsentHasOneWinnerAfterAnEviction(String eviction, boolean readOnly) {
        transaction.setReadOnly(readOnly);
        transaction.executeWithoutResult(status -> {
            switch (eviction) {
                case "own" -> prices(0).evict("guard");
                case "evict" ->
                    transaction.executeWithoutResult(other -> prices(1).evict("guard"));
                default -> transaction.executeWithoutResult(other -> prices(1).clear());
            }
            sim.run(ofMillis(50));
            assertEquals(List.of(true, false, false), List.of(wins(), wins(), rivalWins()));
        });
        sim.run(ofMillis(50));
        assertEquals(1, prices(0).get("guard", Integer.class));
    }

    @ParameterizedTest
    @CsvSource({"commit,2", "rollback,", "evict here,", "evict there,"})
    void theWinnerOfPutIfAbsentCanReplaceItsValue(String then, Integer kept) {
        transaction.executeWithoutResult(status -> {
            assertTrue(wins());
            prices(0).put("guard", 2);
            assertFalse(rivalWins());
            switch (then) {
                case "rollback" -> status.setRollbackOnly();
                case "evict here" -> prices(0).evict("guard");
                case "evict there" ->
                    transaction.executeWithoutResult(other -> prices(1).evict("guard"));
                default -> {}
            }
        });
        sim.run(ofMillis(50));
        assertEquals(kept, prices(0).get("guard", Integer.class));
    }

    /** The eviction is repeated at the end, and would drop the value of an earlier winner. */
    @ParameterizedTest
    @CsvSource({"false,true", "false,false", "true,true"})
    void aTransactionThatEvictsItsOwnPutIfAbsentFreesTheKeyAtItsEnd(boolean readOnly, boolean commits) {
        transaction.setReadOnly(readOnly);
        transaction.executeWithoutResult(status -> {
            for (int round = 0; round < 2; round++) {
                assertEquals(List.of(true, false), List.of(wins(), rivalWins()));
                prices(0).evict("guard");
                assertNull(prices(0).get("guard"));
                assertFalse(rivalWins());
            }
            if (!commits) {
                status.setRollbackOnly();
            }
        });
        assertEquals(List.of(true, false), List.of(rivalWins(), wins()));
    }

    @ParameterizedTest
    @CsvSource({"0,evict,put", "0,clear,get", "1,evict,get", "1,evict,retrieve"})
    void aSnapshotFromBeforeAnInvalidationFillsNothing(int writer, String write, String fill) {
        transaction.executeWithoutResult(reader -> {
            transaction.executeWithoutResult(other -> {
                if (write.equals("evict")) {
                    prices(writer).evict("tea");
                } else {
                    prices(writer).clear();
                }
            });
            sim.run(ofMillis(50));
            Cache handle = prices(0);
            switch (fill) {
                case "get" -> assertEquals(500, handle.get("tea", () -> 500));
                case "retrieve" ->
                    assertEquals(
                            500,
                            handle.retrieve("tea", () -> CompletableFuture.completedFuture(500))
                                    .join());
                default -> {
                    assertNull(handle.get("tea"));
                    handle.put("tea", 500);
                }
            }
            assertNull(prices(0).get("tea"));
        });
        transaction.executeWithoutResult(later -> fill(0, "tea"));
        assertEquals(500, prices(0).get("tea", Integer.class));
    }

    @Test
    void aTransactionFillsOtherKeysAndThoseThatItHasEvictedItself() {
        transaction.executeWithoutResult(status -> {
            prices(0).evict("jam");
            transaction.executeWithoutResult(other -> prices(0).evict("tea"));
            fill(0, "rice");
            fill(0, "jam");
            assertEquals(500, prices(0).get("jam", Integer.class));
        });
        assertEquals(500, prices(0).get("rice", Integer.class));
        assertNull(prices(0).get("jam"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFailedCommitIsEvictedAgainForAMinute(boolean reportedAsRollback) {
        database.commitsTimeOut = true;
        if (!reportedAsRollback) {
            // Spring rolls back after an exception that it can translate, and otherwise reports an unknown outcome.
            manager.setExceptionTranslator((task, sql, cause) -> null);
        }
        Class<? extends RuntimeException> failure =
                reportedAsRollback ? QueryTimeoutException.class : TransactionSystemException.class;
        assertThrows(
                failure,
                () -> transaction.executeWithoutResult(status -> prices(0).evict("tea")));
        for (int seconds = 0; seconds <= 70; seconds += 5) {
            sim.run(ofMillis(50));
            fill(0, "tea");
            fill(1, "tea");
            sim.run(ofSeconds(5));
            if (seconds < 60) {
                assertNull(prices(0).get("tea"));
                assertNull(prices(1).get("tea"));
            }
        }
        assertEquals(500, prices(1).get("tea", Integer.class));
    }

    /** Many databases let such a transaction write. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReadOnlyTransactionSharesItsLoadsUntilItRollsBack(boolean commits) {
        transaction.setReadOnly(true);
        transaction.executeWithoutResult(status -> {
            fill(0, "tea");
            transaction.executeWithoutResult(
                    other -> assertEquals(500, prices(0).get("tea", Integer.class)));
            if (!commits) {
                status.setRollbackOnly();
            }
        });
        assertEquals(commits ? 500 : 600, prices(0).get("tea", () -> 600));
    }

    @Test
    void aRollbackIsEvictedOnce() {
        transaction.executeWithoutResult(status -> {
            prices(0).evict("tea");
            status.setRollbackOnly();
        });
        fill(0, "tea");
        sim.run(ofSeconds(10));
        assertEquals(500, prices(0).get("tea", Integer.class));
    }

    @Test
    void aLeaveDuringATransactionMakesTheOthersClear() {
        transaction.executeWithoutResult(status -> {
            prices(0).evict("tea");
            sim.await(sim.cluster(0).shutdown(), ofSeconds(30));
            fill(1, "tea");
        });
        sim.run(ofSeconds(6));
        assertNull(prices(1).get("tea"));
    }

    @Test
    void aCommitAfterTheCachesHaveClosedEvictsOnlyItsKeys() {
        fill(1, "rice");
        transaction.executeWithoutResult(status -> {
            prices(0).evict("tea");
            managers.get(0).close();
            sim.run(ofMillis(50));
            fill(1, "tea");
        });
        sim.run(ofSeconds(20));
        assertNull(prices(1).get("tea"));
        assertEquals(500, prices(1).get("rice", Integer.class));
    }

    @Test
    void anEvictionFailsOnceTheMemberRefusesWrites() {
        sim.await(sim.cluster(0).gracefulLeave().handOff(), ofSeconds(30));
        assertThrows(IllegalStateException.class, () -> prices(0).evict("tea"));
    }
}
