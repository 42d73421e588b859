package dev.hearsay.node.shutdown;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.core.dissemination.Gossip;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.exchange.StateHandoff;
import dev.hearsay.node.arrival.NodeArrival;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.Loss;
import dev.hearsay.node.feature.ReservedMaps;
import dev.hearsay.node.feature.Step;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.presence.Presence;
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.shutdown.StopEvidence.Data;
import dev.hearsay.node.shutdown.StopEvidence.Offer;
import dev.hearsay.node.state.NodeSharedState;
import dev.hearsay.wire.Capability;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gathers the {@link StopEvidence} for the handoff of shared state, and does what {@link Succession} decides. The
 * core's {@link StateHandoff} chooses the successor. On the loop.
 */
final class StateHandoffStep {
    /** How long the seeds may take: enough for two lost attempts to connect. */
    private static final long SEEDS_NANOS = 4_000_000_000L;

    /** How often a member that refuses connections is probed again, because the detector can skip a probe. A guess. */
    private static final long PROBE_NANOS = 300_000_000;

    private static final int MAX_DIALS = 8;

    private final FeatureContext context;
    private final NodeLoop loop;
    private final Intent intent;
    private final Sequence sequence;
    private final Runnable announceStop;
    private final NodeArrival arrival;
    private final NodePresence presence;
    private final NodeSharedState state;
    private final StateHandoff core;
    private Offer offer = Offer.NOT_MADE;
    private long since;
    private @Nullable CompletableFuture<Void> seedsAsked;

    StateHandoffStep(FeatureContext context, Intent intent, Sequence sequence, Runnable announceStop) {
        this.context = context;
        this.loop = context.loop();
        this.intent = intent;
        this.sequence = sequence;
        this.announceStop = announceStop;
        this.arrival = context.feature(NodeArrival.class);
        this.presence = context.feature(NodePresence.class);
        this.state = context.feature(NodeSharedState.class);
        this.core = state.handoff();
        this.since = loop.nanoTime();
    }

    Step begin() {
        context.lifecycle().depart(Phase.HANDING_OFF);
        core.prepare();
        presence.beginStop(member -> loop.turn((node, now, out) -> core.passOver(member, now, out)));
        return Step.until(this::advance)
                .lateIf(core::isTransferring)
                .losing(Loss.WRITES, core::unconfirmedWrites)
                .losing(Loss.ENTRIES, () -> Succession.leavesStateBehind(evidence()) ? (int) values().count() : 0);
    }

    private boolean advance() {
        Succession next = Succession.of(evidence());
        switch (next) {
            case OFFER -> offer();
            case SEARCH -> {
                if (seedsAsked == null) {
                    seedsAsked = context.askSeeds(SEEDS_NANOS);
                }
                dialOthers();
            }
            case ANNOUNCE -> {
                announceStop.run();
                dialOthers();
            }
            default -> {}
        }
        return next.isOutcome();
    }

    private void offer() {
        offer = Offer.UNANSWERED;
        since = loop.nanoTime();
        state.handOff(() -> {
            offer = Offer.ENDED;
            since = loop.nanoTime();
            sequence.wake();
        });
    }

    /** Finds the members whose process has ended. */
    private void dialOthers() {
        // A member that has just refused the offer may close before the news of its stop has spread.
        boolean awaitsNotice = offer == Offer.ENDED && loop.nanoTime() - since < Succession.NOTICE_NANOS;
        long pause = awaitsNotice ? PROBE_NANOS : Succession.NOTICE_NANOS;
        List<String> names = context.members().all().stream()
                .filter(this::mayStay)
                .map(ClusterMember::name)
                .toList();
        names.stream().filter(presence::refuses).forEach(name -> presence.dial(name, PROBE_NANOS));
        names.stream()
                .filter(name -> !presence.refuses(name))
                .limit(MAX_DIALS)
                .forEach(name -> presence.dial(name, pause));
        presence.unlistedAbsentees().forEach(name -> presence.dial(name, pause));
    }

