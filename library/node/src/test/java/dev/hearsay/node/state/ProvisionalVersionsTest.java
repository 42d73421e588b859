package dev.hearsay.node.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProvisionalVersionsTest {
    private static final EntryId ID = new EntryId(StateKind.MAP, "config", Bytes.EMPTY, 0);
    private static final EntryId CORRECTION = new EntryId(StateKind.CORRECTION, "config", Bytes.EMPTY, 0);

    private long waiting = 100;
    private final ProvisionalVersions versions =
            new ProvisionalVersions(version -> version.id().equals(ID) && version.stamp() < waiting);

    private static Entry version(long stamp) {
        return Entry.of(ID, stamp, 1, 0, Bytes.EMPTY);
    }

    private List<Entry> correctTo(long stamp) {
        waiting = stamp;
        assertTrue(versions.admits(CORRECTION, Entry.of(CORRECTION, 1, 1, 0, Bytes.EMPTY)));
        return versions.takeFinal();
    }

    @Test
    void the_last_version_is_stored_once_when_a_correction_ranks_the_waiting_entry_below_it() {
        assertFalse(versions.admits(ID, version(10)));
        assertFalse(versions.admits(ID, version(20)));
        assertEquals(List.of(), correctTo(50));
        assertEquals(List.of(version(20)), correctTo(5));
        assertEquals(List.of(), correctTo(4));
    }

    @Test
    void a_version_that_was_replaced_is_never_stored() {
        assertFalse(versions.admits(ID, version(10)));
        assertTrue(versions.admits(ID, version(101)));
        assertEquals(List.of(), correctTo(5));
    }

    @Test
    void dropping_a_version_leaves_the_waiting_entry_in_the_store() {
        assertFalse(versions.admits(ID, version(10)));
        assertFalse(versions.admits(ID, null));
        assertEquals(List.of(), correctTo(5));
    }
}
