package dev.hearsay.node.feature;

import dev.hearsay.api.internal.DeferredJoin;
import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.Verdict;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.LoggerFactory;

/**
 * The two gates of a framework's start. Only the framework opens them, so no work ever runs early. Any thread.
 *
 * <pre>
 *                              being built    built                  started
 *   calls by name              wait           run                    run
 *   calls to keys              turned away    run, after onAcquire   run
 *   jobs, leaders, onAcquire   wait           wait                   run
 * </pre>
 *
 * <p>The thread that builds the application would wait forever for what the first gate holds, so such a call is refused.
 * Nobody can see a wait for a latch, so the log says what a long start holds back.
 */
final class ApplicationStart implements DeferredJoin.Gates {
    private static final long FIRST_REMINDER_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final FeatureContext context;
    private final String remedy;
    private final Runnable onChange;

    /** Is forgotten at once, because the thread's next call may come before the loop has opened the gate. */
    private volatile BooleanSupplier isBuilder;

    /** Both change on the loop, in the same task as {@link #onChange}. */
    private volatile boolean built;

    private volatile boolean ended;

    private ApplicationStart(FeatureContext context, BooleanSupplier isBuilder, String remedy, Runnable onChange) {
        this.context = context;
        this.isBuilder = isBuilder;
        this.remedy = remedy;
        this.onChange = onChange;
    }

    /** Begins a start, which is in the list until it ends. The action runs on the loop after each step. */
    static DeferredJoin.Gates begin(
            FeatureContext context,
            List<ApplicationStart> starts,
            BooleanSupplier isBuilder,
            String remedy,
            Runnable onChange) {
        ApplicationStart start = new ApplicationStart(context, isBuilder, remedy, () -> {
            starts.removeIf(ApplicationStart::hasEnded);
            onChange.run();
        });
        starts.add(start);
        context.loop().command(() -> {
            onChange.run();
            start.remindAfter(FIRST_REMINDER_NANOS);
        });
        return start;
    }

    boolean isBuilt() {
        return built;
    }

    boolean hasEnded() {
        return ended;
    }

    boolean isBuiltByCaller() {
        return isBuilder.getAsBoolean();
    }

    IllegalStateException refusal(String call) {
        return new HearsayStateException(
                Verdict.REFUSED, call + " cannot be served while this thread builds the application. " + remedy);
    }

    @Override
    public void openCalls() {
        open(false);
    }

    @Override
    public void openAll() {
        open(true);
    }

    private void open(boolean all) {
        isBuilder = () -> false;
        context.loop().command(() -> {
            built = true;
            ended |= all;
            onChange.run();
        });
    }

    /** On the loop: logs what is held, at doubling intervals. */
    private void remindAfter(long nanos) {
        context.loop()
                .schedule(
                        () -> {
                            if (!ended && !context.lifecycle().phase().departing()) {
                                logHeldWork();
                                remindAfter(2 * nanos);
                            }
                        },
                        nanos);
    }

    private void logHeldWork() {
        LoggerFactory.getLogger(ApplicationStart.class)
                .info(
                        "{}: the application is still starting, so its {}jobs, leaders, onAcquire and listener methods do not run yet."
                                + " A start that waits for one of them never ends. {}",
                        context.name(),
                        built ? "" : "handlers, entities, ",
                        remedy);
    }
}
