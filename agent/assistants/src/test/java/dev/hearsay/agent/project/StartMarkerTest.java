package dev.hearsay.agent.project;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartMarkerTest {
    @Test
    void senderWaitsForEveryStartingAssistant(@TempDir Path folder) throws Exception {
        StartMarker slow = StartMarker.create(folder);
        StartMarker.create(folder).close();
        var none = StartMarker.awaitNone(folder);
        assertFalse(none.isDone());
        slow.close();
        none.get(15, TimeUnit.SECONDS);
    }

    @Test
    void markerOfAKilledProcessDelaysNobody(@TempDir Path folder) throws Exception {
        Path unlocked = Files.write(folder.resolve("0-1.starting"), new byte[1]);
        assertTrue(StartMarker.awaitNone(folder).isDone());
        assertFalse(Files.exists(unlocked));
    }

    @Test
    void emptyMarkerCountsBeforeItIsLocked(@TempDir Path folder) throws Exception {
        Files.createFile(folder.resolve("0-1.starting"));
        assertTrue(StartMarker.awaitNone(folder).cancel(false));
    }

    @Test
    void oldMarkerExpires(@TempDir Path folder) throws Exception {
        Path stale = Files.createFile(folder.resolve("1.starting"));
        Files.setLastModifiedTime(stale, FileTime.from(Instant.now().minusSeconds(60)));
        assertTrue(StartMarker.awaitNone(folder).isDone());
        assertFalse(Files.exists(stale));
    }
}
