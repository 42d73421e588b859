package dev.hearsay.node.arrival;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.api.internal.BootstrapWaits;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.membership.OwnLineage;
import dev.hearsay.node.arrival.Status.Kind;
import dev.hearsay.node.arrival.Status.Outlook;
import dev.hearsay.node.feature.Checkup;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.join.Joins;
import dev.hearsay.node.join.SeedOutcome;
import dev.hearsay.node.partition.NodePartitions;
import dev.hearsay.node.presence.SilentMembers;
import dev.hearsay.node.request.Requests;
import dev.hearsay.node.runtime.Endpoints;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.state.NodeSharedState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs a {@link Search} while the member is arriving, and answers other newcomers. On the loop, unless stated otherwise. */
public final class NodeArrival implements Feature, BootstrapWaits.Target {
    private final FeatureContext context;
    private final Joins joins;
    private @Nullable Search search;
    private @Nullable HeldQuestions questions;
    private volatile @Nullable Decision decision;
    private volatile boolean runsWithoutName;
    volatile BootstrapWaits waits = BootstrapWaits.DEFAULT;

    /** A member that searches again does not repeat its waits. */
    long firstSearchAt;

    /** The seeds that a bootstrap from state files has done without, until they return. */
    private final List<SeedOutcome> notBack = new ArrayList<>();

    private record Decision(Evidence known, Readiness readiness) {}

    /** Starts nothing. Any thread. */
    public NodeArrival(FeatureContext context, Joins joins) {
        this.context = context;
        this.joins = joins;
    }

    /** Registers the handlers that tell newcomers this member's status. Any thread. */
    public static void answer(FeatureContext context, Requests requests) {
        requests.register(
                Status.REQUEST,
                request -> context.feature(NodeArrival.class).questions().onQuestion(request));
    }

    private HeldQuestions questions() {
        if (questions == null) {
            questions = new HeldQuestions(context, this::ownStatus);
        }
        return questions;
    }

    private Status ownStatus() {
        return new Status(
                status(),
                context.loop().snapshot().live(),
                context.setup().state().maxEntries(),
                context.setup().state().maxBytes(),
                search != null && !search.over && context.lifecycle().isSearching()
                        ? search.outlook()
                        : Outlook.ADVANCING,
                isBlank(),
                Bytes.EMPTY);
    }

    private boolean isBlank() {
        NodeSharedState state = context.started(NodeSharedState.class);
        return state != null && state.entries().isEmpty() && state.core().horizon() == 0;
    }

    private Kind status() {
        Phase phase = context.lifecycle().phase();
        if (phase.departing()) {
            // During its drain period a member still serves, and may be the only one with the data.
            boolean serves = phase == Phase.DRAINING
                    && context.lifecycle().hasArrived()
                    && !context.callbacks().work().isClosed();
            return serves ? Kind.READY : Kind.UNKNOWN;
        }
        if (phase.arriving()) {
            return search == null || search.over ? Kind.JOINING : search.status();
        }
        // An application holds its partitions until it has given the node its seeds.
        NodePartitions partitions = context.started(NodePartitions.class);
        return !context.lifecycle().hasSearched() && partitions != null && partitions.isHeld()
                ? Kind.JOINING
                : Kind.READY;
    }

    /** Begins or advances the search, because something that it depends on has changed. */
    public void step() {
        if (context.lifecycle().isSearching() && (search == null || search.over)) {
            firstSearchAt = search == null ? context.loop().nanoTime() : firstSearchAt;
            search = new Search(context, this);
        }
        if (search != null) {
            search.step();
        }
    }

    /** Takes the evidence and the decision of each step of the search. */
    void onStep(Evidence known, Readiness readiness) {
        // Members without files that start together take a cluster's id only after this step.
        OwnLineage lineage = context.feature(NodeSharedState.class).lineage();
        if (readiness.step() == Readiness.Step.BOOTSTRAP
                && !lineage.stored().ids().isEmpty()
                && !isBlank()) {
            notBack.clear();
            joins.outcomes().stream().filter(seed -> !seed.hasAnswered()).forEach(notBack::add);
        }
        decision = context.lifecycle().isSearching() ? new Decision(known, readiness) : null;
        onTurnEnd();
    }

    /** Any turn may bring the first entry, and a founder must not go on believing that there is none. */
    @Override
    public void onTurnEnd() {
        if (questions != null) {
            questions.onStep();
        }
    }

    /**
     * Returns what the member waits for, and what ends that wait; empty if it only needs time. The text continues the
     * summary of the life cycle's obstacle, or else a sentence which says that the member looks for its cluster. Any thread.
     *
     * @param withHosts whether the reader may learn names and addresses
     */
    public String explainWait(boolean withHosts) {
        Decision last = decision;
        return last == null ? "" : last.readiness.explain(last.known, withHosts);
    }

    @Override
    public void waits(BootstrapWaits next) {
        waits = next;
    }

    /**
     * Keeps a member that knows of no others unready for 3 s, or for the given time if that is shorter. The first member of
     * a cluster often has no seeds, and after a restart only its cluster's calls tell it of the data. No cluster calls a
     * member on loopback, or one whose snapshot says that it was alone. Any thread.
     */
    public void listenForCluster(Duration atMost) {
        NodeLifecycle lifecycle = context.lifecycle();
        if (!lifecycle.hasSearched()
                && lifecycle.bootstrap() != Bootstrap.ALWAYS
                && !lifecycle.remembered().wasAlone()
                && !isOnLoopback(context.loop())) {
            waits(BootstrapWaits.listening(
                    Duration.ofNanos(Math.min(BootstrapRule.QUIET_NANOS, TimeUnit.NANOSECONDS.convert(atMost)))));
            lifecycle.hold().close();
        }
    }

    static boolean isOnLoopback(NodeLoop loop) {
        return Endpoints.toIp(loop.snapshot().self().address().ip()).isLoopbackAddress();
    }

    @Override
    public void examine(Checkup checkup) {
        // An unknown name has no address to return at, and DNS may have dropped an address.
        List<String> unanswered = joins.outcomes().stream()
                .filter(seed -> !seed.hasAnswered())
                .map(SeedOutcome::label)
                .toList();
        notBack.removeIf(seed -> !unanswered.contains(seed.label()));
        if (!notBack.isEmpty()) {
            checkup.note(
                    "seeds_not_back",
                    "it has bootstrapped from state files without these seeds, which may have newer data: "
                            + BootstrapRule.some(
                                    notBack.stream().map(SeedOutcome::label).toList()),
                    SilentMembers.ifStopped("start it with its state file, or remove it from the seeds"));
        }
    }

    /** Leaves it to the caller to stop a member that has lost its name to another process. Any thread. */
    public void keepRunningWithoutName() {
        runsWithoutName = true;
    }

    /** Returns whether the loss of its name stops the member. One that is not ready does no harm, and may yet get the name. */
    public boolean stopsWithoutName() {
        return !runsWithoutName && context.lifecycle().hasArrived();
    }

    public Joins joins() {
        return joins;
    }

    /** Returns whether the member was meant to join a cluster and has not: it never became ready, or alone beside closed ports. */
    public boolean hasMissedCluster() {
        return !context.lifecycle().hasArrived()
                || (context.lifecycle().hasBootstrappedUnasked() && joins.hasMissedCluster());
    }

    @Override
    public void onEvents(List<Event> events) {
        if (search != null && !search.over) {
            search.onEvents(events);
        }
        for (Event event : events) {
            if (event instanceof Event.MemberJoined back) {
                notBack.removeIf(
                        seed -> seed.key().equals(back.member().address().toString()));
            }
        }
    }
}
