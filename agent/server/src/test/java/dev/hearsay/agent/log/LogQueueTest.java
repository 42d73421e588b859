package dev.hearsay.agent.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.Test;

class LogQueueTest {
    @Test
    void a_closed_queue_is_drained_and_then_reports_its_losses_once() throws InterruptedException {
        LogQueue queue = new LogQueue(1);
        queue.offer(new LogLine(LogLevel.INFO, "kept"));
        queue.offer(new LogLine(LogLevel.INFO, "lost"));
        queue.close();
        assertEquals(0, queue.reportDropped());
        assertEquals("kept", queue.take().text());
        assertEquals(1, queue.reportDropped());
        assertEquals(0, queue.reportDropped());
        assertNull(queue.take());
    }
}
