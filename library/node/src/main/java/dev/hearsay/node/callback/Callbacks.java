package dev.hearsay.node.callback;

import dev.hearsay.node.runtime.LogLimit;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where and how a node calls its application.
 *
 * @param executor runs listeners
 * @param handlers runs the application's request handlers, of which callers can block any number
 * @param following runs functions chained to futures
 * @param failures gets the exceptions of listeners
 * @param rejections gets the calls that the executor rejects
 * @param work what a leave waits for
 */
public record Callbacks(
        Executor executor,
        Executor handlers,
        Executor following,
        Failures failures,
        Rejections rejections,
        RunningWork work) {
    /** Starts with no running work. */
    public Callbacks(Executor executor, Executor following, Failures failures, Rejections rejections) {
        this(executor, executor, following, failures, rejections, new RunningWork());
    }

    /** For executors that reject tasks only when their node has ended. */
    public Callbacks(Executor executor, Executor following, Failures failures) {
        this(executor, following, failures, attempt -> false);
    }

    /** Uses one executor for everything. */
    public Callbacks(Executor executor, Failures failures) {
        this(executor, executor, failures);
    }

    /** Handles the exceptions of listeners. */
    @FunctionalInterface
    public interface Failures {
        /**
         * A listener has failed.
         *
         * @param event what it was told
         */
        void failed(Object event, Throwable failure);
    }

    /** Handles rejected calls. */
    public interface Rejections {
        /** Runs the attempt later. Returns false if there is no later time, because the node has ended. */
        boolean retry(Runnable attempt);

        /** Reports calls that will never be made. */
        default void dropped(int calls) {}
    }

    /** Returns whether the executor is known to be shut down, so that it may have dropped its queue. */
    public boolean isShutdown() {
        return FallbackExecutor.isShutdown(executor);
    }

    /** Returns a copy with another executor. */
    public Callbacks withExecutor(Executor other) {
        return new Callbacks(other, other, other, failures, rejections, work);
    }

    /** Returns a copy with another executor for request handlers. */
    public Callbacks withHandlers(Executor other) {
        return new Callbacks(executor, other, following, failures, rejections, work);
    }

    /** Returns a copy whose listeners a leave does not wait for, because their feature does. */
    public Callbacks untracked() {
        return new Callbacks(executor, handlers, following, failures, rejections, new RunningWork());
    }

    /** Uses one executor, and logs the exceptions of listeners. */
    public static Callbacks on(Executor executor) {
        return on(executor, executor);
    }

    /** Uses two executors, and logs the exceptions of listeners. */
    public static Callbacks on(Executor executor, Executor following) {
        return new Callbacks(executor, following, new Logged());
    }

    /** Returns a copy whose listeners run where chained functions do, for a listener that a future waits for. */
    public Callbacks behindFutures() {
        return withExecutor(following);
    }

    /** Logs the first failure, and then one a minute, because a listener may fail on each event. */
    private static final class Logged implements Failures {
        private static final Logger log = LoggerFactory.getLogger(Callbacks.class);
        private final LogLimit lines = new LogLimit();

        @Override
        public synchronized void failed(Object event, Throwable failure) {
            if (lines.pass(System.nanoTime())) {
                log.warn("a listener failed on {}{}", event, lines.takeHeldBack(), failure);
            }
        }
    }
}
