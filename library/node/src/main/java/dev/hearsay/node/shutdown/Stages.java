package dev.hearsay.node.shutdown;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Config;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.HandsOver;
import dev.hearsay.node.feature.Loss;
import dev.hearsay.node.feature.Stage;
import dev.hearsay.node.feature.Step;
import dev.hearsay.node.request.Requests;
import dev.hearsay.wire.Trailer;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The table of a shutdown, and its actions. Each stage begins once, in the table's order. Its action returns the steps that
 * the stage waits for. On the loop.
 *
 * <p>One wait has no row, because a caller sets it off: {@link #finishNewWork}.
 */
final class Stages {
    private static final Logger log = LoggerFactory.getLogger(NodeShutdown.class);

    /** How long a leave without a timeout waits for a job that may hold a lock. Kubernetes and Spring allow as much. */
    private static final long LOCKED_JOB_NANOS = 30_000_000_000L;

    /** How long work may take that perhaps waits for the leave, or for a thread that never comes. A guess. */
    private static final long STALLED_NANOS = 1_000_000_000;

    /** @param second the stage's deadline in a shutdown of 25 s without a drain period. The {@link Plan} scales it */
    private record Row(int second, Function<Stages, List<Step>> action) {}

    /** Work has the 10 s of a request's default timeout, and partitions the 20 s of their default {@code leaveTimeout}. */
    private static Row row(Stage stage) {
        return switch (stage) {
            case DRAIN -> new Row(Plan.NO_DEADLINE, Stages::drain);
            case STOP_SERVERS -> new Row(10, Stages::stopServers);
            case FINISH_WORK -> new Row(10, Stages::finishWork);
            case MOVE_PARTITIONS -> new Row(20, stages -> stages.beginFeatures(stage));
            case FINISH_LISTENERS -> new Row(21, Stages::finishListeners);
            case AWAIT_FRAMEWORK -> new Row(22, Stages::awaitFramework);
            case LAST_WRITES -> new Row(22, Stages::writeLast);
            case HAND_OFF -> new Row(24, Stages::handOff);
            case LATE_MOVE -> new Row(24, stages -> stages.beginFeatures(stage));
            case REPORT -> new Row(24, Stages::report);
            case GOODBYE -> new Row(25, Stages::awaitGoodbye);
            case GONE -> new Row(25, Stages::depart);
            case CLOSE -> new Row(25, Stages::close);
        };
    }

    private final FeatureContext context;
    private final Supplier<Stream<HandsOver>> features;
    private final Intent intent;
    final Sequence sequence;
    private final Timeline timeline;
    private final Servers servers;
    private final RunningWork work;
    private @Nullable StateHandoffStep handoff;
    private long workClosedAt;

    Stages(FeatureContext context, Supplier<Stream<HandsOver>> features, Intent intent, Servers servers) {
        this.context = context;
        this.features = features;
        this.intent = intent;
        this.sequence =
                new Sequence(context.loop(), intent, stage -> row(stage).action.apply(this));
        this.timeline = sequence.timeline();
        this.servers = servers;
        this.work = context.callbacks().work();
    }

    static int secondOf(Stage stage) {
        return row(stage).second();
    }

    /**
     * Returns the wait for the work that has begun since {@link Stage#FINISH_LISTENERS}, with that stage's deadline. Until
     * {@link Stage#LAST_WRITES} a framework has its turn, in which listeners go on running and the application may send
     * requests. So each call of the shutdown in that time waits for those first.
     */
    List<Step> finishNewWork() {
        List<Step> ofFeatures = beginFeatures(Stage.AWAIT_FRAMEWORK, timeLeft(Stage.FINISH_LISTENERS));
        return and(ofFeatures, awaitAllWork());
    }

    // ---- the actions, in the table's order

    private List<Step> drain() {
        context.links().onStopping();
        boolean hasCallers = !servers.isEmpty() || features.get().anyMatch(HandsOver::hasCallers);
        context.lifecycle().depart(Phase.DRAINING);
        List<Step> ofFeatures = beginFeatures(Stage.DRAIN);
        // Callers of a service or a key have other ways to learn of the leave.
        Requests requests = context.started(Requests.class);
        if (requests != null && requests.hasCallers()) {
            announce(Trailer.DRAINING);
        } else if (Plan.drainPeriod(intent, hasCallers) > 0) {
            announce(Trailer.STOPPING);
        }
        Step period = Step.until(() -> timeline.elapsed() >= Plan.drainPeriod(intent, hasCallers));
        return and(ofFeatures, List.of(period));
    }

    /** A framework stops its own server, and then asks for the next stage. */
    private List<Step> stopServers() {
        servers.stop();
        return List.of(Step.until(() -> servers.isEmpty() && intent.isRequested(Stage.FINISH_WORK))
                .orElse(() -> log.warn(
                        "member '{}' still waits for the application's server to stop, and hands its partitions over meanwhile",
                        context.name())));
    }

    /** Work that misses this deadline goes on, and has until that of {@link Stage#FINISH_LISTENERS}. */
    private List<Step> finishWork() {
        workClosedAt = timeline.elapsed();
        work.close();
        List<Step> ofFeatures = beginFeatures(Stage.FINISH_WORK);
        AwaitedWork awaited = new AwaitedWork();
        Step finished = Step.until(awaited::poll)
                .lateIf(this::hasWorkTimeout)
                .orElse(() -> log.info(
                        "member '{}' still waits for handlers, listeners or jobs, and hands its partitions over meanwhile",
                        context.name()));
        return and(ofFeatures, List.of(finished));
    }

    /** Follows the move, because a partition's holder needs topics to the end. */
    private List<Step> finishListeners() {
        return and(beginFeatures(Stage.FINISH_LISTENERS), awaitAllWork());
    }

    /** Ends at once unless a framework has asked only for earlier stages. */
    private List<Step> awaitFramework() {
        return List.of(Step.until(() -> intent.isRequested(Stage.LAST_WRITES))
                .lateIf(() -> holdsLock() || timeline.isOverdue())
                .orElse(() -> log.warn(
                        "member '{}' leaves although the application is still shutting down, so later writes fail. To make the member wait, raise the shutdown timeout",
                        context.name())));
    }

    private List<Step> writeLast() {
        for (Runnable action : intent.beforeLeave) {
            try {
                action.run();
            } catch (RuntimeException | Error e) {
                context.callbacks().failures().failed("beforeLeave", e);
            }
        }
        // The writes so far are in the queue of calls, ahead of this one.
        context.loop().submit(() -> {
            if (!context.loop().stopped()) {
                sequence.addToStage(beginFeatures(Stage.LAST_WRITES));
                context.lifecycle().depart(Phase.HANDING_OFF);
            }
        });
        return List.of(Step.until(() -> context.lifecycle().phase() != Phase.DRAINING));
    }

    private List<Step> handOff() {
        handoff = new StateHandoffStep(context, intent, sequence, () -> announce(Trailer.DRAINING));
        return List.of(handoff.begin());
    }

    private List<Step> report() {
        Succession outcome = Succession.atEnd(requireNonNull(handoff).evidence());
        context.feature(Losses.class).conclude(outcome, sequence::lost);
        if (outcome == Succession.LOST) {
            boolean onlyPartitions = sequence.lost(Loss.PARTITION_STATES) > 0
                    && Stream.of(Loss.MESSAGES, Loss.WRITES, Loss.ENTRIES).allMatch(kind -> sequence.lost(kind) == 0);
            announce(Trailer.LOST_DATA | (onlyPartitions ? 0 : Trailer.LOST_MESSAGES));
        }
        return List.of();
    }

    /** {@link NodeShutdown} has begun the caller's goodbye: a leave message, or the announcement of a restart. */
    private List<Step> awaitGoodbye() {
        return List.of(Step.until(() -> intent.goodbyeIsOver)
                .lateIf(() -> context.setup().config().leaveTimeoutNanos()
                        > Config.lan().leaveTimeoutNanos()));
    }

    private List<Step> depart() {
        context.feature(Losses.class).recount(sequence.lost(Loss.PARTITION_STATES));
        context.lifecycle().depart(Phase.GONE);
        return List.of();
    }

    /** The last callbacks may overrun every limit but the shutdown timeout. */
    private List<Step> close() {
        return beginFeatures(Stage.CLOSE, timeline.plan().onlyTimeout().timeLeft(Stage.CLOSE, timeline.elapsed()));
    }

    // ---- the application's work

    /** Waits for what runs at this moment, including the member's own requests. */
    private List<Step> awaitAllWork() {
        context.promises().trackRequests(work);
        AwaitedWork all = new AwaitedWork();
        return List.of(Step.until(all::poll)
                .lateIf(() -> hasWorkTimeout() || awaitsLockedJob(all.running))
                .orElse(all::abandon));
    }

    /** The wait for the work that runs at this moment. */
    private final class AwaitedWork {
        final RunningWork.Snapshot running = work.snapshot();
        final long began = timeline.elapsed();
        long activeAt = began;

        /** Returns whether the work has finished. Abandons work that has stalled or used up its own time. */
        boolean poll() {
            long now = timeline.elapsed();
            if (running.isFinished() || !running.isStalled(context.callbacks().isShutdown())) {
                activeAt = now;
            }
            if (now - activeAt >= STALLED_NANOS || now - began >= intent.workTimeout) {
                abandon();
            }
            return running.isFinished();
        }

        void abandon() {
            var counts = new TreeMap<RunningWork.Kind, Integer>();
            running.abandon().forEach(kind -> counts.merge(kind, 1, Integer::sum));
            StringJoiner text = new StringJoiner(", ");
            counts.forEach((kind, n) -> text.add(n + " " + kind.name().toLowerCase(Locale.ROOT) + (n == 1 ? "" : "s")));
            if (!counts.isEmpty()) {
                log.warn(
                        "member '{}' has run out of time to leave after {} ms, and abandons {}. Shorten that work, or raise the shutdown timeout",
                        context.name(),
                        timeline.elapsed() / 1_000_000,
                        text);
            }
        }
    }

    private boolean hasWorkTimeout() {
        return intent.workTimeout != Intent.UNSET;
    }

    private boolean awaitsLockedJob(RunningWork.Snapshot running) {
        return running.hasJob() && holdsLock() && timeline.elapsed() - workClosedAt < LOCKED_JOB_NANOS;
    }

    private boolean holdsLock() {
        return features.get().anyMatch(HandsOver::holdsLock);
    }

    // ---- what the actions share

    private List<Step> beginFeatures(Stage stage) {
        return beginFeatures(stage, timeLeft(stage));
    }

    private List<Step> beginFeatures(Stage stage, HandsOver.TimeLeft time) {
        return features.get().map(feature -> feature.begin(stage, time)).toList();
    }

    private HandsOver.TimeLeft timeLeft(Stage stage) {
        long now = timeline.elapsed();
        return timeline.plan().timeLeft(stage, now);
    }

    private static List<Step> and(List<Step> first, List<Step> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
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
