package dev.hearsay.node.shutdown;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.GracefulLeave;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.LeaveBudget;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.node.arrival.NodeArrival;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.HandsOver;
import dev.hearsay.node.feature.Loss;
import dev.hearsay.node.feature.Stage;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.wire.Trailer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Translates each way to stop into an {@link Intent}, and has the {@link Sequence} run the {@link Stages} that far. Public
 * methods run on any thread and the others on the loop, unless stated otherwise.
 *
 * <pre>
 *   the call                 completes after
 *   begin                    DRAIN. Unasked, HAND_OVER goes on through FINISH_LISTENERS, and LEAVE through GONE
 *   drain                    FINISH_LISTENERS
 *   handOff                  REPORT
 *   leave, announceRestart   GONE
 *   close                    CLOSE
 * </pre>
 */
public final class NodeShutdown implements GracefulLeave, LeaveBudget, Feature {
    private final FeatureContext context;
    private final NodeLoop loop;
    private final RunningWork work;
    private final Runnable onLeave;
    private final Intent intent = new Intent();
    private final Servers servers;
    private final Sequence sequence;
    private final Stages stages;
    private final AtomicBoolean closing = new AtomicBoolean();

    /** Whether the member closes without a goodbye, after which calls have no effect. */
    private boolean silent;

    private boolean goodbyeHasBegun;

    /** Starts nothing. {@code onLeave} runs on the loop just before a leave message. */
    public NodeShutdown(FeatureContext context, Supplier<Stream<HandsOver>> features, Runnable onLeave) {
        this.context = context;
        this.loop = context.loop();
        this.work = context.callbacks().work();
        this.onLeave = onLeave;
        this.servers = new Servers(context);
        this.stages = new Stages(context, features, intent, servers);
        this.sequence = stages.sequence;
    }

    // ---- the ways to stop

    public CompletableFuture<Void> leave() {
        return call(Stage.GONE, () -> {
            intent.restartSeconds = 0;
            request(Stage.REPORT, this::sayGoodbye);
        });
    }

    /** Makes a close announce a restart instead of a leave. Any thread. */
    public void restartAtClose(Duration within) {
        intent.restartSeconds = restartSeconds(within);
    }

    public CompletableFuture<Void> announceRestart(Duration within) {
        int seconds = restartSeconds(within);
        CompletableFuture<Void> result = context.promises().make();
        if (!loop.wire().serf()) {
            String reason = "a restart cannot be announced on bare memberlist: use leave";
            context.promises().fail(result, new HearsayStateException(Verdict.REFUSED, reason));
            return result;
        }
        command(() -> {
            intent.restarts = true;
            request(Stage.REPORT, () -> sayRestart(seconds, result));
        });
        return result;
    }

    /** Leaves, unless another goodbye has begun, and ends the node. Only the first close has an effect. */
    public void close() {
        close(() -> request(Stage.REPORT, () -> {
            if (!goodbyeHasBegun) {
                sayUsualGoodbye();
            }
        }));
    }

    /** Like {@link #close}, but neither begins a goodbye nor waits for one. For an agent, which chooses its own. */
    public void closeWithoutGoodbye() {
        close(() -> {
            silent = true;
            intent.goodbyeIsOver = true;
            sequence.dropWaiters();
        });
    }

    private void close(Runnable first) {
        if (closing.getAndSet(true)) {
            work.markCaller();
            return;
        }
        command(() -> {
            first.run();
            request(Stage.CLOSE, () -> {
                context.promises().refuseCalls();
                loop.execute(() -> loop.stop(null));
            });
        });
    }

    /** Ends the node without any stage, so the others see a crash. For a start that has failed, and for tests. */
    public void halt() {
        closing.set(true);
        loop.command(() -> {
            context.promises().refuseCalls();
            loop.stop(null);
        });
    }

    @Override
    public CompletableFuture<Void> begin(WhenLate whenLate) {
        requireNonNull(whenLate, "whenLate is null");
        return call(Stage.DRAIN, () -> {
            if (whenLate == WhenLate.HAND_OVER) {
                sequence.runThrough(Stage.FINISH_LISTENERS, () -> {});
            } else if (whenLate == WhenLate.LEAVE) {
                sequence.runThrough(Stage.REPORT, () -> {
                    if (!intent.isRequested(Stage.REPORT)) {
                        sayUsualGoodbye();
                        request(Stage.GONE, () -> {});
                    }
                });
            }
        });
    }

    @Override
    public CompletableFuture<Void> drain(Duration workTimeout) {
        long nanos = toNanos("workTimeout", workTimeout);
        return call(Stage.FINISH_LISTENERS, () -> intent.workTimeout = nanos);
    }

    @Override
    public CompletableFuture<Void> drainByDefaultDeadlines(Duration spent) {
        long nanos = toNanos("spent", spent);
        return call(Stage.FINISH_LISTENERS, () -> {
            if (!sequence.hasBegun(Stage.DRAIN)) {
                sequence.timeline().startEarlier(nanos);
            }
        });
    }

