package dev.hearsay.node.state.store;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.node.feature.ReservedMaps;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The two times from which monitoring can tell that a cluster has lost its state. No member can tell that itself, because
 * an empty restart looks like a first installation. The state is lost if earlier processes knew a write from before the
 * bootstrap, and no running member does. Counting entries would not work, as applications write defaults at their start.
 */
public final class StateOrigin {
    private volatile long emptySinceMillis;
    private volatile long oldestWriteMillis = Long.MAX_VALUE;

    /** On the loop: the process begins without the state file of an earlier one. */
    public void onEmptyStart(long wallMillis) {
        emptySinceMillis = wallMillis;
    }

    /** On the loop. Facts and services do not count, since their members write them again. */
    public void onChanged(@Nullable Entry entry) {
        if (entry != null
                && StateKind.isData(entry.id().kind())
                && !ReservedMaps.contains(entry.id())
                && HybridClock.millis(entry.time()) < oldestWriteMillis) {
            oldestWriteMillis = HybridClock.millis(entry.time());
        }
    }

    /** Any thread. */
    public void addFigures(Map<String, Long> figures, boolean bootstrapped) {
        figures.put("bootstrap_timestamp_ms", bootstrapped ? emptySinceMillis : 0);
        if (oldestWriteMillis != Long.MAX_VALUE) {
            figures.put("oldest_write_timestamp_ms", oldestWriteMillis);
        }
    }
}
