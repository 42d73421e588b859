package dev.hearsay.node.partition;

import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.partition.HandoffOutbox.Discard;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.LogLimit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator what a handoff loses or waits for. Runs on the loop, unless stated otherwise. */
final class HandoffLog {
    private static final Logger log = LoggerFactory.getLogger(PartitionHandoff.class);
    private static final int MAX_NAMED = 10;

    /** Discards within this time share a line. */
    private static final long BATCH_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The figures of all handoffs of a node. */
    enum Count {
        PARTITION_STATES_DISCARDED,
        PARTITION_STATES_MERGED
    }

    /** The present work of all handoffs of a member. */
    enum Gauge {
        PARTITIONS_HELD,
        PARTITIONS_LOADING,
        PARTITIONS_WAITING,
        PARTITION_REQUESTS_WAITING
    }

    /** A stalled handoff reports again within a timeout and a retry. */
    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(12);

    private final FeatureContext context;
    private final HandoffSettings settings;
    private final NodePartitions node;
    private final LogLimit obstacles = new LogLimit();
    private final Map<Discard, List<Integer>> discards = new EnumMap<>(Discard.class);
    private final Set<Integer> failing = new TreeSet<>();
    private volatile List<String> warnings = List.of();
    private String lastObstacle = "";
    private long stalledAt;

    HandoffLog(FeatureContext context, HandoffSettings settings, NodePartitions node) {
        this.context = context;
        this.settings = settings;
        this.node = node;
    }

    /** Any thread. */
    List<String> warnings() {
        return warnings;
    }

    /** Any thread. */
    void merged() {
        node.counters.add(Count.PARTITION_STATES_MERGED, 1);
    }

    void discarded(int partition, Discard why) {
        node.counters.add(Count.PARTITION_STATES_DISCARDED, 1);
        if (why != Discard.CONFLICT) {
            node.onStateLost();
        }
        String remedy = switch (why) {
            case RELEASE_FAILED ->
                "see the exception in the log. Let onRelease catch what it can, and return the data for the next holder";
            case MERGE_FAILED ->
                "see the exception in the log, and correct onConflict. The partition has kept its older copy";
            default -> "";
        };
        if (!remedy.isEmpty()) {
            context.loop()
                    .conditions()
                    .observe(
                            ConditionKind.RELEASE_FAILED,
                            "partition " + partition + " of '" + settings.name() + "' has lost its data: " + why.reason,
                            remedy);
        }
        if (discards.isEmpty()) {
            context.loop().schedule(this::flush, BATCH_NANOS);
        }
        discards.computeIfAbsent(why, any -> new ArrayList<>()).add(partition);
    }

    void flush() {
        discards.forEach((why, partitions) -> log.warn(
                "{}: discards the state of {} partitions of '{}' ({}): {}",
                context.name(),
                partitions.size(),
                settings.name(),
                some(partitions),
                why.reason));
        discards.clear();
    }

    void acquireFailed(int partition, String failure) {
        failing.add(partition);
        context.loop()
                .conditions()
                .raise(
                        ConditionKind.ACQUIRE_FAILING,
                        "onAcquire fails for " + failing.size() + " partitions of '" + settings.name()
                                + "', and so do their requests. Partition " + partition + " has thrown " + failure,
                        "fix the cause, and the next attempt loads them. A graceful shutdown passes their data on unchanged");
    }

    /** The partition has loaded, or moves on. */
    void acquireEnded(int partition) {
        if (failing.remove(partition) && failing.isEmpty()) {
            // Another map whose loads fail raises it again at its next attempt.
            context.loop().conditions().clear(ConditionKind.ACQUIRE_FAILING);
        }
    }

    void failedOver(String member) {
        log.info(
                "{}: {} has not responded for the failoverDelay of {} ms. Its partitions of '{}' start without state",
                context.name(),
                member,
                settings.failoverDelay().toMillis(),
                settings.name());
    }

    /** Returns what the handoff has been waiting for lately; empty for nothing. */
    String obstacle() {
        return context.loop().nanoTime() - stalledAt < STALL_NANOS ? lastObstacle : "";
    }

    void stalled(String obstacle) {
        lastObstacle = obstacle;
        stalledAt = context.loop().nanoTime();
        if (obstacles.pass(context.loop().nanoTime())) {
            log.warn("{}: the handoff of partitions '{}' waits: {}", context.name(), settings.name(), obstacle);
        }
    }

    void releasesOverdue(int partitions, long nanos) {
        flush();
        log.warn(
                "{}: stops waiting for onRelease of {} partitions of '{}' after {} ms",
                context.name(),
                partitions,
                settings.name(),
                TimeUnit.NANOSECONDS.toMillis(nanos));
    }

    void absentOwners(List<String> members, PartitionMap map) {
        int owned =
                members.stream().mapToInt(member -> map.ownedBy(member).size()).sum();
        List<String> next = members.isEmpty()
                ? List.of()
                : List.of(owned + " of " + map.count() + " partitions belong to members that run no handoff '"
                        + settings.name() + "': " + some(members)
                        + ". Select the members that do with amongHolders(), on all members");
        if (!next.isEmpty() && !next.equals(warnings)) {
            log.warn("{}: {}", context.name(), next.get(0));
        }
        warnings = next;
    }

    private static String some(List<?> all) {
        return all.stream().limit(MAX_NAMED).map(String::valueOf).collect(Collectors.joining(", "))
                + (all.size() > MAX_NAMED ? " and " + (all.size() - MAX_NAMED) + " more" : "");
    }
}
