package dev.hearsay.gossipsub.node;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Stops reading from the network while a lane is crowded, so that a burst slows its senders and is not dropped. A
 * pause holds up all topics. So a lane of application code that falls a second behind a minimal pace is left
 * to overflow, and causes no further pause until it has caught up. Belongs to the loop.
 */
final class Backpressure {
    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** What a lane must do each second: 64 tasks or 512 KiB. */
    private static final double MIN_PROGRESS = 1.0 / 16;

    /** Neighbors give up a stream that has not moved for 45 s. */
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(20);

    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Host host;
    private final List<Lane> awaited = new ArrayList<>();
    private boolean paused;

    Backpressure(Host host) {
        this.host = host;
    }

    /** Returns whether reading has been paused at any time since the last call. */
    boolean hasPaused() {
        boolean result = paused;
        paused = !awaited.isEmpty();
        return result;
    }

    /** Offers work to a lane of the application's code. Returns false if it is full. */
    boolean offer(Lane lane, int bytes, Runnable work) {
        return offer(lane, bytes, work, PATIENCE_NANOS);
    }

    /** Offers work to a lane of the peer's own code, which always makes progress. Returns false if it is full. */
    boolean offerOwn(Lane lane, int bytes, Runnable work) {
        return offer(lane, bytes, work, Long.MAX_VALUE);
    }

    private boolean offer(Lane lane, int bytes, Runnable work, long patience) {
        if (lane.lagging && lane.isRelieved()) {
            lane.lagging = false;
        }
        boolean taken = lane.offer(bytes, work);
        if (!lane.lagging && lane.isCrowded() && !awaited.contains(lane)) {
            awaited.add(lane);
            if (awaited.size() == 1) {
                paused = true;
                host.pauseReading(true);
            }
            await(lane, host.now(), lane.progress(), patience);
        }
        return taken;
    }

    private void await(Lane lane, long since, double progressBefore, long patience) {
        host.schedule(LOOK_NANOS, () -> {
            boolean relieved = lane.isRelieved();
            long earned = (long) (PATIENCE_NANOS * (lane.progress() - progressBefore) / MIN_PROGRESS);
            if (!relieved && host.now() - since - Math.min(earned, LONGEST_PAUSE_NANOS) < patience) {
                await(lane, since, progressBefore, patience);
                return;
            }
            lane.lagging = !relieved;
            awaited.remove(lane);
            if (awaited.isEmpty()) {
                host.pauseReading(false);
            }
        });
    }
}
