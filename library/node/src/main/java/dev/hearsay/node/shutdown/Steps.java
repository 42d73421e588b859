package dev.hearsay.node.shutdown;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Config;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.callback.RunningWork.Kind;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.HandsOver;
import dev.hearsay.node.feature.Loss;
import dev.hearsay.node.feature.Stage;
import dev.hearsay.node.feature.Step;
import dev.hearsay.node.request.Requests;
import dev.hearsay.wire.Trailer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The actions of the {@link Stages}, in their order. On the loop. */
final class Steps {
    private static final Logger log = LoggerFactory.getLogger(NodeShutdown.class);

    /** How long a leave without a timeout waits for a job that may hold a lock. Kubernetes and Spring allow as much. */
    private static final long LOCKED_JOB_NANOS = 30_000_000_000L;

    /** How long a plain close waits for replies to the member's own requests, which may be long polls. */
    private static final long REPLY_NANOS = 3_000_000_000L;

    private final FeatureContext context;
    private final Supplier<Stream<HandsOver>> features;
    private final Intent intent;
    private final Sequence sequence;
    private final Servers servers;
    private final RunningWork work;
    private @Nullable Handoff handoff;
    private long workClosedAt;

    Steps(
            FeatureContext context,
            Supplier<Stream<HandsOver>> features,
            Intent intent,
            Sequence sequence,
            Servers servers) {
        this.context = context;
        this.features = features;
        this.intent = intent;
        this.sequence = sequence;
        this.servers = servers;
        this.work = context.callbacks().work();
    }

    void begin(Stage stage) {
        Stages.Row row = Stages.of(stage);
        (intent.plain ? row.plain() : row.graceful()).accept(this);
    }

    /** Returns a wait that a plain close ends, if that call comes in the middle of the stage. */
    private Step untilOrClosed(BooleanSupplier isDone) {
        return Step.until(() -> intent.plain || isDone.getAsBoolean());
    }

    private void beginFeatures(Stage stage) {
        beginFeatures(stage, sequence.plan());
    }

    private void beginFeatures(Stage stage, Plan plan) {
        HandsOver.TimeLeft time = plan.timeLeft(stage, sequence.elapsed());
        features.get().forEach(feature -> sequence.add(feature.begin(stage, time)));
    }

    void warnLinks() {
        context.links().onStopping();
    }

    void drain() {
        warnLinks();
        boolean hasCallers = !servers.isEmpty() || features.get().anyMatch(HandsOver::hasCallers);
        context.lifecycle().depart(Phase.DRAINING);
        beginFeatures(Stage.DRAIN);
        // Callers of a service or a key have other ways to learn of the leave.
        Requests requests = context.started(Requests.class);
        if (requests != null && requests.hasCallers()) {
            announce(Trailer.DRAINING);
        } else if (Plan.drainPeriod(intent, hasCallers) > 0) {
            announce(Trailer.STOPPING);
        }
        sequence.add(untilOrClosed(() -> sequence.elapsed() >= Plan.drainPeriod(intent, hasCallers)));
    }

    void stopServers() {
        servers.stop();
        sequence.add(Step.until(() -> servers.isEmpty() && intent.isRequested(Stage.FINISH_WORK))
                .orElse(() -> log.warn(
                        "member '{}' still waits for the application's server to stop, and hands its partitions over meanwhile",
                        context.name())));
    }

    void refuseWork() {
        workClosedAt = sequence.elapsed();
        work.close();
    }

    void finishWork() {
        refuseWork();
        beginFeatures(Stage.FINISH_WORK);
        AwaitedWork awaited = new AwaitedWork(context, sequence, work.snapshot(), () -> intent.workTimeout);
        sequence.add(untilOrClosed(awaited::poll)
                .lateIf(this::hasWorkTimeout)
                .orElse(() -> log.info(
                        "member '{}' still waits for handlers, listeners or jobs, and hands its partitions over meanwhile",
                        context.name())));
    }

    void movePartitions() {
        beginFeatures(Stage.MOVE_PARTITIONS);
    }

