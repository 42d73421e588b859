package dev.hearsay;

import dev.hearsay.api.Cluster;
import dev.hearsay.net.JvmExit;
import dev.hearsay.node.text.Durations;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Implements {@link Hearsay.Builder#open} for a member that has started. */
final class Opening {
    private Opening() {}

    static Cluster open(Cluster cluster, Duration timeout) {
        try {
            awaitReady(cluster, timeout);
            return cluster;
        } catch (RuntimeException e) {
            throw abort(cluster, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw abort(cluster, new HearsayException("interrupted while waiting until the member is ready", e));
        }
    }

    private static void awaitReady(Cluster cluster, Duration timeout) throws InterruptedException {
        String member = "member '" + cluster.self().name() + "'";
        try {
            cluster.ready().get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new HearsayException(
                    member + " is not ready after " + Durations.text(timeout) + ": "
                            + cluster.lifecycle().reason(),
                    e,
                    true);
        } catch (ExecutionException e) {
            throw new HearsayException(member + " was shut down before it was ready", e);
        }
    }

    /** Closes a member whose start has failed, and returns the failure. */
    static RuntimeException abort(Cluster cluster, RuntimeException failure) {
        cluster.gracefulLeave().drainPeriod(Duration.ZERO);
        cluster.close();
        if (JvmExit.hasBegun()) {
            ignoreIfUncaught(failure);
        }
        return failure;
    }

    /**
     * SIGTERM during the start is not an error, so the thread ends without a stack trace. Blocking until the JVM halts
     * would deadlock with a shutdown hook that waits for this thread.
     */
    private static void ignoreIfUncaught(RuntimeException expected) {
        Thread.UncaughtExceptionHandler usual = Thread.currentThread().getUncaughtExceptionHandler();
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            if (!expected.equals(failure)) {
                usual.uncaughtException(thread, failure);
            }
        });
    }
}
