package dev.hearsay.node.shutdown;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.node.arrival.NodeArrival;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.ReservedMaps;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.presence.Presence;
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.state.NodeSharedState;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Trailer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a successor for the shared state of a member that stops. On the loop.
 *
 * <p>The core offers the state to the members that it lists. If that does not succeed at once, this class asks the seeds
 * for further members, and dials the listed ones to find those whose process has ended.
 *
 * <p>Another member counts as stopped only on evidence: that member has said so, or {@linkplain #hasEnded its process has
 * ended}. A silent member may be hung or cut off, so the handoff waits for that member, and then reports a loss.
 */
final class Handoff {
    /** How long a new member waits for its join. A silent seed takes 10 s, but a failing seed source never answers. */
    private static final long JOIN_NANOS = 15_000_000_000L;

    /** How long a member without data waits for a seed's reply, to learn who must get its leave message. A guess. */
    private static final long REPLY_NANOS = 1_000_000_000;

    /** How long the core tries before the search begins: many round trips on a LAN. */
    private static final long SEARCH_AFTER_NANOS = 50_000_000;

    /** How long the seeds may take: enough for two lost attempts to connect. */
    private static final long SEEDS_NANOS = 4_000_000_000L;

    /** How long others have to say that they are stopping too, and how often a member is dialed. */
    private static final long NOTICE_NANOS = 1_000_000_000;

    /** How often a member that refuses connections is probed again, because the detector can skip a probe. A guess. */
    private static final long PROBE_NANOS = 300_000_000;

    private static final int MAX_DIALS = 8;

    private final FeatureContext context;
    private final NodeLoop loop;
    private final NodeShutdown shutdown;
    private final NodePresence presence;
    private final Runnable onProgress;
    private final Set<Candidate> offered = new HashSet<>();

    private long began;
    private boolean graceful;
    /** Whether this member may have the only copy of some writes: its own, or those that it has just taken over. */
    private boolean needed;

    private boolean skipped;
    private boolean attempted;
    private boolean offering;
    private @Nullable CompletableFuture<Void> seedsAsked;
    private CompletableFuture<Void> absenteesPassedOn = CompletableFuture.completedFuture(null);
    /** When the last attempt began or ended. */
    private long attemptAt;

    private record Candidate(String name, int id) {
        Candidate(ClusterMember member) {
            this(member.name(), member.processId());
        }
    }

    Handoff(FeatureContext context, NodeShutdown shutdown, Runnable onProgress) {
        this.context = context;
        this.loop = context.loop();
        this.shutdown = shutdown;
        this.presence = context.feature(NodePresence.class);
        this.onProgress = onProgress;
    }

    /** A plain close hands off only if data is at risk, and does not wait for stopped members to return. */
    void begin(boolean gracefully) {
        began = loop.nanoTime();
        graceful = gracefully;
        needed = unconfirmedWrites() > 0 || readAt(SharedState::hasInheritedRecently);
        skipped = !graceful && !mayLoseData();
        if (!skipped) {
            context.lifecycle().depart(Phase.HANDING_OFF);
            loop.turn((node, now, out) -> node.state().prepareHandoff());
            absenteesPassedOn = presence.beginStop();
            presence.onRefusal(
                    member -> loop.turn((node, now, out) -> node.state().passOverHeir(member, now, out)));
        }
    }

    /** Silent members may be the other side of a split, and lack even the writes that this side has confirmed. */
    private boolean mayLoseData() {
        return needed
                || context.feature(Losses.class).lostStates() > 0
                || (hasData() && !silentMembers().isEmpty());
    }

    /** Does what is due, and returns whether the handoff is over. The caller polls, and has the deadline. */
    boolean advance() {
        return advanceState() && absenteesPassedOn.isDone();
    }

    private boolean advanceState() {
        long now = loop.nanoTime();
        if (skipped) {
            return true;
        }
        if (!attempted) {
            if (!awaitsJoin(now - began)) {
                offer();
            }
            return false;
        }
        boolean handedOff = !offering && (hasSuccessor() || !hasData());
        if (!handedOff && seekSuccessor(now)) {
            return false;
        }
        if ((handedOff && context.feature(Losses.class).lostStates() == 0) || othersHaveStopped()) {
            return true;
        }
        // Data that nobody takes is no loss if the whole cluster stops, and the others' signals may be late.
        shutdown.announce(Trailer.DRAINING);
        findEndedProcesses(now);
        return now - attemptAt >= NOTICE_NANOS;
    }

    /** Returns whether a successor may still be found. */
    private boolean seekSuccessor(long now) {
        if (offering && (now - attemptAt < SEARCH_AFTER_NANOS || isTransferring())) {
            return true;
        }
        if (seedsAsked == null) {
            seedsAsked = context.askSeeds(SEEDS_NANOS);
        }
        findEndedProcesses(now);
        List<Candidate> responsive = responsive();
        offered.retainAll(new HashSet<>(responsive));
        if (!offering && !offered.containsAll(responsive)) {
            offer();
            return true;
        }
        return !seedsAsked.isDone() || (offering ? graceful || !othersHaveStopped() : awaitsSilentMember());
    }

