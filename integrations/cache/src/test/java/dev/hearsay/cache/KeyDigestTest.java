package dev.hearsay.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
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
    void a_key_without_a_portable_identity_stands_for_all_keys() {
        for (Object key : List.of(new Object(), List.of(1, new Object()), new ById(1, ""))) {
            assertEquals(Invalidation.ALL_KEYS, digest.of(key));
        }
    }

    @Test
    void common_values_of_the_jdk_have_an_identity() {
        assertEquals(digest.of(URI.create("HTTP://Shop:080/a%2f")), digest.of(URI.create("http://shop:80/a%2F")));
        assertNotEquals(
                Invalidation.ALL_KEYS,
                digest.of(List.of(URI.create("a"), Path.of("a"), String.class, StandardCharsets.UTF_8)));
    }

    @Test
    void arrays_and_cycles_are_refused() {
        List<Object> cycle = new ArrayList<>();
        cycle.add(Optional.of(cycle));
        for (Object key : List.of(new byte[1], cycle)) {
            assertThrows(IllegalArgumentException.class, () -> digest.of(key));
        }
    }
}
