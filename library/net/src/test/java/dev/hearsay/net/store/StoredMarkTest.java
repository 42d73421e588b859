package dev.hearsay.net.store;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredMarkTest {
    private static final EntryId ID = new EntryId(StateKind.MAP, "m", Bytes.EMPTY, 0);

    /** Both files hold one entry. Release 0.3 wrote the first, with origins and without a mark. */
    @ParameterizedTest
    @CsvSource({"origins.db, 0", "dropped.db, 10"})
    void the_mark_is_stored_with_the_drop(String fixture, long mark, @TempDir Path folder) throws Exception {
        Path file = folder.resolve("state.db");
        try (InputStream stored = requireNonNull(getClass().getResourceAsStream("/stored/" + fixture))) {
            Files.copy(stored, file);
        }

        StoreWriter first = StoreWriter.open(file, false, Thread::new);
        first.mark(20);
        first.changed(ID, null);
        first.close().get(1, TimeUnit.MINUTES);
        StoreWriter second = StoreWriter.open(file, false, Thread::new);
        second.close().get(1, TimeUnit.MINUTES);

        assertEquals(List.of(Entry.of(ID, 20, 5, 0, Bytes.EMPTY)), first.takeEntries());
        assertEquals(mark, first.mark());
        assertEquals(List.of(), second.takeEntries());
        assertEquals(20, second.mark());
    }
}
