package dev.hearsay.node.callback;

import dev.hearsay.node.runtime.LogLimit;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How an application is called.
 *
 * @param executor where its listeners are
 * @param following where the functions run that it hangs on futures
 * @param failures what becomes of an exception that a listener throws
 * @param rejections what becomes of calls that the executor rejects
 */
public record Callbacks(Executor executor, Executor following, Failures failures, Rejections rejections) {
    /** For executors that reject tasks only when their node has ended. */
    public Callbacks(Executor executor, Executor following, Failures failures) {
        this(executor, following, failures, attempt -> false);
    }

    /** Everything on one executor. */
    public Callbacks(Executor executor, Failures failures) {
        this(executor, executor, failures);
    }

    /** What becomes of exceptions. */
    @FunctionalInterface
    public interface Failures {
        /**
         * A listener has failed.
         *
         * @param event what it was told
         */
        void failed(Object event, Throwable failure);
    }

    /** What becomes of rejected calls. */
    public interface Rejections {
        /** Runs the attempt later. Returns false if there is no later time, because the node has ended. */
        boolean retry(Runnable attempt);

        /** Reports calls that will never be made. */
        default void dropped(int calls) {}
    }

    /** Returns the same on another executor. */
    public Callbacks withExecutor(Executor other) {
        return new Callbacks(other, other, failures, rejections);
    }

    /** On that executor; what a listener throws goes to the log. */
    public static Callbacks on(Executor executor) {
        return on(executor, executor);
    }

    /** On those; what a listener throws goes to the log. */
    public static Callbacks on(Executor executor, Executor following) {
        return new Callbacks(executor, following, new Logged());
    }

    /** The same where the functions run that hang on futures: for a listener whose end a future waits for. */
    public Callbacks behindFutures() {
        return withExecutor(following);
    }

    /** The log has a line for the first failure, and then one a minute: a listener may fail on each event. */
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
