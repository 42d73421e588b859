package dev.hearsay.node.shutdown;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.GracefulLeave;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.core.Bytes;
import dev.hearsay.node.arrival.NodeArrival;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.HandsOver;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.wire.Trailer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Translates each way to stop into settings of the {@link Deadlines}, a last {@link Stage} and a goodbye. Public methods
 * run on any thread and the others on the loop, unless stated otherwise.
 */
public final class NodeShutdown implements GracefulLeave, Feature {
    private final FeatureContext context;
    private final NodeLoop loop;
    private final RunningWork work;
    private final Supplier<Stream<HandsOver>> features;
    private final Runnable onLeave;
    private final Deadlines deadlines = new Deadlines();
    private final Sequence sequence;
    private final Servers servers;
    private final List<Runnable> beforeLeave = new CopyOnWriteArrayList<>();
    private final AtomicBoolean closing = new AtomicBoolean();

    private volatile boolean closesGracefully;
    private volatile long leaveOnCloseNanos;

    /** The last stage that a caller has asked for. Beyond that stage, steps wait for a framework until their deadline. */
    private Stage requested = Stage.DRAIN;

    private boolean leaveCancelled;
    private boolean restarts;
    private boolean left;

    /** Starts nothing. {@code onLeave} runs on the loop just before a leave message. */
    public NodeShutdown(FeatureContext context, Supplier<Stream<HandsOver>> features, Runnable onLeave) {
        this.context = context;
        this.loop = context.loop();
        this.work = context.callbacks().work();
        this.features = features;
        this.onLeave = onLeave;
        this.sequence = new Sequence(loop, deadlines);
        this.servers = new Servers(context);
    }

    // ---- the ways to stop

    public CompletableFuture<Void> leave() {
        return call(Stage.GONE, () -> request(Stage.REPORT, this::sayGoodbye));
    }

    public CompletableFuture<Void> announceRestart(Duration within) {
        int seconds = restartSeconds(within);
        CompletableFuture<Void> result = context.promises().make();
        if (!loop.wire().serf()) {
            String reason = "a restart cannot be announced on bare memberlist: use leave";
            context.promises().fail(result, new IllegalStateException(reason));
            return result;
        }
        command(() -> {
            restarts = true;
            request(Stage.REPORT, () -> sayRestart(seconds, result));
        });
        return result;
    }

    /** Ends the node, once. */
    public void close() {
        if (closing.getAndSet(true)) {
            work.markCaller();
        } else {
            command(closesGracefully || leaveOnCloseNanos > 0 ? this::leaveAndStop : this::stopWithoutLeave);
        }
    }

    @Override
    public CompletableFuture<Void> begin(WhenLate whenLate) {
        requireNonNull(whenLate, "whenLate is null");
        return call(Stage.DRAIN, () -> {
            deadlines.onFrameworkBegun();
            if (whenLate == WhenLate.HAND_OVER) {
                proceed(Stage.FINISH_LISTENERS, () -> {});
            } else if (whenLate == WhenLate.LEAVE) {
                proceed(Stage.REPORT, () -> {
                    if (!isRequested(Stage.REPORT)) {
                        sayGoodbye();
                        request(Stage.GONE, () -> {});
                    }
                });
            }
        });
    }

    @Override
    public CompletableFuture<Void> drain(Duration workTimeout) {
        long nanos = Deadlines.toNanos("workTimeout", workTimeout);
        return call(Stage.FINISH_LISTENERS, () -> deadlines.setWorkTimeout(nanos));
    }

