package dev.hearsay.node.partition;

import dev.hearsay.api.message.Request;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Lets a key's next request wait until the previous one is answered. A handler that never answers keeps its key, because
 * it may still write. The member's limits on requests bound the queues. Runs on the loop.
 */
final class KeyTurns {
    /** How long a handler may go on after its caller has given up: a request's default timeout once more. */
    private static final int OVERDUE_SECONDS = 10;

    /**
     * One request to a key.
     *
     * @param otherwise answers it without its handler, in place of {@code start}
     * @param begun completes when the handler has returned its stage
     * @param answered completes on the loop
     */
    record Turn(
            Request<?> request,
            Runnable start,
            Runnable otherwise,
            CompletableFuture<?> begun,
            CompletableFuture<?> answered) {}

    private static final class Key {
        final Queue<Turn> waiting = new ArrayDeque<>(1);
        Turn current;
        int overdueSeconds;

        Key(Turn first) {
            this.current = first;
        }
    }

    private final NodeLoop loop;
    private final String name;

    /** By partition, the keys that have an unanswered request. */
    private final Map<Integer, Map<String, Key>> busy = new TreeMap<>();

    private boolean scheduled;
    private boolean raised;

    KeyTurns(NodeLoop loop, String name) {
        this.loop = loop;
        this.name = name;
    }

    void add(int partition, String key, Turn turn) {
        Map<String, Key> keys = busy.computeIfAbsent(partition, any -> new LinkedHashMap<>());
        Key known = keys.get(key);
        if (known != null) {
            known.waiting.add(turn);
            return;
        }
        Key added = new Key(turn);
        keys.put(key, added);
        start(added, () -> keys.remove(key));
        watch();
    }

    private void start(Key key, Runnable onIdle) {
        key.overdueSeconds = 0;
        var _ = key.current.answered.whenComplete((reply, failure) -> {
            if (key.waiting.isEmpty()) {
                onIdle.run();
            } else {
                key.current = key.waiting.remove();
                start(key, onIdle);
            }
        });
        key.current.start.run();
    }

    /** Answers the partition's waiting requests without their handlers. */
    void withdraw(int partition) {
        Map<String, Key> keys = busy.get(partition);
        if (keys != null) {
            List.copyOf(keys.values()).forEach(key -> withdraw(key, turn -> true));
        }
    }

    private static void withdraw(Key key, Predicate<Turn> which) {
        List<Turn> withdrawn = new ArrayList<>();
        key.waiting.removeIf(turn -> which.test(turn) && withdrawn.add(turn));
        withdrawn.forEach(turn -> turn.otherwise.run());
    }

    /** The partition's release waits no longer, so no further handler may start. */
    void forget(int partition) {
        withdraw(partition);
        busy.remove(partition);
    }

    private void watch() {
        if (!scheduled && !loop.stopped()) {
            scheduled = true;
            loop.schedule(this::check, TimeUnit.SECONDS.toNanos(1));
        }
    }

    /** Counts seconds in checks, so that a pause of the process does not look like a stuck handler. */
    private void check() {
        scheduled = false;
        busy.values().removeIf(Map::isEmpty);
        int stuck = 0;
        for (Key key :
                busy.values().stream().flatMap(keys -> keys.values().stream()).toList()) {
            withdraw(key, turn -> turn.request.isCancelled());
            if (key.current.begun.isDone()
                    && key.current.request.isCancelled()
                    && ++key.overdueSeconds > OVERDUE_SECONDS) {
                stuck++;
            }
        }
        report(stuck);
        if (!busy.isEmpty()) {
            watch();
        }
    }

    /** Names no key, because keys may be personal data. */
    private void report(int stuck) {
        if (stuck > 0) {
            loop.conditions()
                    .raise(
                            ConditionKind.PARTITION_HANDLER_STUCK,
                            "a future from onRequestAsync has not completed " + OVERDUE_SECONDS
                                    + " s after its caller gave up. That blocks " + stuck + " of the keys of "
                                    + new Subject(name),
                            "complete every future that a handler returns, for example with orTimeout. "
                                    + "A graceful restart of this member frees the keys");
        } else if (raised) {
            // Another map with a stuck key raises it again within a second.
            loop.conditions().clear(ConditionKind.PARTITION_HANDLER_STUCK);
        }
        raised = stuck > 0;
    }
}
