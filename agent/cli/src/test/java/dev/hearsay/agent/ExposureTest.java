package dev.hearsay.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.net.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** An agent keeps its data from other users, or warns that it does not. */
@Timeout(120)
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class ExposureTest {
    private static final String HOST = "127.0.79.3";

    @Test
    void newDataFolderAndStoreArePrivate(@TempDir Path parent) throws Exception {
        Path data = parent.resolve("data");
        try (AgentProcess agent = AgentProcess.startHearsay("new", HOST, "-data-dir=" + data)) {
            assertEquals("rwx------", mode(data), agent.log());
            assertEquals("rw-------", mode(data.resolve("hearsay.state")));
            try (Stream<Path> files = Files.list(data)) {
                for (Path file : files.toList()) {
                    assertEquals("rw-------", mode(file), file.toString());
                }
            }
        }
    }

    @Test
    void emptyWorldReadableStoreGetsWarningsAndKeepsItsMode(@TempDir Path data) throws Exception {
        Path store = Files.createFile(data.resolve("hearsay.state"));
        Files.setPosixFilePermissions(store, PosixFilePermissions.fromString("rw-r--r--"));
        try (AgentProcess agent = AgentProcess.startHearsay("old", HOST, "-data-dir=" + data)) {
            Await.until("it warns", Duration.ofSeconds(30), () -> agent.log().contains("chmod 600"));
            Await.until("it warns", Duration.ofSeconds(30), () -> agent.log().contains("was an empty file"));
            assertEquals("rw-r--r--", mode(store));
        }
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
