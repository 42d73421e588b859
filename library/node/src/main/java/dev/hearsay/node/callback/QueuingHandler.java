package dev.hearsay.node.callback;

import dev.hearsay.api.partition.KeyHandler;
import java.util.concurrent.CompletionStage;

/**
 * A feature's handler that only queues a request to a key. The feature calls the application's interceptor itself, on the
 * thread that runs the application's code, because a trace is bound to its thread.
 *
 * @param <Q> the type of the payload
 * @param <R> the type of the reply
 */
public interface QueuingHandler<Q, R> extends KeyHandler<Q, CompletionStage<R>> {
    /**
     * Returns whether another handler may be waiting for this request. A partition still takes such a request while its
     * release waits for handlers, or the release and that handler could wait for each other. On the loop.
     */
    boolean isNested(byte[] payload);

    /** Ends a request whose handler has not started, so that its sender asks the key's owner again. */
    final class PassedOn extends Exception {
        private static final long serialVersionUID = 1;

        public PassedOn() {
            super(null, null, false, false);
        }
    }
}
