package dev.hearsay.node.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "links and permissions differ there")
class AtomicFileTest {
    @TempDir
    private Path folder;

    @Test
    void onlyTheNewFileRemainsAndOnlyItsOwnerReadsIt() throws IOException {
        Path file = Files.writeString(folder.resolve("keys"), "the longer old content");
        AtomicFile.saveOrOverwrite(file, "new".getBytes(UTF_8));
        assertEquals("new", Files.readString(file));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertEquals(List.of("keys"), List.of(folder.toFile().list()));
    }

    @Test
    void aLinkStaysEvenIfItsTargetDoesNotExistYet() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("target"));
        AtomicFile.saveOrOverwrite(link, "new".getBytes(UTF_8));
        assertTrue(Files.isSymbolicLink(link));
        assertEquals("new", Files.readString(folder.resolve("target")));
    }

    @Test
    void aLoopOfLinksIsRefused() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("link"));
        assertThrows(FileSystemLoopException.class, () -> AtomicFile.save(link, out -> 0));
    }
}
