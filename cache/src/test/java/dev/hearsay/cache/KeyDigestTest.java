package dev.hearsay.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class KeyDigestTest {
    private final KeyDigest digest = new KeyDigest(Map.of());

    record Plain(long id, TimeUnit unit) {}

    record ById(int id, String note) {
        @Override
        public boolean equals(Object other) {
            return other instanceof ById that && id == that.id;
        }

        @Override
        public int hashCode() {
            return id;
        }
    }

    /** The expected values come from Python's hashlib. */
    @Test
    void digests_depend_on_content_alone() {
        assertEquals(0xba7816bf8f01cfeaL, digest.of("abc"));
        assertEquals(0x5b3301f2e85ad646L, digest.of(new Plain(42, TimeUnit.DAYS)));
        assertEquals(digest.of(new LinkedHashSet<>(List.of(1, 2))), digest.of(new LinkedHashSet<>(List.of(2, 1))));
        assertNotEquals(digest.of("x".repeat(100_000) + 1), digest.of("x".repeat(100_000) + 2));
    }

    @Test
    void keys_without_a_portable_identity_are_refused() {
        List<Object> cycle = new ArrayList<>();
        cycle.add(Optional.of(cycle));
        for (Object key : List.of(new Object(), List.of(new Object()), new byte[1], new ById(1, ""), cycle)) {
            assertThrows(IllegalArgumentException.class, () -> digest.of(key));
        }
    }
}