    StopEvidence evidence() {
        boolean lostElsewhere = sequence.lost(Loss.PARTITION_STATES) > 0 || sequence.lost(Loss.MESSAGES) > 0;
        Data data = data();
        // The members that a newcomer has met so far may be leaving too.
        boolean joining = data == Data.NONE
                ? arrival.joins().awaitsFirstReply()
                : !context.lifecycle().hasArrived() && context.joining();
        boolean absent = !presence.absentees().isEmpty();
        return new StopEvidence(
                new StopEvidence.Own(intent.restarts || intent.restartSeconds > 0, data, lostElsewhere),
                new StopEvidence.Search(
                        core.isTransferring() ? Offer.TRANSFERRING : offer,
                        loop.nanoTime() - since,
                        joining,
                        seedsAsked != null && seedsAsked.isDone(),
                        offer == Offer.ENDED && core.hasNewCandidate()),
                new StopEvidence.Others(
                        statesOfOthers(),
                        absent,
                        absent && othersHaveEverything(),
                        arrival.hasMissedCluster()
                                || !arrival.joins().rounds().unjoined().isEmpty(),
                        areManyAlive()));
    }

    private boolean areManyAlive() {
        return loop.snapshot().members().stream()
                .filter(member -> member.state() == MemberState.ALIVE)
                .skip(Gossip.MAIL)
                .findAny()
                .isPresent();
    }

    /** A member that is stopping keeps nothing, and one that restarts may come back empty. So another one has to remain. */
    private boolean othersHaveEverything() {
        List<ClusterMember> staying = context.members().all().stream()
                .filter(member -> mayStay(member) && Presence.of(member) != Presence.STOPPING)
                .toList();
        return presence.unlistedAbsentees().isEmpty()
                && !staying.isEmpty()
                && staying.stream()
                        .allMatch(member -> !member.restarting() && core.wasEqualTo(member.name(), member.processId()));
    }

    private Data data() {
        if (core.hasReceipt() || !core.hasData()) {
            return Data.NONE;
        }
        if (hasOnlyReadItsFile()) {
            return Data.TRACES;
        }
        if (core.hasUnconfirmedWrites()) {
            return Data.UNCONFIRMED_WRITES;
        }
        return values().findAny().isPresent() ? Data.VALUES : Data.TRACES;
    }

    /** Nobody counts on the copies of such a process, and its stop leaves all data where it was before its start. */
    private boolean hasOnlyReadItsFile() {
        return state.isStored() && arrival.joins().hasMetNobody() && !core.wasGivenData();
    }

    private Stream<Entry> values() {
        long millis = context.poolMillis();
        return context.entries().values().stream()
                .filter(entry -> StateKind.isData(entry.id().kind()) && entry.holds(millis))
                .filter(entry -> !ReservedMaps.contains(entry.id()));
    }

    /**
     * Asks who could keep the data, which differs from who runs in two cases. A restart stays announced after its member
     * has failed or ended, and a damped member counts as silent, because it keeps failing.
     */
    private Set<Presence> statesOfOthers() {
        Set<Presence> states = EnumSet.noneOf(Presence.class);
        if (!presence.unlistedAbsentees().isEmpty()) {
            states.add(Presence.SILENT);
        }
        for (Member known : loop.snapshot().members()) {
            ClusterMember member = ApiConversion.toApi(known);
            if (member.restarting() && member.capabilities().contains(Capability.STATE)) {
                states.add(Presence.RESTARTING);
            } else if (mayStay(member) && !member.status().live()) {
                states.add(Presence.SILENT);
            } else if (mayStay(member) && !member.tags().containsKey(Partitions.LEAVING_TAG)) {
                states.add(Presence.of(member));
            }
            if (states.contains(Presence.RUNNING)) {
                // One such member decides, and there may be thousands.
                break;
            }
        }
        return states;
    }

    /** Returns whether another member shares state and may stay, even if it is listed as failed. */
    private boolean mayStay(ClusterMember member) {
        return !member.name().equals(context.name())
                && member.capabilities().contains(Capability.STATE)
                && member.status() != Status.LEAVING
                && presence.of(member.name()) != Presence.ENDED;
    }
}
