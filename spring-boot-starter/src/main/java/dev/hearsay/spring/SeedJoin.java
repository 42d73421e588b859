package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Seeds;
import dev.hearsay.wire.Capability;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Joins through the seeds, and holds the start until the catalog is there, so that the first call finds its instances. */
final class SeedJoin extends LifecycleStep {
    private static final Logger log = LoggerFactory.getLogger(SeedJoin.class);
    private static final String SEEDS = "hearsay.seeds";

    private final Cluster cluster;
    private final List<String> seeds;
    private final Duration timeout;

    SeedJoin(Cluster cluster, HearsayProperties properties) {
        super(JOIN);
        this.cluster = cluster;
        this.seeds = properties.seeds().stream()
                .map(String::strip)
                .filter(seed -> !seed.isEmpty())
                .toList();
        this.timeout = InvalidPropertyException.requireWait("hearsay.join-timeout", properties.joinTimeout());
        for (String seed : seeds) {
            if (seed.chars().allMatch(Character::isDigit)) {
                throw new InvalidPropertyException(SEEDS, "seed '" + seed + "' is a number. Write host or host:port");
            }
        }
    }

    @Override
    void onStart() {
        if (seeds.isEmpty()) {
            return;
        }
        // One seed's catalog is enough. A dead seed may take long to fail.
        CompletableFuture<Boolean> settled = cluster.state().caughtUp().thenApply(done -> true);
        try {
            cluster.seeds(new Seeds(seeds, Seeds.WHILE_ALONE, false, result -> {
                if (!catalogExpected()) {
                    settled.complete(true);
                }
            }));
        } catch (IllegalArgumentException e) {
            throw new InvalidPropertyException(SEEDS, e.getMessage());
        }
        if (!timeout.isZero()
                && !settled.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
                        .join()) {
            log.warn(
                    "No catalog from {} within {} ms (hearsay.join-timeout). The application starts and keeps asking",
                    seeds,
                    timeout.toMillis());
        }
    }

    private boolean catalogExpected() {
        return sharesState(cluster.self())
                && cluster.members().stream().filter(SeedJoin::sharesState).count() > 1;
    }

    private static boolean sharesState(ClusterMember member) {
        return member.status().live() && member.capabilities().contains(Capability.STATE);
    }

    @Override
    void onStop() {
        // The node leaves when its bean is destroyed, after all beans that use it.
    }
}
