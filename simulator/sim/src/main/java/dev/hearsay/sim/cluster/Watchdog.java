package dev.hearsay.sim.cluster;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Ends a callback that does not return, and so keeps virtual time from passing.
 *
 * <p>A loop that waits for the clock, such as {@code while (lease.isHeld())}, is recognized by the number of its readings. Any
 * other callback is sampled from the JDK's timer thread. Only the time in which the callback waits or uses a processor
 * counts, so neither a loaded machine nor a suspended JVM raises an alarm. A breakpoint would, so a debugger turns sampling off.
 */
final class Watchdog {
    /** Far more than real work reads, and a fraction of a second for an empty loop. */
    private static final int MAX_CLOCK_READINGS = 5_000_000;

    private static final int SAMPLES_PER_LIMIT = 20;

    private final long limitNanos;
    private volatile @Nullable Call current;

    /** Guarded by this, so that no interrupt arrives after its call has ended. */
    private boolean sampling;

    /** What a process does at one instant. */
    private static final class Call {
        final Thread simulation = Thread.currentThread();
        volatile Thread running = simulation;
        volatile @Nullable BlockedCallback blocked;
        int clockReadings;
        long stuckNanos;
        long cpuNanos = -1;
        int interrupts;
    }

    /** A limit of zero turns the watchdog off. */
    Watchdog(Duration limit) {
        this.limitNanos = limit.toNanos();
    }

    /** Begins to watch a call on the simulation's thread. */
    synchronized void begin() {
        if (limitNanos > 0) {
            current = new Call();
            if (!sampling) {
                sampling = true;
                sampleLater();
            }
        }
    }

    /** Notes that the call continues on another thread, for which the simulation's thread waits. */
    void continuesOn(Thread thread) {
        Call call = current;
        if (call != null) {
            call.running = thread;
        }
    }

    /** Ends the call, and returns where it has blocked; null if it has not. */
    synchronized @Nullable BlockedCallback end() {
        BlockedCallback blocked = blocked();
        current = null;
        if (blocked != null) {
            Thread.interrupted();
        }
        return blocked;
    }

    /** Returns where the current call has blocked; null if it has not. */
    @Nullable BlockedCallback blocked() {
        Call call = current;
        return call == null ? null : call.blocked;
    }

    /** Counts a reading of the monotonic clock, and throws into a call that has blocked. */
    void onClockRead() {
        Call call = current;
        if (call == null) {
            return;
        }
        if (++call.clockReadings == MAX_CLOCK_READINGS) {
            call.blocked = new BlockedCallback(call.running.getStackTrace());
        }
        BlockedCallback blocked = call.blocked;
        if (blocked != null) {
            throw blocked;
        }
    }

    private void sampleLater() {
        CompletableFuture.delayedExecutor(limitNanos / SAMPLES_PER_LIMIT, TimeUnit.NANOSECONDS, Runnable::run)
                .execute(this::sample);
    }

    private void sample() {
        Call call = current;
        // Outside the lock, because a thread that waits for the lock would count as stuck.
        if (call != null) {
            measure(call);
        }
        synchronized (this) {
            if (call != null && call == current && call.stuckNanos >= limitNanos && !hasDebugger()) {
                interrupt(call);
            }
            sampling = current != null;
            if (sampling) {
                sampleLater();
            }
        }
    }

    private void measure(Call call) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        Thread thread = call.running;
        ThreadInfo info = threads.getThreadInfo(thread.threadId());
        long cpu = threads.isThreadCpuTimeSupported() ? threads.getThreadCpuTime(thread.threadId()) : -1;
        boolean computes = info != null && info.getThreadState() == Thread.State.RUNNABLE && !info.isInNative();
        long interval = limitNanos / SAMPLES_PER_LIMIT;
        call.stuckNanos += computes && cpu >= 0 ? Math.max(0, Math.min(interval, cpu - call.cpuNanos)) : interval;
        call.cpuNanos = cpu;
    }

    @SuppressWarnings("Interruption") // Nothing else wakes the thread.
    private static void interrupt(Call call) {
        BlockedCallback blocked = call.blocked;
        if (blocked == null) {
            blocked = new BlockedCallback(call.running.getStackTrace());
            call.blocked = blocked;
        }
        if (++call.interrupts == SAMPLES_PER_LIMIT) {
            // The callback ignores interrupts, so the test's thread cannot report it. A test may have no logger.
            blocked.printStackTrace();
        }
        call.simulation.interrupt();
    }

    private static boolean hasDebugger() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(argument -> argument.startsWith("-agentlib:jdwp") || argument.startsWith("-Xrunjdwp"));
    }
}