    private boolean awaitsSilentMember() {
        return needed
                && !context.feature(NodeSharedState.class).isStored()
                && !silentMembers().isEmpty();
    }

    /** Returns the names of the members that do not answer and may still run. */
    List<String> silentMembers() {
        return presence.absentees();
    }

    private boolean awaitsJoin(long waited) {
        if (!hasData()) {
            return waited < REPLY_NANOS && context.feature(NodeArrival.class).awaitsFirstReply();
        }
        // The members that a newcomer has met so far may be leaving too.
        return waited < JOIN_NANOS && !context.lifecycle().hasArrived() && context.joining();
    }

    private void offer() {
        attempted = true;
        offering = true;
        attemptAt = loop.nanoTime();
        // An offer of nothing does not count, because entries may still arrive.
        if (hasData()) {
            offered.addAll(responsive());
        }
        context.feature(NodeSharedState.class).handOff(Long.MAX_VALUE, () -> {
            offering = false;
            attemptAt = loop.nanoTime();
            onProgress.run();
        });
    }

    private void findEndedProcesses(long now) {
        // A member that has just refused the offer may close before the news of its stop has spread.
        boolean awaitsNotice = !offering && now - attemptAt < NOTICE_NANOS;
        long pause = awaitsNotice ? PROBE_NANOS : NOTICE_NANOS;
        List<String> names = candidates().map(ClusterMember::name).toList();
        names.stream().filter(presence::refuses).forEach(name -> presence.dial(name, PROBE_NANOS));
        names.stream()
                .filter(name -> !presence.refuses(name))
                .limit(MAX_DIALS)
                .forEach(name -> presence.dial(name, pause));
        presence.unlistedAbsentees().forEach(name -> presence.dial(name, pause));
    }

    /** Returns the other members that share state and may stay, including failed ones that may only be cut off. */
    private Stream<ClusterMember> candidates() {
        return context.members().all().stream().filter(this::isCandidate);
    }

    private boolean isCandidate(ClusterMember member) {
        return !member.name().equals(context.name())
                && member.capabilities().contains(Capability.STATE)
                && member.status() != Status.LEAVING
                && member.status() != Status.LEFT
                && !hasEnded(member);
    }

    private boolean hasEnded(ClusterMember member) {
        return presence.of(member.name()) == Presence.ENDED || presence.isReplaced(member.name());
    }

    private static boolean isSilent(ClusterMember candidate) {
        return candidate.status() != Status.ALIVE && !candidate.damped();
    }

    private List<Candidate> responsive() {
        return candidates()
                .filter(member -> !isSilent(member))
                .map(Candidate::new)
                .toList();
    }

    /** Returns whether the cluster ends with this member. */
    boolean othersHaveStopped() {
        // The first other member usually decides, so members are converted one by one.
        return loop.snapshot().members().stream().map(ApiConversion::toApi).allMatch(this::hasStopped)
                && presence.unlistedAbsentees().isEmpty();
    }

    private boolean hasStopped(ClusterMember member) {
        if (member.restarting() && member.capabilities().contains(Capability.STATE)) {
            // Agents announce a restart at any SIGTERM, also when their whole cluster is stopped.
            return shutdown.restarts() && unconfirmedWrites() == 0;
        }
        return !isCandidate(member) || (member.status().live() && isStopping(member));
    }

    /**
     * A member that drains or gives its partitions away can still be listed as alive. A draining member accepts shared
     * state, and so does not excuse a failed handoff.
     */
    private boolean isStopping(ClusterMember member) {
        return member.tags().containsKey(Partitions.LEAVING_TAG)
                || ((Trailer.shutdown(member.meta()) & Trailer.STOPPING) != 0 && (hasSuccessor() || !hasData()));
    }

    private boolean hasSuccessor() {
        return read(SharedState::hasHeir);
    }

    boolean isTransferring() {
        return read(SharedState::isTransferringToHeir);
    }

    int unconfirmedWrites() {
        return hasSuccessor() ? 0 : read(SharedState::unconfirmedWrites);
    }

    /** Returns how many values the shared state has, if the member has looked for a successor in vain. */
    int entriesNotHandedOver() {
        if (hasSuccessor() || (!attempted && unconfirmedWrites() == 0)) {
            return 0;
        }
        long millis = context.poolMillis();
        return read(state -> (int) state.entries().values().stream()
                .filter(entry -> StateKind.isData(entry.id().kind()) && entry.holds(millis))
                .filter(entry -> !ReservedMaps.contains(entry.id()))
                .count());
    }

    private boolean hasData() {
        return read(state -> state.entries().values().stream()
                .anyMatch(entry -> StateKind.isData(entry.id().kind())));
    }

    private <T> T read(Function<SharedState, T> question) {
        return readAt((state, now) -> question.apply(state));
    }

    private <T> T readAt(BiFunction<SharedState, Long, T> question) {
        List<T> answer = new ArrayList<>(1);
        loop.turn((node, now, out) -> answer.add(question.apply(node.state(), now)));
        return answer.get(0);
    }
}
