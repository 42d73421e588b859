package dev.hearsay.node.callback;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.io.IOException;
import java.util.concurrent.Future.State;
import org.junit.jupiter.api.Test;

/** A future has its outcome for every way of asking, even while the application's threads have not published it. */
class NodeFutureTest {
    private final NodeFuture<String> future = new NodeFuture<>(null);

    @Test
    void hasItsResultBeforeItIsPublished() {
        assertEquals(State.RUNNING, future.state());
        future.settle("done", null);
        assertEquals(State.SUCCESS, future.state());
        assertEquals("done", future.resultNow());
    }

    @Test
    void hasItsFailureBeforeItIsPublished() {
        IOException failure = new IOException();
        future.settle(null, failure);
        assertEquals(State.FAILED, future.state());
        assertSame(failure, future.exceptionNow());
    }
}