    @Override
    public CompletableFuture<Void> handOff() {
        return call(Stage.REPORT, () -> {});
    }

    /** Any thread: runs the action on the loop, and completes after the stage. */
    private CompletableFuture<Void> call(Stage last, Runnable first) {
        CompletableFuture<Void> result = context.promises().make();
        command(() -> {
            first.run();
            request(last, () -> context.promises().complete(result, null));
        });
        return result;
    }

    /** Any thread. */
    private void command(Runnable action) {
        work.markCaller();
        loop.submit(() -> {
            if (!silent && !loop.stopped()) {
                action.run();
            }
        });
    }

    private void request(Stage last, Runnable then) {
        intent.requested = intent.isRequested(last) ? intent.requested : last;
        if (mayHaveNewWork()) {
            sequence.addNewWork(stages.finishNewWork());
        }
        sequence.runThrough(last, then);
    }

    /** A call joins a wait for work that is under way. */
    private boolean mayHaveNewWork() {
        return sequence.hasEnded(Stage.FINISH_LISTENERS)
                && !sequence.hasBegun(Stage.LAST_WRITES)
                && !sequence.awaitsNewWork();
    }

    /** Updates the report after the last callbacks of the stopped node. */
    public void recount() {
        context.feature(Losses.class).recount(sequence.lost(Loss.PARTITION_STATES));
    }

    @Override
    public CompletableFuture<Void> stop() {
        work.close();
        servers.stop();
        return Feature.super.stop();
    }

    // ---- goodbyes

    private void sayUsualGoodbye() {
        if (intent.restartSeconds == 0 || context.isNameTaken()) {
            sayGoodbye();
        } else {
            sayRestart(intent.restartSeconds, context.promises().make());
        }
    }

    private void sayGoodbye() {
        goodbyeHasBegun = true;
        onLeave.run();
        if (context.isNameTaken()) {
            // A leave message has only a name, so the others would remove that name's holder.
            context.feature(NodeArrival.class).joins().withdraw(this::onLeft);
        } else {
            loop.redialStalled();
            loop.turn((node, now, out) -> node.leave(now, out));
        }
    }

    private void sayRestart(int seconds, CompletableFuture<Void> result) {
        NodeLoop.Input announce = (node, now, out) ->
                node.updateMeta(Trailer.announceRestart(node.self().meta(), seconds), now, out);
        loop.redialStalled();
        if (context.promises().attempt(result, announce)) {
            goodbyeHasBegun = true;
            loop.publish();
            request(Stage.GONE, () -> context.promises().complete(result, null));
        }
    }

    /** On the loop: the goodbye has been said. */
    public void onLeft() {
        intent.goodbyeIsOver = true;
        sequence.wake();
    }

    /** Checks the time, and rounds it up to whole seconds. */
    private static int restartSeconds(Duration within) {
        boolean positive = !requireNonNull(within, "within is null").isNegative() && !within.isZero();
        if (!positive || within.compareTo(Duration.ofSeconds(Trailer.MAX_RESTART_SECONDS)) > 0) {
            throw new IllegalArgumentException("within is " + within + ": must be more than zero, and at most "
                    + Duration.ofSeconds(Trailer.MAX_RESTART_SECONDS));
        }
        return (int) within.plusNanos(999_999_999).toSeconds();
    }

    // ---- settings and registrations

    /** Checks a setting, and cuts it to a day, so that sums cannot overflow. */
    private static long toNanos(String setting, Duration time) {
        if (requireNonNull(time, setting + " is null").isNegative()) {
            throw new IllegalArgumentException(setting + " is " + time + ": must be zero or more");
        }
        return (time.toDays() > 0 ? Duration.ofDays(1) : time).toNanos();
    }

    @Override
    public void budget(Duration time) {
        intent.budget = toNanos("time", time);
    }

    @Override
    public void timeout(Duration time) {
        intent.timeout = toNanos("time", time);
    }

    @Override
    public void drainPeriod(Duration time) {
        intent.drain = toNanos("time", time);
    }

    /** Returns the timeout, or its default. */
    public long timeoutNanos() {
        return intent.timeout > 0 ? intent.timeout : Plan.DEFAULT.end();
    }

    /** Returns a number that grows as long as the shutdown is running its steps. */
    public long polls() {
        return sequence.polls();
    }

    @Override
    public Subscription onShutdown(AutoCloseable server) {
        return servers.add(server);
    }

    public Subscription beforeLeave(Runnable action) {
        intent.beforeLeave.add(requireNonNull(action, "action is null"));
        return () -> intent.beforeLeave.remove(action);
    }

    @Override
    public boolean admit(CompletionStage<?> finished) {
        requireNonNull(finished, "finished is null");
        // Before the check, so that a leave that begins meanwhile finds the task.
        RunningWork.Task task = work.open(RunningWork.Kind.JOB);
        if (work.isClosed()) {
            task.close();
            return false;
        }
        var _ = finished.whenComplete((value, failure) -> task.close());
        return true;
    }

    @Override
    public Optional<ShutdownReport> report() {
        return context.feature(Losses.class).report();
    }
}
