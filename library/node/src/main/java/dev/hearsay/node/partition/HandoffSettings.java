package dev.hearsay.node.partition;

import dev.hearsay.node.callback.Callbacks;
import java.time.Duration;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The application's side of a handoff; see {@link dev.hearsay.api.partition.Partitions.Builder}.
 *
 * @param withoutData whether {@code onRelease} never returns a state, so that an unfinished release loses nothing
 * @param onConflict null to keep the older state
 * @param handlers of requests to keys, by name
 * @param takesTurns whether a key's handlers need {@link KeyTurns}, because some reply later
 */
record HandoffSettings(
        String name,
        BiConsumer<Integer, byte[]> onAcquire,
        IntFunction<byte[]> onRelease,
        boolean withoutData,
        @Nullable BinaryOperator<byte[]> onConflict,
        boolean amongService,
        Map<String, KeyCall.Handler<?, ?>> handlers,
        boolean takesTurns,
        @Nullable Duration explicitLeaveTimeout,
        Duration failoverDelay,
        int concurrency,
        int loadConcurrency,
        Callbacks callbacks) {
    private static final Duration DEFAULT_LEAVE_TIMEOUT = Duration.ofSeconds(20);

    Duration leaveTimeout() {
        return explicitLeaveTimeout != null ? explicitLeaveTimeout : DEFAULT_LEAVE_TIMEOUT;
    }

    /** Returns whether {@link #leaveTimeout} applies. The default gives way to a shutdown's budget, which is unlimited above a day. */
    boolean limitsLeave(long budgetNanos) {
        return explicitLeaveTimeout != null || budgetNanos > Duration.ofDays(1).toNanos();
    }
}
