package dev.hearsay.agent.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.StringNode;

class JournalTest {
    @TempDir
    private Path dir;

    private Path file() {
        return dir.resolve("journal");
    }

    /** Opens the journal, sets keys and values one by one, and returns what it held before. */
    private Map<String, String> open(String... pairs) throws IOException {
        Map<String, String> held = new HashMap<>();
        try (Journal journal = new Journal(file(), "test", 1)) {
            if (Files.exists(file())) {
                journal.load((key, value) -> held.put(key, value.asString()));
            }
            for (int i = 0; i < pairs.length; i += 2) {
                journal.put(pairs[i], StringNode.valueOf(pairs[i + 1]));
                journal.flush(false);
            }
        }
        return held;
    }

    @Test
    void aChangeThatIsCutAtAnyByteIsLostAloneAndDoesNotSpoilTheNext() throws IOException {
        open("a", "old");
        int before = (int) Files.size(file());
        Files.delete(file());
        open("a", "old", "a", "né\n");
        byte[] whole = Files.readAllBytes(file());
        for (int length = before; length <= whole.length; length++) {
            Files.write(file(), Arrays.copyOf(whole, length));
            open("b", "next");
            assertEquals(Map.of("a", length == whole.length ? "né\n" : "old", "b", "next"), open());
        }
    }

    @Test
    void everyFlushedChangeSurvivesAKillAndAPowerCutDuringTheNext() throws IOException {
        Random random = new Random(1);
        Path live = dir.resolve("live");
        Map<String, String> flushed = new HashMap<>();
        int rewrites = 0;
        for (int start = 0; start < 2; start++) {
            try (Journal journal = new Journal(live, "test", 1)) {
                if (start > 0) {
                    journal.load((key, value) -> {});
                }
                byte[] before = {};
                for (int i = 0; i < 60; i++) {
                    String key = "key" + random.nextInt(4);
                    String value = random.nextInt(4) == 0 && i > 0 ? null : "%03000d".formatted(i);
                    journal.put(key, StringNode.valueOf(value));
                    journal.flush(true);
                    byte[] after = Files.readAllBytes(live);
                    if (i > 0 && after.length > before.length) {
                        byte[] torn = after.clone();
                        int hole = random.nextInt(before.length, torn.length);
                        Arrays.fill(torn, hole, Math.min(hole + 512, torn.length), (byte) 0);
                        Files.write(file(), torn);
                        assertEquals(flushed, open(), "power cut in change " + i);
                    }
                    flushed.compute(key, (same, old) -> value);
                    Files.write(file(), after);
                    assertEquals(flushed, open(), "kill after change " + i);
                    rewrites += after.length < before.length ? 1 : 0;
                    before = after;
                }
            }
        }
        assertTrue(rewrites > 0);
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void newKeysAreAppendedToAPrivateFileAndOldValuesAreDropped() throws IOException {
        try (Journal journal = new Journal(file(), "test", 1)) {
            Path first = dir.resolve("first");
            long liveBytes = 0;
            for (int i = 0; i < 6000; i++) {
                journal.put("key" + i % 1000, StringNode.valueOf("%0100d".formatted(i)));
                journal.flush(false);
                if (i == 0) {
                    Files.createLink(first, file());
                } else if (i == 999) {
                    assertTrue(Files.isSameFile(first, file()), "it was rewritten");
                    liveBytes = Files.size(file());
                }
            }
            assertTrue(Files.size(file()) < 3 * liveBytes);
        }
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file())));
        assertEquals("%0100d".formatted(5007), open().get("key7"));
    }

    @Test
    void aDamagedLineCostsOnlyItself() throws IOException {
        open("a", "1", "b", "2", "c", "3");
        String damaged = Files.readString(file()).replace("\"b\"", "\0\0\0");
        Files.writeString(file(), damaged);
        assertEquals(Map.of("a", "1", "c", "3"), open());
        assertEquals(damaged, Files.readString(dir.resolve("journal.damaged")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"format\":\"test\",\"version\":2}\n",
                "{\"format\":\"test\",\"version\":99999999999}\n",
                "{\"format\":{}}\n",
                "somebody's notes"
            })
    void aNewerOrForeignFileIsLeftAlone(String content) throws IOException {
        Files.writeString(file(), content);
        assertThrows(IOException.class, () -> open("a", "1"));
        assertEquals(content, Files.readString(file()));
    }

    @Test
    void aSecondUserIsRefused() throws IOException {
        open("a", "1");
        try (Journal first = new Journal(file(), "test", 1)) {
            first.load((key, value) -> {});
            assertTrue(assertThrows(IOException.class, this::open).getMessage().startsWith("another agent"));
        }
    }
}
