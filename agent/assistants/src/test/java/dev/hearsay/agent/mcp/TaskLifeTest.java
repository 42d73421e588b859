package dev.hearsay.agent.mcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Tasks that fail, come back and change, in virtual time. */
@Tag("slow")
class TaskLifeTest {
    private final SimulatedClusters sim =
            SimulatedClusters.of(3).durable().together().start();
    private final List<Session> all = Session.all(sim);
    private final Session ann = all.get(0);
    private final Session bob = all.get(1);
    private final Session cat = all.get(2);
    private final String backup = ann.add("Back up the table");
    private final String drop = ann.add("Drop teh table", backup);

    @Test
    void onlySuccessUnblocksDependants() {
        bob.call("claim");
        bob.assertRefused("reads like a failure", "release", "task", backup, "result", "FAILED: no password");
        assertEquals(
                drop,
                bob.call("release", "task", backup, "outcome", "failed", "result", "no password")
                        .at("/still_blocked/0")
                        .asString());
        cat.assertRefused("Stop and tell the user", "claim");
        cat.assertRefused(backup + " (failed)", "claim", "task", drop);
        ann.call("task_add", "task", backup, "action", "reopen", "reason", "see the vault");
        assertEquals(List.of("see the vault", "no password"), cat.call("claim").findValuesAsString("untrusted_text"));
        cat.call("release", "task", backup, "result", "Failed backups are retried");
        assertEquals(drop, bob.claimNext());
    }

    @Test
    void aTaskThatWasGivenBackGoesBehindTheOthers() {
        String readme = ann.add("Write the README");
        bob.call("release", "task", bob.claimNext());
        assertEquals(readme, bob.claimNext());
    }

    @Test
    void priorityOrdersTasksButDoesNotKeepOneThatWasGivenBackInFront() {
        String urgent = ann.call("task_add", "title", "Hotfix", "priority", "Urgent")
                .get("task")
                .asString();
        assertEquals(urgent, bob.claimNext());
        bob.call("release", "task", urgent, "outcome", "give_back", "result", "needs a Mac");
        assertEquals(backup, cat.call("status").at("/ready/0/id").asString());
        ann.call("task_add", "task", urgent, "priority", "high");
        assertEquals(
                "needs a Mac", cat.call("claim").at("/history/0/untrusted_text").asString());
    }

    @Test
    void editsChangeOnlyTheirFieldsAlsoWhenConcurrent() {
        assertEquals(
                "blocked",
                bob.call("task_add", "task", drop, "title", "Drop the table")
                        .get("stage")
                        .asString());
        List.of(
                        bob.start("task_add", "task", drop, "title", "Archive it"),
                        cat.start("task_add", "task", drop, "after", List.of()))
                .forEach(call -> ann.await(call).json());
        assertEquals(
                "Archive it",
                ann.call("claim", "task", drop).get("untrusted_title").asString());
        bob.call("task_add", "task", drop, "title", "Keep it");
        assertTrue(ann.call("wait").at("/messages/0/untrusted_text").asString().contains("was edited"));
    }

    @Test
    void aHolderLosesATaskThatIsTakenBackOrCancelledWithItsPathsAndHearsWhy() {
        for (String action : List.of("take_back", "cancel")) {
            bob.call("claim", "task", backup, "paths", "db");
            assertFalse(ann.call("task_add", "task", backup, "action", action, "reason", "new plan")
                    .has("holder"));
            assertEquals(0, ann.call("status").get("paths").size());
            assertEquals(
                    "new plan",
                    bob.call("wait").at("/lost_because/0/last/untrusted_text").asString());
            bob.assertRefused("was not saved", "release", "task", backup, "result", "finished");
            assertEquals("blocked", cat.stage(drop));
        }
    }

    @Test
    void ofAResultAndAConcurrentCancellationOneSucceeds() {
        bob.call("claim");
        var finish = bob.start("release", "task", backup, "result", "finished");
        var cancel = cat.start("task_add", "task", backup, "action", "cancel");
        assertNotEquals(bob.await(finish).error(), cat.await(cancel).error());
    }

    @Test
    void reopeningADoneTaskBlocksItsDependantsAndKeepsItsResultAsHistory() {
        bob.call("release", "task", backup, "result", "see dump.sql");
        ann.call("task_add", "task", backup, "action", "reopen");
        assertEquals("blocked", cat.stage(drop));
        assertEquals(List.of(backup), cat.call("status", "search", "DUMP table").findValuesAsString("id"));
        assertEquals(List.of("see dump.sql"), bob.call("claim").findValuesAsString("untrusted_text"));
        bob.call("release", "task", backup, "result", "again");
        assertEquals("ready", cat.stage(drop));
    }

    @Test
    void theNextHolderLearnsOfOneThatWasKilled() {
        bob.call("claim");
        sim.crash(1).run(Duration.ofSeconds(30));
        JsonNode claim = cat.call("claim");
        assertEquals("n1", claim.at("/history/0/by").asString());
        assertTrue(claim.get("next").asString().contains("unfinished work"));
    }

    @Test
    void theHistoryForgetsOldHandoffsButNotThePriority() {
        ann.call("task_add", "task", backup, "priority", "low");
        for (int i = 0; i < 60; i++) {
            bob.call("release", "task", bob.claimNext());
        }
        assertEquals(
                101,
                sim.cluster(0).state().snapshot().map("hearsay.board/steps").size());
        assertEquals("low", bob.call("claim").get("priority").asString());
    }

    @Test
    void aSuspendedHolderLosesThePathsOfItsTask() {
        bob.call("claim", "task", backup, "paths", "db");
        sim.pause(1).run(Duration.ofSeconds(30));
        cat.call("claim");
        sim.resume(1).awaitAgreement(Duration.ofMinutes(5));
        assertEquals("db", bob.call("wait").at("/lost_paths/0").asString());
        cat.call("claim", "paths", "db");
    }

    @Test
    void everyWaitEndsWithTheLastTask() {
        bob.call("release", "task", backup, "result", "saved");
        bob.call("claim");
        var waits = List.of(cat.start("wait"), cat.start("wait"));
        bob.call("release", "task", drop, "result", "dropped");
        waits.forEach(
                wait -> assertTrue(sim.await(wait, Duration.ofSeconds(1)).text().contains("No work is left")));
        cat.assertRefused("No work is left", "claim");
    }

    @Test
    void theMarkThatAStoredFailedTaskHasIsNoDependency() {
        var tasks = sim.cluster(2).state().map("hearsay.board/tasks", Codec.TEXT);
        String marked =
                "{\"after\":[\"(failed)\"]," + String.valueOf(tasks.get(backup)).substring(1);
        sim.await(tasks.put(backup, marked), Duration.ofSeconds(5));
        sim.run(Duration.ofSeconds(2));
        bob.call("release", "task", backup, "outcome", "failed", "result", "no password");
        ann.call("task_add", "task", backup, "action", "reopen");
        assertTrue(cat.call("claim", "task", backup).toString().contains(backup));
    }
}
