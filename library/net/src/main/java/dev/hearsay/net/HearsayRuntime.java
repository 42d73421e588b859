package dev.hearsay.net;

import dev.hearsay.net.callback.CallbackThreads;
import dev.hearsay.net.transport.Transport;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The threads that members run on. Any number of members share a runtime: each belongs to one of its event loops, and they
 * share the threads for callbacks and name lookups.
 *
 * <p>By default, all members of a JVM share one runtime, which starts with the first member and ends with the last. All
 * threads are daemons named {@code hearsay-...}: at most {@value #LOOPS} event loops, {@value #RESOLVER_THREADS}
 * threads for name lookups, one for TLS, and one pool each for listeners, request handlers and functions chained to futures. They end when
 * idle, except for the loops and up to three threads of the listeners' pool.
 *
 * <p>Thread-safe.
 */
public final class HearsayRuntime implements AutoCloseable {

    /** The sizes of the pools are guesses for a library that shares its process with an application. */
    static final int LOOPS = 2;

    static final int RESOLVER_THREADS = 2;
    private static final int IDLE_SECONDS = 10;
    private static final int SHUTDOWN_SECONDS = 2;

    /** How long a closing member waits for threads that still run the application's code or a name lookup. A guess. */
    static final long END_MILLIS = 2_000;

    /** The same for all runtimes, as it depends on the class path alone. */
    static final Transport TRANSPORT = ClassLoaderLeaks.prepare(Transport::best);

    private static final Object LOCK = new Object();
    /** The only singleton: a thousand embedded members must not need a thousand thread pools. */
    private static @Nullable HearsayRuntime shared;

    private final TrackedThreads threads = new TrackedThreads();
    private final EventLoopGroup loops;
    private final List<Lane> lanes;
    private final AtomicInteger nextLane = new AtomicInteger();
    private final AtomicInteger phasesTaken = new AtomicInteger();

    /** Random, so that processes which start together do not probe together. */
    private final long firstPhase = ThreadLocalRandom.current().nextInt();

    private final CallbackThreads callbacks;
    private final CallbackThreads handlers;
    private final CallbackThreads following;
    private final ThreadPoolExecutor resolvers;
    private final ThreadPoolExecutor handshakes;
    /** The users of the threads: each running member, and the creator until it calls {@link #close()}. */
    private int users = 1;

    private boolean closed;

    HearsayRuntime(int count) {
        this.loops = ClassLoaderLeaks.prepare(() -> TRANSPORT.loops(count, threads.forNodes("hearsay-loop")));
        this.callbacks = new CallbackThreads("hearsay-callback", threads.forApplications("hearsay-callback"));
        callbacks.keepFirstThreads();
        this.handlers = new CallbackThreads("hearsay-request", threads.forApplications("hearsay-request"));
        this.following = new CallbackThreads("hearsay-future", threads.forApplications("hearsay-future"));
        this.resolvers = pool(RESOLVER_THREADS, new LinkedBlockingQueue<>(), threads.forNodes("hearsay-resolver"));
        this.handshakes = pool(1, new HandshakeQueue(), threads.forNodes("hearsay-handshake"));
        GcTime gc = new GcTime();
        Lane[] all = new Lane[count];
        for (int i = 0; i < count; i++) {
            all[i] = lane(loops.next(), gc);
        }
        this.lanes = List.of(all);
    }

    /**
     * Makes a runtime of one's own, with {@value #LOOPS} event loops. Close it when no further member will be started on it.
     */
    public static HearsayRuntime create() {
        return new HearsayRuntime(LOOPS);
    }

    /**
     * Ends the threads as soon as the last member on them has stopped; does not wait for that. Repeating it has no effect. Once it is
     * called, the last member's {@link dev.hearsay.api.Cluster#closed()} completes when the threads have ended.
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

    /** Holds the JVM's shared runtime for one member, until {@link #release()}. */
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

    /** Holds this runtime for one member; give it back with {@link #release()}. */
    HearsayRuntime acquire() {
        synchronized (LOCK) {
            if (closed) {
                throw new IllegalStateException("the runtime is closed: no further member can start on it");
            }
            users++;
            return this;
        }
    }

    /**
     * Removes one user. The last one ends the threads.
     *
     * @return whether the caller should {@link #awaitEnd}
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
        handlers.shutdown();
        following.shutdown();
        resolvers.shutdown();
        handshakes.shutdown();
        loops.shutdownGracefully(0, SHUTDOWN_SECONDS, TimeUnit.SECONDS);
        return true;
    }

    /** After the last {@link #release}: returns when the threads have ended, or after {@value #END_MILLIS} ms. */
    void awaitEnd() throws InterruptedException {
        threads.join(END_MILLIS);
        // Netty reports a loop's end on a thread of its own. That thread exits after an idle second, or when it is
        // woken.
        GlobalEventExecutor.INSTANCE.execute(() -> Thread.currentThread().interrupt());
        GlobalEventExecutor.INSTANCE.awaitInactivity(END_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * An event loop, and what its members share.
     *
     * @param callbacks runs listeners, unless the application has an executor of its own
     * @param handlers runs request handlers, likewise. They cannot hold up listeners or a handoff
     * @param following runs functions chained to futures, likewise. Listeners cannot hold them up
     */
    record Lane(
            EventLoop loop,
            PushPullQueue pushPulls,
            ScratchBuffer scratch,
            GcTime gc,
            PauseLog pauses,
            Executor callbacks,
            Executor handlers,
            Executor following) {}

    private Lane lane(EventLoop loop, GcTime gc) {
        return new Lane(
                loop,
                new PushPullQueue(),
                new ScratchBuffer(),
                gc,
                new PauseLog(),
                callbacks.from(loop),
                handlers.from(loop),
                following.from(loop));
    }

    /** Returns the lane for the next member, round robin among those whose loop has not died. */
    Lane nextLane() {
        for (int left = lanes.size(); ; left--) {
            Lane lane = lanes.get(Math.floorMod(nextLane.getAndIncrement(), lanes.size()));
            if (!lane.loop().isShuttingDown() || left == 0) {
                return lane;
            }
        }
    }

    /** Returns the probe phase for the next member. */
    ProbePhase nextPhase(long periodNanos) {
        return ProbePhase.of(phasesTaken.getAndIncrement(), firstPhase, periodNanos);
    }

    /** Returns the threads for name lookups, which may block for seconds. The seeds bound their queue. */
    Executor resolvers() {
        return resolvers;
    }

    /** Returns the thread for the cryptography of TLS handshakes. */
    Executor handshakes() {
        return handshakes;
    }

    private static ThreadPoolExecutor pool(int threads, BlockingQueue<Runnable> queue, ThreadFactory factory) {
        ThreadPoolExecutor pool =
                new ThreadPoolExecutor(threads, threads, IDLE_SECONDS, TimeUnit.SECONDS, queue, factory);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }
}
