package dev.hearsay.cache;

import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who gets the values of a transaction, and when. The database has 1, and the transaction changes it to 2. */
class CacheTransactionTest {
    private final Instances app = new Instances(2, 1);
    private final ClusterCaches caches = app.caches.get(0);
    private final ClusterCache<Integer, Integer> rows = app.rows(0);
    private final CacheTransaction transaction = caches.beginTransaction();
    private final ClusterCache<Integer, Integer> own = transaction.cache("rows");

    @Test
    void loadsGoUnlessTheTransactionCommits() {
        own.get(7, key -> 2);
        Consumer<Integer> late = own.beginLoad(8);
        transaction.endAfterRollback();
        late.accept(2);
        assertEquals(1, rows.get(7, key -> 1), "a value that was rolled back is served");
        assertNull(rows.getIfPresent(8));

        CacheTransaction unknown = caches.beginTransaction();
        unknown.<Integer, Integer>cache("rows").get(9, key -> 2);
        unknown.endWithUnknownOutcome();
        assertNull(rows.getIfPresent(9));
    }

    @Test
    void othersGetALoadOnlyAfterTheCommit() {
        own.get(7, key -> 2);
        assertEquals(2, own.getIfPresent(7));
        assertNull(rows.getIfPresent(7));
        assertEquals(
                1, caches.beginTransaction().<Integer, Integer>cache("rows").get(7, key -> 1));

        transaction.end();
        transaction.endAfterRollback();
        assertEquals(2, rows.getIfPresent(7));
    }

    @Test
    void openTransactionDoesNotKeepOthersFromCaching() {
        own.get(7, key -> 2);
        assertEquals(1, rows.get(7, key -> 1));
        assertEquals(1, rows.getIfPresent(7));
    }

    @Test
    void transactionReadsItsOwnWriteAlthoughAnotherThreadHasLoadedTheOldValue() {
        own.put(7, 2);
        assertEquals(1, rows.get(7, key -> 1));
        assertEquals(2, own.get(7, key -> 2));
        transaction.end();
        assertNull(rows.getIfPresent(7));
    }

    @Test
    void readOnlyTransactionSharesItsLoadsAtOnce() {
        Moment.now(caches)
                .beginTransaction(true)
                .<Integer, Integer>cache("rows")
                .get(7, key -> 1);
        assertEquals(1, rows.getIfPresent(7));
    }

    @Test
    void putAfterACommitIsKeptUnlessAnotherWriterMayHaveOvertakenIt() {
        for (int next = 0; next < 2; next++) {
            Moment.now(caches).put("rows", 7, 1);
            assertEquals(1, rows.getIfPresent(7));

            Moment called = Moment.now(caches);
            app.rows(next).put(7, 3);
            app.sim.run(ofMillis(50));
            called.put("rows", 7, 2);
            assertEquals(3, rows.get(7, key -> 3), "an overtaken put is served");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void putWithoutATransactionIsAHit(boolean inOpenSession) {
        ClusterCache<Integer, Integer> view = inOpenSession ? Moment.now(caches).cache("rows") : rows;
        view.put(7, 1);
        view.put(7, 2);
        assertEquals(2, view.getIfPresent(7));
    }
}
