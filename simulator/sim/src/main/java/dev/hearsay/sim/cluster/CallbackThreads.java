package dev.hearsay.sim.cluster;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Runs callbacks on threads that can sleep in virtual time. The threads are coroutines: the simulation's thread waits
 * while one of them runs, and continues when the callback returns or sleeps. So only one thread runs at a time, and a
 * seed still decides everything.
 *
 * <p>The callbacks of a killed process sleep until {@link #close}, because not even their {@code finally} blocks may run.
 */
final class CallbackThreads {
    private final Watchdog watchdog;
    private final List<Worker> workers = new ArrayList<>();
    private final Deque<Worker> idle = new ArrayDeque<>();
    private volatile @Nullable Worker running;
    private volatile boolean closed;

    CallbackThreads(Watchdog watchdog) {
        this.watchdog = watchdog;
    }

    /** Runs the callback, which must not throw, until it returns or sleeps. */
    void run(VirtualProcess process, Runnable callback) {
        Worker worker = idle.poll();
        if (worker == null) {
            worker = new Worker();
            workers.add(worker);
            worker.start();
        }
        worker.process = process;
        worker.callback = callback;
        switchTo(worker);
    }

    /** Returns whether this thread runs a callback on behalf of the simulation. */
    boolean isCurrent() {
        return Thread.currentThread().equals(running);
    }

    /** Suspends the {@linkplain #isCurrent current} callback, unless or until its thread is interrupted. */
    void sleep(long nanos) {
        Worker worker = requireNonNull(running);
        if (!closed && !worker.isInterrupted()) {
            worker.asleep = true;
            worker.wakeAfter(nanos);
            worker.yieldTurn();
        }
        if (closed) {
            throw new Closed();
        }
    }

    /** Like {@link #sleep}, and also ends when the future is done. */
    void sleepUntilDone(CompletableFuture<?> future, long nanos) {
        Worker worker = requireNonNull(running);
        long sleptIn = worker.turns;
        worker.waiting = true;
        var _ = future.whenComplete((value, failure) -> {
            if (!closed && worker.asleep && worker.turns == sleptIn) {
                worker.wakeAfter(0);
            }
        });
        sleep(nanos);
        worker.waiting = false;
    }

    /** Names the callbacks of running processes that wait for a future. */
    List<String> waiting() {
        return workers.stream()
                .filter(worker ->
                        worker.waiting && requireNonNull(worker.process).alive())
                .map(worker -> BlockedCallback.name(worker.getStackTrace()))
                .distinct()
                .toList();
    }

    /** Ends the threads, one after the other. */
    void close() {
        closed = true;
        for (Worker worker : workers) {
            if (worker.abandoned) {
                worker.interrupt();
                worker.turn.release();
            } else {
                watchdog.begin();
                switchTo(worker);
                var _ = watchdog.end();
            }
        }
        workers.clear();
    }

    private void switchTo(Worker worker) {
        running = worker;
        worker.asleep = false;
        worker.turns++;
        watchdog.continuesOn(worker);
        worker.turn.release();
        awaitYield(worker);
        running = null;
        if (!worker.asleep && !worker.abandoned) {
            idle.push(worker);
        }
    }

    /** Waits until the worker yields, or the watchdog gives up on it. Keeps anybody else's interrupt for the test. */
    private void awaitYield(Worker worker) {
        boolean interrupted = false;
        while (!worker.abandoned) {
            try {
                worker.yielded.acquire();
                break;
            } catch (InterruptedException e) {
                interrupted = true;
                worker.abandoned = watchdog.blocked() != null;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private final class Worker extends Thread {
        final Semaphore turn = new Semaphore(0);
        final Semaphore yielded = new Semaphore(0);

        @Nullable VirtualProcess process;

        Runnable callback = () -> {};
        long turns;
        boolean asleep;
        boolean waiting;
        boolean abandoned;

        Worker() {
            super("hearsay-sim-callback");
            setDaemon(true);
        }

        @Override
        public void run() {
            turn.acquireUninterruptibly();
            while (!closed) {
                // As in a thread pool, an interrupt does not reach the next task.
                Thread.interrupted();
                callback.run();
                if (!closed) {
                    yieldTurn();
                }
            }
            yielded.release();
        }

        void yieldTurn() {
            yielded.release();
            turn.acquireUninterruptibly();
        }

        void wakeAfter(long nanos) {
            long sleptIn = turns;
            requireNonNull(process).later(nanos, () -> {
                if (turns == sleptIn) {
                    switchTo(this);
                }
            });
        }

        /** Also ends a sleep, as when a job of {@code lead} loses its lease. */
        @Override
        public void interrupt() {
            super.interrupt();
            if (asleep && !closed && !equals(Thread.currentThread())) {
                wakeAfter(0);
            }
        }
    }

    /** Unwinds a sleeping callback. */
    private static final class Closed extends Error {
        private static final long serialVersionUID = 1;

        Closed() {
            super("the simulation is closed", null, false, false);
        }
    }
}