    void finishListeners() {
        RunningWork.Snapshot running = endDeliveries();
        sequence.add(
                finish(running, () -> intent.workTimeout).lateIf(() -> hasWorkTimeout() || awaitsLockedJob(running)));
    }

    void finishOwnCalls() {
        RunningWork.Snapshot running = endDeliveries();
        sequence.add(finish(running.only(Kind.PUBLISHER, Kind.WRITE), () -> Intent.UNSET));
        sequence.add(finish(running.only(Kind.REQUEST, Kind.SERVER), () -> REPLY_NANOS));
    }

    /** Follows the move, because a partition's holder needs topics to the end. Returns the work that still runs. */
    private RunningWork.Snapshot endDeliveries() {
        beginFeatures(Stage.FINISH_LISTENERS);
        context.promises().trackRequests(work);
        return work.snapshot();
    }

    private Step finish(RunningWork.Snapshot running, LongSupplier nanos) {
        AwaitedWork awaited = new AwaitedWork(context, sequence, running, nanos);
        return Step.until(awaited::poll).orElse(awaited::abandon);
    }

    private boolean hasWorkTimeout() {
        return intent.workTimeout != Intent.UNSET;
    }

    private boolean awaitsLockedJob(RunningWork.Snapshot running) {
        return running.hasJob() && holdsLock() && sequence.elapsed() - workClosedAt < LOCKED_JOB_NANOS;
    }

    private boolean holdsLock() {
        return features.get().anyMatch(HandsOver::holdsLock);
    }

    void awaitFramework() {
        sequence.add(Step.until(() -> intent.isRequested(Stage.LAST_WRITES))
                .lateIf(() -> holdsLock() || sequence.isOverdue())
                .orElse(() -> log.warn(
                        "member '{}' leaves although the application is still shutting down, so later writes fail. To make the member wait, raise the shutdown timeout",
                        context.name())));
    }

    void letFeaturesWrite() {
        beginFeatures(Stage.LAST_WRITES);
    }

    void writeLast() {
        for (Runnable action : intent.beforeLeave) {
            try {
                action.run();
            } catch (RuntimeException | Error e) {
                context.callbacks().failures().failed("beforeLeave", e);
            }
        }
        // The writes so far are in the loop's queue, ahead of this command.
        context.loop().command(() -> {
            letFeaturesWrite();
            context.lifecycle().depart(Phase.HANDING_OFF);
        });
        sequence.add(Step.until(() -> context.lifecycle().phase() != Phase.DRAINING));
    }

    void handOff() {
        handoff = new Handoff(context, intent, sequence, () -> announce(Trailer.DRAINING));
        sequence.add(handoff.begin());
    }

    void report() {
        Succession outcome = Succession.atEnd(requireNonNull(handoff).evidence());
        context.feature(Losses.class).conclude(outcome, sequence::lost);
        if (outcome == Succession.LOST) {
            announce(Trailer.LOST_DATA);
        }
    }

    /** Each caller has begun its own goodbye: a leave message, or the announcement of a restart. */
    void awaitGoodbye() {
        sequence.add(untilOrClosed(() -> intent.saidGoodbye)
                .lateIf(() -> context.setup().config().leaveTimeoutNanos()
                        > Config.lan().leaveTimeoutNanos()));
    }

    void depart() {
        context.feature(Losses.class).recount(sequence.lost(Loss.PARTITION_STATES));
        context.lifecycle().depart(Phase.GONE);
    }

    /** The last callbacks may overrun every limit but the shutdown timeout. */
    void closeAfterLeave() {
        beginFeatures(Stage.CLOSE, sequence.plan().onlyTimeout());
    }

    void closeInTime() {
        beginFeatures(Stage.CLOSE);
    }

    /** Adds one of the {@linkplain Trailer#announceShutdown shutdown flags}, unless that flag is set. */
    private void announce(int flag) {
        context.loop().turn((node, now, out) -> {
            Bytes meta = Trailer.announceShutdown(node.self().meta(), flag);
            if (!context.setup().bare() && !meta.equals(node.self().meta())) {
                node.updateMeta(meta, now, out);
            }
        });
    }
}
