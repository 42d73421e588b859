package dev.hearsay.net.check;

import dev.hearsay.api.service.CheckTarget;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.net.host.UserLocale;
import dev.hearsay.node.service.CheckRunner.Result;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs a bounded number of programs, and judges them as Nagios plugins are judged. Thread-safe. */
final class ScriptChecks {
    /** Output is polled: a blocking read would last as long as any child of the script holds the pipe. */
    private static final int POLL_MILLIS = 20;

    private static final int IDLE_SECONDS = 2;

    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final ThreadPoolExecutor pool;

    ScriptChecks(ThreadFactory threads, int limit) {
        pool =
                new ThreadPoolExecutor(
                        limit, limit, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads) {
                    @Override
                    protected void terminated() {
                        stopped.complete(null);
                    }
                };
        pool.allowCoreThreadTimeOut(true);
    }

    CompletableFuture<Result> run(CheckTarget.Script script, Duration timeout) {
        CompletableFuture<Result> result = new CompletableFuture<>();
        Future<?> task = pool.submit(() -> {
            try {
                result.complete(execute(script, timeout));
            } catch (IOException e) {
                result.complete(new Result(HealthStatus.CRITICAL, String.valueOf(e.getMessage())));
            } catch (InterruptedException | RuntimeException | Error e) {
                result.completeExceptionally(e);
            }
        });
        var _ = result.whenComplete((verdict, failure) -> {
            if (result.isCancelled()) {
                task.cancel(true);
                pool.purge();
            }
        });
        return result;
    }

    private static Result execute(CheckTarget.Script script, Duration timeout)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(script.args()).redirectErrorStream(true);
        UserLocale.restore(builder.environment());
        // Only the member itself may report to systemd.
        builder.environment().remove("NOTIFY_SOCKET");
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            return new Result(HealthStatus.CRITICAL, String.valueOf(e.getMessage()), false);
        }
        try {
            process.getOutputStream().close();
            Output output = new Output();
            if (!awaitExit(process, timeout, output)) {
                return new Result(
                        HealthStatus.CRITICAL,
                        ("Timed out (" + Output.duration(timeout) + ") running check\n\n" + output).strip());
            }
            int code = process.exitValue();
            HealthStatus status = switch (code) {
                case 0 -> HealthStatus.PASSING;
                case 1 -> HealthStatus.WARNING;
                default -> HealthStatus.CRITICAL;
            };
            return new Result(
                    status, code != 0 && output.total() == 0 ? "exit code " + code + ", no output" : output.toString());
        } finally {
            kill(process);
        }
    }

    private static boolean awaitExit(Process process, Duration timeout, Output output)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        InputStream pipe = process.getInputStream();
        boolean exited;
        int ready = 0;
        do {
            exited = process.waitFor(ready > 0 ? 1 : POLL_MILLIS, TimeUnit.MILLISECONDS);
            ready = pipe.available();
            output.add(pipe.readNBytes(ready));
        } while (!exited && deadline - System.nanoTime() > 0);
        return exited;
    }

    /** The JDK has no process groups, so a process whose parent has already exited is out of reach. */
    private static void kill(Process process) {
        List<ProcessHandle> descendants =
                process.isAlive() ? process.descendants().toList() : List.of();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    /** Completes when all scripts have been killed. */
    CompletableFuture<Void> stop() {
        pool.shutdownNow();
        return stopped;
    }
}
