package dev.hearsay.node.state;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class WritePaceTest {
    private final WritePace pace = new WritePace(800, 1 << 20);

    @Test
    void a_write_is_held_until_it_is_in_the_first_eighth_of_the_backlog() {
        assertTrue(pace.onWritten(100, 100).isDone());
        CompletableFuture<Void> held = pace.onWritten(50, 150);
        pace.release(101);
        assertFalse(held.isDone());
        pace.release(100);
        assertTrue(held.isDone());
    }

    @Test
    void later_writes_do_not_hold_back_an_earlier_one() {
        CompletableFuture<Void> earlier = pace.onWritten(200, 200);
        CompletableFuture<Void> later = pace.onWritten(600, 800);
        pace.release(700);
        assertTrue(earlier.isDone());
        assertFalse(later.isDone());
    }
}
