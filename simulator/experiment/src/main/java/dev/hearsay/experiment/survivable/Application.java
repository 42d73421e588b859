package dev.hearsay.experiment.survivable;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Lifecycle;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.api.State;
import dev.hearsay.api.StateView;
import dev.hearsay.api.internal.LocalState;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.cache.ClusterCache;
import dev.hearsay.cache.ClusterCaches;
import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.survivable.Script.Trait;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The program of one process, as the manual teaches it. Apart from the partitions and bootstrap, all settings are the defaults. */
@SuppressWarnings("FutureReturnValueIgnored") // The ledger hears of each call's result.
final class Application {
    /** The name of the map, topic, cache, service and requests, and the tag of replicas. */
    static final String NAME = "shop";

    /** In a run with large values, the share of the writes, requests and messages that carry one. */
    private static final int LARGE_PERCENT = 10;

    /** The time that callers get to notice a deregistration. */
    private static final int DRAIN_MILLIS = 1_000;

    private static final int KEYS_BEFORE_KILL = 2_000;

    /** A cached row that nobody invalidates. */
    private static final int CONSTANT_ROW = 0;

    /** How many cached rows come from the database, after the constant one. */
    private static final int ARTICLES = 8;

    /** The longest time that a framework needs to build the application. */
    private static final int WIRING_MILLIS = 3_000;

    private final World world;
    private final SimulatedClusters clusters;
    private final int machine;
    private final Script script;
    private final Ledger ledger;
    private final Database database;
    private final Bugs bugs;
    private final Dice dice;
    private final Cluster cluster;
    private final State.SharedMap<String> map;
    private final ConfirmedWrites confirmed;
    private final LockedIncrements locked;
    private final TypedWrites typed;
    private final Collection<Application> running;
    private final TopicLedger.Account account;
    private CompletableFuture<?> openCalls = CompletableFuture.completedFuture(null);
    private @Nullable Carts carts;
    private @Nullable Auctions auctions;
    private @Nullable ClusterCache<Integer, Long> cache;

    /** Set while the member lacks its seeds. */
    private @Nullable Runnable pendingJoin;

    private int subscribedAt = Integer.MAX_VALUE;
    private int servingSince = Integer.MAX_VALUE;
    private boolean replica;
    private boolean cacheHasHit;
    private boolean watcherHasThrown;
    private boolean stopping;
    private boolean rolledBack;

    Application(World world, int machine) {
        this.world = world;
        this.clusters = world.clusters();
        this.machine = machine;
        this.script = world.script();
        this.ledger = world.ledger();
        this.database = world.database();
        this.bugs = world.bugs();
        this.dice = new Dice(script.seed() + ledger.nextId());
        this.cluster = clusters.cluster(machine);
        this.running = world.running();
        this.account = ledger.topic().open(machine, cluster.self().name());
        this.map = cluster.state().map(NAME, Codec.TEXT);
        this.confirmed = new ConfirmedWrites(this, cluster.state(), script, ledger, running);
        this.typed = new TypedWrites(this, cluster.state(), ledger);
        this.locked = new LockedIncrements(this, cluster, script, ledger, running);
    }

    int machine() {
        return machine;
    }

    /** Returns whether this member lists that very process as live, and not another one of its name. */
    boolean lists(Application other) {
        ClusterMember self = other.cluster.self();
        return cluster.member(self.name())
                .filter(member -> member.status().live() && member.address().equals(self.address()))
                .isPresent();
    }

    // ---- start

    /** Makes the calls of the Spring starter, which gives the member its seeds when all beans exist. */
    void joinLater(Runnable giveSeeds) {
        Cluster.Subscription hold = cluster.lifecycle().hold();
        pendingJoin = () -> {
            giveSeeds.run();
            hold.close();
        };
        later((int) dice.spread(1, WIRING_MILLIS), this::join);
    }

    private void join() {
        Runnable join = pendingJoin;
        pendingJoin = null;
        if (join != null) {
            join.run();
        }
    }

    void startReplica() {
        replica = true;
        if (script.partitions() > 0) {
            carts = new Carts(this, cluster, world);
        }
        if (script.has(Trait.ENTITIES)) {
            auctions = new Auctions(this, cluster, world);
        }
        if (script.has(Trait.REQUESTS)) {
            cluster.onRequest(NAME, request -> {
                bugs.maybeThrow("a handler");
                database.connect();
                work(script.pace().handler());
                return request.payload();
            });
            track("a registration", cluster.services().register(Service.of(NAME, 8080)));
        }
        if (script.has(Trait.TOPIC)) {
            subscribe();
        }
        if (script.has(Trait.WATCHER)) {
            map.watch((key, value) -> {
                watcherHasThrown = false;
                work(script.pace().listener());
                bugs.maybeThrow("a watcher", () -> watcherHasThrown = true);
            });
        }
        if (script.has(Trait.CACHE)) {
            cache = ClusterCaches.builder(cluster)
                    .scheduler(clusters.scheduler(machine), () -> clusters.nanoTime(machine))
                    .random(dice::nextLong)
                    .spec("maximumSize=10000") // An expiry could hide a lost invalidation.
                    .start()
                    .cache(NAME);
        }
    }

