package dev.hearsay.bench.sharding;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.entity.Entities;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Carts as entities. The limits are so high that none is dropped. */
final class HearsayEntityCarts implements Carts {
    private @Nullable Entities<?> carts;

    @Override
    public Runnable serve(int port, List<String> seeds) {
        Cluster cluster = HearsayCarts.member(port, seeds).open();
        carts = cluster.entities("cart", key -> new Cart())
                .onRequest(HearsayCarts.ADD, Cart::add)
                .concurrency(CONCURRENCY)
                .maxEntities(Integer.MAX_VALUE)
                .idleTimeout(Duration.ofHours(1))
                .maxAge(Duration.ofHours(1))
                .build();
        return cluster::close;
    }

    @Override
    public void connect(List<String> seeds) {
        carts = HearsayCarts.member(0, seeds).open().entities("cart");
    }

    @Override
    public CompletableFuture<Integer> add(int cart, int millis) {
        return requireNonNull(carts).request(String.valueOf(cart), HearsayCarts.ADD, millis);
    }
}