    @Override
    public CompletableFuture<Void> drainByDefaultDeadlines(Duration spent) {
        long nanos = Deadlines.toNanos("spent", spent);
        return call(Stage.FINISH_LISTENERS, () -> {
            if (!sequence.hasBegun(Stage.DRAIN)) {
                deadlines.startEarlier(nanos);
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
        loop.command(() -> {
            if (!leaveCancelled) {
                action.run();
            }
        });
    }

    private void request(Stage last, Runnable then) {
        requested = isRequested(last) ? requested : last;
        // Listeners have gone on running while a framework had its turn.
        if (sequence.hasEnded(Stage.FINISH_LISTENERS) && !sequence.hasBegun(Stage.LAST_WRITES)) {
            sequence.repeat(Stage.FINISH_LISTENERS);
        }
        proceed(last, then);
    }

    private void proceed(Stage last, Runnable then) {
        if (!sequence.hasBegun(Stage.DRAIN)) {
            sequence.start(new Steps(context, this, sequence, deadlines, servers).leave(), loop::command);
        }
        sequence.runThrough(last, then);
    }

    private void leaveAndStop() {
        deadlines.closeWithin(sequence.elapsed(), leaveOnCloseNanos);
        if (!sequence.hasBegun(Stage.GOODBYE)) {
            request(Stage.REPORT, this::sayGoodbye);
        }
        request(Stage.GONE, () -> {
            context.promises().refuseCalls();
            loop.execute(() -> stopNode(deadlines.lastCallbacks()));
        });
    }

    /** With nothing to finish, the member stops within this call, ahead of the application's next call. */
    private void stopWithoutLeave() {
        leaveCancelled = true;
        sequence.start(new Steps(context, this, sequence, deadlines, servers).close(), Runnable::run);
        sequence.runThrough(
                report().isPresent() ? Stage.DRAIN : Stage.REPORT,
                () -> stopNode(OptionalLong.of(deadlines.of(Stage.GONE))));
    }

    private void stopNode(OptionalLong callbacksDeadline) {
        long began = loop.nanoTime() - sequence.elapsed();
        callbacksDeadline.ifPresent(end -> features().forEach(feature -> feature.stopBy(began + end)));
        context.promises().refuseCalls();
        loop.stop(null);
    }

    @Override
    public CompletableFuture<Void> stop() {
        work.close();
        servers.stop();
        return Feature.super.stop();
    }

    // ---- goodbyes

    private void sayGoodbye() {
        onLeave.run();
        NodeArrival arrival = context.feature(NodeArrival.class);
        if (arrival.isNameTaken()) {
            // A leave message has only a name, so the others would remove that name's holder.
            arrival.withdraw(this::onLeft);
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
            loop.publish();
            request(Stage.GONE, () -> context.promises().complete(result, null));
        }
    }

    /** On the loop: the goodbye has been said. */
    public void onLeft() {
        left = true;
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

    @Override
    public void budget(Duration time) {
        deadlines.setBudget(time);
    }

    @Override
    public void timeout(Duration time) {
        deadlines.setTimeout(time);
    }

    @Override
    public void drainPeriod(Duration time) {
        deadlines.setDrain(time);
    }

    public void drainByDefault() {
        deadlines.drainByDefault();
    }

    public void leaveOnClose(Duration time) {
        leaveOnCloseNanos = Deadlines.toNanos("leaveOnClose", time);
    }

    public void closeGracefully() {
        drainByDefault();
        closesGracefully = true;
    }

    /** Returns how long a caller of {@link #close} should wait for the leave. The default deadlines can be postponed. */
    public long goodbyeNanos() {
        return closesGracefully && leaveOnCloseNanos == 0 ? TimeUnit.DAYS.toNanos(1) : leaveOnCloseNanos;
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
        beforeLeave.add(requireNonNull(action, "action is null"));
        return () -> beforeLeave.remove(action);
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
        var unused = finished.whenComplete((value, failure) -> task.close());
        return true;
    }

    @Override
    public Optional<ShutdownReport> report() {
        return context.feature(Losses.class).report();
    }

    // ---- for the steps

    /** Any thread. */
    Stream<HandsOver> features() {
        return features.get();
    }

    boolean isRequested(Stage stage) {
        return !requested.isBefore(stage);
    }

    boolean restarts() {
        return restarts;
    }

    boolean hasLeft() {
        return left;
    }

    void runBeforeLeave() {
        for (Runnable action : beforeLeave) {
            try {
                action.run();
            } catch (RuntimeException | Error e) {
                context.callbacks().failures().failed("beforeLeave", e);
            }
        }
    }

    /** Adds one of the {@linkplain Trailer#announceShutdown shutdown flags}, unless that flag is set. */
    void announce(int flag) {
        loop.turn((node, now, out) -> {
            Bytes meta = Trailer.announceShutdown(node.self().meta(), flag);
            if (!context.setup().bare() && !meta.equals(node.self().meta())) {
                node.updateMeta(meta, now, out);
            }
        });
    }
}