    private void subscribe() {
        subscribedAt = ledger.nextId();
        Codec<Long> codec = Codec.of(numbers(0)::encode, bytes -> {
            Long message = numbers(0).decode(bytes);
            bugs.maybeThrow("a topic's codec", () -> account.onUnreadable(message.intValue()));
            return message;
        });
        cluster.topic(NAME, codec).subscribe(new TopicListener<>() {
            @Override
            public void onMessage(TopicMessage<Long> message) {
                account.onMessage(message);
                work(script.pace().listener());
                bugs.maybeThrow("a topic's listener");
            }

            @Override
            public void onGap(Gap gap) {
                account.onGap(gap);
                if (!account.isUnreadable(gap)) {
                    ledger.onDisruption(
                            machine, "a topic has a gap: " + gap.count() + " messages of " + gap.publisher());
                }
                bugs.maybeThrow("onGap");
            }
        });
    }

    /** Returns a codec that pads each number to at least that many bytes. */
    static Codec<Long> numbers(int size) {
        return Codec.of(
                number -> ByteBuffer.allocate(Math.max(Long.BYTES, size))
                        .putLong(number)
                        .array(),
                bytes -> ByteBuffer.wrap(bytes).getLong());
    }

    /** Draws the size of a payload, or 0 for a small one. */
    int nextSize() {
        return script.setup().hasLargeValues() && dice.chance(LARGE_PERCENT)
                ? script.setup().largeBytes()
                : 0;
    }

    /** Lets a callback take its usual time. */
    void work(int mostMillis) {
        if (mostMillis > 0) {
            clusters.sleep(Duration.ofMillis(mostMillis)
                    .multipliedBy(dice.between(25, 100))
                    .dividedBy(100));
        }
    }

    /** The readiness probe. */
    boolean isReady() {
        return pendingJoin == null && cluster.lifecycle().phase() == Lifecycle.Phase.READY;
    }

    /** Returns whether this is a replica that a load balancer would choose. */
    boolean isServing() {
        return replica && !stopping && isReady();
    }

    // ---- work

    /** Serves one customer, if this replica is serving. */
    void serve() {
        if (!isServing()) {
            return;
        }
        verifyReadiness();
        track("a write", write(newValues(1, nextSize())));
        if (script.has(Trait.CONFIRMS_WRITES)) {
            track("a confirmed write", confirmed.writeWithOneCopy());
            track("a write for all", confirmed.writeAndReadEverywhere());
        }
        if (script.has(Trait.ALL_TYPES)) {
            track("a write to another type", typed.write());
        }
        track("a locked increment", locked.increment());
        if (carts != null) {
            trackHandled("a request to a key", carts.add("cart-" + ledger.nextId(), new byte[nextSize()]));
        }
        if (auctions != null) {
            trackHandled("a request to an entity", auctions.bid());
        }
        cluster.services()
                .roundRobin(NAME)
                .ifPresent(instance ->
                        trackHandled("a request", cluster.request(instance.member(), NAME, new byte[nextSize()])));
        if (script.has(Trait.TOPIC)) {
            publish();
        }
        if (cache != null) {
            use(cache);
        }
    }

    /** Makes one write of the {@link SteadyWrites}. */
    void writeOne() {
        track("a write of a flow", write(newValues(1)));
    }

    /** Writes the data that each later replica must have when it becomes ready, and returns the number of keys. */
    int loadInitialData() {
        Map<String, String> values = newValues(script.fault().kind().isOfPlatform() ? Platform.KEYS : 1);
        if (script.setup().hasLargeValues()) {
            values.putAll(newValues(Setup.LARGE_VALUES, script.setup().largeBytes()));
        }
        ledger.onInitialData(values.keySet());
        track("a write", write(values));
        return values.size();
    }

    /** Judges a replica when it is first seen serving. */
    void verifyReadiness() {
        if (isServing() && servingSince == Integer.MAX_VALUE) {
            servingSince = ledger.nextId();
            ledger.verifyReady(machine, this::has);
        }
    }

