package dev.hearsay.node.shutdown;

import dev.hearsay.api.ShutdownReport;
import dev.hearsay.core.Event;
import dev.hearsay.core.membership.Member;
import dev.hearsay.node.arrival.NodeArrival;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.HandsOver;
import dev.hearsay.node.state.NodeSharedState;
import dev.hearsay.wire.Trailer;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts and reports what this member's shutdown loses, and counts the losses that other members announce. On the loop. */
public final class Losses implements Feature {
    private static final Logger log = LoggerFactory.getLogger(NodeShutdown.class);

    private final FeatureContext context;
    private final NodeShutdown shutdown;
    /** The listed members whose loss has been counted. */
    private final Set<String> counted = new HashSet<>();

    private final AtomicLong incompleteShutdowns = new AtomicLong();
    private volatile @Nullable ShutdownReport report;
    private @Nullable Long discardedBefore;

    private record Report(
            boolean lostData,
            boolean lastMember,
            int unconfirmedWrites,
            int entriesNotHandedOver,
            int lostPartitionStates,
            int abandonedTasks)
            implements ShutdownReport {
        @Override
        public String toString() {
            return "unconfirmed writes: " + unconfirmedWrites + ", entries not handed over: " + entriesNotHandedOver
                    + ", lost partition states: " + lostPartitionStates + ", abandoned tasks: " + abandonedTasks;
        }
    }

    public Losses(FeatureContext context, NodeShutdown shutdown) {
        this.context = context;
        this.shutdown = shutdown;
    }

    /** Any thread. */
    Optional<ShutdownReport> report() {
        return Optional.ofNullable(report);
    }

    void onHandoverBegun() {
        if (discardedBefore == null) {
            discardedBefore = discarded();
        }
    }

    private long discarded() {
        return shutdown.features().mapToLong(HandsOver::discardedStates).sum();
    }

    /** Stops waiting for the work, and warns of it. */
    void abandon(RunningWork.Snapshot work, long elapsedNanos) {
        Map<RunningWork.Kind, Integer> counts = new EnumMap<>(RunningWork.Kind.class);
        for (RunningWork.Kind kind : work.abandon()) {
            counts.merge(kind, 1, Integer::sum);
        }
        if (!counts.isEmpty()) {
            log.warn(
                    "member '{}' has run out of time to leave after {} ms, and abandons {}. Shorten that work, or raise the shutdown timeout",
                    context.name(),
                    elapsedNanos / 1_000_000,
                    counts.entrySet().stream()
                            .map(each -> each.getValue() + " "
                                    + each.getKey().name().toLowerCase(Locale.ROOT) + (each.getValue() == 1 ? "" : "s"))
                            .collect(Collectors.joining(", ")));
        }
    }

    /** Adds up what the steps have lost, and tells the log and the other members of a loss. */
    void conclude(Handoff handoff) {
        onHandoverBegun();
        int abandonedTasks = context.callbacks().work().abandonedTasks();
        int writes = handoff.unconfirmedWrites();
        int entries = handoff.entriesNotHandedOver();
        int states = lostStates();
        boolean stored = context.feature(NodeSharedState.class).isStored();
        boolean last = handoff.othersHaveStopped()
                && !context.feature(NodeArrival.class).hasMissedCluster();
        // Members that are listed as failed may be running, and lack what this member has from others.
        boolean lostState = (!stored && (writes > 0 || entries > 0))
                || shutdown.features().anyMatch(feature -> feature.hasLostData(writes == 0));
        Report outcome = new Report(!last && (lostState || states > 0), last, writes, entries, states, abandonedTasks);
        report = outcome;
        if (outcome.lostData) {
            logLoss(outcome);
            logSilent(handoff.silentMembers());
            shutdown.announce(Trailer.LOST_DATA);
        } else if (stored && writes > 0 && !last) {
            log.warn(
                    "member '{}' stops while {} own writes are unconfirmed. Its state file keeps them, and they spread when it returns",
                    context.name(),
                    writes);
        } else if (!stored
                && entries > 0
                && context.feature(NodeSharedState.class).hasStore()) {
            log.warn(
                    "member '{}' leaves with the only copy of the shared state: no member stays, and its state file is failing or gone. What the file lacks is lost, unless another member has stored it",
                    context.name());
        } else if (!stored && entries > 0) {
            log.warn(
                    "member '{}' leaves with the only copy of the shared state: no member stays, and it has no state file. The state is lost, unless another member has stored it (entries: {})",
                    context.name(),
                    entries);
        }
    }

    /** Any thread: updates the report, because the last {@code onRelease} calls deliver or discard further states. */
    public void recount() {
        ShutdownReport before = report;
        int states = lostStates();
        if (before != null && states > 0) {
            Report outcome = new Report(
                    !before.lastMember(),
                    before.lastMember(),
                    before.unconfirmedWrites(),
                    before.entriesNotHandedOver(),
                    states,
                    before.abandonedTasks());
            report = outcome;
            if (outcome.lostData && !before.lostData()) {
                logLoss(outcome);
            }
        }
    }

    private void logLoss(Report outcome) {
        log.error(
                "member '{}' has failed to hand over its data, so whatever only this member had is lost ({}). Check that a ready member is reachable and has room, or raise the shutdown timeout",
                context.name(),
                outcome);
    }

    private void logSilent(List<String> members) {
        if (!members.isEmpty()) {
            log.info(
                    "member '{}' does not count as the last member, because {} may still run. Run 'hearsay force-leave NAME' for crashed members before you stop a whole cluster",
                    context.name(),
                    members.toString().replaceAll("\\p{Cc}+", " "));
        }
    }

    int lostStates() {
        return discardedBefore == null
                ? 0
                : (int) (discarded() - discardedBefore)
                        + shutdown.features()
                                .mapToInt(HandsOver::unsettledStates)
                                .sum();
    }

    @Override
    public void onEvents(List<Event> events) {
        for (Event event : events) {
            if (event instanceof Event.MemberEvent about && !context.setup().bare()) {
                Member member = about.member();
                if (event instanceof Event.MemberReaped || (Trailer.shutdown(member.meta()) & Trailer.LOST_DATA) == 0) {
                    counted.remove(member.name());
                } else if (member.claimed().live()
                        && !member.name().equals(context.name())
                        && counted.add(member.name())) {
                    incompleteShutdowns.incrementAndGet();
                    log.warn("member '{}' has lost data at its shutdown: see that member's log", member.name());
                }
            }
        }
    }

    @Override
    public void addFigures(Map<String, Object> figures) {
        figures.put("hearsay.shutdowns_incomplete", incompleteShutdowns.get());
    }
}
