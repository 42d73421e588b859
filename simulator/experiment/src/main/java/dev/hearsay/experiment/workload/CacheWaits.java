package dev.hearsay.experiment.workload;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.ClusterMember.Status;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Tells until when each instance may clear its caches for members that are down. docs/cache.md counts from what the
 * instance hears, not from the death: a wait lasts until the member has left, or has failed and been silent for {@code
 * give-up-after}. Later news of the member costs one clear. The cache itself is never asked.
 */
final class CacheWaits {
    private final Stage stage;
    private final Duration maxStaleness;
    private final Duration giveUpAfter;
    private final Set<String> down = new TreeSet<>();

    /** By the id of the instance, and the name of the member. */
    private final Map<Integer, Map<String, Wait>> waits = new TreeMap<>();

    CacheWaits(Stage stage, Duration maxStaleness, Duration giveUpAfter) {
        this.stage = stage;
        this.maxStaleness = maxStaleness;
        this.giveUpAfter = giveUpAfter;
    }

    void started(Instance instance) {
        down.remove(instance.name());
        waits.values().forEach(each -> each.remove(instance.name()));
    }

    void ended(Instance instance) {
        down.add(instance.name());
        waits.remove(instance.id());
    }

    /** Looks at an instance's member list, and at the heartbeats under that key. Call it each second. */
    void watch(Instance reader, String factKey) {
        Map<String, Wait> its = waits.computeIfAbsent(reader.id(), id -> new TreeMap<>());
        for (String name : down) {
            its.computeIfAbsent(name, same -> new Wait())
                    .observe(
                            reader.cluster().member(name).orElse(null),
                            reader.cluster().state().snapshot().facts(name).get(factKey));
        }
    }

    /** Returns whether what {@link #watch} has seen explains a clear at or after that time. */
    boolean mayClearSince(Instance reader, Duration time) {
        return waits.getOrDefault(reader.id(), Map.of()).values().stream()
                .anyMatch(each -> each.until.compareTo(time) >= 0 || each.lateClear.compareTo(time) >= 0);
    }

    private final class Wait {
        Duration until = giveUpAfter.negated();
        Duration lateClear = until;
        private @Nullable ClusterMember listed;
        private byte @Nullable [] heartbeat;

        void observe(@Nullable ClusterMember member, byte @Nullable [] fact) {
            Duration now = stage.now();
            boolean heard = fact != null && !Arrays.equals(fact, heartbeat);
            // It may have been listed as live between two looks.
            boolean returned = member != null && (listed == null || member.incarnation() != listed.incarnation());
            boolean waiting = isLive(member) || isLive(listed) || until.compareTo(now) >= 0;
            if (member != null && member.status() == Status.LEFT) {
                if (heard || !member.equals(listed)) {
                    until = now;
                }
            } else if (returned || (heard && waiting) || (isLive(member) && !isLive(listed))) {
                until = now.plus(giveUpAfter);
            } else if (waiting) {
                until = Collections.max(List.of(until, now));
            } else if (heard) {
                lateClear = now.plus(maxStaleness);
            }
            listed = member;
            heartbeat = fact == null ? heartbeat : fact;
        }
    }

    private static boolean isLive(@Nullable ClusterMember member) {
        return member != null && member.status().live();
    }
}
