package dev.hearsay.cache;

import static java.util.Objects.requireNonNullElse;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.HearsayFailure;
import dev.hearsay.api.internal.ProtocolHandler;
import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import dev.hearsay.wire.binary.MalformedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;

/**
 * Sends invalidations straight to the live instances, which reply when they have applied them. A confirmed write of the
 * heartbeat would not do: it involves members outside the group, and an instance applies a heartbeat only after its
 * state has it. Thread-safe.
 */
final class Confirmer {
    /** So many keys are evicted on the member's thread, which spares each confirmation two changes of thread. */
    private static final int MAX_QUICK_KEYS = 16;

    private final Group group;
    private final Publisher publisher;
    private final Freshness freshness;
    private final LocalCaches caches;
    private final RequestType<byte[], byte[]> type;

    /** For each live instance, the number of the last invalidation that it has confirmed. */
    private final Map<String, Long> confirmed = new ConcurrentHashMap<>();

    Confirmer(Group group, Publisher publisher, Freshness freshness, LocalCaches caches) {
        this.group = group;
        this.publisher = publisher;
        this.freshness = freshness;
        this.caches = caches;
        this.type = RequestType.of("hearsay.cache-confirm/" + group.name());
    }

    /** Answers other instances until the subscription is closed. Clearing a large cache takes too long for the member's thread. */
    Cluster.Subscription serve(Executor executor) {
        ProtocolHandler<byte[], byte[]> handler = request -> {
            Delivery delivery = Delivery.decode(request.payload());
            if (delivery.isQuick()) {
                delivery.batch().invalidations().forEach(caches::apply);
                return CompletableFuture.completedFuture(new byte[0]);
            }
            return CompletableFuture.supplyAsync(
                    () -> {
                        freshness.apply(request.from(), delivery.batch(), delivery.confirmed());
                        return new byte[0];
                    },
                    executor);
        };
        return group.cluster().onRequestAsync(type, handler);
    }

    CompletableFuture<Void> confirm(Duration timeout) {
        RequestType<byte[], byte[]> timed = type.withTimeout(timeout);
        if (!freshness.isCaughtUp()) {
            return CompletableFuture.failedFuture(new UnconfirmedInvalidationException(
                    List.of(), "this member is not ready, so it does not know the other instances", true));
        }
        Set<String> instances = freshness.live();
        confirmed.keySet().retainAll(instances);
        Map<Long, Delivery> deliveries = new HashMap<>();
        NavigableMap<String, Throwable> failures = new ConcurrentSkipListMap<>();
        List<CompletableFuture<?>> replies = new ArrayList<>();
        for (String member : instances) {
            Delivery delivery = deliveries.computeIfAbsent(
                    confirmed.getOrDefault(member, 0L), number -> new Delivery(number, publisher.after(number)));
            if (delivery.batch().end() > delivery.confirmed()) {
                replies.add(group.cluster()
                        .request(member, timed, delivery.encode())
                        .thenRun(() -> confirmed.merge(member, delivery.batch().end(), Math::max))
                        .exceptionally(failure -> {
                            failures.put(member, requireNonNullElse(failure.getCause(), failure));
                            return null;
                        }));
            }
        }
        return CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> check(failures));
    }

    private void check(NavigableMap<String, Throwable> failures) {
        failures.keySet().removeIf(freshness::hasStopped);
        if (!failures.isEmpty()) {
            Throwable first = failures.firstEntry().getValue();
            throw new UnconfirmedInvalidationException(
                    List.copyOf(failures.keySet()),
                    first instanceof NoHandlerException
                            ? "the caches of '" + failures.firstKey()
                                    + "' are not open, or its cluster is a wrapper that does not forward feature and requests"
                            : String.valueOf(first.getMessage()),
                    failures.values().stream()
                            .allMatch(each -> each instanceof HearsayFailure own && own.retryMayHelp()));
        }
    }

    /**
     * The request. library/wire/design/wire-format.md has the format.
     *
     * @param confirmed the number up to which the receiver has confirmed. The batch starts later if keys have expired
     */
    record Delivery(long confirmed, Batch batch) {
        /** Returns whether it has only a few keys, and follows a confirmed batch without a gap. */
        boolean isQuick() {
            return confirmed > 0
                    && confirmed == batch.start().sequence()
                    && batch.invalidations().size() <= MAX_QUICK_KEYS
                    && batch.invalidations().stream().noneMatch(each -> each.key() == Invalidation.ALL_KEYS);
        }

        byte[] encode() {
            return new BinaryWriter().i64(confirmed).raw(batch.encode()).toArray();
        }

        /** Throws {@link MalformedException}, which fails the request. */
        static Delivery decode(byte[] bytes) {
            BinaryReader in = new BinaryReader("the delivery", bytes);
            return new Delivery(in.i64(), Batch.read(in));
        }
    }
}
