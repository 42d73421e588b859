package dev.hearsay.node.shutdown;

import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.core.Config;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.callback.RunningWork.Kind;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.HandsOver;
import dev.hearsay.node.request.Requests;
import dev.hearsay.node.shutdown.Sequence.Step;
import dev.hearsay.wire.Trailer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a shutdown does: one list of steps for a leave, and a shorter one for a plain close. On the loop. */
final class Steps {
    private static final Logger log = LoggerFactory.getLogger(NodeShutdown.class);

    /** How long a leave without a timeout waits for a job that may hold a lock. Kubernetes and Spring allow as much. */
    private static final long LOCKED_JOB_NANOS = 30_000_000_000L;

    /** How long work may take that perhaps waits for the leave, or for a thread that never comes. A guess. */
    private static final long STALLED_NANOS = 1_000_000_000;

    /** How long a plain close waits for replies to the member's own requests, which may be long polls. */
    private static final long REPLY_NANOS = 3_000_000_000L;

    private final FeatureContext context;
    private final NodeShutdown shutdown;
    private final Sequence sequence;
    private final Deadlines deadlines;
    private final Servers servers;
    private final Losses losses;
    private final RunningWork work;
    private final Handoff handoff;

    private CompletableFuture<Void> moved = CompletableFuture.completedFuture(null);
    private RunningWork.Snapshot running;
    private long workClosedAt;
    private long snapshotAt;
    private long activeAt;

    Steps(FeatureContext context, NodeShutdown shutdown, Sequence sequence, Deadlines deadlines, Servers servers) {
        this.context = context;
        this.shutdown = shutdown;
        this.sequence = sequence;
        this.deadlines = deadlines;
        this.servers = servers;
        this.losses = context.feature(Losses.class);
        this.work = context.callbacks().work();
        this.running = work.snapshot();
        this.handoff = new Handoff(context, shutdown, sequence::wake);
    }

    List<Step> leave() {
        boolean hasCallers = !servers.isEmpty() || shutdown.features().anyMatch(HandsOver::hasCallers);
        boolean slowGoodbye =
                context.setup().config().leaveTimeoutNanos() > Config.lan().leaveTimeoutNanos();
        return List.of(
                new Step(Stage.DRAIN, () -> drain(hasCallers), () -> false, () -> deadlines.drain(hasCallers)),
                new Step(
                        Stage.STOP_SERVERS,
                        servers::stop,
                        () -> servers.isEmpty() && shutdown.isRequested(Stage.FINISH_WORK),
                        () -> deadlines.of(Stage.STOP_SERVERS),
                        () -> warn(
                                "still waits for the application's server to stop, and hands its partitions over meanwhile")),
                // Handlers, listeners and jobs may still use partitions.
                new Step(
                        Stage.FINISH_WORK,
                        this::refuseWork,
                        () -> running.isFinished(),
                        () -> workDeadline(Stage.FINISH_WORK, false),
                        this::deferWork),
                movePartitions(),
                // A partition's holder needs topics to the end, and an abandoned move still calls onRelease.
                new Step(
                        Stage.FINISH_LISTENERS,
                        this::stopDelivery,
                        () -> running.isFinished() && moved.isDone(),
                        () -> workDeadline(Stage.FINISH_LISTENERS, awaitsLockedJob()),
                        this::abandonWork),
                // A framework's components may write while they are destroyed.
                new Step(
                        Stage.AWAIT_FRAMEWORK,
                        () -> {},
                        () -> shutdown.isRequested(Stage.LAST_WRITES),
                        () -> deadlines.of(Stage.AWAIT_FRAMEWORK, holdsLock() || deadlines.isOverdue()),
                        () -> warn(
                                "leaves although the application is still shutting down, so later writes fail. To make the member wait, raise the shutdown timeout")),
                new Step(
                        Stage.LAST_WRITES,
                        this::writeLast,
                        () -> context.lifecycle().phase() != Phase.DRAINING,
                        () -> deadlines.of(Stage.LAST_WRITES)),
                new Step(
                        Stage.HAND_OFF,
                        () -> handoff.begin(true),
                        handoff::advance,
                        () -> deadlines.of(Stage.HAND_OFF, handoff.isTransferring())),
                Step.of(Stage.REPORT, () -> losses.conclude(handoff)),
                // Each caller has begun its own goodbye: a leave message, or the announcement of a restart.
                new Step(Stage.GOODBYE, () -> {}, shutdown::hasLeft, () -> deadlines.of(Stage.GOODBYE, slowGoodbye)),
                Step.of(Stage.GONE, () -> {
                    losses.recount();
                    context.lifecycle().depart(Phase.GONE);
                }));
    }

