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
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredOriginsTest {
    private static final EntryId ID = new EntryId(StateKind.MAP, "m", Bytes.EMPTY, 0);

    /** Written by the first commit with the mark: writer -7 at stamp 10, then writer 5 at stamp 20. */
    private static final String FIXTURE = "/stored/origins.db";

    @Test
    void each_process_adds_to_the_origins_that_it_has_found(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("state.db");
        try (InputStream fixture = requireNonNull(getClass().getResourceAsStream(FIXTURE))) {
            Files.copy(fixture, file);
        }
        Entry stored = Entry.of(ID, 20, 5, 0, Bytes.EMPTY);

        StoreWriter first = StoreWriter.open(file, false, Thread::new);
        first.erased(stored);
        first.changed(ID, Entry.tombstone(ID, 30, 9));
        first.close().get(1, TimeUnit.MINUTES);
        StoreWriter second = StoreWriter.open(file, false, Thread::new);
        second.close().get(1, TimeUnit.MINUTES);

        assertEquals(List.of(stored), first.takeEntries());
        assertEquals(Map.of(-7L, 10L), first.origins());
        assertEquals(Map.of(-7L, 10L, 5L, 20L), second.origins());
    }
}
