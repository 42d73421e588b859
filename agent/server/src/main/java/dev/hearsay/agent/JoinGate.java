package dev.hearsay.agent;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Pool;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.message.UnsupportedMemberException;
import dev.hearsay.node.condition.NodeConditions;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.text.Durations;
import dev.hearsay.wire.Capability;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether an agent knows enough to answer for the cluster. Every interface asks it, because clients keep their data after an
 * error but replace it after an empty answer. Thread-safe.
 *
 * <p>An agent that expects others is closed until it has caught up with a <em>settled</em> member: one that is not waiting itself. So two
 * empty newcomers do not mistake each other for the cluster. Only a waiting agent handles {@link #WAITING}. Libraries and older agents do
 * not, and count as settled.
 *
 * <p>The wait is bounded: the agent may be the first, and its seeds may become visible only once somebody is ready. Only a fetch of
 * state that makes progress extends it. An agent that opened alone closes again for its first fetch. One whose key is refused
 * keeps waiting, because it knows that there is a cluster. So does one whose seed source has never answered.
 */
final class JoinGate implements AutoCloseable {
    static final RequestType<byte[], byte[]> WAITING =
            RequestType.of("hearsay.joining").withTimeout(Duration.ofSeconds(2));

    /** A fetch without a new chunk for so long has stalled. A guess that leaves room to resume it several times. */
    static final Duration STALLED = Duration.ofSeconds(60);

    /** A settled member that is found late still gets this long to answer. A guess. */
    private static final Duration MIN_COMPARISON = Duration.ofSeconds(5);

    /** How long {@link #await} holds a request. Most joins end sooner, so their clients see no error. A guess. */
    private static final Duration HOLD = Duration.ofSeconds(2);

    /** The longest wait that {@link #awaitEnd} sits out: the default one. */
    private static final Duration LONGEST_HELD_WAIT = Duration.ofSeconds(15);

    /** The pause between two steps of the gate. A guess that adds little to a start. */
    private static final int POLL_MILLIS = 20;
    /** The pause between two rounds of asking for a settled member. A guess. */
    private static final long ASK_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    /** How many members one round asks. A guess. */
    private static final int ASKED_AT_ONCE = 3;

    private static final String WAITS = "the agent is still joining its cluster";
    private static final String LOCKED_OUT = "the cluster refuses this agent's key";
    private static final String FETCHES = "the agent is still fetching the shared state";
    private static final Logger LOG = LoggerFactory.getLogger(JoinGate.class);

    private final Cluster cluster;
    private final Duration wait;
    private final LongSupplier clock;
    private final CompletableFuture<Void> opened = new CompletableFuture<>();
    private final CompletableFuture<Void> firstSync = new CompletableFuture<>();
    private final Queue<ClusterMember> found = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("joining"));
    private volatile boolean fetching;
    private volatile long progressAt;

    // Only poll() uses these.
    private @Nullable CompletableFuture<Void> comparison;
    private long askAt;
    private long deadline;
    private boolean extended;

    /**
     * Makes a closed gate.
     *
     * @param wait how long to wait for a settled member
     * @param clock in nanoseconds
     */
    JoinGate(Cluster cluster, Duration wait, LongSupplier clock) {
        this.cluster = cluster;
        this.wait = wait;
        this.clock = clock;
    }

    /** Starts a gate. It is open at once if the agent expects nobody or the wait is zero. */
    static JoinGate start(Cluster cluster, boolean expectsOthers, Duration wait) {
        JoinGate gate = new JoinGate(cluster, wait, System::nanoTime);
        gate.begin(expectsOthers);
        if (!gate.opened.isDone()) {
            var unused = gate.timer.scheduleWithFixedDelay(gate::poll, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
        }
        return gate;
    }

    void begin(boolean expectsOthers) {
        askAt = clock.getAsLong();
        deadline = askAt + wait.toNanos();
        if (!wait.isZero() && sharesState(cluster.self())) {
            Cluster.Subscription progress = cluster.state().watch(new Progress());
            var unused = cluster.state().caughtUp().thenRun(() -> firstSync.complete(null));
            unused = firstSync.runAfterBoth(opened, progress::close);
        }
        if (!expectsOthers || wait.isZero()) {
            opened.complete(null);
        } else if (cluster.self().capabilities().contains(Capability.LINKS)) {
            Cluster.Subscription handler = cluster.onRequest(WAITING, request -> new byte[0]);
            var unused = opened.thenRun(handler::close);
        }
    }

    /** Returns why the agent cannot answer for the cluster yet; empty if it can. */
    String reason() {
        if (opened.isDone() && firstSync.isDone()) {
            return "";
        }
        return isFetchProgressing() ? FETCHES : opened.isDone() ? "" : isKeyRefused() ? LOCKED_OUT : WAITS;
    }

    /** Returns whether the agent can answer for the cluster. Does not block. */
    boolean isOpen() {
        return reason().isEmpty();
    }

    /** Waits briefly for the gate to open, and returns the {@link #reason} that remains. */
    String await() {
        return await(HOLD);
    }

    /** Like {@link #await()}, but outlasts a wait of ordinary length. A script that reads right after the start then gets its answer. */
    String awaitEnd() {
        return await(wait.compareTo(LONGEST_HELD_WAIT) <= 0 ? wait.plus(HOLD) : HOLD);
    }

    private String await(Duration hold) {
        if (!isOpen()) {
            (opened.isDone() ? firstSync : opened)
                    .copy()
                    .completeOnTimeout(null, hold.toNanos(), TimeUnit.NANOSECONDS)
                    .join();
        }
        return reason();
    }

    /** Opens the gate once this agent has caught up with a settled member, or the wait is over. One thread calls it. */
    void poll() {
        long now = clock.getAsLong();
        if (comparison == null || comparison.isCompletedExceptionally()) {
            comparison = compareWithSettledMember(now);
        }
        if (Pool.of(cluster).awaitsSeedSource()) {
            deadline = now + Math.max(deadline - now, Math.min(wait.toNanos(), MIN_COMPARISON.toNanos()));
        }
        if (comparison != null && !extended) {
            extended = true;
            deadline = now + Math.max(deadline - now, MIN_COMPARISON.toNanos());
        }
        if (comparison != null && comparison.isDone() && !comparison.isCompletedExceptionally()) {
            LOG.debug("caught up with the cluster");
            open();
        } else if (now - deadline >= 0 && !isKeyRefused() && !isFetchProgressing() && !isFirstChunkOnItsWay(now)) {
            LOG.warn(
                    "could not catch up with a running cluster within {} (join_wait): answering with what this agent has. "
                            + "The first members of a new cluster do so, too",
                    Durations.text(wait));
            if (comparison != null) {
                comparison.cancel(false);
            }
            open();
        }
    }

    private void open() {
        // Progress may hear of the last chunk only later.
        fetching = false;
        opened.complete(null);
        timer.shutdown();
    }

    /** Returns null while no settled member is known. */
    private @Nullable CompletableFuture<Void> compareWithSettledMember(long now) {
        for (ClusterMember member = found.poll(); member != null; member = found.poll()) {
            if (hasStateForUs(member)) {
                return cluster.state().caughtUp(member.name());
            }
            // It has brought the member list. If there is state, another member must bring that.
            if (candidates().stream().noneMatch(this::hasStateForUs)) {
                return CompletableFuture.completedFuture(null);
            }
        }
        if (now - askAt >= 0) {
            List<ClusterMember> candidates = candidates();
            Collections.shuffle(candidates);
            candidates.stream().limit(ASKED_AT_ONCE).forEach(this::ask);
            askAt = candidates.isEmpty() ? now : now + ASK_AGAIN_NANOS;
        }
        return null;
    }

    /** Returns the other live members; only those with state, if there are any. */
    private List<ClusterMember> candidates() {
        String self = cluster.self().name();
        List<ClusterMember> others = new ArrayList<>(cluster.members());
        others.removeIf(member -> !member.status().live() || member.name().equals(self));
        if (others.stream().anyMatch(this::hasStateForUs)) {
            others.removeIf(member -> !sharesState(member));
        }
        return others;
    }

    private void ask(ClusterMember member) {
        var unused = cluster.request(member.name(), WAITING, new byte[0]).whenComplete((waits, failure) -> {
            if (failure instanceof NoHandlerException || failure instanceof UnsupportedMemberException) {
                found.add(member);
            }
        });
    }

    private boolean hasStateForUs(ClusterMember member) {
        return sharesState(cluster.self()) && sharesState(member);
    }

    private static boolean sharesState(ClusterMember member) {
        return member.capabilities().contains(Capability.STATE);
    }

    private boolean isKeyRefused() {
        return cluster.feature(NodeConditions.class).list().has(ConditionKind.KEY_REFUSED);
    }

    private boolean isFetchProgressing() {
        return fetching && clock.getAsLong() - progressAt < STALLED.toNanos();
    }

    /** Progress is reported after each chunk, and on a slow link the first one can outlast the wait. */
    private boolean isFirstChunkOnItsWay(long now) {
        return now - deadline < STALLED.toNanos() && "1".equals(cluster.stats().get("hearsay.state_fetching"));
    }

    /** Stops waiting. The gate stays closed. */
    @Override
    public void close() {
        timer.shutdown();
    }

    private final class Progress implements StateListener {
        @Override
        public void onChange(StateChange change) {}

        @Override
        public void onProgress(int entries, int total, boolean complete) {
            progressAt = clock.getAsLong();
            fetching = !complete;
            if (complete) {
                // A member that has no room for all entries never catches up, and fetches again and again.
                firstSync.complete(null);
            }
        }
    }
}
