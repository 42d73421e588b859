package dev.hearsay.node.join;

import dev.hearsay.core.Address;
import dev.hearsay.core.Prng;
import dev.hearsay.node.runtime.NodeLoop;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Retries a seed quickly after its member has left or failed. A sole seed knows nobody after a restart, and the next
 * regular round may be a minute away. Its name is looked up each time, as the address may have a new owner. On the loop.
 *
 * <p>While no seed runs, a seed that returns cannot find the cluster. So the retries then go to all seeds, and do not end.
 */
final class DepartedSeeds {
    /** A guess at how long a restart takes. */
    private static final long WINDOW_NANOS = Duration.ofMinutes(2).toNanos();

    /** The mean time between the attempts of the whole cluster, whatever its size. */
    private static final long PACE_NANOS = Duration.ofMillis(400).toNanos();

    private final NodeLoop loop;
    private final Prng random;
    private final RetryJoin search;

    /** The seeds whose next attempt is scheduled. An attempt under way does not count, as it may hang until its timeout. */
    private final Set<String> scheduled = new TreeSet<>();

    DepartedSeeds(NodeLoop loop, RetryJoin search) {
        this.loop = loop;
        this.search = search;
        this.random = new Prng(Prng.mix(~loop.snapshot().self().name().hashCode()));
    }

    /** Begins the retries if the last round has listed the address. */
    void onDeparted(Address address, List<SeedOutcome> lastRound) {
        String text = address.toString();
        boolean wasLastSeed =
                lastRound.stream().anyMatch(each -> each.result().address().equals(text)) && search.noSeedRuns();
        for (SeedOutcome outcome : lastRound) {
            if (wasLastSeed || outcome.result().address().equals(text)) {
                schedule(outcome.result().seed(), text, loop.nanoTime());
            }
        }
    }

    private void schedule(String seed, String address, long since) {
        if (scheduled.add(seed)) {
            long mean = PACE_NANOS * Math.max(1, loop.snapshot().live());
            loop.schedule(
                    () -> retry(seed, address, since), PACE_NANOS + random.delayBelow(2 * (mean - PACE_NANOS) + 1));
        }
    }

    private void retry(String seed, String address, long since) {
        scheduled.remove(seed);
        search.retry(seed, outcomes -> {
            boolean missing = outcomes.stream()
                    .anyMatch(each -> (each.tried() || each.kind().unanswered())
                            && each.result().address().equals(address));
            boolean absent = !outcomes.isEmpty()
                    && outcomes.stream()
                            .allMatch(each ->
                                    each.kind().unanswered() || each.kind().refused());
            if ((missing && loop.nanoTime() - since < WINDOW_NANOS) || (absent && search.noSeedRuns())) {
                schedule(seed, address, since);
            }
        });
    }
}
