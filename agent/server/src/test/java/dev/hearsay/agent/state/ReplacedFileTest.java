package dev.hearsay.agent.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.hearsay.wire.GossipKey;
import dev.hearsay.wire.Keyring;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The agent's files where people have them: behind links, mounted into containers, and by mistake in two agents' hands. */
@Tag("slow")
class ReplacedFileTest {
    private static final String KEY = "T9jncgl9mbLus+baTTa7q7nPSUrXwbDi2dhbtqir37s=";

    @TempDir
    private Path folder;

    @Test
    void symbolicLinksStayAndWhatTheyLeadToGetsTheContent() throws Exception {
        Path data = Files.createDirectories(folder.resolve("data"));
        Path target = Files.writeString(data.resolve("tags"), "{}");
        Path first = Files.createSymbolicLink(folder.resolve("first"), Path.of("data", "tags"));
        Path second = Files.createSymbolicLink(folder.resolve("second"), first);
        new TagsFile(second).save(Map.of("role", "web"));
        assertTrue(Files.isSymbolicLink(first) && Files.isSymbolicLink(second), "the links are still links");
        assertEquals("{\n  \"role\": \"web\"\n}", Files.readString(target));
        assertEquals(Map.of("role", "web"), new TagsFile(second).read());
    }

    @Test
    void aTagsFileEscapesSurrogates() throws Exception {
        Path file = folder.resolve("tags");
        new TagsFile(file).save(Map.of("role", "é/😀"));
        assertEquals("{\n  \"role\": \"é/\\uD83D\\uDE00\"\n}", Files.readString(file));
    }

    @Test
    void aLinkMayLeadToAFileThatDoesNotExistYet() throws Exception {
        Path link = Files.createSymbolicLink(folder.resolve("keys"), Path.of("later"));
        new KeyringFile(link).save(new Keyring(List.of(GossipKey.parse(KEY))));
        assertTrue(Files.isSymbolicLink(link));
        assertEquals("[\n  \"" + KEY + "\"\n]", Files.readString(folder.resolve("later")));
    }

    /** Else a power cut brings back the old file: the name that leads to the new one belongs to the folder. */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a folder cannot be synced there")
    void theFolderIsOnTheDiskToo() throws Exception {
        try (Recording disk = new Recording()) {
            disk.enable("jdk.FileForce").withoutThreshold();
            disk.start();
            new TagsFile(folder.resolve("tags")).save(Map.of("role", "web"));
            disk.stop();
            Path events = folder.resolve("disk.jfr");
            disk.dump(events);
            List<String> synced = RecordingFile.readAllEvents(events).stream()
                    .map(event -> event.getString("path"))
                    .toList();
            assertTrue(synced.contains(folder.toRealPath().toString()), synced::toString);
        }
    }

    @Test
    void aFileThatIsMountedByItselfIsWrittenInPlace() throws Exception {
        Path host = Files.writeString(folder.resolve("host"), "{\"role\": \"" + "long ".repeat(50) + "\"}");
        Path mounted = Files.createFile(folder.resolve("mounted"));
        Process child = new ProcessBuilder(
                        "unshare",
                        "-r",
                        "-m",
                        "sh",
                        "-c",
                        "mount --bind \"$1\" \"$2\" || exit 9; shift 2; exec \"$@\"",
                        "sh",
                        host.toString(),
                        mounted.toString(),
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        Saving.class.getName(),
                        mounted.toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int code = child.waitFor();
        Assumptions.assumeTrue(code != 9 && !said.startsWith("unshare: "), "nothing may be mounted here");
        assertEquals(0, code, said);
        assertEquals("{\n  \"role\": \"web\"\n}", Files.readString(host));
        try (var files = Files.list(folder)) {
            assertEquals(2, files.count(), "nothing is left over");
        }
    }

    /** A process that replaces the tags in a file. */
    static final class Saving {
        private Saving() {}

        public static void main(String[] arguments) throws Exception {
            new TagsFile(Path.of(arguments[0])).save(Map.of("role", "web"));
        }
    }

    @Test
    void whoeverReplacesWhatAnotherAgentHasWrittenSaysSo() throws Exception {
        Path file = folder.resolve("tags");
        TagsFile one = new TagsFile(file);
        one.save(Map.of("role", "web"));
        TagsFile two = new TagsFile(file);
        Logger logger = (Logger) LoggerFactory.getLogger(ReplacedFile.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        try {
            two.save(Map.of("role", "db"));
            assertEquals(List.of(), lines.list, "nobody else has written since");
            one.save(Map.of("role", "web", "zone", "a"));
        } finally {
            logger.detachAppender(lines);
        }
        assertEquals(1, lines.list.size());
        String said = lines.list.get(0).getFormattedMessage();
        assertTrue(said.startsWith(file + ": somebody else has written it"), said);
    }
}
