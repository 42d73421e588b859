package dev.hearsay.node.log;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Lifecycle;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.core.Event;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.text.ControlCharacters;
import dev.hearsay.node.text.HostPort;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the ordinary life of a member. The driver over sockets starts this feature. The simulator does not, because a run
 * may have thousands of members, and has its trace instead.
 */
public final class ActivityLog implements Feature {
    /** A lease that ends sooner is a lock around a short task, of which there may be thousands. */
    private static final long LEADERSHIP_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int LEASES_PER_MINUTE = 10;
    private static final int SEEDS_NAMED = 10;

    private static final Logger log = LoggerFactory.getLogger(ActivityLog.class);

    private final FeatureContext context;
    private final MemberLog members;
    private final FailedCallLog calls;
    private final LineQuota leases;
    private volatile String transport = "";

    /** The seeds that were logged last; null before the start is logged. */
    private volatile @Nullable String loggedSeeds;

    public ActivityLog(FeatureContext context) {
        this.context = context;
        this.members = new MemberLog(context.loop());
        this.calls = new FailedCallLog(context.name(), context.loop());
        this.leases = new LineQuota(
                context.loop(),
                LEASES_PER_MINUTE,
                (kind, count) ->
                        log.info("member '{}' has acquired {} more leases in the last minute", context.name(), count));
    }

    /** Begins to log, before the member starts. The driver describes its transport and encryption for the first line. */
    public void begin(String transportAndEncryption) {
        transport = transportAndEncryption;
        context.promises().reportFailuresTo(calls::onFailure);
        context.lifecycle().observe(this::onPhase);
    }

    /** Logs the start when the builder passes its seeds, even none, and afterwards each change of the seeds. Any thread. */
    public static void onSeeds(FeatureContext context, Seeds seeds, List<? extends SeedSource> sources) {
        ActivityLog started = context.started(ActivityLog.class);
        if (started != null) {
            started.logSeeds(
                    requireNonNull(seeds, "seeds is null").addresses(), requireNonNull(sources, "sources is null"));
        }
    }

    private void logSeeds(List<String> addresses, List<? extends SeedSource> sources) {
        List<?> all = Stream.concat(sources.stream(), addresses.stream()).toList();
        String seeds = all.size() <= SEEDS_NAMED
                ? all.toString()
                : all.subList(0, SEEDS_NAMED) + " and " + (all.size() - SEEDS_NAMED) + " more";
        if (loggedSeeds == null) {
            // Spring and the agent pass their seeds later.
            logStart(all.isEmpty() ? "" : "seeds: " + seeds + "; ");
        } else if (!seeds.equals(loggedSeeds)) {
            log.info("member '{}' has the seeds {}", context.name(), seeds);
        }
        loggedSeeds = seeds;
    }

    private void logStart(String seeds) {
        ClusterMember self = context.members().self();
        String label = new String(context.loop().wire().label().toArray(), StandardCharsets.UTF_8);
        log.info(
                "member '{}' has started at {} ({}label: {}; {})",
                context.name(),
                HostPort.of(self.address()),
                seeds,
                label.isEmpty() ? "none" : "'" + label + "'",
                transport);
        // Serf logs its own join too, and scripts wait for that line.
        MemberLog.write(new MemberEvent(MemberEvent.Kind.JOINED, self, ""));
    }

    private void onPhase(Lifecycle.Phase phase) {
        log.info(
                "member '{}' {}",
                context.name(),
                switch (phase) {
                    case SEARCHING -> "is looking for its cluster";
                    case FETCHING -> "is fetching the cluster's state";
                    case READY ->
                        "is ready, and has "
                                + (context.lifecycle().founded() ? "bootstrapped a new" : "joined a running")
                                + " cluster (live members: "
                                + context.loop().snapshot().live() + ")"
                                + (context.lifecycle().awaitsVote()
                                        ? ". As a voter, it must still wait until it may vote"
                                        : "");
                    case DRAINING -> "is draining";
                    case HANDING_OFF -> "is handing off its data";
                    case GONE -> "has stopped";
                });
    }

    /** On the loop: logs a lease that this member keeps for a while, and later its end. */
    public void onGranted(Lease lease) {
        if (log.isInfoEnabled()) {
            context.loop().schedule(() -> logIfHeld(lease), LEADERSHIP_NANOS);
        }
    }

    private void logIfHeld(Lease lease) {
        if (lease.isHeld() && leases.admits("lease")) {
            String text = ControlCharacters.escape(lease.toString());
            log.info("member '{}' holds the {}", context.name(), text);
            var _ = Promises.outcome(lease.ended())
                    .thenRun(() -> log.info("member '{}' no longer holds the {}", context.name(), text));
        }
    }

    @Override
    public void onEvents(List<Event> events) {
        for (Event event : events) {
            if (event instanceof Event.MemberEvent change) {
                members.onEvent(change);
            }
        }
    }

    @Override
    public CompletableFuture<Void> stop() {
        members.summarize();
        calls.summarize();
        leases.summarize();
        return Feature.super.stop();
    }
}
