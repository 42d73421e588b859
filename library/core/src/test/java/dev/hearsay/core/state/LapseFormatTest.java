package dev.hearsay.core.state;

import static dev.hearsay.core.state.Replica.DAY;
import static dev.hearsay.core.state.Replica.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** How an entry states its lapse, on the wire and in a state file. */
class LapseFormatTest {
    private static final EntryId ID = new EntryId(StateKind.MAP, "m", bytes("k"), 0);
    private static final long EXPIRY = DAY + 60_000;

    private static Entry value(long writer) {
        return Entry.of(ID, HybridClock.at(DAY), writer, EXPIRY, bytes("v"));
    }

    /** Another program has computed the bytes from library/wire/design/wire-format.md. */
    @Test
    void a_lapse_is_a_time_and_a_salt() {
        Entry lapsing = value(7).hidingUntil(EXPIRY);

        assertEquals("019e7045726001", lapsing.extra().hex());
        assertEquals(0x3f57399fff8d1fd3L, lapsing.hash());
        assertEquals("ffffffffffff00", lapsing.pinned().extra().hex());
        assertEquals(0xfcbc6ca4d7e5f759L, lapsing.pinned().hash());
    }

    @Test
    void the_pinned_form_replaces_its_version_and_loses_to_that_versions_tombstone() {
        for (long writer = 1; writer < 1000; writer += 2) {
            Entry lapsing = value(writer).hidingUntil(EXPIRY);

            assertEquals(EXPIRY, lapsing.hidesUntil());
            assertEquals(Entry.FOREVER, lapsing.pinned().hidesUntil());
            assertTrue(lapsing.pinned().supersedes(lapsing));
            assertTrue(lapsing.deletedAt(lapsing.stamp() + 1, 1).supersedes(lapsing.pinned()));
            assertEquals(value(writer).expiryTombstone(), lapsing.pinned().expiryTombstone());
        }
    }

    @Test
    void a_new_extra_keeps_a_sound_version_intact_and_does_not_hide_damage() {
        Entry sound = value(7).withFloor(HybridClock.at(2 * DAY));
        Entry damaged =
                new Entry(ID, sound.stamp(), false, sound.time(), 7, EXPIRY, bytes("w"), sound.extra(), sound.hash());

        assertTrue(sound.hidingUntil(EXPIRY).pinned().intact());
        assertFalse(damaged.hidingUntil(EXPIRY).pinned().intact());
    }

    @Test
    void a_lapse_changes_no_other_field_and_does_not_come_before_the_floor() {
        long floor = HybridClock.at(DAY + 3_600_000);
        Entry lapsing = value(7).withFloor(floor).hidingUntil(EXPIRY);

        assertEquals(floor, lapsing.floor());
        assertEquals(floor, lapsing.pinned().floor());
        assertEquals(floor, lapsing.lapseStamp());
        assertEquals(7, value(7).hidingUntil(EXPIRY).origin());
    }
}
