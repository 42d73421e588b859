package dev.hearsay.api.node.partition;

import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;

/** The application's side of a handover; see {@link dev.hearsay.api.partition.Partitions.Builder}. */
record HandoverSettings(
        String name, BiConsumer<Integer, byte[]> onAcquire, IntFunction<byte[]> onRelease, Duration leaveTimeout) {}