    /** Keeps a writer busy for the last milliseconds of its process. */
    void beforeKill() {
        if (isServing()) {
            int batches = Math.max(1, KEYS_BEFORE_KILL / script.burst());
            writeAtFullSpeed(() -> write(newValues(script.burst())), batches);
            if (script.has(Trait.CONFIRMS_WRITES)) {
                writeAtFullSpeed(() -> confirmed.writeWithOneCopy(script.burst()), batches);
            }
        }
    }

    /** Writes one batch after the other, until a write fails or the process ends. */
    private static void writeAtFullSpeed(Supplier<CompletableFuture<Void>> batch, int batches) {
        if (batches > 0) {
            var _ = batch.get().thenRun(() -> writeAtFullSpeed(batch, batches - 1));
        }
    }

    Map<String, String> newValues(int count) {
        return newValues(count, 0);
    }

    Map<String, String> newValues(int count, int size) {
        String value = size == 0 ? "value" : "x".repeat(size);
        Map<String, String> values = new LinkedHashMap<>();
        while (values.size() < count) {
            values.put("key " + ledger.nextId() + " of n" + machine, value);
        }
        return values;
    }

    private CompletableFuture<Void> write(Map<String, String> values) {
        BooleanSupplier owesCopy = expectCopy();
        return map.putAll(values).thenRun(() -> {
            ledger.onWritten(machine, values.keySet());
            if (owesCopy.getAsBoolean()) {
                ledger.onCopied(machine, values.keySet());
            }
        });
    }

    /** Call it before a write. At the write's end, the result tells whether another replica could take a copy all the time. */
    BooleanSupplier expectCopy() {
        List<Application> peers = livePeers();
        return () -> livePeers().stream().anyMatch(peers::contains);
    }

    List<Application> livePeers() {
        return running.stream()
                .filter(other -> other != this && other.isServing() && lists(other))
                .toList();
    }

    private void publish() {
        int message = ledger.nextId();
        account.onPublish(message);
        CompletableFuture<Void> published =
                cluster.topic(NAME, numbers(nextSize())).publish((long) message);
        track("a publish", published.whenComplete((done, failure) -> {
            if (failure == null || failure instanceof TimeoutException) {
                account.onAccepted(message);
            }
            if (failure == null) {
                onPublished(message);
            }
        }));
    }

    private void onPublished(int message) {
        ledger.onPublished(message);
        List<Application> others =
                running.stream().filter(other -> other != this && other.replica).toList();
        boolean oneIsAlive = others.stream().anyMatch(other -> other.servingSince < message && lists(other));
        // A member can have a message that its listener never shows: as history, or during its shutdown.
        boolean allWouldShow = others.stream().allMatch(other -> other.subscribedAt < message && !other.stopping);
        if (oneIsAlive && allWouldShow) {
            account.onConfirmed(
                    message, others.stream().map(other -> other.account).toList());
        }
    }

    private void use(ClusterCache<Integer, Long> rows) {
        boolean hit = rows.getIfPresent(CONSTANT_ROW) != null;
        if (cacheHasHit && !hit) {
            ledger.onDisruption(machine, "the cache was cleared");
        }
        cacheHasHit = hit;
        var _ = rows.get(CONSTANT_ROW, row -> 0L);
        int article = 1 + ledger.nextId() % ARTICLES;
        if (database.raisePrice(article)) {
            rows.invalidate(article);
        }
        for (int left = script.has(Trait.EVICTS_BATCHES) && dice.chance(5) ? 99 : 0; left > 0; left--) {
            rows.invalidate(ARTICLES + ledger.nextId());
        }
        for (int each = 1; each <= ARTICLES; each++) {
            trackHandled("a cached read", price(rows, each));
        }
    }

    private CompletableFuture<Long> price(ClusterCache<Integer, Long> rows, int article) {
        return rows.getAsync(article, same -> {
            bugs.maybeThrow("a cache's loader");
            return database.readPrice(article, clusters.scheduler(machine));
        });
    }

    private void track(String what, CompletableFuture<?> call) {
        track(what, call, ledger::onDisruption);
    }

    /** Tracks a call that needs the application's own code or its database. */
    private void trackHandled(String what, CompletableFuture<?> call) {
        track(what, call, ledger::onHandlerDisruption);
    }

