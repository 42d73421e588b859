package dev.hearsay.sim.cluster;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** What outlasts the processes of one machine: its store, and the faults that the fixture has put on it. */
final class Machine {
    /** Null if the machine keeps no shared state. */
    @Nullable VirtualStore store;

    /** How far its wall clock is ahead. */
    Duration clockError = Duration.ZERO;

    /** Whether the application's executor rejects tasks. */
    boolean rejectsTasks;

    /** How late that executor runs tasks. */
    long taskDelayNanos;

    long seedSourceDelayNanos;

    /** How long its store takes to save a batch. */
    long saveNanos;

    /** Whether its DNS server is unreachable. */
    boolean lookupsFail;

    /** How often its open connections have been dropped. */
    int connectionDrops;
}
