package dev.hearsay.agent;

import static dev.hearsay.agent.StorePool.THIS_BUILD;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** A real agent returns with an old store, whose stamps are greater than those of later writes because clocks were wrong. */
@Tag("slow")
class RestoredStoreTest {
    /** Leaves all members stopped: the first with the old copy, the second with the later writes. */
    private static void restoreAfterLaterWrites(StorePool pool, Path folder) throws Exception {
        pool.start(1, THIS_BUILD, 1);
        pool.put(1, "kept");
        pool.put(1, "deleted");
        pool.put(1, "rewritten");
        pool.delete(1, "rewritten");
        Path copy = Files.copy(pool.store(1), folder.resolve("copy"));
        pool.setClock(1, 2);
        pool.start(2, THIS_BUILD, 2);
        pool.awaitAllKeys("after the clock is corrected");
        pool.delete(2, "deleted");
        pool.put(2, "rewritten");
        pool.awaitAllKeys("after later writes");
        pool.killAll();
        Files.copy(copy, pool.store(1), StandardCopyOption.REPLACE_EXISTING);
    }

    /** Leaves all members stopped: the third with the old versions, the others with what they wrote a year behind. */
    private static void writeWithClocksBehind(StorePool pool, String thirdJar) throws Exception {
        pool.start(1, THIS_BUILD, 0);
        pool.start(2, THIS_BUILD, 0);
        pool.start(3, thirdJar, 0);
        pool.put(1, "deleted");
        pool.put(1, "rewritten");
        pool.delete(1, "rewritten");
        pool.put(1, "kept");
        pool.awaitAllKeys("with right clocks");
        pool.killAll();
        pool.start(1, THIS_BUILD, 365 * 24);
        pool.start(2, THIS_BUILD, 365 * 24);
        pool.awaitComparisons();
        pool.put(1, "rewritten");
        pool.put(1, "deleted");
        pool.delete(1, "deleted");
        pool.killAll();
    }

    /** The third member runs the earlier release, if the build names one. */
    @Test
    void writesStandThatWereMadeWhileAllClocksWereBehind(@TempDir Path folder) throws Exception {
        String thirdJar = System.getProperty("hearsay.earlier", THIS_BUILD);
        try (StorePool pool = new StorePool(folder, "127.0.189.")) {
            writeWithClocksBehind(pool, thirdJar);
            pool.start(3, thirdJar, 0);
            pool.start(2, THIS_BUILD, 0);
            pool.start(1, THIS_BUILD, 0);

            pool.awaitAllKeys("after the clocks are corrected");
        }
    }

    @Test
    void laterWritesAndDeletionsStand(@TempDir Path folder) throws Exception {
        try (StorePool pool = new StorePool(folder, "127.0.189.")) {
            restoreAfterLaterWrites(pool, folder);
            pool.start(1, THIS_BUILD, 0);
            pool.start(2, THIS_BUILD, 0);
            pool.awaitAllKeys("after the restore");
        }
    }

    @Test
    @EnabledIfSystemProperty(
            named = "hearsay.earlier",
            matches = ".+",
            disabledReason = "needs the jar of an earlier release")
    void theyAlsoReachAMemberOfAnEarlierReleaseThatHasTakenTheCopy(@TempDir Path folder) throws Exception {
        try (StorePool pool = new StorePool(folder, "127.0.189.")) {
            restoreAfterLaterWrites(pool, folder);
            pool.start(1, THIS_BUILD, 0);
            pool.start(3, System.getProperty("hearsay.earlier"), 0);
            pool.awaitExchanges(3);
            pool.start(2, THIS_BUILD, 0);
            pool.awaitAllKeys("after the restore");
        }
    }
}
