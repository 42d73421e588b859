package dev.hearsay.node.arrival;

import dev.hearsay.node.join.SeedOutcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Keeps a seed's refusal while that seed is briefly absent, because its cluster is probably still there. On the loop. */
final class RecentRefusals {
    /** A guess at how long a seed's machine takes to reboot. */
    private static final long KEEP_NANOS = TimeUnit.MINUTES.toNanos(3);

    private record Refusal(SeedOutcome outcome, long at) {}

    private Map<String, Refusal> byAddress = new LinkedHashMap<>();

    /** Takes the seeds' latest outcomes, and returns them with the earlier refusals that still count. */
    List<SeedOutcome> update(List<SeedOutcome> seeds, long now) {
        Map<String, Refusal> next = new LinkedHashMap<>();
        for (SeedOutcome seed : seeds) {
            String address = seed.result().address();
            Refusal earlier = byAddress.get(address);
            if (seed.kind().refused()) {
                next.put(address, new Refusal(seed, now));
            } else if (seed.kind().unanswered() && earlier != null && now - earlier.at() < KEEP_NANOS) {
                next.putIfAbsent(address, earlier);
            }
        }
        byAddress = next;
        if (next.isEmpty()) {
            return seeds;
        }
        return Stream.concat(next.values().stream().map(Refusal::outcome), seeds.stream())
                .distinct()
                .toList();
    }
}
