package dev.hearsay.node.state.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.node.feature.ReservedMaps;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The fixture has one key, and a history that begins at {@link #BEGIN}. It never changes. */
class StoredHistoryTest {
    private static final long BEGIN = 1_700_000_000_000L;

    private static long exportNothing(OutputStream out, long historyBegins) throws IOException {
        History history = new History();
        EntryId span = new EntryId(StateKind.MAP, ReservedMaps.HISTORY, Bytes.of(Long.toString(historyBegins)), 0);
        history.take(Entry.of(span, 0, 0, 0, Bytes.EMPTY));
        BackupWriter writer = new BackupWriter(out, BEGIN + 120_000);
        writer.write(history);
        return writer.finish();
    }

    @Test
    void onlyItsOwnClusterReplacesAStoredBackup(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("state.backup");
        try (InputStream stored = getClass().getResourceAsStream("history.backup")) {
            Files.copy(stored, file);
        }
        try (InputStream in = Files.newInputStream(file)) {
            assertEquals("v", new BackupReader(in).next().value().text());
        }

        assertThrows(IOException.class, () -> BackupFile.save(file, out -> exportNothing(out, BEGIN + 1), ""));
        assertEquals(0, BackupFile.save(file, out -> exportNothing(out, BEGIN), ""));
    }
}
