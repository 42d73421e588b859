package dev.hearsay.core.state.spread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class RecentMailTest {
    @Property(tries = 20)
    void it_never_claims_a_hash_that_was_not_added(@ForAll long seed) {
        Random random = new Random(seed);
        RecentMail mail = new RecentMail();
        for (int i = 0; i < 3 * RecentMail.KEPT; i++) {
            long hash = random.nextLong();
            assertFalse(mail.contains(hash));
            assertFalse(mail.contains(0));
            mail.add(hash);
            assertTrue(mail.contains(hash));
            assertFalse(mail.contains(hash ^ Long.MIN_VALUE));
        }
    }

    @Example
    void hashes_in_the_order_of_their_arrival_are_found_although_their_lowest_bits_are_equal() {
        RecentMail mail = new RecentMail();
        mail.add(1);
        for (long i = 1; i <= 100; i++) {
            mail.add(i << Integer.SIZE);
        }
        assertTrue(mail.contains(1));
        for (long i = 1; i <= 100; i++) {
            assertTrue(mail.contains(i << Integer.SIZE));
        }
    }

    @Example
    void the_oldest_make_room() {
        RecentMail mail = new RecentMail();
        for (int hash = 1; hash <= RecentMail.KEPT + 1; hash++) {
            mail.add(hash);
        }
        assertFalse(mail.contains(1));
        assertTrue(mail.contains(2));
        assertEquals(RecentMail.KEPT + 1, mail.count());
    }
}
