package dev.hearsay.node.shutdown;

import dev.hearsay.api.ShutdownReport;
import dev.hearsay.core.Event;
import dev.hearsay.core.membership.Member;
import dev.hearsay.node.arrival.NodeArrival;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.Loss;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.presence.SilentMembers;
import dev.hearsay.node.state.NodeSharedState;
import dev.hearsay.wire.Trailer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports what this member's shutdown loses, and counts the losses that other members announce. On the loop. */
public final class Losses implements Feature {
    private static final Logger log = LoggerFactory.getLogger(NodeShutdown.class);

    private final FeatureContext context;
    /** The listed members whose loss has been counted. */
    private final Set<String> counted = new HashSet<>();

    private final AtomicLong incompleteShutdowns = new AtomicLong();
    private volatile @Nullable Report report;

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

    public Losses(FeatureContext context) {
        this.context = context;
    }

    /** Any thread. */
    Optional<ShutdownReport> report() {
        return Optional.ofNullable(report);
    }

    /** Makes the report, and logs a loss. */
    void conclude(Succession outcome, ToIntFunction<Loss> lost) {
        NodeSharedState state = context.feature(NodeSharedState.class);
        boolean stored = state.isStored();
        int writes = lost.applyAsInt(Loss.WRITES);
        int entries = lost.applyAsInt(Loss.ENTRIES);
        int states = lost.applyAsInt(Loss.PARTITION_STATES);
        int tasks = context.callbacks().work().abandonedTasks();
        report = new Report(
                outcome == Succession.LOST, outcome == Succession.LAST_MEMBER, writes, entries, states, tasks);
        if (outcome == Succession.LOST) {
            logLoss();
            logWhyNotLast();
        } else if (stored && writes > 0 && outcome == Succession.DONE) {
            log.warn(
                    "member '{}' stops with writes that may be only in its state file. They reach the cluster if a member starts with that file and joins (writes: {})",
                    context.name(),
                    writes);
        } else if (!stored && entries > 0 && state.hasStore()) {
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
    void recount(int states) {
        Report before = report;
        if (before != null && states > 0) {
            boolean last = before.lastMember;
            report = new Report(
                    !last, last, before.unconfirmedWrites, before.entriesNotHandedOver, states, before.abandonedTasks);
            if (!last && !before.lostData) {
                logLoss();
            }
        }
    }

    private void logLoss() {
        boolean stored = context.feature(NodeSharedState.class).isStored();
        log.error(
                "member '{}' has failed to hand over its data, so whatever only this member had is lost ({}). {}Check that a ready member is reachable and has room, or raise the shutdown timeout",
                context.name(),
                report,
                stored
                        ? "Its shared state returns if a member starts with its state file and joins the cluster. "
                        : "");
    }

    private void logWhyNotLast() {
        List<String> members = context.feature(NodePresence.class).absentees();
        String seeds = context.feature(NodeArrival.class).joins().rounds().unjoined();
        if (!members.isEmpty()) {
            log.info(
                    "member '{}' does not count as the last member, because {} may still run. Before you stop a whole cluster, {}",
                    context.name(),
                    members.toString().replaceAll("\\p{Cc}+", " "),
                    SilentMembers.ifStopped("run 'hearsay force-leave NAME'"));
        } else if (!seeds.isEmpty()) {
            log.info(
                    "member '{}' does not count as the last member, because its seeds lead to members that it has not joined: {}",
                    context.name(),
                    seeds.replaceAll("\\p{Cc}+", " "));
        }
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
