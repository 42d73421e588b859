package dev.hearsay.node.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RegisterContextTest {
    private static final String CONTEXT = "rAAAAAAAAAAf__________g";

    @Test
    void contextHasTheIdsInBase64() {
        assertEquals(CONTEXT, RegisterContext.encode(List.of(7L, -2L)));
        assertEquals(Set.of(7L, -2L), RegisterContext.decode(CONTEXT));
    }

    @Test
    void contextThatEndsInsideAnIdIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> RegisterContext.decode(CONTEXT.substring(0, 20)));
    }
}