    /** Skips the drain, the wait for callbacks and the goodbye. Data has the same deadlines as in a leave. */
    List<Step> close() {
        return List.of(
                Step.of(Stage.DRAIN, context.links()::onStopping),
                new Step(Stage.STOP_SERVERS, servers::stop, servers::isEmpty, () -> deadlines.of(Stage.STOP_SERVERS)),
                Step.of(Stage.FINISH_WORK, work::close),
                movePartitions(),
                new Step(
                        Stage.FINISH_LISTENERS,
                        this::stopDelivery,
                        () -> hasFinishedOwnCalls() && moved.isDone(),
                        () -> deadlines.of(Stage.FINISH_LISTENERS),
                        this::abandonWork),
                Step.of(Stage.LAST_WRITES, () -> shutdown.features().forEach(HandsOver::lastWrites)),
                new Step(
                        Stage.HAND_OFF,
                        () -> handoff.begin(false),
                        handoff::advance,
                        () -> deadlines.of(Stage.HAND_OFF, handoff.isTransferring())),
                Step.of(Stage.REPORT, () -> losses.conclude(handoff)));
    }

    private boolean hasFinishedOwnCalls() {
        running = running.only(Kind.PUBLISHER, Kind.WRITE, Kind.REQUEST, Kind.SERVER);
        if (!running.isFinished() && sequence.elapsed() - snapshotAt >= REPLY_NANOS) {
            losses.abandon(running.only(Kind.REQUEST, Kind.SERVER), sequence.elapsed());
        }
        return running.isFinished();
    }

    private void drain(boolean hasCallers) {
        context.lifecycle().depart(Phase.DRAINING);
        context.links().onStopping();
        shutdown.features().forEach(HandsOver::deregister);
        // Callers of a service or a key have other ways to learn of the leave.
        Requests requests = context.started(Requests.class);
        if (requests != null && requests.hasCallers()) {
            shutdown.announce(Trailer.DRAINING);
        } else if (deadlines.drain(hasCallers) > 0) {
            shutdown.announce(Trailer.STOPPING);
        }
    }

    private void refuseWork() {
        workClosedAt = sequence.elapsed();
        work.close();
        shutdown.features().forEach(HandsOver::withdraw);
        snapshotWork();
    }

    private void stopDelivery() {
        work.close();
        shutdown.features().forEach(HandsOver::stopDelivery);
        context.promises().trackRequests(work);
        snapshotWork();
    }

    private void snapshotWork() {
        running = work.snapshot();
        snapshotAt = sequence.elapsed();
        activeAt = snapshotAt;
    }

    private long workDeadline(Stage stage, boolean mayEndLate) {
        return Math.min(workLimit(), deadlines.of(stage, mayEndLate || deadlines.hasWorkTimeout()));
    }

    /** Returns when the work has stalled or used up its own timeout. */
    private long workLimit() {
        if (!running.isStalled(context.callbacks().isShutdown())) {
            activeAt = sequence.elapsed();
        }
        return Math.min(activeAt + STALLED_NANOS, deadlines.ofWork(snapshotAt));
    }

    private void deferWork() {
        if (sequence.elapsed() >= workLimit()) {
            abandonWork();
        } else {
            log.info(
                    "member '{}' still waits for handlers, listeners or jobs, and hands its partitions over meanwhile",
                    context.name());
        }
    }

    private void abandonWork() {
        losses.abandon(running, sequence.elapsed());
    }

    private boolean awaitsLockedJob() {
        return running.hasJob() && holdsLock() && sequence.elapsed() - workClosedAt < LOCKED_JOB_NANOS;
    }

    private boolean holdsLock() {
        return shutdown.features().anyMatch(HandsOver::holdsLock);
    }

    private Step movePartitions() {
        LongSupplier deadline =
                () -> deadlines.of(Stage.MOVE_PARTITIONS, shutdown.features().anyMatch(HandsOver::hasExplicitTimeout));
        return new Step(
                Stage.MOVE_PARTITIONS,
                () -> beginHandover(Math.max(0, deadline.getAsLong() - sequence.elapsed())),
                () -> moved.isDone(),
                deadline,
                () -> shutdown.features().forEach(HandsOver::abandonHandover));
    }

    private void beginHandover(long budgetNanos) {
        losses.onHandoverBegun();
        moved = CompletableFuture.allOf(shutdown.features()
                .map(feature -> feature.beginHandover(budgetNanos))
                .toArray(CompletableFuture<?>[]::new));
        var unused = moved.thenRun(sequence::wake);
    }

    private void warn(String text) {
        log.warn("member '{}' {}", context.name(), text);
    }

    private void writeLast() {
        shutdown.runBeforeLeave();
        // The writes so far are in the loop's queue, ahead of this command.
        context.loop().command(() -> {
            shutdown.features().forEach(HandsOver::lastWrites);
            context.lifecycle().depart(Phase.HANDING_OFF);
        });
    }
}
