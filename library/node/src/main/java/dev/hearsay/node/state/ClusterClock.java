package dev.hearsay.node.state;

import dev.hearsay.core.Event;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.WallTime;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.NodeLoop;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Publishes the cluster's time to all threads, and warns if this machine's clock is wrong. */
final class ClusterClock {

    private final NodeLoop loop;
    private volatile @Nullable WallTime time;
    private volatile @Nullable WallTime factTime;
    private volatile long offsetMillis;
    private volatile long futureTombstones;
    private long smallError;

    /** Whether the core no longer finds the clock wrong, which may only mean that it has no other clock to compare. */
    private boolean unconfirmed;

    ClusterClock(NodeLoop loop) {
        this.loop = loop;
    }

    /** Returns the cluster's time, in milliseconds since 1970. Any thread. */
    long millis() {
        return read(time);
    }

    /** Returns the {@link SharedState#factTime}, in milliseconds since 1970. Any thread. */
    long factMillis() {
        return read(factTime);
    }

    private long read(@Nullable WallTime known) {
        return known == null ? loop.wallMillis() : known.at(loop.nanoTime());
    }

    /** Adds the metrics of wrong clocks. Any thread. */
    void addFigures(Map<String, Long> figures) {
        figures.put("state_clock_offset_ms", offsetMillis);
        figures.put("state_future_tombstones", futureTombstones);
    }

    /** On the loop: takes over the core's times, and returns whether that of facts has jumped back. */
    boolean publish(SharedState core) {
        WallTime before = factTime;
        factTime = core.factTime();
        time = core.poolTime();
        offsetMillis = core.clockOffsetMillis();
        futureTombstones = core.futureTombstones();
        if (Long.signum(core.smallClockErrorMillis()) != Long.signum(smallError)) {
            smallError = core.smallClockErrorMillis();
            reportSmallError();
        }
        if (unconfirmed && (core.clockAgreed() || loop.snapshot().members().size() == 1)) {
            unconfirmed = false;
            if (smallError == 0 && offsetMillis == 0) {
                loop.conditions().clear(ConditionKind.CLOCK_OFF);
            }
        }
        return before != null && core.factTime().minus(before) < -WallTime.STEP_MILLIS;
    }

    private void reportSmallError() {
        if (smallError != 0) {
            loop.conditions()
                    .raiseAnew(
                            ConditionKind.CLOCK_OFF,
                            "its clock is " + text(smallError)
                                    + " those of at least half of the members, so entries with a time to live expire that much early or late",
                            "correct the wrong clocks");
        } else if (offsetMillis == 0 && !unconfirmed) {
            loop.conditions().clear(ConditionKind.CLOCK_OFF);
        }
    }

    private static String text(long aheadMillis) {
        return Math.round(Math.abs(aheadMillis) / 1000.0) + (aheadMillis > 0 ? " s ahead of" : " s behind");
    }

    /** On the loop: logs that the machine's clock is wrong, or no longer is. */
    void log(Event.StateClockApart apart, SharedState core) {
        long now = loop.nanoTime();
        Instant shown = Instant.ofEpochMilli(core.machineMillis(now));
        unconfirmed = apart.aheadMillis() == 0;
        if (unconfirmed) {
            return;
        }
        boolean follows = Math.abs(core.wallMillis(now) - shown.toEpochMilli()) > 1;

        loop.conditions()
                .raiseAnew(
                        ConditionKind.CLOCK_OFF,
                        "its clock showed " + shown + ", " + text(apart.aheadMillis()) + " those of "
                                + (follows
                                        ? "most other members, so it uses their time for shared state"
                                        : "half of the members. No majority says which is right, so entries may expire early or late"),
                        follows ? "correct this machine's clock" : "correct the wrong clocks");
    }
}
