package dev.hearsay.gossipsub.node;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Hands the results of a lane's tasks to the loop, in order. While further tasks wait, results go in batches: waking the
 * loop for each small message costs up to a third as much as its signature. Belongs to a lane of width one, each of
 * whose tasks must add a result.
 */
final class Batches {
    /** Either bound holds a result back for a few milliseconds at most, with Ed25519. */
    static final int MAX_RESULTS = 16;

    static final int MAX_BYTES = 16 * 1_024;

    private final Lane lane;
    private final Executor loop;
    private final List<Runnable> ready = new ArrayList<>();
    private int bytes;

    Batches(Lane lane, Executor loop) {
        this.lane = lane;
        this.loop = loop;
    }

    /** Takes the result of a task that has worked on this many bytes. */
    void add(int size, Runnable result) {
        ready.add(result);
        bytes += size;
        if (ready.size() == MAX_RESULTS || bytes >= MAX_BYTES || lane.isEmpty()) {
            List<Runnable> batch = List.copyOf(ready);
            ready.clear();
            bytes = 0;
            loop.execute(() -> batch.forEach(Runnable::run));
        }
    }
}
