package dev.hearsay.node.state;

import dev.hearsay.core.Event;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.WallTime;
import dev.hearsay.node.runtime.NodeLoop;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes the pool's time to all threads, and warns if this machine's clock is wrong. */
final class PoolClock {
    /** Logging configurations know the warning by this name. */
    private static final Logger log = LoggerFactory.getLogger("dev.hearsay.node.state.ClockLog");

    private final String node;
    private final NodeLoop loop;
    private volatile @Nullable WallTime time;
    private volatile long offsetMillis;
    private volatile long futureTombstones;

    PoolClock(String node, NodeLoop loop) {
        this.node = node;
        this.loop = loop;
    }

    /** Returns the pool's time, in milliseconds since 1970. Any thread. */
    long millis() {
        WallTime known = time;
        return known == null ? loop.wallMillis() : known.at(loop.nanoTime());
    }

    /** Adds the metrics of wrong clocks. Any thread. */
    void addFigures(Map<String, Long> figures) {
        figures.put("state_clock_offset_ms", offsetMillis);
        figures.put("state_future_tombstones", futureTombstones);
    }

    /** On the loop: takes over the core's time, and returns whether it has jumped back. */
    boolean publish(SharedState core) {
        WallTime before = time;
        time = core.poolTime();
        offsetMillis = core.clockOffsetMillis();
        futureTombstones = core.futureTombstones();
        return before != null && core.poolTime().minus(before) < -WallTime.STEP_MILLIS;
    }

    /** On the loop: logs that the machine's clock is wrong, or no longer is. */
    void log(Event.StateClockApart apart, SharedState core) {
        long now = loop.nanoTime();
        Instant shown = Instant.ofEpochMilli(core.machineMillis(now));
        if (apart.aheadMillis() == 0) {
            log.info("the clock of node '{}' shows {}, in agreement with most members", node, shown);
            return;
        }
        boolean follows = Math.abs(core.wallMillis(now) - shown.toEpochMilli()) > 1;
        log.warn(
                "the clock of node '{}' shows {}, {} s {} those of {}",
                node,
                shown,
                Math.round(Math.abs(apart.aheadMillis()) / 1000.0),
                apart.aheadMillis() > 0 ? "ahead of" : "behind",
                follows
                        ? "most other members: it uses their time for shared state. Correct this machine's clock"
                        : "half of the members: no majority says which is right, so entries may expire early or late. Correct the wrong clocks");
    }
}
