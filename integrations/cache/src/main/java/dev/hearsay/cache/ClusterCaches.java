package dev.hearsay.cache;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.CaffeineSpec;
import com.github.benmanes.caffeine.cache.Ticker;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.Pool;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateType;
import dev.hearsay.api.internal.LocalState;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The caches of one instance in a group of instances that invalidate each other. Thread-safe.
 *
 * <p>After an invalidation has returned, a read on the same instance never returns a value whose load began before it.
 * The same holds on another instance for reads that begin {@link Builder#maxStaleness} later, plus the transit time of
 * the fastest recent heartbeat. This covers every sender that the reader has heard, also through a network
 * partition, until the sender {@linkplain Pool#isGone is confirmed dead} or its member is forgotten. After
 * {@link #confirm}, no live instance returns the old value.
 */
public final class ClusterCaches implements AutoCloseable {
    /** The groups that each member has opened, and whether they still are. Two instances of one would overwrite each other's heartbeats. */
    private static final Cache<Cluster, Map<String, Boolean>> OPEN =
            Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();

    private final Map<String, ClusterCache<?, ?>> caches = new ConcurrentHashMap<>();
    private final LocalCaches local;
    private final Deque<Runnable> onClose = new ArrayDeque<>();
    private final Group group;
    private final CaffeineSpec defaultSpec;
    private final Map<String, CaffeineSpec> specs;
    private final KeyDigest digest;
    private final ScheduledExecutorService scheduler;
    private final Freshness freshness;
    private final Publisher publisher;
    private final HeartbeatBudget budget;
    private final Confirmer confirmer;
    private final Degradation degradation;
    private final UnknownCommits unknownCommits;

    /** Null on a wrapper of a cluster that lacks what it needs. The instance then has no collectors. */
    private volatile @Nullable Reporter reporter;

    private ClusterCaches(Builder builder) {
        group = new Group(
                builder.cluster,
                builder.group,
                builder.maxStaleness.toNanos(),
                requireNonNullElse(builder.giveUpAfter, Duration.ofMinutes(1)).toNanos(),
                builder.giveUpAfter != null,
                builder.ticker);
        defaultSpec = builder.defaultSpec;
        specs = new LinkedHashMap<>(builder.specs);
        digest = new KeyDigest(builder.identities);
        scheduler = builder.scheduler == null ? ownScheduler() : builder.scheduler;
        budget = new HeartbeatBudget(group);
        local = new LocalCaches(group);
        publisher = new Publisher(
                group,
                scheduler,
                builder.random.nextLong(),
                groupsOf(builder.cluster).containsKey(builder.group));
        freshness = new Freshness(group, local, publisher::isRetired);
        confirmer = new Confirmer(group, publisher, freshness, local);
        degradation = new Degradation(group);
        unknownCommits = new UnknownCommits(group);
    }

    private static Map<String, Boolean> groupsOf(Cluster cluster) {
        return requireNonNull(OPEN.get(cluster, node -> new ConcurrentHashMap<>()));
    }

    /** Returns a builder for caches on this member, which must take part in shared state. */
    public static Builder builder(Cluster cluster) {
        return new Builder(requireNonNull(cluster, "cluster is null"));
    }

    private ScheduledExecutorService ownScheduler() {
        ScheduledExecutorService own = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, "hearsay-cache");
            thread.setDaemon(true);
            return thread;
        });
        onClose.push(own::shutdown);
        return own;
    }

    private synchronized void start() {
        Cluster cluster = group.cluster();
        Map<String, Boolean> open = groupsOf(cluster);
        if (Boolean.TRUE.equals(open.put(group.name(), true))) {
            throw new IllegalStateException("cache group " + group.name()
                    + " is already open on this member: share it, or choose another group");
        }
        onClose.push(() -> open.put(group.name(), false));
        startReporter();
        onClose.push(LocalState.of(cluster).watch(this::onChange)::close);
        onClose.push(cluster.listen(this::onMember)::close);
        onClose.push(cluster.beforeLeave(publisher::retire)::close);
        onClose.push(degradation::end);
        onClose.push(local::close);
        onClose.push(publisher::close);
        specs.keySet().forEach(this::cache);
        tick();
        Future<?> ticks = scheduler.scheduleWithFixedDelay(
                this::tick, group.heartbeatNanos(), group.heartbeatNanos(), TimeUnit.NANOSECONDS);
        onClose.push(() -> ticks.cancel(false));
        var _ = cluster.closed().whenComplete((done, failure) -> close());
    }

    private void startReporter() {
        try {
            var _ = group.cluster().pool();
            Reporter started = new Reporter(group, publisher, freshness, scheduler);
            onClose.push(started.collect()::close);
            onClose.push(confirmer.serve(scheduler)::close);
            reporter = started;
        } catch (UnsupportedOperationException notForwarded) {
            LoggerFactory.getLogger(ClusterCaches.class)
                    .warn(
                            "Cache group {} sends all heartbeats to all members: the wrapper of its cluster must forward feature and requests",
                            group.name());
        }
    }

    private void tick() {
        repeatUnknownCommits();
        freshness.refreshAll();
        if (publisher.isRetired()) {
            degradation.end();
        } else {
            degradation.report(freshness.current());
        }
        List<String> failed = freshness.awaited(status -> !status.live());
        List<Integer> hashes = hashes(failed);
        Reporter current = reporter;
        if (current == null) {
            publisher.tick(Mode.NO_COLLECTORS, hashes);
            return;
        }
        List<String> suspected = freshness.awaited(status -> status == ClusterMember.Status.SUSPECT);
        boolean stranded = publisher.active() && !current.tick(hashes, hashes(suspected));
        boolean uncollected = freshness.count(Mode.NO_COLLECTORS) > 0;
        int strandedPeers = freshness.count(Mode.STRANDED);
        Mode mode = stranded ? Mode.STRANDED : uncollected || strandedPeers > 0 ? Mode.ASSISTING : Mode.QUIET;
        int senders = 1 + (stranded ? strandedPeers : freshness.count(Mode.values()));
        if (uncollected || budget.allows(mode.periodic(), senders) || !mode.periodic()) {
            publisher.tick(mode, hashes);
        }
        freshness.checkGone(failed);
    }

    private void repeatUnknownCommits() {
        for (Invalidation invalidation : unknownCommits.takeDue()) {
            local.apply(invalidation);
            var _ = publisher.offer(invalidation);
        }
    }

    private static List<Integer> hashes(List<String> names) {
        return names.stream().limit(Heartbeat.MAX_FAILED).map(String::hashCode).toList();
    }

    private void onChange(StateChange change) {
        if (change.type() != StateType.FACT) {
            return;
        }
        String key = change.key().text();
        if (key.equals(group.factKey())
                || key.startsWith(Pages.keyPrefix(group))
                || key.startsWith(Wills.keyPrefix(group))) {
            freshness.onChange(change);
            checkCollector(change.collection());
        }
    }

    private void checkCollector(String member) {
        Reporter current = reporter;
        if (current != null) {
            current.onChange(member);
        }
    }

    private void onMember(MemberEvent event) {
        if (event.member().name().equals(group.cluster().self().name())) {
            // This stands in for beforeLeave on a cluster that does not implement it.
            publisher.publish();
        } else if (event.member().status().live()) {
            freshness.onLive(event.member());
        } else {
            checkCollector(event.member().name());
        }
    }

    /** Returns the cache with this name, and creates it on first use. All callers must agree on its types. */
    @SuppressWarnings("unchecked") // The name stands for the types.
    public <K, V> ClusterCache<K, V> cache(String name) {
        return (ClusterCache<K, V>) caches.computeIfAbsent(requireNonNull(name, "name is null"), this::create);
    }

    private ClusterCache<?, ?> create(String name) {
        Caffeine<Object, Object> policy = Caffeine.from(specs.getOrDefault(name, defaultSpec))
                .ticker(group.ticker())
                .executor(Runnable::run);
        Entries<Object, Object> entries = new Entries<>((int) digest.of(name), policy);
        local.add(entries);
        return new ClusterCache<>(
                entries,
                digest,
                freshness,
                publisher,
                local.recent(),
                RecentInvalidations.NO_MARK,
                null,
                () -> true,
                null);
    }

    /** Begins to follow a transaction of the source. Spring's transactions need no call. */
    public CacheTransaction beginTransaction() {
        return beginTransaction(mark(), false);
    }

    CacheTransaction beginTransaction(long mark, boolean readOnly) {
        return new CacheTransaction(this, publisher, unknownCommits, mark, readOnly);
    }

    long mark() {
        return local.recent().mark();
    }

    /** Like {@link #confirm(Duration)}, with a timeout of one second. */
    public CompletableFuture<Void> confirm() {
        return confirm(Duration.ofSeconds(1));
    }

    /**
     * Completes when all live instances that this one has heard from have applied its invalidations so far. It costs
     * one request to each instance, and does not block. Dependent actions run on the member's executor.
     *
     * @param timeout positive, and at most a day
     * @return fails with {@link UnconfirmedInvalidationException} if an instance does not answer in time, its caches
     *     are not open, or this member is not ready and so does not know the instances
     * @throws IllegalArgumentException if the timeout is out of range
     */
    public CompletableFuture<Void> confirm(Duration timeout) {
        return confirmer.confirm(timeout);
    }

    /** Returns how often this instance has dropped cached values for that cause. */
    public long clears(ClearCause cause) {
        return local.clears(requireNonNull(cause, "cause is null"));
    }

    /** Returns the sorted names of the caches that are configured or have been used here. Immutable. */
    public List<String> names() {
        return caches.keySet().stream().sorted().toList();
    }

    /**
     * Returns the sorted names of the members that make this instance clear or bypass its caches, because they are not
     * responding or their clock is wrong.
     */
    public List<String> silentMembers() {
        return freshness.current().silent();
    }

    /**
     * Writes the invalidations that wait, leaves the group and empties the caches. Later reads miss. The member stays open,
     * and closing it has this effect too.
     */
    @Override
    public synchronized void close() {
        while (!onClose.isEmpty()) {
            onClose.pop().run();
        }
    }

    /** The settings. Not thread-safe. A wrong value throws {@link IllegalArgumentException} at the call. */
    public static final class Builder {
        private static final int MAX_GROUP_BYTES = 128;
        private static final Duration SHORTEST = Duration.ofMillis(100);
        private static final Duration LONGEST = Duration.ofDays(365);

        private final Cluster cluster;
        private final Map<String, CaffeineSpec> specs = new LinkedHashMap<>();
        private final Map<Class<?>, Function<Object, ?>> identities = new LinkedHashMap<>();
        private String group = "default";
        private CaffeineSpec defaultSpec = CacheSpec.parse("maximumSize=10000,expireAfterWrite=10m");
        private Duration maxStaleness = Duration.ofSeconds(5);
        private @Nullable Duration giveUpAfter;
        private @Nullable ScheduledExecutorService scheduler;
        private Ticker ticker = Ticker.systemTicker();
        private RandomGenerator random = new SecureRandom();

        private Builder(Cluster cluster) {
            this.cluster = cluster;
        }

        /** Names the instances that invalidate each other: 1 to 128 bytes, {@code default} by default. */
        public Builder group(String name) {
            if (requireNonNull(name, "name is null").isBlank()
                    || name.getBytes(StandardCharsets.UTF_8).length > MAX_GROUP_BYTES) {
                throw new IllegalArgumentException(
                        "group is \"" + name + "\": must be a name of 1 to " + MAX_GROUP_BYTES + " bytes");
            }
            group = name;
            return this;
        }

        /**
         * Sets the {@link CaffeineSpec} of caches without their own. Weak references, weights and refreshing are not
         * supported. Default: {@code maximumSize=10000,expireAfterWrite=10m}, whose expiry ends a stale value that no
         * invalidation has reached.
         */
        public Builder spec(String spec) {
            defaultSpec = CacheSpec.parse(spec);
            return this;
        }

        /** Sets the spec of one cache, in place of the {@linkplain #spec(String) default}. */
        public Builder spec(String cache, String spec) {
            specs.put(requireNonNull(cache, "cache is null"), CacheSpec.parse(spec));
            return this;
        }

        /**
         * Bounds how long a value outlives a missed invalidation: 100 ms to 365 days, 5 s by default. An instance sends
         * five reports in this time, so use the same value in the whole group.
         */
        public Builder maxStaleness(Duration bound) {
            maxStaleness = inRange("maxStaleness", bound);
            return this;
        }

        /**
         * Gives up the bound on staleness once a failed member has not responded for so long: 100 ms to 365 days. If
         * that member is only cut off, its invalidations are then missed until it is heard again. By default, values
         * live for at most {@link #maxStaleness} until the member {@linkplain Pool#isGone is confirmed dead}, is forced
         * to leave, or is forgotten after a day.
         */
        public Builder giveUpAfter(Duration silence) {
            giveUpAfter = inRange("giveUpAfter", silence);
            return this;
        }

        /**
         * Names the identity of a type in keys, so that other instances evict one such key instead of the whole cache.
         * Strings, boxed primitives, big numbers, enums, UUIDs, URIs, paths, classes, charsets, locales, currencies,
         * dates and times need no call, nor do records, lists, sets, maps and optionals of them.
         *
         * @param identity returns a supported value, which must be equal for equal keys on all instances
         */
        public <T> Builder keyType(Class<T> type, Function<? super T, ?> identity) {
            requireNonNull(identity, "identity is null");
            identities.put(requireNonNull(type, "type is null"), key -> identity.apply(type.cast(key)));
            return this;
        }

        /** Replaces the daemon thread and {@link System#nanoTime}, as in a simulation. The caller owns the scheduler. */
        public Builder scheduler(ScheduledExecutorService scheduler, Ticker ticker) {
            this.scheduler = requireNonNull(scheduler, "scheduler is null");
            this.ticker = requireNonNull(ticker, "ticker is null");
            return this;
        }

        /** Replaces the source of session numbers, so that a simulation repeats exactly. It must never give a number twice. */
        public Builder random(RandomGenerator random) {
            this.random = requireNonNull(random, "random is null");
            return this;
        }

        /**
         * Joins the group, without waiting for the network.
         *
         * @throws IllegalStateException on bare memberlist, or if the group is open on this member already
         */
        public ClusterCaches start() {
            ClusterCaches caches = new ClusterCaches(this);
            try {
                caches.start();
            } catch (RuntimeException e) {
                caches.close();
                throw e;
            }
            return caches;
        }

        private static Duration inRange(String name, Duration value) {
            if (requireNonNull(value, name + " is null").compareTo(SHORTEST) < 0 || value.compareTo(LONGEST) > 0) {
                throw new IllegalArgumentException(name + " is " + value + ": must be 100ms to 365d");
            }
            return value;
        }
    }
}