    private void track(String what, CompletableFuture<?> call, BiConsumer<Integer, String> onFailure) {
        openCalls = CompletableFuture.allOf(openCalls, call.exceptionally(failure -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            onFailure.accept(machine, what + " has failed\n" + cause);
            return null;
        }));
    }

    // ---- stop

    /** A job's whole life. */
    CompletableFuture<?> runJob() {
        stopping = true;
        if (script.jobsPublish()) {
            publish();
        } else {
            track("a write", write(newValues(script.burst())));
        }
        return script.has(Trait.JOBS_ONLY_CLOSE) ? openCalls : openCalls.thenCompose(done -> cluster.leave());
    }

    /** Stops a replica that never became ready. Its program is still waiting, and so writes nothing. */
    CompletableFuture<?> rollBack() {
        rolledBack = true;
        return shutDown();
    }

    /** A replica's shutdown hook. */
    CompletableFuture<?> shutDown() {
        // A framework finishes its start first.
        join();
        stopping = true;
        if (!script.has(Trait.OWN_SHUTDOWN_SEQUENCE)) {
            cluster.onShutdown(() -> {
                writeLast();
                bugs.maybeThrow("a shutdown hook");
            });
            return cluster.shutdown().thenAccept(report -> {
                if (report.lostData()) {
                    ledger.onLossReported(machine, report);
                }
            });
        }
        cluster.gracefulLeave().drainPeriod(Duration.ZERO);
        CompletableFuture<Void> drained = new CompletableFuture<>();
        if (script.has(Trait.REQUESTS)) {
            track("a deregistration", cluster.services().deregister(NAME));
            later(DRAIN_MILLIS, () -> drained.complete(null));
        } else {
            drained.complete(null);
        }
        return drained.thenCompose(done -> leave());
    }

    private CompletableFuture<Void> leave() {
        if (carts != null && script.has(Trait.CLOSES_PARTITIONS_FIRST)) {
            carts.close();
        }
        if (auctions != null && script.has(Trait.CLOSES_PARTITIONS_FIRST)) {
            auctions.close();
        }
        writeLast();
        return cluster.leave();
    }

    private void writeLast() {
        if (!rolledBack) {
            writeUntilRefused(script.burst());
            if (script.has(Trait.ALL_TYPES)) {
                typed.write();
            }
        }
    }

    /** A background thread, which knows nothing of the leave. The leave must refuse a write, or keep it. */
    private void writeUntilRefused(int count) {
        write(newValues(count)).thenRun(() -> later((int) dice.spread(1, 200), () -> writeUntilRefused(1)));
    }

    private void later(int millis, Runnable task) {
        clusters.scheduler(machine).schedule(task, millis, TimeUnit.MILLISECONDS);
    }

    void onEnded() {
        cluster.gracefulLeave().report().filter(ShutdownReport::lostData).ifPresent(report -> account.onLossReported());
    }

    boolean isStopping() {
        return stopping;
    }

    // ---- the end of the run

    boolean has(String key) {
        return map.get(key) != null;
    }

    int keyCount() {
        return map.size();
    }

    /** Returns the map's keys, and the names of the writes to other types, also while the member joins. */
    Set<String> keys() {
        StateView view = LocalState.of(cluster).snapshot();
        Set<String> keys = typed.names(view);
        keys.addAll(view.map(NAME).keySet());
        return keys;
    }

    /** Compares with the ledger once all is calm. After a fault, the final round starts afresh with topic and cache. */
    void verify() {
        ledger.verifyWrites(machine, keys());
        ledger.verifyMessages(machine, subscribedAt, account.arrived());
        account.verifyNoSilentLoss(Math.max(subscribedAt, servingSince));
        subscribedAt = Math.max(subscribedAt, ledger.nextId());
        cacheHasHit &= script.isFaultless();
    }

    /** Reads those keys, all entities and all cached rows, and compares each answer with the database. */
    void verifyReads(List<String> keys) {
        if (carts != null) {
            for (String key : keys) {
                track("a read of a key", carts.verifyRead(key));
            }
        }
        if (auctions != null) {
            track("a read of an entity", auctions.verifyReads());
        }
        for (int each = 1; cache != null && each <= ARTICLES; each++) {
            int article = each;
            track(
                    "a cached read",
                    price(cache, article)
                            .thenAccept(read -> ledger.verifyAgainstDatabase(
                                    machine, "cached row " + article, read, database.price(article))));
        }
    }

    boolean hasOpenCalls() {
        return !openCalls.isDone();
    }

    void verifyFinalRound() {
        if (watcherHasThrown) {
            ledger.onDisruption(machine, "a watcher that has thrown hears no further change");
        }
        if (hasOpenCalls()) {
            ledger.onDisruption(machine, "a call has not ended");
        }
        if (cache != null && !cacheHasHit) {
            ledger.onDisruption(machine, "the cache never hits");
        }
        verify();
    }
}
