package dev.hearsay.node.entity;

import dev.hearsay.api.Codec;
import dev.hearsay.api.Condition;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.message.Refusal;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The obvious program with entities. Its database has no version column, so a stale copy shows as a lost update. */
final class AuctionHouse {
    static final Codec<Long> NUMBER =
            Codec.of(number -> Codec.TEXT.encode(number.toString()), bytes -> Long.valueOf(Codec.TEXT.decode(bytes)));

    /** Raises the price by 1, in a write that takes the payload's milliseconds. The reply is the new price. */
    static final RequestType<Long, Long> RAISE = RequestType.of("raise", NUMBER, NUMBER);

    static final RequestType<String, Long> READ = RequestType.of("read", Codec.TEXT, NUMBER);

    /** Reads the key in the payload, after 10 ms. */
    static final RequestType<String, Long> ASK = RequestType.of("ask", Codec.TEXT, NUMBER);

    static final RequestType<String, Long> REFUSE = RequestType.of("refuse", Codec.TEXT, NUMBER);

    /** Changes the price in memory, and throws. */
    static final RequestType<String, Long> FAIL = RequestType.of("fail", Codec.TEXT, NUMBER);

    /** Replies with the next of {@link #futures}. */
    static final RequestType<String, Long> LATER = RequestType.of("later", Codec.TEXT, NUMBER);

    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    static final class Lot {
        final String key;
        long price;

        Lot(String key, long price) {
            this.key = key;
            this.price = price;
        }
    }

    final SimulatedClusters clusters;
    final Map<String, Long> prices = new HashMap<>();

    /** Lines such as "n0 load lot-1" and "n0 drop lot-1". */
    final List<String> events = new ArrayList<>();

    final List<CompletableFuture<Long>> futures = new ArrayList<>();
    private final Map<Integer, Entities<Lot>> members = new HashMap<>();
    Runnable duringLoad = () -> {};

    /** The members whose loads and writes fail, after {@link #CONNECT_TIMEOUT}. */
    final Set<Integer> withoutDatabase = new HashSet<>();

    AuctionHouse(SimulatedClustersBuilder builder) {
        clusters = builder.together().callbackThreads().start();
    }

    AuctionHouse startAll() {
        IntStream.range(0, clusters.size()).forEach(node -> start(node, builder -> builder));
        clusters.run(Duration.ofSeconds(3));
        return this;
    }

    Entities<Lot> start(int node, UnaryOperator<Entities.Builder<Lot>> settings) {
        Entities.Builder<Lot> builder = clusters.cluster(node)
                .entities("lot", key -> load(node, key))
                .onRequest(RAISE, (lot, millis) -> raise(node, lot, millis))
                .onRequest(READ, (lot, nothing) -> lot.price)
                .onRequest(ASK, (lot, other) -> {
                    clusters.sleep(Duration.ofMillis(10));
                    return on(node).request(other, READ, "").join();
                })
                .onRequest(REFUSE, (lot, reason) -> {
                    throw new Refusal("too_low", reason);
                })
                .onRequest(FAIL, (lot, reason) -> {
                    lot.price = -1;
                    throw new IllegalStateException(reason);
                })
                .onRequestAsync(LATER, (lot, nothing) -> {
                    futures.add(new CompletableFuture<>());
                    return futures.get(futures.size() - 1);
                })
                .onDrop((key, lot) -> events.add(clusters.name(node) + " drop " + key));
        members.put(node, settings.apply(builder).build());
        return on(node);
    }

    private Lot load(int node, String key) {
        events.add(clusters.name(node) + " load " + key);
        connect(node);
        Lot lot = new Lot(key, prices.getOrDefault(key, 0L));
        duringLoad.run();
        return lot;
    }

    private void connect(int node) {
        if (withoutDatabase.contains(node)) {
            clusters.sleep(CONNECT_TIMEOUT);
            throw new IllegalStateException("no connection");
        }
    }

    private long raise(int node, Lot lot, long millis) {
        connect(node);
        long price = lot.price + 1;
        clusters.sleep(Duration.ofMillis(millis));
        prices.put(lot.key, price);
        lot.price = price;
        return price;
    }

    Entities<Lot> on(int node) {
        return members.get(node);
    }

    long read(int node, String key) {
        return on(node).request(key, READ, "").join();
    }

    String keyOf(int owner) {
        return keys(1000)
                .filter(key -> on(owner).owner(key).equals(clusters.name(owner)))
                .findFirst()
                .orElseThrow();
    }

    static Stream<String> keys(int count) {
        return IntStream.range(0, count).mapToObj(number -> "lot-" + number);
    }

    List<String> conditions(int node) {
        return clusters.cluster(node).conditions().current().stream()
                .map(Condition::name)
                .toList();
    }

    long figure(int node, String name) {
        return Long.parseLong(clusters.cluster(node).stats().get("hearsay." + name));
    }
}
