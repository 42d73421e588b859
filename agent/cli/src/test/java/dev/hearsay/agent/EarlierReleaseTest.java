package dev.hearsay.agent;

import static dev.hearsay.agent.StorePool.THIS_BUILD;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.net.Await;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Agents of the last release share a pool with ours. {@code -Dhearsay.earlier} names that release's {@code hearsay.jar}. */
@EnabledIfSystemProperty(
        named = "hearsay.earlier",
        matches = ".+",
        disabledReason = "needs the jar of an earlier release")
class EarlierReleaseTest {
    private static final String EARLIER = System.getProperty("hearsay.earlier");

    private static void joinEmptyMembersWithAgedKeys(StorePool pool) throws Exception {
        pool.start(1, EARLIER, 3);
        pool.start(2, EARLIER, 3);
        for (int i = 0; i < 20; i++) {
            pool.put(2, "aged-" + i);
        }
        pool.awaitAllKeys("three hours ago");
        pool.killAll();

        pool.emptyDisk(2);
        pool.start(2, EARLIER, 0);
        pool.start(3, EARLIER, 0);
        pool.put(2, "before");
        pool.awaitComparisons();
        pool.start(1, THIS_BUILD, 0);
    }

    /** Follows docs/migrate/upgrading.md, like the next test. */
    @Test
    void aClusterRollsBackOneMemberAtATime(@TempDir Path folder) throws Exception {
        try (StorePool pool = new StorePool(folder, "127.0.89.")) {
            pool.start(1, THIS_BUILD, 0);
            pool.start(2, THIS_BUILD, 0);
            for (int member = 1; member <= 2; member++) {
                pool.put(member, "from-" + member);
                pool.awaitAllKeys("before the rollback of n" + member);
                pool.stop(member);
                pool.emptyDisk(member);
                pool.start(member, EARLIER, 0);
                pool.awaitAllKeys("after the rollback of n" + member);
            }
        }
    }

    /** A member that clears is started alone from its file, which makes its clear concurrent with the last addition. */
    @Test
    void clearsOfEitherReleaseBringBackNoCountOfAnEndedProcess(@TempDir Path folder) throws Exception {
        try (StorePool pool = new StorePool(folder, "127.0.89.")) {
            pool.start(2, THIS_BUILD, 0);
            pool.start(1, THIS_BUILD, 0);
            pool.count(1, 100);
            pool.awaitCount(100);
            pool.stop(1);
            pool.start(1, THIS_BUILD, 0);
            pool.awaitComparisons();
            pool.start(3, EARLIER, 0);
            pool.count(3, 20);
            pool.awaitCount(120);
            pool.stop(3);
            pool.count(1, 3);
            pool.killAll();
            pool.start(3, EARLIER, 0);
            pool.clearCounter(3);
            pool.start(1, THIS_BUILD, 0);
            pool.start(2, THIS_BUILD, 0);
            pool.awaitCount(3);

            pool.count(1, 10);
            pool.awaitCount(13);
            pool.stop(2);
            pool.count(1, 5);
            pool.awaitCount(18);
            pool.killAll();
            pool.start(2, THIS_BUILD, 0);
            pool.clearCounter(2);
            pool.start(3, EARLIER, 0);
            pool.awaitCount(5);

            String backup = folder.resolve("state.backup").toString();
            awaitSuccess(pool.agent(2), "state", "export", backup);
            pool.killAll();
            pool.emptyDisk(3);
            pool.start(3, EARLIER, 0);
            awaitSuccess(pool.agent(3), "state", "import", backup);
            pool.awaitCount(5);
        }
    }

    /** An agent that has just started refuses to export and to import. */
    private static void awaitSuccess(AgentProcess agent, String... command) {
        Await.until(String.join(" ", command) + " succeeds", Duration.ofMinutes(1), () -> {
            String output = agent.type(command);
            if (output.contains("[exit")) {
                throw new IllegalStateException(output);
            }
            return true;
        });
    }

    @Test
    void aLoneMemberRollsBackThroughABackup(@TempDir Path folder) throws Exception {
        try (StorePool pool = new StorePool(folder, "127.0.89.")) {
            pool.start(1, EARLIER, 0);
            pool.put(1, "before-the-upgrade");
            pool.killAll();
            pool.start(1, THIS_BUILD, 0);
            pool.put(1, "after-the-upgrade");

            String backup = folder.resolve("state.backup").toString();
            String exported = pool.agent(1).type("state", "export", backup);
            pool.stop(1);
            pool.emptyDisk(1);
            pool.start(1, EARLIER, 0);
            String imported = pool.agent(1).type("state", "import", backup);
            assertFalse(imported.contains("[exit"), exported + imported);
            pool.awaitAllKeys("after the import");
        }
    }

    @Test
    void anUpgradedMemberKeepsItsOldKeysAmongEmptyMembersAndSharesLaterChanges(@TempDir Path folder) throws Exception {
        try (StorePool pool = new StorePool(folder, "127.0.89.")) {
            joinEmptyMembersWithAgedKeys(pool);
            pool.awaitAllKeys("after the upgraded member has joined");

            pool.put(1, "from-new");
            pool.put(3, "from-old");
            pool.awaitAllKeys("after writes both ways");
            pool.delete(1, "from-old");
            pool.delete(3, "from-new");
            pool.delete(1, "aged-1");
            pool.delete(2, "aged-2");
            pool.awaitAllKeys("after deletions both ways");
            pool.killAll();

            pool.start(1, THIS_BUILD, 0);
            pool.awaitAllKeys("from its store alone");
        }
    }
}
