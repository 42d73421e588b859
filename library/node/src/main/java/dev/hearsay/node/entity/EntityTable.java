package dev.hearsay.node.entity;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.partition.KeyRequest;
import dev.hearsay.node.callback.InterruptibleTask;
import dev.hearsay.node.callback.QueuingHandler;
import dev.hearsay.node.entity.EntityReports.Figure;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.Serving;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one type at this member: what is loaded, what waits, and whose turn it is. It never calls the application.
 * Thread-safe; its lock also makes the writes of one turn visible to the next.
 *
 * <pre>
 *   a key is    while                                             and is listed in
 *   idle        it has an entity, and nothing to do               idle
 *   waiting     it has requests, or a dropped entity for onDrop   runQueue
 *   running     a turn has begun, and its stage is incomplete     running
 * </pre>
 *
 * Any other key is forgotten. A handler keeps its key until it ends, however late, because it may still write. The keys of a released partition get no further turn.
 *
 * <p>A request can go to another member until its handler starts. So no turn begins while the application's readiness is
 * {@linkplain Serving#isInDoubt in doubt}, and a member that stands back passes its requests on.
 */
final class EntityTable<E> {
    /** A quarter of what one member may send by default, so that a hot key leaves room for the others. */
    static final int MAX_QUEUED = 1000;

    /** How long a turn may last uninterrupted once nobody waits for it. Twice the default timeout of a request. */
    static final int OVERDUE_TICKS = 20;

    /** Half of the default timeout of a request. */
    private static final int BACKLOG_TICKS = 5;

    /** Bounds a tick's time on the loop, to about 10 ms. */
    private static final int MAX_DROPS_PER_TICK = 50_000;

    /** Delays count in ticks, so that a pause of the process does not look like a stuck handler. */
    private static final long TICK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final class Key<E> {
        final String name;
        final Partition<E> partition;

        @Nullable E entity;

        /** The former entity, until its turn for {@code onDrop}. */
        @Nullable E dropped;

        /** Null while the key is idle, to save memory. */
        @Nullable Deque<Job<E>> jobs;

        @Nullable Turn<E> turn;

        /** What the last load has thrown, until the requests that waited for it are answered. */
        @Nullable Throwable loadFailure;

        long expiresAt;
        long usedAt;

        Key(String name, Partition<E> partition) {
            this.name = name;
            this.partition = partition;
        }
    }

    private static final class Partition<E> {
        final Map<String, Key<E>> keys = new LinkedHashMap<>();
        int turns;

        /** Null until the release has to wait for turns. */
        @Nullable CompletableFuture<Void> drained;
    }

    /** One call of the application for a key: a request with its load, or {@code onDrop}. */
    static final class Turn<E> {
        /** Null for {@code onDrop}. */
        final @Nullable Job<E> job;

        /** Null if the request needs a load. */
        final @Nullable E entity;

        final InterruptibleTask task = new InterruptibleTask();
        private final Key<E> key;
        private int overdueTicks;

        /** Whether it was told to end. Another member may then have the key by the time that it does. */
        volatile boolean interrupted;

        private Turn(Key<E> key, @Nullable Job<E> job, @Nullable E entity) {
            this.key = key;
            this.job = job;
            this.entity = entity;
        }

        String key() {
            return key.name;
        }
    }

    private final FeatureContext context;
    private final EntitySettings<E> settings;
    private final EntityReports reports;
    private final Runnable wakeWorkers;
    private final BooleanSupplier standsBack;
    private final Serving serving;
    private final Map<Integer, Partition<E>> partitions = new HashMap<>();

    /** The least recently used comes first. */
    private final Set<Key<E>> idle = new LinkedHashSet<>();

    private final RunQueue<Key<E>> runQueue;
    private final Set<Key<E>> running = new LinkedHashSet<>();
    private int loaded;
    private long ticks;
    private boolean ticking;
    private boolean stopped;

    /** @param wakeWorkers runs on the loop, without the lock */
    EntityTable(
            FeatureContext context,
            EntitySettings<E> settings,
            EntityReports reports,
            Runnable wakeWorkers,
            BooleanSupplier standsBack) {
        this.standsBack = standsBack;
        this.serving = context.lifecycle().serving();
        this.context = context;
        this.settings = settings;
        this.reports = reports;
        this.wakeWorkers = wakeWorkers;
        this.runQueue = new RunQueue<>(settings.concurrency());
    }

    // ---- requests

    /** Queues a request to a partition that this member holds, and returns its reply. */
    synchronized CompletableFuture<byte[]> add(Job.Handler<E, ?, ?> handler, KeyRequest<byte[]> request) {
        Job<E> job = new Job<>(
                handler, request, Envelope.isNested(request.payload()), ticks, false, new CompletableFuture<>());
        Partition<E> partition = partitions.computeIfAbsent(request.partition(), absent -> new Partition<>());
        Key<E> key = partition.keys.computeIfAbsent(request.key(), name -> new Key<>(name, partition));
        if (key.jobs == null) {
            key.jobs = new ArrayDeque<>(1);
        }
        reports.add(Figure.ENTITY_REQUESTS_WAITING, 1);
        if (stopped || key.jobs.size() >= MAX_QUEUED) {
            shed(job);
            if (!stopped) {
                reports.backlog("have filled the queue of a key");
            }
            return job.reply();
        }
        key.jobs.add(job);
        if (key.turn == null) {
            idle.remove(key);
            runQueue.add(key, job.nested());
        }
        if (!ticking) {
            ticking = true;
            context.loop().command(this::scheduleTick);
        }
        return job.reply();
    }

    /** Answers a request that will not start. */
    private void shed(Job<E> job) {
        reports.add(Figure.ENTITY_REQUESTS_WAITING, -1);
        reports.add(Figure.ENTITY_REQUESTS_SHED, 1);
        job.reply().complete(Envelope.notStarted(context.name()));
    }

    private boolean shedIfCancelled(Job<E> job) {
        boolean cancelled = job.request().isCancelled();
        if (cancelled) {
            shed(job);
        }
        return cancelled;
    }

    /** Makes the key's next request load again, even if a load is under way. */
    synchronized void expire(int partition, String name) {
        Partition<E> held = partitions.get(partition);
        Key<E> key = held == null ? null : held.keys.get(name);
        if (key != null && idle.contains(key)) {
            dropIdle(key);
        } else if (key != null) {
            key.expiresAt = context.loop().nanoTime();
        }
    }

    // ---- turns

    /** See {@link RunQueue#addWorker}. */
    synchronized boolean addWorker() {
        return !serving.isInDoubt() && runQueue.addWorker();
    }

    /** See {@link RunQueue#onReturned}. */
    synchronized void onReturned() {
        runQueue.onReturned();
    }

    /** Begins a free worker's next turn; see {@link RunQueue#poll}. */
    synchronized @Nullable Turn<E> begin() {
        for (Key<E> key = nextKey(); key != null; key = nextKey()) {
            key.turn = nextTurn(key);
            if (key.turn != null) {
                running.add(key);
                key.partition.turns++;
                return key.turn;
            }
            runQueue.onReturned();
            file(key);
        }
        return null;
    }

    private @Nullable Key<E> nextKey() {
        return runQueue.poll(serving.isInDoubt());
    }

    private @Nullable Turn<E> nextTurn(Key<E> key) {
        long now = context.loop().nanoTime();
        if (now - key.expiresAt >= 0) {
            drop(key);
        }
        if (key.dropped != null) {
            Turn<E> turn = new Turn<>(key, null, key.dropped);
            key.dropped = null;
            return turn;
        }
        if (standsBack.getAsBoolean()) {
            // The move waits for the partition's running handlers, and those may wait for a nested request.
            fail(key, job -> !job.nested() || key.partition.turns == 0, new QueuingHandler.PassedOn());
        }
        if (key.loadFailure != null) {
            fail(key, job -> true, key.loadFailure);
            key.loadFailure = null;
        }
        Job<E> job;
        do {
            job = key.jobs == null ? null : key.jobs.poll();
        } while (job != null && shedIfCancelled(job));
        if (job == null) {
            return null;
        }
        reports.add(Figure.ENTITY_REQUESTS_WAITING, -1);
        if (key.entity == null) {
            key.expiresAt = now + settings.maxAgeNanos();
        }
        return new Turn<>(key, job, key.entity);
    }

    private static boolean isAbandoned(Turn<?> turn) {
        return !turn.equals(turn.key.turn);
    }

    /** Keeps the result of a load. Returns false if the turn has been abandoned. */
    synchronized boolean onLoaded(Turn<E> turn, E entity) {
        if (isAbandoned(turn)) {
            return false;
        }
        turn.key.entity = entity;
        loaded++;
        reports.add(Figure.ENTITIES_LOADED, 1);
        dropSurplus();
        return true;
    }

    private void fail(Key<E> key, Predicate<Job<E>> which, Throwable failure) {
        if (key.jobs != null) {
            List<Job<E>> jobs = key.jobs.stream().filter(which).toList();
            key.jobs.removeIf(which);
            reports.add(Figure.ENTITY_REQUESTS_WAITING, -jobs.size());
            jobs.forEach(job -> job.reply().completeExceptionally(failure));
        }
    }

    private List<Job<E>> takeJobs(Key<E> key) {
        List<Job<E>> jobs = key.jobs == null ? List.of() : List.copyOf(key.jobs);
        key.jobs = null;
        return jobs;
    }

    /**
     * Ends a turn, drops its entity, and puts its request first in the queue. Returns false if the turn has been abandoned.
     *
     * @param loadFailure fails the key's requests at their next turn, unless they are passed on
     */
    synchronized boolean repeat(Turn<E> turn, Job<E> job, @Nullable Throwable loadFailure) {
        if (isAbandoned(turn)) {
            return false;
        }
        Key<E> key = turn.key;
        key.loadFailure = loadFailure;
        reports.add(Figure.ENTITY_REQUESTS_WAITING, 1);
        if (key.partition.drained != null) {
            shed(job);
        } else {
            if (key.jobs == null) {
                key.jobs = new ArrayDeque<>(1);
            }
            key.jobs.addFirst(job.repeat());
        }
        return end(turn, false);
    }

    /** Ends a turn. Returns false if the turn has been abandoned. */
    synchronized boolean end(Turn<E> turn, boolean keepEntity) {
        if (isAbandoned(turn)) {
            return false;
        }
        Key<E> key = turn.key;
        key.turn = null;
        running.remove(key);
        if (!keepEntity || turn.interrupted) {
            drop(key);
        }
        key.partition.turns--;
        if (key.partition.drained == null) {
            file(key);
            dropSurplus();
        } else if (key.partition.turns == 0) {
            key.partition.drained.complete(null);
        }
        return true;
    }

    /** Lists a key that is in no list, by what it has to do. */
    private void file(Key<E> key) {
        if (key.jobs != null && !key.jobs.isEmpty()) {
            runQueue.add(key, key.jobs.stream().anyMatch(Job::nested));
        } else if (key.dropped != null) {
            runQueue.add(key, false);
        } else if (key.entity != null) {
            key.jobs = null;
            key.usedAt = context.loop().nanoTime();
            idle.add(key);
        } else {
            key.partition.keys.remove(key.name);
        }
    }

    // ---- drops

    private void drop(Key<E> key) {
        if (key.entity != null) {
            key.dropped = settings.onDrop() == null ? null : key.entity;
            key.entity = null;
            loaded--;
            reports.add(Figure.ENTITIES_LOADED, -1);
        }
    }

    private void dropSurplus() {
        while (loaded > settings.maxEntities() && !idle.isEmpty()) {
            dropIdle(idle.iterator().next());
        }
    }

    private void dropIdle(Key<E> key) {
        idle.remove(key);
        drop(key);
        file(key);
    }

    /** Starts no further turn for a partition. The result completes when its running turns have ended. */
    synchronized CompletableFuture<Void> drain(int number) {
        Partition<E> partition = partitions.get(number);
        if (partition == null) {
            return CompletableFuture.completedFuture(null);
        }
        for (Key<E> key : partition.keys.values()) {
            idle.remove(key);
            runQueue.remove(key);
            takeJobs(key).forEach(this::shed);
        }
        partition.drained = partition.turns == 0
                ? CompletableFuture.completedFuture(null)
                : context.loop().promise();
        return partition.drained;
    }

    /** Forgets a drained partition, and returns the entities for {@code onDrop} by key. */
    synchronized Map<String, E> remove(int number) {
        Map<String, E> dropped = new LinkedHashMap<>();
        Partition<E> partition = partitions.remove(number);
        if (partition != null) {
            for (Key<E> key : partition.keys.values()) {
                drop(key);
                if (key.dropped != null) {
                    dropped.put(key.name, key.dropped);
                }
            }
        }
        return dropped;
    }

    // ---- on the loop

    void onServingChanged() {
        wakeWorkers.run();
    }

    private void scheduleTick() {
        context.loop()
                .schedule(
                        () -> {
                            tick();
                            wakeWorkers.run();
                        },
                        TICK_NANOS);
    }

    private synchronized void tick() {
        ticks++;
        List<Key<E>> busy = Stream.concat(running.stream(), runQueue.stream()).toList();
        for (Key<E> key : busy) {
            checkQueue(key);
            checkTurn(key);
        }
        long idleSince = context.loop().nanoTime() - settings.idleNanos();
        idle.stream()
                .takeWhile(key -> key.usedAt - idleSince <= 0)
                .limit(MAX_DROPS_PER_TICK)
                .toList()
                .forEach(this::dropIdle);
        ticking = !stopped
                && (loaded > 0
                        || !running.isEmpty()
                        || runQueue.stream().findAny().isPresent());
        if (ticking) {
            scheduleTick();
        }
    }

    private void checkQueue(Key<E> key) {
        if (key.jobs != null) {
            key.jobs.removeIf(this::shedIfCancelled);
            Job<E> first = key.jobs.peek();
            if (first != null && ticks - first.arrivalTick() > BACKLOG_TICKS) {
                reports.backlog("have waited for more than " + BACKLOG_TICKS + " s");
            }
        }
    }

    private void checkTurn(Key<E> key) {
        Turn<E> turn = key.turn;
        if (turn == null || (turn.job != null && !turn.job.request().isCancelled())) {
            return;
        }
        if (++turn.overdueTicks <= OVERDUE_TICKS) {
            return;
        }
        reports.stuck(
                turn.job == null
                        ? "a call of onDrop"
                        : "a request '" + turn.job.handler().type().name() + "'");
        if (turn.overdueTicks == OVERDUE_TICKS + 1) {
            reports.add(Figure.ENTITY_CALLS_ABANDONED, 1);
            // Without an entity the turn is a load or onDrop, which write nothing.
            if (key.entity == null) {
                end(turn, false);
            }
            abandon(turn);
        }
    }

    private void abandon(Turn<E> turn) {
        interrupt(turn);
        if (turn.job != null) {
            turn.job.reply().completeExceptionally(new IllegalStateException("the handler has been abandoned"));
        }
    }

    private void interrupt(Turn<E> turn) {
        turn.interrupted = true;
        turn.task.interrupt();
    }

    /** Interrupts the running turns, because their keys are about to move whether or not they have ended. */
    synchronized void interruptAll() {
        running.forEach(key -> interrupt(requireNonNull(key.turn)));
    }

    /** The node has stopped, and its timers with it. So no release may wait for a turn. */
    synchronized void stop() {
        stopped = true;
        Stream.concat(running.stream(), runQueue.stream())
                .forEach(key -> takeJobs(key).forEach(this::shed));
        for (Key<E> key : new ArrayList<>(running)) {
            Turn<E> turn = requireNonNull(key.turn);
            end(turn, false);
            abandon(turn);
        }
    }
}
