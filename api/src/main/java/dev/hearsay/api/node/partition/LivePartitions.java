package dev.hearsay.api.node.partition;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.node.ListenerQueue;
import dev.hearsay.api.partition.PartitionChange;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.PartitionSettings;
import dev.hearsay.api.partition.Partitions;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps one map current on the node's loop, and tells listeners. */
final class LivePartitions implements Partitions {
    private static final Logger log = LoggerFactory.getLogger(LivePartitions.class);

    /** The pause between two computations grows with their cost, so that churn cannot occupy the loop. */
    private static final long PAUSE_NANOS_PER_COPY = 10_000;

    private static final long MIN_PAUSE_NANOS = 10_000_000;

    private final Host host;
    private final Consumer<LivePartitions> onClose;
    private final List<Watch> watches = new CopyOnWriteArrayList<>();
    private final @Nullable Handover handover;
    private volatile PartitionMap map;
    private volatile boolean closed;
    private Set<String> warned = new TreeSet<>();
    private boolean scheduled;
    private boolean leaving;
    private long nextRefresh;

    LivePartitions(
            Host host,
            PartitionSettings settings,
            @Nullable HandoverSettings handover,
            Consumer<LivePartitions> onClose) {
        this.host = host;
        this.onClose = onClose;
        this.map = PartitionMap.of(host.cluster().members(), settings);
        this.nextRefresh = host.loop().nanoTime();
        this.handover = handover == null ? null : new Handover(host, handover, map);
    }

    /** Throws {@link IllegalStateException} if the handover's name is in use. */
    void register() {
        if (handover != null) {
            handover.register();
        }
    }

    /** On the loop: completes when the node may leave. */
    CompletableFuture<Void> leave(long atMostNanos) {
        leaving = true;
        return handover == null ? CompletableFuture.completedFuture(null) : handover.leave(atMostNanos);
    }

    /** On the loop. */
    void stop() {
        detach();
        onClose.accept(this);
        if (handover != null) {
            handover.stop();
        }
    }

    /** On the loop. */
    void onMembersChanged() {
        if (!scheduled) {
            scheduled = true;
            host.loop()
                    .schedule(
                            this::refresh, Math.max(0, nextRefresh - host.loop().nanoTime()));
        }
    }

    private void refresh() {
        scheduled = false;
        if (closed || host.loop().stopped()) {
            return;
        }
        PartitionMap before = map;
        PartitionMap after = before.withMembers(host.cluster().members());
        map = after;
        long pause = MIN_PAUSE_NANOS;
        if (!after.equals(before)) {
            pause = Math.max(
                    pause,
                    PAUSE_NANOS_PER_COPY * after.count() * after.settings().replicas());
            watches.forEach(watch -> watch.queue.offer(after));
        }
        nextRefresh = host.loop().nanoTime() + pause;
        if (!leaving) {
            warn(after.warnings());
        }
        if (handover != null) {
            handover.follow(after);
        }
    }

    private void warn(List<String> warnings) {
        List<String> fresh =
                warnings.stream().filter(warning -> !warned.contains(warning)).toList();
        if (!fresh.isEmpty()) {
            String more = fresh.size() == 1 ? "" : " (and " + (fresh.size() - 1) + " more in map().warnings())";
            log.warn("{}: partitions: {}{}", host.name(), fresh.get(0), more);
        }
        warned = new TreeSet<>(warnings);
    }

    @Override
    public PartitionMap map() {
        return map;
    }

    @Override
    public boolean isMine(String key) {
        PartitionMap current = map;
        return current.owns(host.name(), current.partition(key));
    }

    @Override
    public List<Integer> mine() {
        return map.ownedBy(host.name());
    }

    @Override
    public Cluster.Subscription listen(Consumer<? super PartitionChange> listener) {
        Watch watch = new Watch(requireNonNull(listener, "listener is null"));
        watches.add(watch);
        // The map may have changed before the watch was in the list.
        host.loop().execute(() -> watch.queue.offer(map));
        return watch.queue;
    }

    @Override
    public void close() {
        detach();
        host.loop().execute(this::stop);
    }

    private void detach() {
        closed = true;
        watches.forEach(watch -> watch.queue.close());
        if (handover != null) {
            handover.unregister();
        }
    }

    /** Only the latest map waits for a busy listener. */
    private final class Watch {
        private final ListenerQueue<PartitionMap> queue;
        private PartitionMap told = map;

        Watch(Consumer<? super PartitionChange> listener) {
            this.queue = new ListenerQueue<>(
                    next -> tell(listener, next),
                    next -> 1,
                    1,
                    host.callbacks(),
                    new AtomicLong(),
                    () -> watches.remove(this));
        }

        private void tell(Consumer<? super PartitionChange> listener, PartitionMap next) {
            PartitionMap before = told;
            if (before.version() != next.version()) {
                told = next;
                listener.accept(new PartitionChange(before, next));
            }
        }
    }
}
