package dev.hearsay.node.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.state.StateOverrun;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;

class PostedWritesTest {
    /** Each write counts as 1,000 bytes, so callers are slowed beyond 10 writes, and refused beyond 20. */
    private static final long HEAP_BYTES = 80_000;

    private final Deque<Runnable> loop = new ArrayDeque<>();
    private int pauses;

    private void post(PostedWrites posted, int count) {
        for (int i = 0; i < count; i++) {
            loop.add(posted.admit(600, () -> {}));
        }
    }

    @Test
    void aCallerWaitsForALoopThatIsSlowButMoves() {
        PostedWrites posted = new PostedWrites(HEAP_BYTES, () -> {
            if (++pauses % (PostedWrites.MAX_IDLE_PAUSES - 1) == 0) {
                loop.remove().run();
            }
            return true;
        });
        post(posted, 100);
        assertEquals(11, loop.size());
    }

    @Test
    void aCallerThatMustNotWaitHasRoomBesideThoseThatWait() {
        PostedWrites posted = new PostedWrites(HEAP_BYTES, () -> false);
        post(posted, 21);
        assertThrows(StateOverrun.class, () -> post(posted, 1));
    }

    @Test
    void aStalledLoopHoldsItsCallersOnlyOnceUntilItMovesAgain() {
        PostedWrites posted = new PostedWrites(HEAP_BYTES, () -> ++pauses > 0);
        post(posted, 21);
        assertThrows(StateOverrun.class, () -> post(posted, 1));
        assertEquals(PostedWrites.MAX_IDLE_PAUSES, pauses);

        loop.remove().run();
        post(posted, 1);
        assertTrue(pauses > PostedWrites.MAX_IDLE_PAUSES);
    }

    @Test
    void oneHugeCallLeavesRoomForOthers() {
        PostedWrites posted = new PostedWrites(HEAP_BYTES, () -> false);
        loop.add(posted.admit(HEAP_BYTES, () -> {}));
        post(posted, 10);
    }
}
