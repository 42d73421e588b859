package dev.hearsay.node.lease;

import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.text.ControlCharacters;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs a call that has long waited for a lock of its own member, once for each grant. Locks are not reentrant, so a holder
 * that asks again waits for ever. The member cannot tell that from two threads that rightly take turns, so it raises no
 * condition. On the loop.
 */
final class NestedHolds {
    private static final Logger log = LoggerFactory.getLogger(NestedHolds.class);

    /** As long as {@code tryHold} waits for the voters. */
    private static final long PATIENCE_SECONDS = 10;

    /** Leases and claims have separate names. */
    private record Lock(boolean lease, String name) {}

    private record Waiter(Future<?> call, long deadline) {}

    private final String member;
    private final NodeLoop loop;
    private final Map<Lock, Held> held = new HashMap<>();

    NestedHolds(String member, NodeLoop loop) {
        this.member = member;
        this.loop = loop;
    }

    void onGranted(LockCall call, Handle handle) {
        Held grant = new Held(handle);
        call.names().forEach(name -> held.put(new Lock(call.isLease(), name), grant));
    }

    void onEnded(LockCall call) {
        for (String name : call.names()) {
            Held grant = held.remove(new Lock(call.isLease(), name));
            if (grant != null && grant.cancelTimer != null) {
                grant.cancelTimer.run();
            }
        }
    }

    /** Notes a call that waits without a timeout. */
    void onWaiting(LockCall call, Future<?> result) {
        for (String name : call.names()) {
            Held grant = held.get(new Lock(call.isLease(), name));
            if (grant != null) {
                grant.add(result);
                return;
            }
        }
    }

    private final class Held {
        private final Handle handle;
        private final Deque<Waiter> waiters = new ArrayDeque<>(0);
        private @Nullable Runnable cancelTimer;
        private boolean logged;

        Held(Handle handle) {
            this.handle = handle;
        }

        void add(Future<?> call) {
            if (!logged) {
                waiters.add(new Waiter(call, loop.nanoTime() + PATIENCE_SECONDS * Time.SECOND));
                if (cancelTimer == null) {
                    check();
                }
            }
        }

        private void check() {
            cancelTimer = null;
            waiters.removeIf(waiter -> waiter.call.isDone());
            if (waiters.isEmpty()) {
                return;
            }
            long left = waiters.element().deadline - loop.nanoTime();
            if (left > 0) {
                cancelTimer = loop.schedule(this::check, left);
                return;
            }
            logged = true;
            waiters.clear();
            log.warn(
                    "member '{}': a call has waited {} s for the {}, which this member holds itself. Locks are not"
                            + " reentrant: if the holder has made that call, it waits for ever",
                    member,
                    PATIENCE_SECONDS,
                    ControlCharacters.escape(handle.toString()));
        }
    }
}
