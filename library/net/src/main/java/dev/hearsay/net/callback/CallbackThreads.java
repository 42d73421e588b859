package dev.hearsay.net.callback;

import dev.hearsay.core.dissemination.TokenBucket;
import dev.hearsay.node.callback.BatchingExecutor;
import dev.hearsay.node.runtime.LogLimit;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The library's threads for the application's code, which may block. A thousand short tasks run on {@value #THREADS}
 * threads. While tasks wait, a watching thread looks every {@value #LOOK_NANOS} ns, and adds threads up to
 * a bound, at first {@value #MAX_THREADS}, in two cases:
 *
 * <ul>
 *   <li>No task has begun since the last look. Whatever the threads do, the other tasks must not wait for it.
 *   <li>Tasks are slow, and more threads would help: the present ones mostly wait, or processors are left.
 * </ul>
 *
 * <p>Tasks are not timed, because reading the clock would slow short ones down. Idle threads end,
 * except after {@link #keepFirstThreads}.
 */
public final class CallbackThreads extends ThreadPoolExecutor {

    /** These three are guesses: enough for short callbacks, a bound for blocked ones, and a barely noticeable delay. */
    static final int THREADS = 2;

    public static final int MAX_THREADS = 256;
    static final long LOOK_NANOS = 50_000_000;

    /** How long the rate of tasks is measured before each step of growth. A burst of short tasks ends sooner. */
    private static final long MEASURE_NANOS = 5_000_000;

    /** A task is slow if it takes longer than a round trip to a nearby database. */
    private static final long SLOW_TASK_NANOS = 100_000;

    /** A loop with more tasks than these is behind: a wake-up does not wait for them. */
    private static final int MAX_TASKS_AHEAD = 64;

    /** The pause between the wake-ups of such a loop. One for each callback would put it further behind. */
    private static final long BEHIND_WAKE_NANOS = 500_000;

    /** How many wake-ups a second a loop spends on news. Beyond that, news waits for {@link #NEWS_NANOS} and shares one. */
    static final int NEWS_WAKES = 200;

    private static final long NEWS_NANOS = 2_000_000;

    /** With more tasks than these between two looks, the watching thread stays, because it will soon be needed again. */
    private static final int BUSY_TASKS = 8;

    /** An idle thread looks for tasks once in this many looks, in case the loop that should wake it is blocked. */
    private static final int LOOKS_ASLEEP = 20;

    private static final int IDLE_SECONDS = 10;

    private static final Logger log = LoggerFactory.getLogger(CallbackThreads.class);

    private final String name;
    private final long lookNanos;

    /** Has the watching thread, which outlasts a pause between two events: starting one takes longer than delivering an event. */
    private final ThreadPoolExecutor watcher;

    private final AtomicBoolean watching = new AtomicBoolean();
    private final AtomicLong begun = new AtomicLong();
    private final AtomicLong bound = new AtomicLong(MAX_THREADS);
    private final Workers workers;

    /** Belongs to the watching thread. */
    private final LogLimit exhaustedLines = new LogLimit();

    /**
     * Makes a pool whose threads start with the first tasks.
     *
     * @param name the prefix of the threads' names
     */
    public CallbackThreads(String name, ThreadFactory threads) {
        this(name, threads, LOOK_NANOS);
    }

    /** Looks make up for a lost wake-up. Tests keep them away with a long pause. */
    CallbackThreads(String name, ThreadFactory threads, long lookNanos) {
        super(
                THREADS,
                Integer.MAX_VALUE, // Only the core size counts beside an unbounded queue.
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new CallbackQueue(LOOKS_ASLEEP * lookNanos),
                threads);
        this.workers = new Workers(threads);
        setThreadFactory(workers);
        this.name = name;
        this.lookNanos = lookNanos;
        this.watcher = new ThreadPoolExecutor(
                0, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads, new DiscardPolicy());
        queue().onUnattended(this::beginToWatch);
        allowCoreThreadTimeOut(true);
    }

    /** Keeps the first {@value #THREADS} threads and the watching one once they have started, so a rare task waits for no start. */
    public void keepFirstThreads() {
        allowCoreThreadTimeOut(false);
        watcher.setCorePoolSize(1);
    }

    @Override
    protected void terminated() {
        watcher.shutdown();
    }

    @Override
    public void execute(Runnable task) {
        enqueue(task);
        wake();
    }

    /**
     * Returns these threads for the nodes of one loop. A wake-up costs more than most callbacks. So the loop first runs
     * the few tasks that it already has, and then wakes a thread once.
     */
    public BatchingExecutor from(EventLoop loop) {
        return new FromLoop(loop);
    }

    /** Its fields belong to the loop. */
    private final class FromLoop implements BatchingExecutor {
        private final EventLoop loop;
        private final SpinWait reply = new SpinWait();

        /** Whether a wake-up is among the loop's tasks. */
        private boolean due;

        private final TokenBucket newsWakes = new TokenBucket(NEWS_WAKES);

        /** Whether a wake-up for news is scheduled. */
        private boolean gathering;

        private int repliesDue;
        private long wokenAt = System.nanoTime() - BEHIND_WAKE_NANOS;

        FromLoop(EventLoop loop) {
            this.loop = loop;
        }

        @Override
        public void execute(Runnable task) {
            submit(task, 0);
        }

        @Override
        public void executeForReply(Runnable task) {
            submit(task, 1);
        }

        @Override
        public void executeForNews(Runnable task) {
            enqueue(task);
            if (!gathersNews()) {
                wakeAfterBatch(0);
            }
        }

        /** Returns whether a scheduled wake-up will find the news. */
        @SuppressWarnings("FutureReturnValueIgnored") // If the loop ends first, an idle thread finds the task.
        private boolean gathersNews() {
            if (!loop.inEventLoop() || loop.isShuttingDown() || due) {
                return false;
            }
            if (!gathering && newsWakes.open(System.nanoTime())) {
                newsWakes.spend(1);
            } else if (!gathering) {
                gathering = true;
                loop.schedule(this::endGathering, NEWS_NANOS, TimeUnit.NANOSECONDS);
            }
            return gathering;
        }

        private void endGathering() {
            gathering = false;
            wake();
        }

        @Override
        public void raiseBound(long threads) {
            bound.addAndGet(threads);
        }

        @Override
        public void flush() {
            wake();
        }

        private void submit(Runnable task, int replies) {
            enqueue(task);
            wakeAfterBatch(replies);
        }

        private void wakeAfterBatch(int replies) {
            if (!loop.inEventLoop() || loop.isShuttingDown() || !(loop instanceof SingleThreadEventExecutor tasks)) {
                wake();
                return;
            }
            if (tasks.pendingTasks() > MAX_TASKS_AHEAD && System.nanoTime() - wokenAt >= BEHIND_WAKE_NANOS) {
                wake();
                wokenAt = System.nanoTime();
            }
            repliesDue += replies;
            if (!due) {
                due = true;
                loop.execute(this::endBatch);
            }
        }

        private void endBatch() {
            due = false;
            wake();
            // Several replies are better sent together.
            if (repliesDue == 1 && loop instanceof SingleThreadEventExecutor tasks) {
                reply.until(() -> tasks.pendingTasks() > 0);
            }
            repliesDue = 0;
        }
    }

    private void wake() {
        queue().wake();
    }

    private CallbackQueue queue() {
        return (CallbackQueue) getQueue();
    }

    private void enqueue(Runnable task) {
        super.execute(task);
        queue().checkAttended();
    }

    private void beginToWatch() {
        if (!watching.get() && watching.compareAndSet(false, true)) {
            watcher.execute(this::watch);
        }
    }

    @Override
    protected void beforeExecute(Thread thread, Runnable task) {
        begun.incrementAndGet();
    }

    /** Watches for blocked threads as long as tasks wait. */
    private void watch() {
        long before;
        do {
            before = begun.get();
            LockSupport.parkNanos(lookNanos);
            if (begun.get() == before && !getQueue().isEmpty()) {
                if (queue().hasSleepers()) {
                    wake();
                } else {
                    grow();
                }
            } else {
                growForSlowTasks();
            }
        } while (!getQueue().isEmpty() || !mayEnd(begun.get() - before));
    }

    private void growForSlowTasks() {
        while (queue().isUnattended() && tasksAreSlow() && queue().isUnattended() && workers.wouldGainByMore()) {
            if (!grow()) {
                return;
            }
        }
    }

    /** All threads are at work, so a task takes their time divided by the tasks that begin (Little's law). */
    private boolean tasksAreSlow() {
        long before = begun.get();
        long start = System.nanoTime();
        LockSupport.parkNanos(MEASURE_NANOS);
        return (System.nanoTime() - start) * getPoolSize() > (begun.get() - before) * SLOW_TASK_NANOS;
    }

    /**
     * Returns whether the watching thread may end: not if tasks keep coming, or one has just come and nobody else
     * watches.
     */
    private boolean mayEnd(long tasks) {
        // Setting it interrupts all idle threads.
        if (getCorePoolSize() != THREADS) {
            setCorePoolSize(THREADS);
        }
        if (tasks > BUSY_TASKS && !isShutdown()) {
            return false;
        }
        watching.set(false);
        return getQueue().isEmpty() || !watching.compareAndSet(false, true);
    }

    /** Grows the pool by half, or returns false at its bound. Threads start only for waiting tasks. */
    private boolean grow() {
        int threads = getPoolSize();
        int more = (int) Math.min(threads + Math.max(1, threads / 2), bound.get());
        if (more > threads) {
            setCorePoolSize(more);
        } else if (exhaustedLines.pass(System.nanoTime())) {
            log.warn(
                    "all {} threads named {}-... are blocked inside callbacks of applications, and {} tasks wait for one{}",
                    threads,
                    name,
                    getQueue().size(),
                    exhaustedLines.takeHeldBack());
        }
        return more > threads;
    }
}
