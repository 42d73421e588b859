package dev.hearsay.net;

import dev.hearsay.core.Event;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the long pauses of one loop: at most a line each second, however many nodes notice them. Belongs to the loop. */
final class PauseLog {
    private static final long TELL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Shorter pauses are common while a JVM starts, and harmless. The metrics count them. */
    private static final long SHORTEST_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final Logger log = LoggerFactory.getLogger(LoadMeter.class);

    private long toldAt = System.nanoTime() - TELL_NANOS;

    void tell(String node, Event.LocalPause pause, long now) {
        if (pause.nanos() >= SHORTEST_NANOS && now - toldAt >= TELL_NANOS) {
            toldAt = now;
            log.warn(
                    "member '{}' was paused for {} ms, {} ms of it collecting garbage: it suspects no other member for now",
                    node,
                    TimeUnit.NANOSECONDS.toMillis(pause.nanos()),
                    TimeUnit.NANOSECONDS.toMillis(pause.collectionNanos()));
        }
    }
}
