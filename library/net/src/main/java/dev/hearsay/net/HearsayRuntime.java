package dev.hearsay.net;

import dev.hearsay.net.callback.CallbackThreads;
import dev.hearsay.net.transport.Transport;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The threads that nodes run on. Any number of nodes share a runtime: each belongs to one of its event loops, and they
 * share the threads for callbacks and name lookups.
 *
 * <p>Unless told otherwise, all nodes of a JVM share one runtime that appears with the first node and goes with the last.
 * All threads are daemons named {@code hearsay-...}: at most {@value #LOOPS} event loops, {@value #RESOLVER_THREADS}
 * threads for name lookups, and two kinds for the code of applications, {@link CallbackThreads}: for listeners, and for what futures lead to.
 * All but the loops end when idle.
 *
 * <p>Thread-safe.
 */
public final class HearsayRuntime implements AutoCloseable {
    static final int LOOPS = 2;
    static final int RESOLVER_THREADS = 2;
    private static final int IDLE_SECONDS = 10;
    private static final int SHUTDOWN_SECONDS = 2;

    /** How long a node that is closed waits for threads in which an application, or a name lookup, still does something. */
    static final long END_MILLIS = 2_000;

    /** The same for all runtimes, as it depends on the class path alone. */
    static final Transport TRANSPORT = ClassLoaderLeaks.prepare(Transport::best);

    private static final Object LOCK = new Object();
    /** The one static: it exists so that a thousand embedded nodes do not need a thousand thread pools. */
    private static @Nullable HearsayRuntime shared;

    private final TrackedThreads threads = new TrackedThreads();
    private final EventLoopGroup loops;
    private final List<Lane> lanes;
    private final AtomicInteger nextLane = new AtomicInteger();
    private final AtomicInteger phasesTaken = new AtomicInteger();

    /** Random, so that processes which start together do not probe together. */
    private final long firstPhase = ThreadLocalRandom.current().nextInt();

    private final CallbackThreads callbacks;
    private final CallbackThreads following;
    private final ThreadPoolExecutor resolvers;
    /** Who still needs the threads: each running node, and the creator until it calls {@link #close()}. */
    private int users = 1;

    private boolean closed;

    HearsayRuntime(int count) {
        this.loops = ClassLoaderLeaks.prepare(() -> TRANSPORT.loops(count, threads.forNodes("hearsay-loop")));
        this.callbacks = new CallbackThreads("hearsay-callback", threads.forApplications("hearsay-callback"));
        this.following = new CallbackThreads("hearsay-future", threads.forApplications("hearsay-future"));
        this.resolvers = pool(RESOLVER_THREADS, threads.forNodes("hearsay-resolver"));
        GcTime gc = new GcTime();
        this.lanes =
                IntStream.range(0, count).mapToObj(i -> lane(loops.next(), gc)).toList();
    }

    /**
     * Makes a runtime of one's own, with {@value #LOOPS} event loops. Close it when no further node will be started on it.
     */
    public static HearsayRuntime create() {
        return new HearsayRuntime(LOOPS);
    }

    /**
     * Ends the threads as soon as the last node on them has stopped; does not wait for that. Repeating it has no effect. Once it is
     * called, the last node's {@link dev.hearsay.api.Cluster#closed()} completes when the threads have ended.
     */
    @Override
    public void close() {
        synchronized (LOCK) {
            if (closed) {
                return;
            }
            closed = true;
        }
        release();
    }

    /** The JVM's shared runtime, held for one node; give it back with {@link #release()}. */
    static HearsayRuntime acquireShared() {
        synchronized (LOCK) {
            HearsayRuntime runtime = shared;
            if (runtime == null) {
                runtime = create();
                shared = runtime;
            } else {
                runtime.users++;
            }
            return runtime;
        }
    }

    /** Holds this runtime for one node; give it back with {@link #release()}. */
    HearsayRuntime acquire() {
        synchronized (LOCK) {
            if (closed) {
                throw new IllegalStateException("the runtime is closed: no further node can start on it");
            }
            users++;
            return this;
        }
    }

    /**
     * One user less; the last one ends the threads.
     *
     * @return whether there is something to wait for, with {@link #awaitEnd}
     */
    @SuppressWarnings("FutureReturnValueIgnored") // Whoever waits, waits for the threads.
    boolean release() {
        synchronized (LOCK) {
            if (--users > 0) {
                return false;
            }
            if (shared == this) {
                shared = null;
            }
        }
        callbacks.shutdown();
        following.shutdown();
        resolvers.shutdown();
        loops.shutdownGracefully(0, SHUTDOWN_SECONDS, TimeUnit.SECONDS);
        return true;
    }

    /** After the last {@link #release}: returns when the threads have ended, or after {@value #END_MILLIS} ms. */
    void awaitEnd() throws InterruptedException {
        threads.join(END_MILLIS);
        // Netty has a thread of its own tell that a loop has ended. It goes by itself after an idle second, or when it
        // is woken.
        GlobalEventExecutor.INSTANCE.execute(() -> Thread.currentThread().interrupt());
        GlobalEventExecutor.INSTANCE.awaitInactivity(END_MILLIS, TimeUnit.MILLISECONDS);
        ClassLoaderLeaks.finish();
    }

    /**
     * An event loop, and what its nodes share besides.
     *
     * @param callbacks where listeners are called, unless the application brought an executor of its own
     * @param following where functions run that hang on futures, likewise; no listener holds them up
     */
    record Lane(
            EventLoop loop,
            PushPullQueue pushPulls,
            GcTime gc,
            PauseLog pauses,
            Executor callbacks,
            Executor following) {}

    private Lane lane(EventLoop loop, GcTime gc) {
        return new Lane(loop, new PushPullQueue(), gc, new PauseLog(), callbacks.from(loop), following.from(loop));
    }

    /** The lane for one more node, in turns. */
    Lane nextLane() {
        return lanes.get(Math.floorMod(nextLane.getAndIncrement(), lanes.size()));
    }

    /** When one more node is to probe. */
    ProbePhase nextPhase(long periodNanos) {
        return ProbePhase.of(phasesTaken.getAndIncrement(), firstPhase, periodNanos);
    }

    /** Where names are looked up: a lookup may block for seconds. */
    Executor resolvers() {
        return resolvers;
    }

    /** What waits in these queues is bounded elsewhere: one task for each listener, future and name looked up. */
    private static ThreadPoolExecutor pool(int threads, ThreadFactory factory) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads, threads, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }
}
