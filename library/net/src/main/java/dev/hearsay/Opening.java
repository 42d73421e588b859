package dev.hearsay;

import dev.hearsay.api.Cluster;
import dev.hearsay.net.JvmExit;
import dev.hearsay.net.NetCluster;
import dev.hearsay.node.text.Durations;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Implements {@link Hearsay.Builder#open} for a member that has started. */
final class Opening {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(3);

    private Opening() {}

    static Cluster open(NetCluster cluster, @Nullable Duration readyTimeout, boolean shutdownHook) {
        cluster.closeGracefully();
        try {
            if (shutdownHook) {
                installHook(cluster);
            }
            awaitReady(cluster, readyTimeout == null ? READY_TIMEOUT : readyTimeout);
            return cluster;
        } catch (RuntimeException e) {
            abort(cluster);
            if (JvmExit.hasBegun()) {
                ignoreIfUncaught(e);
            }
            throw e;
        } catch (InterruptedException e) {
            abort(cluster);
            Thread.currentThread().interrupt();
            throw new HearsayException("interrupted while waiting until the member is ready", e);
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

    private static void abort(Cluster cluster) {
        cluster.gracefulLeave().drainPeriod(Duration.ZERO);
        cluster.close();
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

    private static void installHook(NetCluster cluster) {
        String advice = "Hearsay's shutdown hook has stopped the member. If a framework finishes requests at SIGTERM,"
                + " set shutdownHook(false), and have the framework close the cluster";
        Thread hook = new Thread(() -> cluster.closeWithAdvice(advice), "hearsay-shutdown");
        try {
            Runtime.getRuntime().addShutdownHook(hook);
        } catch (IllegalStateException e) {
            throw new HearsayException("member '" + cluster.self().name() + "' cannot start while the JVM exits", e);
        }
        var unused = cluster.closed().whenComplete((closed, failure) -> {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException jvmIsExiting) {
                // The hook is running, and returns at once.
            }
        });
    }
}
